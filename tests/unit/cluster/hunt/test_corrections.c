/* tests/unit/cluster/hunt/test_corrections.c -- Bans, adjustments and voids, and their effect on
 * the board. */
#include "cluster/hunt/engine_internal.h"
#include "tests/lib/test.h"
#include "tests/unit/cluster/hunt/stage.h"

#define NOWHERE (-5000)

static void begin(struct stage *stage, uint16_t treasures)
{
    stage_init(stage, treasures);
    stage_activate(stage);
}

/* Applies the correction in its own entry, one second after the previous one. */
static struct engine_corrected correct(struct stage *stage, const struct correction *wanted)
{
    struct correction correction = *wanted;
    correction.hunt = STAGE_HUNT;
    const struct moment moment = stage_later(stage);
    struct engine_corrected corrected;
    memset(&corrected, 0xee, sizeof corrected);
    engine_correct(stage->engine, &correction, &moment, &corrected);
    return corrected;
}

static struct engine_corrected correct_by_kind(struct stage *stage, enum correction_kind kind,
                                               uint8_t player)
{
    return correct(stage, &(struct correction){.kind = kind, .player = stage_player(player)});
}

static struct engine_corrected adjust(struct stage *stage, uint8_t player, const char *key,
                                      int32_t points)
{
    struct correction correction = {
        .kind = CORRECTION_ADJUST, .player = stage_player(player), .points = points};
    assert_int_equal(name_set(&correction.key, key, strlen(key)), STATUS_OK);
    return correct(stage, &correction);
}

static struct engine_corrected withdraw(struct stage *stage, uint8_t player, const char *key)
{
    struct correction correction = {.kind = CORRECTION_WITHDRAW, .player = stage_player(player)};
    assert_int_equal(name_set(&correction.key, key, strlen(key)), STATUS_OK);
    return correct(stage, &correction);
}

static struct engine_corrected void_claim(struct stage *stage, uint8_t player, uint32_t seq)
{
    return correct(stage, &(struct correction){
                              .kind = CORRECTION_VOID, .player = stage_player(player), .seq = seq});
}

/* Returns the board as text: "1:100 2:50". */
static const char *board_of(const struct stage *stage)
{
    static char text[200];
    struct board_entry entries[BOARD_TOP];
    const uint32_t count = board_top(engine_board(stage->engine, STAGE_HUNT), entries);
    size_t used = 0;
    text[0] = '\0';
    for (uint32_t i = 0; i < count && i < 10; i++)
        used += (size_t)snprintf(text + used, sizeof text - used, "%s%u:%lld", i > 0 ? " " : "",
                                 (unsigned)entries[i].player.bytes[1], (long long)entries[i].score);
    return text;
}

/* --- Score ------------------------------------------------------------------------------------ */

TEST(a_score_is_clamped_at_zero_and_the_underlying_sum_is_not)
{
    struct stage stage;
    begin(&stage, 2);
    stage_click(&stage, 1, 1, 0);
    assert_true(adjust(&stage, 1, "cheated", -170).score == 0);
    assert_string_equal(board_of(&stage), "");
    assert_true(adjust(&stage, 1, "helped", 100).score == 30);
    assert_string_equal(board_of(&stage), "1:30");
    /* Further finds are added to the unclamped sum. */
    assert_true(adjust(&stage, 1, "late", -500).score == 0);
    const struct result found = stage_click(&stage, 1, 2, 1000);
    assert_int_equal(found.outcome, OUTCOME_FOUND);
    assert_true(found.score == 0);
    assert_true(withdraw(&stage, 1, "late").score == 131);
    stage_fini(&stage);
}

TEST(the_same_adjustment_counts_once_and_another_under_its_key_does_not)
{
    struct stage stage;
    begin(&stage, 1);
    stage_click(&stage, 1, 1, NOWHERE);
    assert_true(adjust(&stage, 1, "dog", 20).score == 20);
    assert_true(adjust(&stage, 1, "dog", 20).score == 20);
    const struct engine_corrected other = adjust(&stage, 1, "dog", 30);
    assert_int_equal(other.status, STATUS_CONFLICT);
    assert_true(other.score == 20);
    assert_true(withdraw(&stage, 1, "dog").score == 0);
    assert_true(withdraw(&stage, 1, "dog").score == 0);
    assert_true(adjust(&stage, 1, "dog", 30).score == 30);
    assert_int_equal(adjust(&stage, 9, "dog", 30).status, STATUS_NOT_FOUND);
    assert_int_equal(stage.engine->corrections.count, 3);
    stage_fini(&stage);
}

TEST(adjustments_per_player_are_limited)
{
    struct stage stage;
    begin(&stage, 1);
    stage_click(&stage, 1, 1, NOWHERE);
    char key[8];
    for (int i = 0; i < ADJUSTMENTS_MAX; i++) {
        (void)snprintf(key, sizeof key, "k%d", i);
        assert_int_equal(adjust(&stage, 1, key, 1).status, STATUS_OK);
    }
    assert_int_equal(adjust(&stage, 1, "more", 1).status, STATUS_FULL);
    assert_true(withdraw(&stage, 1, "k7").score == ADJUSTMENTS_MAX - 1);
    assert_int_equal(adjust(&stage, 1, "more", 1).status, STATUS_OK);
    stage_fini(&stage);
}

/* After adjustments have filled their share, bans, voids and withdrawals still fit. */
TEST(adjustments_leave_capacity_for_other_corrections)
{
    struct stage stage;
    begin(&stage, 1);
    char key[8];
    enum status status = STATUS_OK;
    uint8_t player = 0;
    for (; status == STATUS_OK; player++) {
        assert_int_equal(stage_click(&stage, player, 1, 0).outcome, OUTCOME_FOUND);
        for (int i = 0; status == STATUS_OK && i < ADJUSTMENTS_MAX; i++) {
            (void)snprintf(key, sizeof key, "k%d", i);
            status = adjust(&stage, player, key, 1).status;
        }
    }
    assert_int_equal(status, STATUS_FULL);
    const struct correction void_first = {
        .kind = CORRECTION_VOID, .player = stage_player(0), .seq = 1};
    assert_int_equal(correct(&stage, &void_first).status, STATUS_OK);
    assert_int_equal(withdraw(&stage, 0, "k7").status, STATUS_OK);
    for (uint8_t i = 0; i < player; i++)
        assert_int_equal(correct_by_kind(&stage, CORRECTION_BAN, i).status, STATUS_OK);
    stage_fini(&stage);
}

/* --- Ties ------------------------------------------------------------------------------------- */

static uint64_t stamp_of(const struct stage *stage, uint8_t player)
{
    return stage_page(stage, player)->score_hlc;
}

/* The texts of one erasure for each player would not fit into 32 bits. */
TEST(capacities_do_not_overflow_up_to_the_highest_player_limit)
{
    enum { STEP = PLAYERS_MAX_LIMIT / 100 };
    struct corrections corrections;
    assert_int_equal(corrections_init(&corrections, 1), STATUS_OK);
    for (uint32_t players = STEP; players <= PLAYERS_MAX_LIMIT; players += STEP) {
        const uint32_t count = corrections.capacity, bytes = corrections.text_capacity;
        corrections_raise_capacity(&corrections, players);
        assert_true(corrections.capacity > count);
        assert_true(corrections.text_capacity >= bytes);
        assert_true(corrections_fit(&corrections, &(struct correction){.kind = CORRECTION_BAN},
                                    LEVEL_ERASURE_EVENTS));
        assert_true(corrections_fit_erasure(&corrections, LEVEL_ERASURE_EVENTS));
    }
    assert_in_range(corrections.reserved, 30000000, PLAYERS_MAX_LIMIT - 1);
    corrections_fini(&corrections);
}

TEST(a_corrected_player_ranks_as_if_always_corrected)
{
    struct stage stage;
    begin(&stage, 3);
    const uint64_t first = stage_click(&stage, 1, 1, 0).hlc;
    stage_click(&stage, 2, 1, 0);
    stage.us += 1000000;
    const uint64_t second = stage_click(&stage, 1, 2, 1000).hlc;
    assert_true(stamp_of(&stage, 1) == second);
    void_claim(&stage, 1, 2);
    assert_true(stamp_of(&stage, 1) == first);
    assert_string_equal(board_of(&stage), "1:100 2:100");
    /* An adjustment does not change the tie-break stamp. */
    adjust(&stage, 1, "dog", 10);
    assert_true(stamp_of(&stage, 1) == first);
    /* Without a valid claim, the stamp is that of the first positive adjustment. */
    adjust(&stage, 1, "debt", -5);
    void_claim(&stage, 1, 1);
    const uint64_t gift = stamp_of(&stage, 1);
    assert_true(gift > second);
    adjust(&stage, 1, "cat", 10);
    assert_true(stamp_of(&stage, 1) == gift);
    withdraw(&stage, 1, "dog");
    assert_true(stamp_of(&stage, 1) > gift);
    withdraw(&stage, 1, "cat");
    assert_true(stamp_of(&stage, 1) == 0);
    stage_fini(&stage);
}

/* --- Void ------------------------------------------------------------------------------------- */

TEST(a_voided_find_scores_nothing_and_can_be_found_again)
{
    struct stage stage;
    begin(&stage, 70);
    stage.treasures[1].requires[0] = 69;
    stage.treasures[1].requires_count = 1;
    stage_activate(&stage);
    const struct action find = stage_claim(&stage, 1, 1, 69000, 0);
    assert_int_equal(stage_judge(&stage, &find).outcome, OUTCOME_FOUND);
    stage_click(&stage, 1, 2, 1000);
    const struct engine_corrected corrected = void_claim(&stage, 1, 1);
    assert_int_equal(corrected.status, STATUS_OK);
    assert_int_equal(corrected.receipt.outcome, OUTCOME_FOUND);
    assert_true(corrected.receipt.voided);
    assert_int_equal(corrected.receipt.points, 0);
    assert_true(corrected.score == 101);
    assert_true(void_claim(&stage, 1, 1).score == 101);
    assert_int_equal(stage.engine->corrections.count, 1);

    /* Its receipt stays, and so do the finds that depended on it. */
    const struct result again = stage_judge(&stage, &find);
    assert_true(again.replayed && again.voided && again.outcome == OUTCOME_FOUND);
    assert_int_equal(stage_page(&stage, 1)->found_count, 1);
    assert_int_equal(stage_click(&stage, 1, 3, 1000).outcome, OUTCOME_NOTHING);
    assert_int_equal(stage_click(&stage, 1, 4, 69000).outcome, OUTCOME_FOUND);
    assert_int_equal(stage_page(&stage, 1)->found_count, 2);
    assert_int_equal(stage_click(&stage, 1, 5, 1000).outcome, OUTCOME_ALREADY);
    stage_fini(&stage);
}

TEST(a_miss_or_a_pending_claim_cannot_be_voided)
{
    struct stage stage;
    begin(&stage, 2);
    stage.treasures[1].supply = 1;
    stage_activate(&stage);
    stage_click(&stage, 1, 1, NOWHERE);
    stage_click(&stage, 1, 2, 1000);
    const struct engine_corrected miss = void_claim(&stage, 1, 1);
    assert_int_equal(miss.status, STATUS_CONFLICT);
    assert_int_equal(miss.receipt.outcome, OUTCOME_NOTHING);
    const struct engine_corrected pending = void_claim(&stage, 1, 2);
    assert_int_equal(pending.status, STATUS_CONFLICT);
    assert_int_equal(pending.receipt.outcome, OUTCOME_PENDING);
    assert_int_equal(void_claim(&stage, 1, 3).status, STATUS_NOT_FOUND);
    assert_false(void_claim(&stage, 2, 1).known);
    assert_int_equal(stage.engine->corrections.count, 0);
    stage_fini(&stage);
}

/* --- Ban -------------------------------------------------------------------------------------- */

TEST(the_hunt_is_over_for_a_banned_player)
{
    struct stage stage;
    begin(&stage, 3);
    const struct action find = stage_claim(&stage, 1, 1, 0, 0);
    stage_judge(&stage, &find);
    stage_click(&stage, 2, 1, 1000);
    const struct engine_corrected banned = correct_by_kind(&stage, CORRECTION_BAN, 1);
    assert_int_equal(banned.status, STATUS_OK);
    assert_true(banned.since == stage.hlc);
    assert_true(correct_by_kind(&stage, CORRECTION_BAN, 1).since == banned.since);
    assert_string_equal(board_of(&stage), "2:101");
    assert_int_equal(board_players(engine_board(stage.engine, STAGE_HUNT)), 1);
    assert_true(stage_page(&stage, 1)->banned);

    /* The ban does not consume the seq, and a retry gets the stored result. */
    const struct action next = stage_claim(&stage, 1, 2, 2000, 0);
    const struct result ended = stage_judge(&stage, &next);
    assert_int_equal(ended.outcome, OUTCOME_ENDED);
    assert_int_equal(ended.why, WHY_BANNED);
    assert_true(ended.final && ended.score == 100);
    assert_int_equal(stage_page(&stage, 1)->last_seq, 1);
    assert_int_equal(stage_judge(&stage, &find).outcome, OUTCOME_FOUND);

    assert_true(correct_by_kind(&stage, CORRECTION_UNBAN, 1).since == 0);
    assert_string_equal(board_of(&stage), "2:101 1:100");
    assert_int_equal(stage_judge(&stage, &next).outcome, OUTCOME_FOUND);
    assert_string_equal(board_of(&stage), "1:202 2:101");
    stage_fini(&stage);
}

TEST(later_corrections_do_not_change_the_boards_of_closed_epochs)
{
    struct stage stage;
    begin(&stage, 2);
    const struct player_id player = stage_player(1);
    stage_click(&stage, 1, 1, 0);
    stage_click(&stage, 1, 2, 1000);
    stage.us += 12000000;
    const uint64_t end =
        epoch_start(epoch_of(hlc_from_us(stage_us(&stage)), STAGE_EPOCH_MS), STAGE_EPOCH_MS);
    const uint64_t later = epoch_start(epoch_of(end, STAGE_EPOCH_MS) + 1, STAGE_EPOCH_MS);
    adjust(&stage, 1, "dog", 20);
    void_claim(&stage, 1, 1);
    correct_by_kind(&stage, CORRECTION_BAN, 1);
    assert_true(engine_score_before(stage.engine, STAGE_HUNT, &player, end) == 201);
    assert_true(engine_known_before(stage.engine, STAGE_HUNT, &player, end));
    assert_true(engine_score_before(stage.engine, STAGE_HUNT, &player, later) == 121);
    assert_false(engine_known_before(stage.engine, STAGE_HUNT, &player, later));
    stage_fini(&stage);
}

/* --- Decisions -------------------------------------------------------------------------------- */

TEST(each_correction_is_a_decision_with_its_details)
{
    struct stage stage;
    begin(&stage, 1);
    stage_click(&stage, 1, 1, 0);
    struct correction correction = {.kind = CORRECTION_VOID, .player = stage_player(1), .seq = 1};
    assert_int_equal(reason_set(&correction.reason, "stood behind the fence", "desk"), STATUS_OK);
    correct(&stage, &correction);
    const struct decisions *decisions = &stage.engine->decisions;
    assert_int_equal(decisions->count, 1);
    assert_int_equal(decisions->list[0].kind, DECISION_CORRECTED);
    assert_true(decisions->list[0].hlc == stage.hlc);
    assert_true(decisions->list[0].log_index == stage.log_index);
    const struct corrected *corrected =
        corrections_at(&stage.engine->corrections, decisions->list[0].of);
    struct name key;
    struct reason reason;
    corrections_texts(&stage.engine->corrections, corrected, &key, &reason);
    assert_string_equal(key.text, "");
    assert_string_equal(reason.text, "stood behind the fence");
    assert_string_equal(reason.by, "desk");
    const struct receipt *receipt = receipts_at(&stage.engine->receipts, corrected->of);
    assert_int_equal(receipt->points, 100);
    assert_int_equal(receipt->player, corrected->player);
    stage_fini(&stage);
}
