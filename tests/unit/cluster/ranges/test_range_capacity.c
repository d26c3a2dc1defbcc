/* tests/unit/cluster/ranges/test_range_capacity.c -- A range's share of `players_max`, and how it
 * rises. */
#include <math.h>

#include "cluster/base/hash.h"
#include "cluster/hunt/engine_capacity.h"
#include "cluster/hunt/engine_delete_hunt.h"
#include "cluster/ranges/range_capacity.h"
#include "cluster/ranges/range_state.h"
#include "node/base/vitals.h"
#include "tests/lib/sample_records.h"
#include "tests/lib/test.h"
#include "tests/unit/cluster/hunt/stage.h"

#define OLD (LEVEL_CAPACITY - 1)
#define NEW LEVEL_CAPACITY

static const uint32_t range_counts[] = {1, 2, 3, 16, 64, 255, 1000, 1023, RANGES_MAX};
#define RANGE_COUNTS (sizeof range_counts / sizeof range_counts[0])

static uint32_t next_players_max(uint32_t players_max)
{
    const uint32_t next = players_max + 1 + players_max / 20;
    return players_max < PLAYERS_MAX_LIMIT && next > PLAYERS_MAX_LIMIT ? PLAYERS_MAX_LIMIT : next;
}

/* --- The share -------------------------------------------------------------------------------- */

static void assert_share(uint32_t players_max, uint32_t ranges, uint32_t level, uint32_t players,
                         uint32_t receipts)
{
    const struct range_capacity capacity = range_capacity_of(players_max, ranges, level);
    assert_int_equal(capacity.players, players);
    assert_int_equal(capacity.receipts, receipts);
}

/* Stored logs depend on these values. */
TEST(the_shares_of_released_levels_do_not_change)
{
    assert_share(100000, 1024, OLD, 104, 1664);
    assert_share(1000000, 16, LEVEL_FIRST, 66406, 1062496);
    assert_share(PLAYERS_MAX_LIMIT, 1, OLD, 106250000, 1700000000);
    assert_share(8, 8, NEW, 8, 800);
    assert_share(100000, 1024, NEW, 198, 19800);
    assert_share(1000000, 1000, NEW, 1284, 128400);
    assert_share(1000000, 16, NEW, 66406, 6640600);
    assert_share(PLAYERS_MAX_LIMIT, 1024, NEW, 103760, 10376000);
    assert_share(PLAYERS_MAX_LIMIT, 1, NEW, 106250000, RANGE_RECEIPTS_MAX);
}

TEST(a_share_never_falls_when_the_setting_or_the_level_rises)
{
    for (size_t i = 0; i < RANGE_COUNTS; i++) {
        struct range_capacity before = {0};
        for (uint32_t max = 1; max <= PLAYERS_MAX_LIMIT; max = next_players_max(max)) {
            const struct range_capacity old = range_capacity_of(max, range_counts[i], OLD);
            const struct range_capacity now = range_capacity_of(max, range_counts[i], NEW);
            assert_true(now.players >= old.players && now.receipts >= old.receipts);
            assert_true(now.players >= before.players && now.receipts >= before.receipts);
            before = now;
        }
    }
}

/* Returns the fraction of all hashes that the most favoured range gets. */
static double largest_fraction(uint32_t ranges)
{
    uint32_t buckets[RANGES_MAX] = {0}, most = 0;
    for (uint64_t top = 0; top < 65536; top++) {
        const uint32_t count = ++buckets[hash_range(top << 48, ranges)];
        most = count > most ? count : most;
    }
    return most / 65536.0;
}

/* The Chernoff bound on the probability of at least `k` successes in `n` trials. */
static double tail_bound(double n, double p, double k)
{
    const double q = k / n, rest = q < 1 ? (1 - q) * log((1 - q) / (1 - p)) : 0;
    return exp(-n * (q * log(q / p) + rest));
}

TEST(the_chance_of_full_within_players_max_is_below_one_in_a_billion)
{
    for (size_t i = 0; i < RANGE_COUNTS; i++) {
        const uint32_t ranges = range_counts[i];
        const double fraction = largest_fraction(ranges);
        for (uint32_t max = 1; max <= PLAYERS_MAX_LIMIT; max = next_players_max(max)) {
            const uint32_t share = range_capacity_of(max, ranges, NEW).players;
            if (share < max && ranges * tail_bound(max, fraction, share + 1) > 1e-9)
                fail_msg("players_max %u, %u ranges: a share of %u", max, ranges, share);
        }
    }
}

TEST(a_hundred_thousand_hashed_players_fit_into_1024_ranges)
{
    enum { PLAYERS = 100000 };
    uint32_t held[RANGES_MAX] = {0}, most = 0;
    for (uint32_t i = 0; i < PLAYERS; i++) {
        const struct player_id player = {{(uint8_t)i, (uint8_t)(i >> 8), (uint8_t)(i >> 16)}};
        const uint32_t count = ++held[hash_range(hash_player(&player), RANGES_MAX)];
        most = count > most ? count : most;
    }
    assert_true(most > range_capacity_of(PLAYERS, RANGES_MAX, OLD).players);
    assert_true(most <= range_capacity_of(PLAYERS, RANGES_MAX, NEW).players);
}

/* --- The engine ------------------------------------------------------------------------------- */

static void stage_begin(struct stage *stage, uint16_t treasures, uint32_t players_max)
{
    stage_init_for(stage, treasures, players_max);
    stage->level = NEW;
    (void)engine_raise(stage->engine, NEW, 0, 1);
    stage_activate(stage);
}

static void stage_raise(struct stage *stage, uint32_t players_max)
{
    const struct range_capacity capacity = range_capacity_of(players_max, 1, NEW);
    engine_raise_capacity(stage->engine, capacity.players, capacity.receipts);
}

static void assert_usage(const struct engine *engine, enum resource resource, uint32_t used,
                         uint32_t capacity)
{
    assert_int_equal(engine_usage(engine, resource).used, used);
    assert_int_equal(engine_usage(engine, resource).capacity, capacity);
}

TEST(every_player_can_find_fifty_treasures_after_a_raise)
{
    enum { PLAYERS = 200, TREASURES = 50 };
    struct stage stage;
    stage_begin(&stage, TREASURES, 1); /* with 20 receipts */
    for (uint32_t i = 0; i < 20; i++)
        assert_int_equal(stage_click(&stage, 0, i + 1, 1000 * (int32_t)i).outcome, OUTCOME_FOUND);
    assert_int_equal(stage_click(&stage, 0, 21, 20000).outcome, OUTCOME_FULL);
    assert_int_equal(stage_click(&stage, 1, 1, 500).outcome, OUTCOME_FULL);
    assert_usage(stage.engine, RESOURCE_PLAYERS, 1, 1);
    assert_usage(stage.engine, RESOURCE_FINDS, 20, 20);

    stage_raise(&stage, PLAYERS);
    for (uint32_t i = 0; i < TREASURES; i++) {
        for (uint32_t player = 0; player < PLAYERS; player++)
            assert_int_equal(stage_click(&stage, (uint8_t)player, i + 1, 1000 * (int32_t)i).outcome,
                             OUTCOME_FOUND);
    }
    assert_usage(stage.engine, RESOURCE_PLAYERS, PLAYERS, 212);
    assert_usage(stage.engine, RESOURCE_FINDS, PLAYERS * TREASURES, 21200);
    stage_fini(&stage);
}

/* Gives and withdraws adjustments until one is rejected. */
static void fill_corrections(struct stage *stage, uint8_t reason_bytes)
{
    struct correction correction = {
        .hunt = STAGE_HUNT, .player = stage_player(0), .points = 1, .key = {"k"}};
    memset(correction.reason.text, 'r', reason_bytes);
    correction.reason.text_bytes = reason_bytes;
    for (struct engine_corrected done = {0}; done.status == STATUS_OK;) {
        const struct usage usage = engine_usage(stage->engine, RESOURCE_CORRECTIONS);
        const struct moment moment = {.hlc = ++stage->hlc, .level = NEW};
        const bool adjusts = correction.kind != CORRECTION_ADJUST;
        correction.kind = adjusts ? CORRECTION_ADJUST : CORRECTION_WITHDRAW;
        engine_correct(stage->engine, &correction, &moment, &done);
        assert_int_equal(done.range_full, adjusts && usage.used >= usage.capacity);
    }
}

TEST(adjustments_are_rejected_exactly_while_corrections_are_reported_full)
{
    static const uint8_t reason_bytes[] = {0, REASON_BYTES_MAX};
    for (size_t i = 0; i < sizeof reason_bytes; i++) {
        struct stage stage;
        stage_begin(&stage, 1, 1);
        assert_int_equal(stage_click(&stage, 0, 1, 0).outcome, OUTCOME_FOUND);
        fill_corrections(&stage, reason_bytes[i]);
        assert_int_equal(engine_usage(stage.engine, RESOURCE_CORRECTIONS).capacity, 768);
        stage_raise(&stage, 1000);
        fill_corrections(&stage, reason_bytes[i]);
        assert_true(engine_usage(stage.engine, RESOURCE_CORRECTIONS).used >= 2361);
        stage_fini(&stage);
    }
}

TEST(a_raised_capacity_outlasts_the_deletion_of_a_hunt)
{
    struct stage stage;
    stage_begin(&stage, 1, 1);
    stage_raise(&stage, 1600);
    struct engine *left = engine_delete_hunt(stage.engine, UINT64_C(1) << STAGE_HUNT);
    assert_usage(left, RESOURCE_PLAYERS, 0, 1700);
    assert_usage(left, RESOURCE_FINDS, 0, 170000);
    engine_free(left);
    stage_fini(&stage);
}

/* --- The record ------------------------------------------------------------------------------- */

static struct range_state *range_of(uint32_t players_max, uint32_t ranges)
{
    const struct settings settings = {
        .first_epoch = 1, .ranges = ranges, .epoch_ms = 1000, .players_max = players_max};
    struct range_state *range = range_state_new(&settings, 0, 1);
    assert_non_null(range);
    return range;
}

/* Returns false if the record is ignored. */
static bool apply(struct range_state *range, struct record record, uint8_t level)
{
    static uint64_t index;
    uint8_t data[64];
    record.level = NEW;
    assert_int_equal(record_encode(&record, data, sizeof data), STATUS_OK);
    data[0] = level;
    const struct log_entry entry = {
        .term = 1, .type = ENTRY_COMMAND, .data = data, .bytes = (uint32_t)record_bytes(&record)};
    return range_accepts(range, ++index, &entry);
}

static bool raise_to(struct range_state *range, uint32_t players_max, uint8_t level)
{
    uint8_t body[RANGE_CAPACITY_BYTES];
    return apply(range, range_capacity_record(players_max, body), level);
}

TEST(any_record_of_the_new_level_gives_the_new_share)
{
    struct range_state *range = range_of(100000, RANGES_MAX);
    assert_true(apply(range, (struct record){.kind = RECORD_BARRIER}, OLD));
    assert_usage(range_state_engine(range), RESOURCE_PLAYERS, 0, 104);
    assert_usage(range_state_engine(range), RESOURCE_FINDS, 0, 1664);
    assert_true(apply(range, (struct record){.kind = RECORD_BARRIER}, NEW));
    assert_usage(range_state_engine(range), RESOURCE_PLAYERS, 0, 198);
    assert_usage(range_state_engine(range), RESOURCE_FINDS, 0, 19800);
    range_state_free(range);
}

TEST(a_record_that_is_early_lower_too_high_or_malformed_is_ignored)
{
    static const uint8_t body[5] = {0, 0, 1};
    struct range_state *range = range_of(160, 1);
    assert_false(raise_to(range, 1600, OLD));
    assert_true(raise_to(range, 1600, NEW));
    assert_false(raise_to(range, 1599, NEW));
    assert_false(raise_to(range, PLAYERS_MAX_LIMIT + 1, NEW));
    for (size_t bytes = 3; bytes <= 5; bytes += 2)
        assert_false(apply(
            range, (struct record){.kind = RECORD_CAPACITY, .body = body, .body_bytes = bytes},
            NEW));
    assert_int_equal(range_capacity_players_max(range), 1600);
    assert_usage(range_state_engine(range), RESOURCE_PLAYERS, 0, 1700);
    range_state_free(range);
}

static uint64_t heap_bytes(void)
{
    struct vitals vitals;
    vitals_read(&vitals);
    return vitals.heap_used_bytes + vitals.heap_mapped_bytes;
}

/* Otherwise one committed raise could abort every replica, again at each restart. */
TEST(the_largest_capacity_reserves_no_memory)
{
    for (size_t i = 0; i < RANGE_COUNTS; i++) {
        const uint64_t before = heap_bytes();
        struct range_state *founded = range_of(PLAYERS_MAX_LIMIT, range_counts[i]);
        struct range_state *raised = range_of(1, range_counts[i]);
        assert_true(raise_to(raised, PLAYERS_MAX_LIMIT, NEW));
        assert_true(heap_bytes() < before + (16 << 20));
        range_state_free(founded);
        range_state_free(raised);
    }
}
