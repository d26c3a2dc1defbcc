/* tests/unit/cluster/hunt/test_backdated_grants.c -- Grants with `as_of` or `award`: accepting a
 * wrong answer, and passing on or giving a prize. */
#include "cluster/hunt/engine_audit.h"
#include "cluster/hunt/engine_capacity.h"
#include "cluster/hunt/engine_delete_hunt.h"
#include "cluster/hunt/engine_frozen.h"
#include "cluster/hunt/engine_scan.h"
#include "cluster/hunt/engine_snapshot.h"
#include "tests/unit/cluster/hunt/quiz.h"

enum { QUESTION, PRIZE, OTHER };
enum { WINNER = 1, SECOND, THIRD };

static struct quiz quiz;
static struct engine_awarded prize;

/* The question and the prize start at 100 points, and lose one each second. */
static struct treasure *prepare(void)
{
    static struct treasure_tip tip = {.text = "Half of a hundred", .cost = 7};
    struct treasure *treasures = quiz_init(&quiz);
    for (int i = QUESTION; i <= PRIZE; i++) {
        treasures[i].points = 100;
        treasures[i].decay_points = 1;
        treasures[i].decay_per_ms = 1000;
        treasures[i].wrong_cost = 2;
        treasures[i].tips = &tip;
        treasures[i].tip_count = 1;
    }
    treasures[PRIZE].supply = 1;
    prize = (struct engine_awarded){.hunt = STAGE_HUNT, .treasure = PRIZE};
    return treasures;
}

static struct result answer_at(int64_t second, uint8_t player, uint16_t index, const char *text)
{
    quiz.stage.us = second * 1000000;
    return quiz_answer(&quiz, player, index, text);
}

static struct correction grant_of(uint16_t index, const struct result *attempt)
{
    return (struct correction){.kind = CORRECTION_GRANT,
                               .hunt = STAGE_HUNT,
                               .player = attempt->player,
                               .key = quiz.stage.treasures[index].id,
                               .as_of = attempt->hlc};
}

static struct engine_corrected grant(uint16_t index, const struct result *attempt)
{
    const uint8_t player = attempt->player.bytes[1];
    const struct engine_corrected corrected = quiz_correct(&quiz, player, grant_of(index, attempt));
    quiz.stage.hlc++;
    if (corrected.receipt.seq > quiz.seqs[player])
        quiz.seqs[player] = corrected.receipt.seq;
    return corrected;
}

static struct result granted(uint16_t index, const struct result *attempt)
{
    const struct engine_corrected corrected = grant(index, attempt);
    assert_int_equal(corrected.refusal, GRANT_ALLOWED);
    assert_int_equal(corrected.status, STATUS_OK);
    return corrected.receipt;
}

static void assert_standing(uint8_t player, int64_t score, uint64_t hlc)
{
    assert_int_equal(stage_page(&quiz.stage, player)->score, score);
    assert_int_equal(stage_page(&quiz.stage, player)->score_hlc, hlc);
}

/* Begins the next epoch, and settles the earlier ones. `claim` wins unless it is NULL. */
static void settle(const struct result *claim)
{
    struct stage *stage = &quiz.stage;
    const int64_t epoch_us = INT64_C(1000) * STAGE_EPOCH_MS;
    stage->us = (stage->us / epoch_us + 1) * epoch_us;
    const struct moment moment = stage_next(stage);
    struct engine_winner winner = {.hunt = STAGE_HUNT, .treasure = PRIZE};
    if (claim != NULL) {
        winner.rank = ++prize.awarded;
        winner.player = claim->player;
        winner.seq = claim->seq;
    }
    const struct engine_settlement settlement = {.through = moment.epoch - 1,
                                                 .final_epoch = moment.epoch,
                                                 .awarded_count = 1,
                                                 .awarded = &prize,
                                                 .winner_count = claim != NULL,
                                                 .winners = &winner,
                                                 .hlc = moment.hlc,
                                                 .log_index = moment.log_index};
    engine_close_epoch(stage->engine);
    assert_int_equal(engine_settle(stage->engine, &settlement), STATUS_OK);
    stage->hlc += QUIZ_PLAYERS;
}

/* Three players claim the prize, in seconds 1, 2 and 3. The award is voided, but not yet freed. */
static void void_the_winner(struct result claims[THIRD + 1])
{
    stage_activate(&quiz.stage);
    for (uint8_t player = WINNER; player <= (uint8_t)THIRD; player++)
        claims[player] = answer_at(player, player, PRIZE, "50");
    settle(&claims[WINNER]);
    quiz_void(&quiz, WINNER, claims[WINNER].seq);
}

static void free_the_unit(void)
{
    prize.returned++;
    settle(NULL);
}

/* Returns the entry that leads the board as of the stamp `before`. */
static struct board_entry leader_before(uint64_t before)
{
    static struct board_entry entries[BOARD_TOP];
    struct frozen_view *view = NULL;
    assert_true(frozen_view_update(&view, quiz.stage.engine, STAGE_HUNT, before));
    assert_in_range(board_top(view->board, entries), 1, QUIZ_PLAYERS);
    frozen_view_free(&view);
    return entries[0];
}

static uint8_t block[ENGINE_BLOCK_BYTES_MAX];
static struct writer writer;
static struct reader reader;

static struct writer *new_block(void)
{
    writer_init(&writer, block, sizeof block);
    return &writer;
}

static struct reader *written(void)
{
    assert_true(writer_ok(&writer));
    reader_init(&reader, block, writer.used);
    return &reader;
}

/* Continues with `empty`, restored from a snapshot of the engine. */
static void restore_into(struct engine *empty)
{
    struct stage *stage = &quiz.stage;
    struct engine_restore restore = {.engine = empty,
                                     .level = stage->level,
                                     .ranges = 1,
                                     .last_hlc = stage->hlc,
                                     .last_index = stage->log_index};
    if (engine_settled_through(stage->engine, &restore.settle_next))
        restore.settle_next++;
    assert_int_equal(engine_cut(stage->engine), STATUS_OK);
    engine_put_head(stage->engine, new_block());
    assert_int_equal(engine_restore_head(&restore, written()), STATUS_OK);
    engine_put_hunt(stage->engine, STAGE_HUNT, new_block());
    assert_int_equal(engine_restore_hunt(&restore, written()), STATUS_OK);
    assert_int_equal(engine_restore_active(&restore, STAGE_HUNT, 1, &stage->definition), STATUS_OK);
    for (enum engine_list list = 0; list < ENGINE_LISTS; list++) {
        while (engine_cut_left(stage->engine, list) > 0) {
            engine_put_block(stage->engine, list, new_block());
            assert_int_equal(engine_restore_block(&restore, list, written()), STATUS_OK);
        }
    }
    assert_int_equal(engine_restore_finish(&restore), STATUS_OK);
    assert_int_equal(engine_digest(empty), engine_digest(stage->engine));
    engine_free(stage->engine);
    stage->engine = empty;
}

/* --- Accepting an answer ---------------------------------------------------------------------- */

TEST(an_accepted_answer_has_the_value_and_the_costs_of_its_time)
{
    prepare();
    stage_activate(&quiz.stage);
    (void)answer_at(3, 1, QUESTION, "49");
    const struct result right = answer_at(5, 1, QUESTION, "fifty");
    (void)quiz_tip(&quiz, 1, QUESTION, 1);
    (void)answer_at(80, 1, QUESTION, "51");
    const struct result find = granted(QUESTION, &right);
    assert_find(find, HOW_GRANTED, 100 - 5 - 2);
    assert_standing(1, 93, right.hlc);
    assert_true(granted(QUESTION, &right).replayed);
    quiz_void(&quiz, 1, find.seq);
    assert_standing(1, 0, 0);
    stage_fini(&quiz.stage);
}

TEST(a_find_is_replaced_only_by_a_better_one)
{
    struct treasure *treasures = prepare();
    stage_activate(&quiz.stage);
    const struct result first = answer_at(1, 1, QUESTION, "fifty");
    const struct result second = answer_at(2, 1, QUESTION, "L");
    const struct result own = answer_at(3, 1, QUESTION, "50");
    assert_standing(1, 93, own.hlc);

    treasures[QUESTION].points = 50;
    stage_activate(&quiz.stage);
    assert_int_equal(granted(QUESTION, &first).seq, own.seq);
    assert_standing(1, 93, own.hlc);

    treasures[QUESTION].points = 100;
    stage_activate(&quiz.stage);
    const struct correction better = grant_of(QUESTION, &first),
                            worse = grant_of(QUESTION, &second);
    assert_false(engine_correction_in_effect(quiz.stage.engine, &better));
    assert_find(granted(QUESTION, &first), HOW_GRANTED, 99);
    assert_true(stage_receipt(&quiz.stage, 1, own.seq).voided);
    assert_true(engine_correction_in_effect(quiz.stage.engine, &better));
    assert_true(engine_correction_in_effect(quiz.stage.engine, &worse));
    assert_true(granted(QUESTION, &second).replayed);
    assert_standing(1, 99, first.hlc);

    static struct engine_audit trail[ENGINE_AUDIT_MAX];
    uint32_t all;
    assert_int_equal(engine_audit(quiz.stage.engine, STAGE_HUNT, &own.player, trail, &all), 2);
    assert_int_equal(trail[0].kind, CORRECTION_VOID);
    assert_int_equal(trail[1].hlc, trail[0].hlc + 1);
    assert_int_equal(trail[1].as_of, first.hlc);
    stage_fini(&quiz.stage);
}

TEST(equal_points_replace_a_find_only_for_an_earlier_tie_break)
{
    prepare();
    quiz.stage.definition.keep_answers = true;
    stage_activate(&quiz.stage);
    const struct result first = answer_at(1, 1, OTHER, "fifty"),
                        second = answer_at(2, 1, OTHER, "L");
    (void)answer_at(3, 1, OTHER, "50");
    assert_false(granted(OTHER, &second).replayed);
    assert_false(granted(OTHER, &first).replayed);
    assert_true(granted(OTHER, &second).replayed);
    assert_standing(1, 10, first.hlc);
    stage_fini(&quiz.stage);
}

TEST(the_answer_that_used_up_the_tries_replaces_the_failure)
{
    prepare()[QUESTION].tries = 1;
    stage_activate(&quiz.stage);
    const struct result failed = answer_at(4, 1, QUESTION, "fifty");
    assert_find(failed, HOW_FAILED, 0);
    assert_find(granted(QUESTION, &failed), HOW_GRANTED, 96);
    stage_fini(&quiz.stage);
}

TEST(earlier_boards_count_a_grant_only_from_its_own_stamp)
{
    prepare();
    stage_activate(&quiz.stage);
    const struct result right = answer_at(1, 1, QUESTION, "fifty");
    const struct result own = answer_at(2, 1, QUESTION, "50");
    settle(NULL);
    const struct result find = granted(QUESTION, &right);
    settle(NULL);
    (void)answer_at(25, 1, OTHER, "50");
    const struct board_entry before = leader_before(epoch_start(find.epoch, STAGE_EPOCH_MS));
    const struct board_entry after = leader_before(epoch_start(find.epoch + 1, STAGE_EPOCH_MS));
    assert_int_equal(before.score, 96);
    assert_int_equal(before.hlc, own.hlc);
    assert_int_equal(after.score, 99);
    assert_int_equal(after.hlc, right.hlc);
    stage_fini(&quiz.stage);
}

TEST(as_of_must_be_the_players_own_lost_claim_or_wrong_answer_on_that_treasure)
{
    prepare();
    stage_activate(&quiz.stage);
    const struct result wrong = answer_at(1, 1, QUESTION, "49"),
                        tip = quiz_tip(&quiz, 1, QUESTION, 1);
    const struct result wrong_prize = answer_at(2, 1, PRIZE, "49"),
                        pending = answer_at(3, 1, PRIZE, "50");
    struct result stolen = answer_at(4, 2, QUESTION, "49");
    stolen.player = wrong.player;
    assert_int_equal(grant(QUESTION, &tip).refusal, GRANT_UNKNOWN_ATTEMPT);
    assert_int_equal(grant(QUESTION, &stolen).refusal, GRANT_UNKNOWN_ATTEMPT);
    assert_int_equal(grant(OTHER, &wrong).refusal, GRANT_UNKNOWN_ATTEMPT);
    assert_int_equal(grant(PRIZE, &wrong_prize).refusal, GRANT_UNKNOWN_ATTEMPT);
    assert_int_equal(grant(PRIZE, &pending).refusal, GRANT_UNKNOWN_ATTEMPT);
    settle(NULL);
    assert_int_equal(grant(QUESTION, &pending).refusal, GRANT_UNKNOWN_ATTEMPT);
    assert_standing(1, 0, 0);
    stage_fini(&quiz.stage);
}

TEST(a_range_without_space_for_the_new_find_keeps_the_old_one)
{
    prepare();
    stage_activate(&quiz.stage);
    const struct result right = answer_at(1, 1, QUESTION, "fifty");
    const struct result own = answer_at(2, 1, QUESTION, "50");
    while (engine_receipts(quiz.stage.engine) < 100)
        quiz_void(&quiz, 1, quiz_grant(&quiz, 1, OTHER, false).receipt.seq);
    assert_int_equal(grant(QUESTION, &right).status, STATUS_FULL);
    assert_standing(1, 96, own.hlc);
    stage_fini(&quiz.stage);
}

/* --- Passing a prize on ----------------------------------------------------------------------- */

TEST(a_prize_is_passed_on_as_one_pending_claim_that_only_settlement_awards)
{
    struct result claims[THIRD + 1];
    prepare();
    void_the_winner(claims);
    assert_int_equal(grant(PRIZE, &claims[SECOND]).refusal, GRANT_SOLD_OUT);
    free_the_unit();
    const struct result heir = granted(PRIZE, &claims[SECOND]);
    assert_int_equal(heir.outcome, OUTCOME_PENDING);
    assert_false(heir.final || heir.replayed);
    assert_int_equal(heir.hlc, quiz.stage.hlc);
    assert_standing(SECOND, 0, 0);
    restore_into(quiz_engine());

    const struct result retry = granted(PRIZE, &claims[SECOND]);
    assert_true(retry.replayed);
    assert_int_equal(retry.seq, heir.seq);
    assert_int_equal(engine_pending(quiz.stage.engine), 1);
    assert_int_equal(share_held(engine_pending_claims(quiz.stage.engine), STAGE_HUNT), 1);

    settle(&heir);
    assert_standing(SECOND, 98, claims[SECOND].hlc);
    assert_int_equal(stage_receipt(&quiz.stage, SECOND, claims[SECOND].seq).outcome, OUTCOME_LOST);
    restore_into(quiz_engine());
    assert_int_equal(granted(PRIZE, &claims[SECOND]).outcome, OUTCOME_WON);
    assert_int_equal(grant(PRIZE, &claims[THIRD]).refusal, GRANT_SOLD_OUT);
    assert_int_equal(engine_pending(quiz.stage.engine), 0);
    stage_fini(&quiz.stage);
}

TEST(a_claim_that_was_passed_on_loses_to_an_earlier_one)
{
    struct result claims[THIRD + 1];
    prepare();
    void_the_winner(claims);
    free_the_unit();
    const struct result rival = quiz_answer(&quiz, THIRD, PRIZE, "50");
    const struct result heir = granted(PRIZE, &claims[SECOND]);
    assert_int_equal(granted(PRIZE, &claims[THIRD]).seq, rival.seq);
    settle(&rival);
    assert_int_equal(stage_receipt(&quiz.stage, SECOND, heir.seq).outcome, OUTCOME_LOST);
    assert_standing(SECOND, 0, 0);
    assert_standing(THIRD, 80, rival.hlc);
    assert_int_equal(grant(PRIZE, &claims[SECOND]).refusal, GRANT_SOLD_OUT);
    stage_fini(&quiz.stage);
}

TEST(a_prize_does_not_go_to_a_banned_or_erased_player)
{
    struct result claims[THIRD + 1];
    prepare();
    void_the_winner(claims);
    free_the_unit();
    (void)quiz_correct(&quiz, SECOND, (struct correction){.kind = CORRECTION_BAN});
    assert_int_equal(grant(PRIZE, &claims[SECOND]).refusal, GRANT_BANNED);
    const struct player_id other = stage_player(9);
    const struct moment moment = stage_later(&quiz.stage);
    assert_int_equal(
        engine_erase_player(quiz.stage.engine, STAGE_HUNT, &claims[THIRD].player, &other, &moment),
        STATUS_OK);
    claims[THIRD].player = other;
    assert_int_equal(grant(PRIZE, &claims[THIRD]).refusal, GRANT_BANNED);
    stage_fini(&quiz.stage);
}

TEST(a_back_ends_player_gets_a_prize_only_after_the_end)
{
    struct result claims[THIRD + 1];
    prepare();
    quiz.stage.definition.join.code = (struct code){0};
    quiz.stage.definition.has_closes_at = true;
    quiz.stage.definition.closes_at_ms = STAGE_START_MS + 30000;
    void_the_winner(claims);
    free_the_unit();
    assert_int_equal(grant(PRIZE, &claims[SECOND]).refusal, GRANT_NO_JOIN);
    settle(NULL);
    struct moment paused = stage_later(&quiz.stage);
    paused.paused = UINT64_C(1) << STAGE_HUNT;
    const struct correction held_back = grant_of(PRIZE, &claims[SECOND]);
    struct engine_corrected corrected;
    engine_correct(quiz.stage.engine, &held_back, &paused, &corrected);
    assert_int_equal(corrected.refusal, GRANT_NO_JOIN);
    assert_int_equal(granted(PRIZE, &claims[SECOND]).outcome, OUTCOME_PENDING);
    stage_fini(&quiz.stage);
}

/* --- Gifts, and who came next ----------------------------------------------------------------- */

static struct engine_corrected give(uint8_t player, uint16_t index)
{
    const struct correction gift = {
        .kind = CORRECTION_GRANT, .key = quiz.stage.treasures[index].id, .award = true};
    const struct engine_corrected corrected = quiz_correct(&quiz, player, gift);
    if (corrected.receipt.seq > quiz.seqs[player])
        quiz.seqs[player] = corrected.receipt.seq;
    return corrected;
}

static uint32_t count_notices(uint8_t player)
{
    static struct engine_audit notices[ENGINE_NOTICES_MAX];
    const struct player_id id = stage_player(player);
    return engine_notices(quiz.stage.engine, STAGE_HUNT, &id, notices);
}

/* Returns the players of the prize's sold-out claims as letters, from A, read in pages of three. */
static const char *list_sold_out(void)
{
    static char text[QUIZ_PLAYERS + 1];
    struct engine_scan_entry entries[3];
    struct engine_scan scan = {.before = UINT64_MAX, .looks = 1, .capacity = 3, .entries = entries};
    char *end = text;
    for (; scan.through != UINT64_MAX; scan.from = scan.through + 1) {
        engine_scan_sold_out(quiz.stage.engine, STAGE_HUNT, PRIZE, &scan);
        for (uint32_t i = 0; i < scan.count; i++) {
            struct engine_finder finder;
            engine_read_sold_out(quiz.stage.engine, entries[i].at, &finder);
            *end++ = (char)((finder.banned ? 'a' : 'A') + finder.player.bytes[1] - 1);
        }
    }
    *end = '\0';
    return text;
}

static struct result sell_out(void)
{
    stage_activate(&quiz.stage);
    const struct result won = answer_at(1, WINNER, PRIZE, "50");
    settle(&won);
    return won;
}

TEST(a_free_unit_can_be_given_to_a_player_who_never_claimed_it)
{
    prepare();
    const struct result won = sell_out();
    (void)quiz_answer(&quiz, SECOND, OTHER, "50");
    (void)quiz_answer(&quiz, THIRD, OTHER, "50");
    assert_true(give(WINNER, PRIZE).receipt.replayed);
    assert_int_equal(give(SECOND, PRIZE).refusal, GRANT_SOLD_OUT);
    assert_int_equal(give(SECOND, QUESTION).refusal, GRANT_UNLIMITED);
    quiz_void(&quiz, WINNER, won.seq);
    assert_int_equal(give(SECOND, PRIZE).refusal, GRANT_SOLD_OUT);
    free_the_unit();

    const struct result first = give(SECOND, PRIZE).receipt, later = give(THIRD, PRIZE).receipt;
    assert_int_equal(first.outcome, OUTCOME_PENDING);
    assert_true(give(SECOND, PRIZE).receipt.replayed);
    assert_int_equal(count_notices(SECOND), 0);
    restore_into(quiz_engine());
    settle(&first);
    restore_into(quiz_engine());
    assert_standing(SECOND, 10 + 79, first.hlc); /* as in second 21 */
    assert_int_equal(stage_receipt(&quiz.stage, THIRD, later.seq).outcome, OUTCOME_LOST);
    assert_int_equal(count_notices(SECOND), 1);
    assert_int_equal(count_notices(THIRD), 0);

    struct engine_finder finder;
    engine_read_finder(quiz.stage.engine, 3, &finder);
    assert_int_equal(finder.outcome, OUTCOME_WON);
    assert_int_equal(finder.how, HOW_GRANTED);
    assert_int_equal(finder.as_of, 0);
    quiz.seqs[SECOND] = first.seq - 1; /* the phone has not heard of the gift */
    assert_int_equal(quiz_answer(&quiz, SECOND, QUESTION, "50").outcome, OUTCOME_CONFLICT);
    stage_fini(&quiz.stage);
}

TEST(a_gift_that_has_not_won_displaces_none_of_a_players_16_decisions)
{
    prepare();
    stage_activate(&quiz.stage);
    (void)quiz_answer(&quiz, SECOND, OTHER, "50");
    for (int key = 'a'; key < 'a' + ENGINE_NOTICES_MAX; key++)
        (void)quiz_correct(
            &quiz, SECOND,
            (struct correction){.kind = CORRECTION_ADJUST, .key = {{(char)key}}, .points = 1});
    assert_int_equal(give(SECOND, PRIZE).receipt.outcome, OUTCOME_PENDING);
    assert_int_equal(count_notices(SECOND), ENGINE_NOTICES_MAX);
    settle(NULL);
    assert_int_equal(count_notices(SECOND), ENGINE_NOTICES_MAX);
    stage_fini(&quiz.stage);
}

TEST(only_a_players_first_right_answer_to_a_sold_out_prize_is_kept)
{
    prepare();
    const struct result won = sell_out();
    assert_int_equal(answer_at(12, THIRD, PRIZE, "49").outcome, OUTCOME_SOLD_OUT);
    assert_int_equal(quiz_tip(&quiz, THIRD, PRIZE, 1).outcome, OUTCOME_SOLD_OUT);
    const struct result next = answer_at(13, SECOND, PRIZE, "50");
    assert_int_equal(next.outcome, OUTCOME_SOLD_OUT);
    const struct result again = answer_at(14, SECOND, PRIZE, "50");
    assert_string_equal(list_sold_out(), "B");
    restore_into(quiz_engine());

    quiz_void(&quiz, WINNER, won.seq);
    free_the_unit();
    assert_int_equal(grant(PRIZE, &again).refusal, GRANT_UNKNOWN_ATTEMPT);
    const struct result heir = granted(PRIZE, &next);
    settle(&heir);
    assert_standing(SECOND, 87, next.hlc);
    restore_into(quiz_engine());
    stage_fini(&quiz.stage);
}

TEST(a_range_keeps_the_first_16_sold_out_claims_of_a_prize)
{
    prepare();
    (void)sell_out();
    for (uint8_t player = QUIZ_PLAYERS - 1; player > WINNER; player--)
        assert_int_equal(quiz_answer(&quiz, player, PRIZE, "50").outcome, OUTCOME_SOLD_OUT);
    (void)quiz_correct(&quiz, QUIZ_PLAYERS - 2, (struct correction){.kind = CORRECTION_BAN});
    assert_string_equal(list_sold_out(), "SrQPONMLKJIHGFED");
    restore_into(quiz_engine());
    (void)quiz_answer(&quiz, SECOND, PRIZE, "50");
    assert_string_equal(list_sold_out(), "SrQPONMLKJIHGFED");
    stage_fini(&quiz.stage);
}

TEST(below_level_14_no_sold_out_claim_is_kept)
{
    prepare();
    stage_set_level(&quiz.stage, LEVEL_GIFTS - 1);
    (void)sell_out();
    assert_int_equal(quiz_answer(&quiz, SECOND, PRIZE, "50").outcome, OUTCOME_SOLD_OUT);
    assert_string_equal(list_sold_out(), "");
    stage_fini(&quiz.stage);
}

/* --- Snapshots and deletion ------------------------------------------------------------------- */

static struct engine *large_engine(void)
{
    struct engine *engine = engine_new(&(struct engine_config){
        .players_max = 10000, .receipts_max = 10000, .epoch_ms = STAGE_EPOCH_MS});
    assert_non_null(engine);
    return engine;
}

TEST(more_backdated_grants_than_fit_into_a_block_survive_a_snapshot_and_a_deletion)
{
    prepare()[QUESTION].decay_floor = 5;
    engine_raise_capacity(quiz.stage.engine, 10000, 10000);
    stage_activate(&quiz.stage);
    struct result right;
    for (uint8_t player = 0; player < QUIZ_PLAYERS; player++) {
        right = answer_at(quiz.stage.us / 1000000, player, QUESTION, "fifty");
        for (uint32_t i = 0; i < 210; i++)
            quiz_void(&quiz, player, granted(QUESTION, &right).seq);
    }
    (void)granted(QUESTION, &right);
    restore_into(large_engine());
    struct engine *left = engine_delete_hunt(quiz.stage.engine, UINT64_C(1) << (STAGE_HUNT + 1));
    engine_free(quiz.stage.engine);
    quiz.stage.engine = left;
    assert_true(granted(QUESTION, &right).replayed);
    assert_standing(QUIZ_PLAYERS - 1, 5, right.hlc);
    stage_fini(&quiz.stage);
}
