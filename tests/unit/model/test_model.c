/* tests/unit/model/test_model.c -- Example-based tests of the reference model against the public
 * contract. The model is the oracle for the other tests. Rule numbers are those of
 * docs/hunts.md. */
#include <stdlib.h>
#include <string.h>

#include "tests/lib/test.h"
#include "tests/sim/lib/generate.h"
#include "tests/sim/model/model.h"

#define HUNT     3
#define EPOCH_MS 10000
#define RANGES   4

/* One range's log, with one hunt of up to eight treasures. */
struct game {
    struct model *model;
    struct definition hunt;
    struct treasure treasures[8];
    uint64_t log_index;
    bool either;
    const struct result *answered; /* an engine's result, for borderline distances */
};

static const struct player_id ANN = {{1}}, BOB = {{2}}, CID = {{3}};

static struct treasure *put(struct game *game, const char *id, int32_t x, int32_t y)
{
    struct treasure *treasure = &game->treasures[game->hunt.treasure_count];
    *treasure = (struct treasure){
        .number = game->hunt.treasure_count++, .x = x, .y = y, .radius = 10, .points = 100};
    assert_int_equal(name_set(&treasure->id, id, strlen(id)), STATUS_OK);
    return treasure;
}

static void play(struct game *game, uint32_t version, uint64_t from_epoch)
{
    game->hunt.treasures = game->treasures;
    for (uint32_t range = 0; range < RANGES; range++) {
        const struct model_version what = {
            .range = range, .hunt = HUNT, .version = version, .active_from_epoch = from_epoch};
        model_version(game->model, &what, &game->hunt);
    }
}

static struct result judge(struct game *game, uint32_t range, uint64_t t_us,
                           const struct action *action)
{
    const struct model_position place = {
        .range = range, .log_index = ++game->log_index, .hlc = t_us << 12};
    struct result result;
    game->either = model_judge(game->model, &place, action, game->answered, &result);
    return result;
}

static struct action claim(struct player_id player, uint32_t seq, int32_t x, int32_t y)
{
    return (struct action){
        .kind = ACTION_CLAIM, .hunt = HUNT, .player = player, .seq = seq, .x = x, .y = y};
}

/* Judges a claim by Ann, whose clock is accurate. */
static struct result click(struct game *game, uint32_t seq, uint64_t t_ms, int32_t x, int32_t y)
{
    struct action action = claim(ANN, seq, x, y);
    action.time_ms = (int64_t)t_ms;
    return judge(game, 0, t_ms * 1000, &action);
}

static enum outcome outcome_of(struct game *game, uint32_t seq, uint64_t t_ms, int32_t x, int32_t y)
{
    return click(game, seq, t_ms, x, y).outcome;
}

static int setup(void **state)
{
    struct game *game = calloc(1, sizeof *game);
    assert_non_null(game);
    game->model = model_new(RANGES, EPOCH_MS);
    *state = game;
    return 0;
}

static int teardown(void **state)
{
    struct game *game = *state;
    model_free(game->model);
    free(game);
    return 0;
}

TEST_FIXTURE(setup, teardown);

/* Rules 1 and 7: a basic hunt. */

TEST(a_click_finds_up_to_the_radius_and_no_further)
{
    struct game *game = *state;
    put(game, "anchor", 100, 0);
    play(game, 1, 0);

    assert_int_equal(outcome_of(game, 1, 1000, 111, 0), OUTCOME_NOTHING);
    assert_int_equal(outcome_of(game, 2, 2000, 107, 8), OUTCOME_NOTHING);
    const struct result result = click(game, 3, 3000, 106, -8);

    assert_int_equal(result.outcome, OUTCOME_FOUND);
    assert_string_equal(result.treasure_id, "anchor");
    assert_int_equal(result.treasure, 0);
    assert_int_equal(result.points, 100);
    assert_int_equal(result.score, 100);
    assert_true(result.final);
    assert_false(result.replayed);
    assert_int_equal(result.hlc, UINT64_C(3000000) << 12);
    assert_int_equal(result.epoch, 0);
    assert_int_equal(result.log_index, 3);
    assert_int_equal(result.definition_version, 1);
}

TEST(distances_across_the_whole_plane_do_not_overflow)
{
    struct game *game = *state;
    put(game, "corner", -COORDINATE_MAX, -COORDINATE_MAX)->radius = RADIUS_MAX;
    play(game, 1, 0);

    assert_int_equal(outcome_of(game, 1, 1, COORDINATE_MAX, COORDINATE_MAX), OUTCOME_NOTHING);
    assert_int_equal(outcome_of(game, 2, 2, RADIUS_MAX - COORDINATE_MAX, -COORDINATE_MAX),
                     OUTCOME_FOUND);
}

TEST(a_second_claim_on_a_found_treasure_returns_already)
{
    struct game *game = *state;
    put(game, "anchor", 0, 0);
    play(game, 1, 0);
    assert_int_equal(outcome_of(game, 1, 1000, 0, 0), OUTCOME_FOUND);

    const struct result again = click(game, 2, 2000, 1, 1);

    assert_int_equal(again.outcome, OUTCOME_ALREADY);
    assert_string_equal(again.treasure_id, "anchor");
    assert_int_equal(again.points, 0);
    assert_int_equal(again.score, 100);
}

TEST(a_retry_gets_the_receipt_and_the_current_score)
{
    struct game *game = *state;
    put(game, "near", 0, 0);
    put(game, "far", 500, 0);
    play(game, 1, 0);
    const struct result first = click(game, 1, 1000, 0, 0);
    assert_int_equal(outcome_of(game, 2, 2000, 500, 0), OUTCOME_FOUND);

    struct action same = claim(ANN, 1, 0, 0);
    same.time_ms = 1000;
    const struct result retry = judge(game, 0, 12000000, &same);

    struct result expected = first;
    expected.replayed = true;
    expected.score = 200;
    char why[200] = "";
    assert_true(model_compare_result(&expected, &retry, why, sizeof why));
}

TEST(a_replay_of_a_miss_has_neither_log_index_nor_version)
{
    struct game *game = *state;
    put(game, "anchor", 0, 0);
    play(game, 1, 0);
    const struct action miss = claim(ANN, 1, 99, 99);
    (void)judge(game, 0, 1000, &miss);

    const struct result retry = judge(game, 0, 2000, &miss);

    assert_int_equal(retry.outcome, OUTCOME_NOTHING);
    assert_true(retry.replayed);
    assert_int_equal(retry.hlc, UINT64_C(1000) << 12);
    assert_int_equal(retry.log_index, 0);
    assert_int_equal(retry.definition_version, 0);
}

TEST(other_content_under_a_used_seq_is_a_conflict)
{
    struct game *game = *state;
    put(game, "anchor", 0, 0);
    play(game, 1, 0);
    assert_int_equal(outcome_of(game, 1, 1000, 99, 99), OUTCOME_NOTHING);

    struct action other = claim(ANN, 1, 99, 99);
    other.time_ms = 1001;
    const struct result result = judge(game, 0, 2000000, &other);

    assert_int_equal(result.outcome, OUTCOME_CONFLICT);
    assert_false(result.replayed);
    assert_int_equal(result.hlc, UINT64_C(2000000) << 12);
    assert_int_equal(outcome_of(game, 1, 1000, 99, 99), OUTCOME_NOTHING);
}

TEST(the_window_holds_the_sixteen_highest_seqs)
{
    struct game *game = *state;
    put(game, "anchor", 0, 0);
    play(game, 1, 0);
    assert_int_equal(outcome_of(game, 5, 5, 0, 0), OUTCOME_FOUND);
    assert_int_equal(outcome_of(game, 3, 3, 99, 99), OUTCOME_NOTHING); /* window not full */
    for (uint32_t seq = 10; seq <= 24; seq++)
        assert_int_equal(outcome_of(game, seq, seq, 99, 99), OUTCOME_NOTHING);

    /* The window holds 5 and 10 to 24. */
    assert_int_equal(outcome_of(game, 3, 3, 99, 99), OUTCOME_STALE);
    assert_int_equal(outcome_of(game, 4, 100, 99, 99), OUTCOME_STALE);
    assert_true(click(game, 5, 5, 0, 0).replayed);

    /* An unused seq inside the window is new and evicts 5. The receipt of 5 is kept, because that
     * claim was accepted. */
    assert_int_equal(outcome_of(game, 7, 200, 99, 99), OUTCOME_NOTHING);
    assert_int_equal(outcome_of(game, 6, 201, 99, 99), OUTCOME_STALE);
    assert_true(click(game, 5, 5, 0, 0).replayed);
    assert_int_equal(outcome_of(game, 5, 5, 1, 0), OUTCOME_CONFLICT);

    struct result receipt;
    assert_int_equal(model_receipt(game->model, HUNT, &ANN, 5, &receipt), MODEL_RECEIPT_KEPT);
    assert_int_equal(receipt.outcome, OUTCOME_FOUND);
    assert_int_equal(model_receipt(game->model, HUNT, &ANN, 3, &receipt), MODEL_RECEIPT_GONE);
    assert_int_equal(model_receipt(game->model, HUNT, &ANN, 2, &receipt), MODEL_RECEIPT_GAP);
    assert_int_equal(model_receipt(game->model, HUNT, &ANN, 8, &receipt), MODEL_RECEIPT_NEVER);
    assert_int_equal(model_receipt(game->model, HUNT, &BOB, 5, &receipt), MODEL_RECEIPT_NEVER);
}

TEST(a_claim_before_the_first_version_is_not_open_and_not_recorded)
{
    struct game *game = *state;
    put(game, "anchor", 0, 0);
    play(game, 1, 2);

    const struct result early = click(game, 1, 19999, 50, 50);
    assert_int_equal(early.outcome, OUTCOME_NOT_OPEN);
    assert_int_equal(early.epoch, 1);
    assert_int_equal(early.log_index, 1);
    assert_int_equal(early.definition_version, 0);
    assert_int_equal(model_records(game->model), 0);

    assert_int_equal(outcome_of(game, 1, 20000, 0, 0), OUTCOME_FOUND);
}

TEST(a_full_range_admits_no_new_player)
{
    struct game *game = *state;
    put(game, "anchor", 0, 0);
    play(game, 1, 0);
    model_limit_players(game->model, 5); /* 2 for each of 4 ranges */
    struct action action = claim(ANN, 1, 0, 0);
    assert_int_equal(judge(game, 0, 1, &action).outcome, OUTCOME_FOUND);
    action.player = BOB;
    assert_int_equal(judge(game, 0, 2, &action).outcome, OUTCOME_FOUND);

    action.player = CID;
    const struct result full = judge(game, 0, 3, &action);
    assert_int_equal(full.outcome, OUTCOME_FULL);
    assert_int_equal(full.hlc, 0);
    assert_int_equal(judge(game, 1, 4, &action).outcome, OUTCOME_FOUND);
    model_level(game->model, 0, 9); /* now any range can hold all 5 */
    assert_int_equal(judge(game, 0, 5, &action).outcome, OUTCOME_FOUND);
}

/* Rules 2 to 6. */

TEST(a_hunt_opens_and_ends_to_the_microsecond)
{
    struct game *game = *state;
    put(game, "anchor", 0, 0);
    game->hunt.has_opens_at = game->hunt.has_closes_at = true;
    game->hunt.opens_at_ms = 100;
    game->hunt.closes_at_ms = 200;
    play(game, 1, 0);

    struct action action = claim(ANN, 1, 50, 0);
    assert_int_equal(judge(game, 0, 99999, &action).outcome, OUTCOME_NOT_OPEN);
    action.seq = 2;
    assert_int_equal(judge(game, 0, 100000, &action).outcome, OUTCOME_NOTHING);
    action.seq = 3;
    assert_int_equal(judge(game, 0, 199999, &action).outcome, OUTCOME_NOTHING);
    action.seq = 4;
    assert_int_equal(judge(game, 0, 200000, &action).outcome, OUTCOME_ENDED);

    /* A not_open result before opens_at is stored in the seq window. */
    action.seq = 1;
    const struct result again = judge(game, 0, 300000, &action);
    assert_int_equal(again.outcome, OUTCOME_NOT_OPEN);
    assert_true(again.replayed);
}

TEST(the_rate_limit_refills_evenly_and_rejections_are_free)
{
    struct game *game = *state;
    put(game, "anchor", 0, 0);
    game->hunt.rate_claims = 2;
    game->hunt.rate_per_ms = 1000;
    play(game, 1, 0);

    assert_int_equal(outcome_of(game, 1, 5000, 50, 0), OUTCOME_NOTHING);
    assert_int_equal(outcome_of(game, 2, 5000, 50, 0), OUTCOME_NOTHING);
    assert_int_equal(outcome_of(game, 3, 5001, 50, 0), OUTCOME_RATE_LIMITED);
    assert_int_equal(outcome_of(game, 4, 5499, 50, 0), OUTCOME_RATE_LIMITED);
    assert_int_equal(outcome_of(game, 5, 5500, 50, 0), OUTCOME_NOTHING);
    assert_int_equal(outcome_of(game, 6, 5999, 50, 0), OUTCOME_RATE_LIMITED);
    assert_int_equal(outcome_of(game, 7, 6000, 50, 0), OUTCOME_NOTHING);
    /* The burst is two, however long the player waits. A retry does not count against it. */
    assert_int_equal(outcome_of(game, 8, 90000, 50, 0), OUTCOME_NOTHING);
    assert_true(click(game, 8, 90000, 50, 0).replayed);
    assert_int_equal(outcome_of(game, 9, 90000, 50, 0), OUTCOME_NOTHING);
    assert_int_equal(outcome_of(game, 10, 90000, 50, 0), OUTCOME_RATE_LIMITED);
}

TEST(client_time_is_bounded_by_the_tolerance_and_the_ttl)
{
    struct game *game = *state;
    put(game, "anchor", 0, 0);
    game->hunt.clock_tolerance_ms = 5000;
    game->hunt.claim_ttl_ms = 10000;
    play(game, 1, 0);
    const struct {
        int64_t time_ms;
        enum outcome outcome;
    } cases[] = {
        {105000, OUTCOME_NOTHING},    {105001, OUTCOME_CLOCK_SKEW}, {INT64_MAX, OUTCOME_CLOCK_SKEW},
        {90000, OUTCOME_NOTHING},     {89999, OUTCOME_EXPIRED},     {-1, OUTCOME_EXPIRED},
        {INT64_MIN, OUTCOME_EXPIRED},
    };
    for (uint32_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct action action = claim(ANN, i + 1, 50, 0);
        action.time_ms = cases[i].time_ms;
        assert_int_equal(judge(game, 0, 100000000, &action).outcome, cases[i].outcome);
    }
}

static struct action reaction(uint32_t seq, struct player_id to, const char *emoji)
{
    struct action action = {
        .kind = ACTION_REACTION, .hunt = HUNT, .player = ANN, .seq = seq, .to = to};
    action.emoji.length = (uint8_t)strlen(emoji);
    memcpy(action.emoji.text, emoji, action.emoji.length);
    return action;
}

TEST(a_reaction_is_not_final_until_its_epoch_is_settled)
{
    struct game *game = *state;
    struct treasure *locked = put(game, "locked", 0, 0);
    locked->unlock_reactions = 3;
    game->hunt.emoji_count = 1;
    game->hunt.emoji[0] = (struct emoji){.length = 1, .text = "!"};
    play(game, 1, 0);
    const struct action given = reaction(1, BOB, "!"), own = reaction(2, ANN, "!"),
                        unknown = reaction(3, BOB, "?");

    const struct result reacted = judge(game, 0, 1000000, &given);
    assert_int_equal(reacted.outcome, OUTCOME_REACTED);
    assert_false(reacted.final);
    assert_int_equal(judge(game, 0, 1000001, &own).outcome, OUTCOME_INVALID);
    assert_int_equal(judge(game, 0, 1000002, &unknown).outcome, OUTCOME_INVALID);

    assert_int_equal(outcome_of(game, 4, 2000, 0, 0), OUTCOME_NOTHING);
    assert_false(model_settle_reactions(game->model, HUNT, &BOB, &given.emoji, 1));
    assert_true(model_settle_reactions(game->model, HUNT, &ANN, &given.emoji, 2));
    assert_int_equal(outcome_of(game, 5, 11000, 0, 0), OUTCOME_NOTHING);
    assert_true(model_settle_reactions(game->model, HUNT, &ANN, &unknown.emoji, 1));
    model_settle_through(game->model, 0, 0);
    assert_int_equal(outcome_of(game, 6, 12000, 0, 0), OUTCOME_FOUND);
    assert_int_equal(model_reactions(game->model, HUNT, &ANN, &given.emoji), 2);
    assert_true(judge(game, 0, 13000000, &given).final);
}

TEST(claims_above_the_speed_limit_are_too_fast)
{
    struct game *game = *state;
    put(game, "start", 0, 0);
    game->hunt.max_speed = 10;
    play(game, 1, 0);
    assert_int_equal(outcome_of(game, 1, 1000, 3, 4), OUTCOME_FOUND);

    struct action action = claim(ANN, 2, 63, 84); /* 100 units away: needs 10 s */
    assert_int_equal(judge(game, 0, 10999999, &action).outcome, OUTCOME_TOO_FAST);
    action.seq = 3;
    assert_int_equal(judge(game, 0, 11000000, &action).outcome, OUTCOME_NOTHING);
    action = claim(ANN, 4, -COORDINATE_MAX, COORDINATE_MAX);
    assert_int_equal(judge(game, 0, 12000000, &action).outcome, OUTCOME_TOO_FAST);
    action.seq = 5;
    assert_int_equal(judge(game, 0, UINT64_C(1) << 51, &action).outcome, OUTCOME_NOTHING);
}

/* Rule 7. */

TEST(a_locked_treasure_looks_like_a_miss)
{
    struct game *game = *state;
    struct treasure *anchor = put(game, "anchor", 100, 0);
    put(game, "gate", 0, 0);
    anchor->requires_count = 1;
    anchor->requires = (uint16_t[]){1};
    play(game, 1, 0);

    const struct result locked = click(game, 1, 1, 100, 0);
    assert_int_equal(locked.outcome, OUTCOME_NOTHING);
    assert_null(locked.treasure_id);
    assert_int_equal(locked.treasure, TREASURE_NONE);
    assert_int_equal(outcome_of(game, 2, 2, 0, 0), OUTCOME_FOUND);
    assert_int_equal(outcome_of(game, 3, 3, 100, 0), OUTCOME_FOUND);
}

TEST(a_treasure_window_is_half_open)
{
    struct game *game = *state;
    struct treasure *anchor = put(game, "anchor", 0, 0);
    anchor->has_window = true;
    anchor->window_from_ms = 100;
    anchor->window_to_ms = 200;
    play(game, 1, 0);

    assert_int_equal(outcome_of(game, 1, 99, 0, 0), OUTCOME_CLOSED);
    assert_int_equal(outcome_of(game, 2, 200, 0, 0), OUTCOME_CLOSED);
    const struct result closed = click(game, 3, 201, 0, 0);
    assert_string_equal(closed.treasure_id, "anchor");
    assert_int_equal(closed.points, 0);
    struct action action = claim(BOB, 1, 0, 0);
    assert_int_equal(judge(game, 1, 199999, &action).outcome, OUTCOME_FOUND);
    action.player = CID;
    assert_int_equal(judge(game, 2, 100000, &action).outcome, OUTCOME_FOUND);
}

TEST(availability_takes_priority_over_distance)
{
    struct game *game = *state;
    put(game, "owned", 0, 0);
    struct treasure *closed = put(game, "closed", 1, 0);
    closed->has_window = true;
    closed->window_to_ms = 50;
    put(game, "gone", 2, 0)->supply = 1;
    put(game, "open", 3, 0);
    play(game, 1, 0);
    model_settle_awarded(game->model, 0, HUNT, 2, 1);
    assert_int_equal(click(game, 1, 100, -10, 0).treasure, 0); /* only "owned" is in reach */

    assert_string_equal(click(game, 2, 101, 0, 0).treasure_id, "open");
    const struct result gone = click(game, 3, 102, 0, 0);
    assert_int_equal(gone.outcome, OUTCOME_SOLD_OUT);
    assert_int_equal(gone.treasure, 2);
    assert_int_equal(outcome_of(game, 4, 103, -9, 0), OUTCOME_CLOSED);
    assert_int_equal(outcome_of(game, 5, 104, -10, 0), OUTCOME_ALREADY);
}

TEST(ties_go_to_the_nearest_treasure_then_to_file_order)
{
    struct game *game = *state;
    put(game, "left", -4, 0);
    put(game, "right", 4, 0);
    put(game, "close", 1, 3);
    play(game, 1, 0);

    assert_string_equal(click(game, 1, 1, 1, 0).treasure_id, "right"); /* ties with "close" */
    assert_string_equal(click(game, 2, 2, 1, 0).treasure_id, "close");
    assert_string_equal(click(game, 3, 3, 1, 0).treasure_id, "left");
}

/* Rule 8. */

TEST(taps_expire_after_the_time_limit)
{
    struct game *game = *state;
    struct treasure *anchor = put(game, "anchor", 0, 0);
    anchor->taps_count = 3;
    anchor->taps_within_ms = 5000;
    play(game, 1, 0);

    const struct result tap = click(game, 1, 1000, 0, 0);
    assert_int_equal(tap.outcome, OUTCOME_TAP);
    assert_string_equal(tap.treasure_id, "anchor");
    assert_int_equal(tap.points, 0);
    assert_int_equal(outcome_of(game, 2, 2000, 0, 0), OUTCOME_TAP);
    struct action late = claim(ANN, 3, 0, 0);
    assert_int_equal(judge(game, 0, 6000001, &late).outcome, OUTCOME_TAP);
    assert_int_equal(outcome_of(game, 4, 7000, 0, 0), OUTCOME_FOUND);
}

TEST(a_finished_pattern_is_forgotten)
{
    struct game *game = *state;
    struct treasure *anchor = put(game, "anchor", 0, 0);
    anchor->taps_count = 2;
    anchor->taps_within_ms = 60000;
    anchor->supply = 9;
    play(game, 1, 0);
    assert_int_equal(outcome_of(game, 1, 1000, 0, 0), OUTCOME_TAP);
    assert_int_equal(outcome_of(game, 2, 1001, 0, 0), OUTCOME_PENDING);
    const struct model_ruling lost = {.hunt = HUNT, .player = ANN, .seq = 2};
    model_settle_claim(game->model, &lost);

    assert_int_equal(outcome_of(game, 3, 11000, 0, 0), OUTCOME_TAP);
    assert_int_equal(outcome_of(game, 4, 11001, 0, 0), OUTCOME_PENDING);
}

TEST(a_fifth_pattern_evicts_the_least_recently_used)
{
    struct game *game = *state;
    for (int32_t i = 0; i < 5; i++) {
        const char id[2] = {(char)('a' + i), 0};
        struct treasure *treasure = put(game, id, 100 * i, 0);
        treasure->taps_count = 3;
        treasure->taps_within_ms = 60000;
    }
    play(game, 1, 0);
    uint32_t seq = 0;
    for (int32_t i = 0; i < 4; i++, seq++)
        assert_int_equal(outcome_of(game, seq + 1, seq + 1, 100 * i, 0), OUTCOME_TAP);
    assert_int_equal(outcome_of(game, 5, 5, 0, 0), OUTCOME_TAP);   /* a again: b is the oldest */
    assert_int_equal(outcome_of(game, 6, 6, 400, 0), OUTCOME_TAP); /* e evicts b */

    assert_int_equal(outcome_of(game, 7, 7, 0, 0), OUTCOME_FOUND);
    assert_int_equal(outcome_of(game, 8, 8, 100, 0), OUTCOME_TAP);
    assert_int_equal(outcome_of(game, 9, 9, 100, 0), OUTCOME_TAP);
    assert_int_equal(outcome_of(game, 10, 10, 100, 0), OUTCOME_FOUND);
}

/* The actions of one entry share a microsecond, so their order in the entry decides which tap is
 * the most recent. */
TEST(clicks_of_one_microsecond_have_an_order)
{
    struct game *game = *state;
    for (int32_t i = 0; i < 6; i++) {
        const char id[2] = {(char)('a' + i), 0};
        struct treasure *treasure = put(game, id, 100 * i, 0);
        treasure->taps_count = 2;
        treasure->taps_within_ms = 60000;
    }
    play(game, 1, 0);
    /* e evicts a and f evicts b; the pattern on d survives. */
    const int32_t clicked[] = {0, 1, 2, 3, 4, 5, 3};
    for (uint32_t i = 0; i < 7; i++) {
        const struct action action = claim(ANN, i + 1, 100 * clicked[i], 0);
        const struct model_position place = {.log_index = 1, .at = i, .hlc = (1000 << 12) + i};
        struct result result;
        (void)model_judge(game->model, &place, &action, NULL, &result);
        assert_int_equal(result.outcome, i < 6 ? OUTCOME_TAP : OUTCOME_FOUND);
    }
}

/* Rule 9. */

static uint32_t points_of(struct game *game, uint32_t range, uint64_t t_us)
{
    struct action action = claim((struct player_id){{9, (uint8_t)range, (uint8_t)t_us}}, 1, 0, 0);
    action.player.bytes[4] = (uint8_t)game->log_index;
    const struct result result = judge(game, range, t_us, &action);
    assert_int_equal(result.outcome, OUTCOME_FOUND);
    return result.points;
}

TEST(points_fall_by_whole_steps_to_the_floor)
{
    struct game *game = *state;
    struct treasure *anchor = put(game, "anchor", 0, 0);
    anchor->decay_per_ms = 1000;
    anchor->decay_points = 30;
    anchor->decay_floor = 20;
    game->hunt.has_opens_at = true;
    game->hunt.opens_at_ms = 5000;
    play(game, 1, 0);

    assert_int_equal(points_of(game, 0, 5000000), 100);
    assert_int_equal(points_of(game, 0, 5999999), 100);
    assert_int_equal(points_of(game, 0, 6000000), 70);
    assert_int_equal(points_of(game, 0, 7000000), 40);
    assert_int_equal(points_of(game, 0, 8000000), 20);
    assert_int_equal(points_of(game, 0, (UINT64_C(1) << 52) - 1), 20);
}

TEST(decay_starts_with_the_window_else_with_the_first_activation)
{
    struct game *game = *state;
    struct treasure *anchor = put(game, "anchor", 0, 0);
    anchor->decay_per_ms = 1000;
    anchor->decay_points = 1;
    play(game, 1, 2);
    anchor->points = 1000;
    play(game, 2, 4);
    anchor->has_window = true;
    anchor->window_from_ms = 58000;
    anchor->window_to_ms = 90000;
    play(game, 3, 6);

    assert_int_equal(points_of(game, 0, 25000000), 95);  /* since 20 s */
    assert_int_equal(points_of(game, 0, 45000000), 975); /* still since 20 s */
    assert_int_equal(points_of(game, 0, 60000000), 998); /* since 58 s */
}

/* Limited treasures. */

TEST(a_limited_treasure_is_pending_until_settled)
{
    struct game *game = *state;
    put(game, "gem", 0, 0)->supply = 1;
    struct treasure *next = put(game, "next", 100, 0);
    next->requires_count = 1;
    next->requires = (uint16_t[]){0};
    play(game, 1, 0);

    const struct result pending = click(game, 1, 1000, 0, 0);
    assert_int_equal(pending.outcome, OUTCOME_PENDING);
    assert_false(pending.final);
    assert_int_equal(pending.points, 100);
    assert_int_equal(pending.score, 0);
    assert_int_equal(outcome_of(game, 2, 2000, 0, 0), OUTCOME_ALREADY);
    assert_int_equal(outcome_of(game, 3, 3000, 100, 0), OUTCOME_NOTHING);

    const struct model_ruling won = {
        .hunt = HUNT, .player = ANN, .seq = 1, .won = true, .final_epoch = 0, .applied_epoch = 2};
    model_settle_claim(game->model, &won);
    const struct result later = click(game, 1, 1000, 0, 0);
    assert_int_equal(later.outcome, OUTCOME_WON);
    assert_true(later.final);
    assert_int_equal(later.points, 100);
    assert_int_equal(later.score, 100);
    assert_int_equal(outcome_of(game, 4, 21000, 100, 0), OUTCOME_FOUND);

    struct model_page page;
    assert_true(model_player(game->model, HUNT, &ANN, &page));
    assert_int_equal(page.score, 200);
    assert_int_equal(page.last_seq, 4);
    assert_int_equal(page.won.count, 1);
    assert_int_equal(page.found.count, 1);
    assert_int_equal(page.found.numbers[0], 1);
    assert_int_equal(page.pending.count, 0);
}

TEST(a_lost_treasure_can_be_claimed_again)
{
    struct game *game = *state;
    put(game, "gem", 0, 0)->supply = 1;
    play(game, 1, 0);
    assert_int_equal(outcome_of(game, 1, 1000, 0, 0), OUTCOME_PENDING);
    const struct model_ruling lost = {.hunt = HUNT, .player = ANN, .seq = 1, .final_epoch = 7};
    model_settle_claim(game->model, &lost);

    const struct result later = click(game, 1, 1000, 0, 0);
    assert_int_equal(later.outcome, OUTCOME_LOST);
    assert_int_equal(later.points, 0);
    assert_int_equal(later.score, 0);
    assert_int_equal(later.final_epoch, 7);
    assert_int_equal(outcome_of(game, 2, 81000, 0, 0), OUTCOME_PENDING);
    model_settle_awarded(game->model, 0, HUNT, 0, 1);
    struct action action = claim(BOB, 1, 0, 0);
    assert_int_equal(judge(game, 0, 82000000, &action).outcome, OUTCOME_SOLD_OUT);
}

/* Geographic coordinates. */

TEST(distances_on_the_earth_are_in_metres_across_the_date_line)
{
    struct game *game = *state;
    game->hunt.plane = PLANE_GEO;
    /* At the equator a degree of longitude is 111 319.49 m, so 0.09 degrees are 10 018.8 m. */
    put(game, "reef", 1799500000, 0)->radius = 10070;
    put(game, "pole", 0, 900000000)->radius = 1000;
    play(game, 1, 0);

    assert_int_equal(outcome_of(game, 1, 1, -1799410000, 0), OUTCOME_NOTHING); /* 12 133.8 m */
    assert_false(game->either);
    assert_int_equal(outcome_of(game, 2, 2, -1799610000, 0), OUTCOME_FOUND); /* 9 907.4 m */
    assert_false(game->either);
    /* At the poles a degree of latitude is 111 694 m, at any longitude. */
    assert_int_equal(outcome_of(game, 3, 3, 1234567890, 899900000), OUTCOME_NOTHING); /* 1117 m */
    assert_int_equal(outcome_of(game, 4, 4, -987654321, 899920000), OUTCOME_FOUND);   /* 894 m */
    assert_false(game->either);
}

TEST(a_borderline_geo_distance_follows_the_engines_result)
{
    struct game *game = *state;
    game->hunt.plane = PLANE_GEO;
    put(game, "reef", 0, 0)->radius = 10000;
    play(game, 1, 0);

    /* 10 018.8 m: 0.19 % outside. */
    assert_int_equal(outcome_of(game, 1, 1000, 900000, 0), OUTCOME_NOTHING);
    assert_true(game->either);
    const struct result answered = {.player = ANN,
                                    .seq = 2,
                                    .outcome = OUTCOME_FOUND,
                                    .treasure = 0,
                                    .final = true,
                                    .points = 100,
                                    .score = 100,
                                    .hlc = UINT64_C(2000000) << 12,
                                    .log_index = 2,
                                    .definition_version = 1};
    game->answered = &answered;
    assert_int_equal(outcome_of(game, 2, 2000, 900000, 0), OUTCOME_FOUND);
    game->answered = NULL;
    assert_int_equal(outcome_of(game, 3, 3000, 0, 0), OUTCOME_ALREADY);
}

/* Time. */

static uint64_t hlc_of(uint64_t t_us, uint64_t counter)
{
    return t_us << 12 | counter;
}

TEST_WITH(an_entrys_base_stamp_follows_all_earlier_stamps, NULL, NULL)
{
    assert_int_equal(model_base(hlc_of(500, 0), hlc_of(400, 7), 10, 100), hlc_of(500, 0));
    assert_int_equal(model_base(hlc_of(400, 0), hlc_of(500, 7), 10, 100), hlc_of(500, 8));
    assert_int_equal(model_base(hlc_of(400, 0), hlc_of(500, 4095), 1, 100), hlc_of(501, 0));
}

TEST_WITH(an_entry_never_spans_two_epochs, NULL, NULL)
{
    const uint64_t last_us = 99999; /* of epoch 0 at 100 ms */
    assert_int_equal(model_base(hlc_of(last_us, 4000), 0, 96, 100), hlc_of(last_us, 4000));
    assert_int_equal(model_base(hlc_of(last_us, 4000), 0, 97, 100), hlc_of(100000, 0));
    assert_int_equal(model_epoch_of(hlc_of(last_us, 4095), 100), 0);
    assert_int_equal(model_epoch_of(hlc_of(100000, 0), 100), 1);
}

TEST_WITH(every_entry_moves_the_last_stamp, NULL, NULL)
{
    struct model *model = model_new(2, 100);
    assert_int_equal(model_entry(model, 1, hlc_of(1000, 0), 5), hlc_of(1000, 0));
    assert_int_equal(model_last_hlc(model, 1), hlc_of(1000, 4));
    assert_int_equal(model_entry(model, 1, hlc_of(10, 0), 0), hlc_of(1000, 5));
    assert_int_equal(model_last_hlc(model, 0), 0);

    model_close(model, 1, hlc_of(99000, 0), 2);
    assert_int_equal(model_last_hlc(model, 1), hlc_of(300000, 0));
    assert_int_equal(model_entry(model, 1, hlc_of(299999, 0), 1), hlc_of(300000, 1));
    assert_int_equal(model_entry(model, 1, UINT64_MAX, 1), UINT64_MAX);
    assert_int_equal(model_entry(model, 1, 0, 1), UINT64_MAX);
    model_free(model);
}

/* Boards. */

static void find_as(struct game *game, struct player_id player, uint32_t range, uint64_t t_ms,
                    int32_t x)
{
    static uint32_t seq;
    const struct action action = claim(player, ++seq, x, 0);
    (void)judge(game, range, t_ms * 1000, &action);
}

/* Ann reaches 100 points at 5 s, Bob 100 at 3 s, Cid 100 at 12 s and 150 at 25 s. A fourth player
 * scores nothing. */
static void play_four_players(struct game *game)
{
    put(game, "one", 0, 0);
    put(game, "two", 100, 0)->points = 50;
    put(game, "void", 200, 0)->points = 0;
    play(game, 1, 0);
    find_as(game, ANN, 0, 5000, 0);
    find_as(game, ANN, 0, 6000, 200); /* no points, so Ann's tie-break time is unchanged */
    find_as(game, BOB, 1, 3000, 0);
    find_as(game, CID, 2, 12000, 0);
    find_as(game, CID, 2, 25000, 100);
    find_as(game, (struct player_id){{4}}, 3, 13000, 999);
}

TEST(the_first_to_reach_a_score_is_ahead)
{
    struct game *game = *state;
    play_four_players(game);
    struct model_board *board = malloc(sizeof *board);
    assert_non_null(board);

    model_board(game->model, HUNT, 0, board);
    assert_int_equal(board->players, 2);
    assert_int_equal(board->count, 2);
    assert_memory_equal(&board->entries[0].player, &BOB, sizeof BOB);
    assert_memory_equal(&board->entries[1].player, &ANN, sizeof ANN);
    assert_int_equal(board->entries[1].rank, 2);
    assert_int_equal(board->entries[1].hlc, hlc_of(5000000, 0));

    model_board(game->model, HUNT, 2, board);
    assert_int_equal(board->players, 4);
    assert_int_equal(board->count, 3);
    assert_memory_equal(&board->entries[0].player, &CID, sizeof CID);
    assert_int_equal(board->entries[0].score, 150);
    assert_int_equal(model_rank(game->model, HUNT, 2, &ANN), 3);
    assert_int_equal(model_rank(game->model, HUNT, 0, &CID), 0);
    assert_int_equal(model_rank(game->model, HUNT, 2, &(struct player_id){{4}}), 4);
    free(board);
}

TEST(shared_ties_share_their_rank)
{
    struct game *game = *state;
    game->hunt.ties = TIES_SHARED;
    play_four_players(game);
    struct model_board *board = malloc(sizeof *board);
    assert_non_null(board);

    model_board(game->model, HUNT, 1, board);
    assert_int_equal(board->count, 3);
    for (uint32_t i = 0; i < 3; i++)
        assert_int_equal(board->entries[i].rank, 1);
    model_board(game->model, HUNT, 2, board);
    assert_int_equal(board->entries[1].rank, 2);
    assert_int_equal(board->entries[2].rank, 2);
    assert_int_equal(model_rank(game->model, HUNT, 2, &ANN), 2);
    free(board);
}

TEST(unlisted_players_share_the_rank_after_the_listed_ones)
{
    struct game *game = *state;
    put(game, "one", 0, 0);
    play(game, 1, 0);
    for (uint32_t i = 0; i < BOARD_TOP + 2; i++) {
        const struct player_id player = {{7, (uint8_t)(i >> 8), (uint8_t)i}};
        find_as(game, player, i % RANGES, 1000 + i, 0);
    }
    const struct player_id last_listed = {{7, 999 >> 8, 999 & 0xff}},
                           below = {{7, 1001 >> 8, 1001 & 0xff}};

    assert_int_equal(model_rank(game->model, HUNT, 0, &last_listed), 1000);
    assert_int_equal(model_rank(game->model, HUNT, 0, &below), 1001);
}

TEST_WITH(the_comparison_names_what_differs, NULL, NULL)
{
    char why[200] = "";
    const struct result expected = {.seq = 7, .outcome = OUTCOME_FOUND, .score = 5};
    struct result actual = expected;
    assert_true(model_compare_result(&expected, &actual, why, sizeof why));
    actual.score = -5;
    assert_false(model_compare_result(&expected, &actual, why, sizeof why));
    assert_non_null(strstr(why, "score: expected 5"));
    actual.outcome = OUTCOME_LOST;
    assert_false(model_compare_result(&expected, &actual, why, sizeof why));
    assert_string_equal(why, "outcome: expected found, got lost (seq 7)");
}

/* The generator. */

TEST_WITH(generated_hunts_are_valid, NULL, NULL)
{
    for (uint64_t seed = 1; seed <= 300; seed++) {
        struct rng rng;
        rng_init(&rng, seed);
        const struct generate_hunt hunt = {.name = "random",
                                           .features = (uint32_t)rng_next(&rng) & GENERATE_ALL,
                                           .treasures = (uint16_t)rng_between(&rng, 1, 40),
                                           .start_ms = seed % 2 == 0 ? 0 : 1790000000000,
                                           .length_ms = 30000};
        struct definition *definition = generate_definition(&rng, &hunt);
        struct hunt_fault list[1];
        struct definition_faults faults = {.list = list, .capacity = 1};
        definition_check(definition, &faults);
        if (faults.count > 0)
            fail_msg("seed=%llu %s: %s", (unsigned long long)seed, list[0].field, list[0].detail);
        definition_free(definition);
    }
}

/* Plays a random hunt against the model alone; counts outcomes. */
static void play_random(struct rng *rng, uint32_t features, uint32_t actions, uint32_t *ret_counts)
{
    const struct generate_hunt hunt = {
        .name = "random", .features = features, .treasures = 12, .start_ms = 0, .length_ms = 60000};
    struct definition *definition = generate_definition(rng, &hunt);
    struct generate_players *players = generate_players_new(rng, 100, HUNT, definition);
    struct game game = {.model = model_new(RANGES, 1000), .hunt = *definition};
    for (uint32_t range = 0; range < RANGES; range++) {
        const struct model_version what = {.range = range, .hunt = HUNT, .version = 1};
        model_version(game.model, &what, definition);
    }
    for (uint32_t i = 0; i < actions; i++) {
        const uint64_t t_us = 1 + UINT64_C(60000000) * i / actions;
        struct action action;
        generate_action(players, rng, (int64_t)(t_us / 1000), &action);
        const struct result result = judge(&game, action.player.bytes[0] % RANGES, t_us, &action);
        generate_learn(players, &result);
        ret_counts[result.replayed ? OUTCOME_NONE : result.outcome]++;
    }

    struct model_board *board = malloc(sizeof *board);
    assert_non_null(board);
    model_board(game.model, HUNT, 59, board);
    assert_true(board->count > 0);
    for (uint32_t i = 0; i < board->count; i++)
        assert_int_equal(model_rank(game.model, HUNT, 59, &board->entries[i].player),
                         board->entries[i].rank);
    free(board);
    model_free(game.model);
    generate_players_free(players);
    definition_free(definition);
}

TEST_WITH(random_play_produces_every_outcome, NULL, NULL)
{
    const uint32_t features = GENERATE_ALL & ~GENERATE_GEO & ~GENERATE_UNLOCK;
    uint32_t counts[OUTCOME_COUNT] = {0};
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct rng rng;
        rng_init(&rng, seed);
        play_random(&rng, features, 2500, counts);
    }
    /* Excludes outcomes that need settlement, outcomes that are not logged, and the not_open of a
     * hunt without a version. */
    const enum outcome expected[] = {
        OUTCOME_NONE,     OUTCOME_FOUND,        OUTCOME_PENDING,    OUTCOME_TAP,
        OUTCOME_NOTHING,  OUTCOME_ALREADY,      OUTCOME_CLOSED,     OUTCOME_NOT_OPEN,
        OUTCOME_ENDED,    OUTCOME_RATE_LIMITED, OUTCOME_CLOCK_SKEW, OUTCOME_EXPIRED,
        OUTCOME_TOO_FAST, OUTCOME_REACTED,      OUTCOME_INVALID,    OUTCOME_STALE,
        OUTCOME_CONFLICT,
    };
    for (uint32_t i = 0; i < sizeof expected / sizeof expected[0]; i++)
        if (counts[expected[i]] == 0)
            fail_msg("no %s", outcome_name(expected[i]));
}

TEST_WITH(random_play_of_plain_and_geo_hunts_has_finders_and_misses, NULL, NULL)
{
    const uint32_t features[] = {GENERATE_PLAIN, GENERATE_GEO};
    for (uint32_t i = 0; i < 2; i++) {
        struct rng rng;
        rng_init(&rng, 7);
        uint32_t counts[OUTCOME_COUNT] = {0};
        play_random(&rng, features[i], 10000, counts);
        assert_true(counts[OUTCOME_FOUND] > 500);
        assert_true(counts[OUTCOME_ALREADY] > 1000);
        assert_true(counts[OUTCOME_NOTHING] > 3000);
    }
}
