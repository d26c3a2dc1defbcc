/* tests/unit/cluster/ranges/test_range_runs.c -- Splitting of closed epochs into runs. Ranges that
 * split differently must still agree on every epoch. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/hlc.h"
#include "cluster/base/rng.h"
#include "cluster/epochs/merge.h"
#include "cluster/ranges/range_state.h"
#include "tests/lib/range_fixture.h"
#include "tests/lib/test.h"

#define RANGES 3
#define HUNTS  3
#define POINTS 10

/* All ranges of a cluster, and one node that merges their summaries. */
struct lab {
    struct range_fixture ranges[RANGES];
    struct merge *merge;
};

static void lab_init(struct lab *lab)
{
    for (uint32_t i = 0; i < RANGES; i++)
        range_fixture_init(&lab->ranges[i], i, RANGES, 300);
    lab->merge = merge_new(RANGES, FIRST_EPOCH);
    assert_non_null(lab->merge);
}

static void lab_fini(struct lab *lab)
{
    merge_free(lab->merge);
    for (uint32_t i = 0; i < RANGES; i++)
        range_fixture_fini(&lab->ranges[i]);
}

static const struct range_applied *apply(struct lab *lab, uint32_t range,
                                         const struct record *record)
{
    const struct range_applied *applied = range_fixture_apply(&lab->ranges[range], record);
    assert_false(applied->ignored);
    for (uint32_t i = 0; i < applied->summary_count; i++)
        assert_int_equal(merge_add(lab->merge, applied->summaries[i]), STATUS_OK);
    return applied;
}

/* Returns the start of `epoch`, which is relative to the first epoch. */
static uint64_t start_of(uint64_t epoch)
{
    return hlc_from_us((FIRST_EPOCH + epoch) * EPOCH_US);
}

static void learn(struct lab *lab, uint32_t range, uint16_t hunt, uint32_t version, enum ties ties)
{
    struct definition *definition = sample_hunt(1, POINTS);
    definition->hunt = (struct name){{'h', (char)('0' + hunt)}};
    definition->treasures[0].supply = hunt == 0 ? 4 : 0;
    definition->ties = ties;
    struct record record = sample_learn(hunt, version, definition);
    definition_free(definition);
    record.stamp = start_of(0);
    (void)apply(lab, range, &record);
}

static void resolve(struct lab *lab, uint32_t range, uint16_t hunt, uint32_t version,
                    uint64_t epoch)
{
    const struct record record = {.kind = RECORD_RESOLVE,
                                  .stamp = start_of(0),
                                  .hunt = hunt,
                                  .version = version,
                                  .epoch = epoch};
    (void)apply(lab, range, &record);
}

/* Adds a version that is active from `epoch`, relative to the first epoch. */
static void change(struct lab *lab, uint32_t range, uint16_t hunt, uint32_t version, enum ties ties,
                   uint64_t epoch)
{
    learn(lab, range, hunt, version, ties);
    resolve(lab, range, hunt, version, FIRST_EPOCH + epoch);
}

static const struct range_applied *close_through(struct lab *lab, uint32_t range, uint64_t epoch)
{
    const struct record record = {
        .kind = RECORD_CLOSE, .stamp = start_of(epoch + 1), .epoch = FIRST_EPOCH + epoch};
    return apply(lab, range, &record);
}

/* The player clicks on the hunt's treasure as `epoch` begins. */
static const struct range_applied *click(struct lab *lab, uint32_t range, uint16_t hunt,
                                         uint8_t player, uint64_t epoch)
{
    const struct action action = {.kind = ACTION_CLAIM,
                                  .hunt = hunt,
                                  .seq = 1,
                                  .player = {.bytes = {0xc2, (uint8_t)range, player}},
                                  .time_ms = (int64_t)((FIRST_EPOCH + epoch) * EPOCH_MS)};
    struct record record = sample_actions(&action, 1);
    record.stamp = start_of(epoch);
    return apply(lab, range, &record);
}

static void assert_run(const struct range_applied *applied, uint32_t at, uint64_t from,
                       uint64_t through)
{
    assert_true(at < applied->summary_count);
    assert_true(applied->summaries[at]->from == FIRST_EPOCH + from);
    assert_true(applied->summaries[at]->through == FIRST_EPOCH + through);
}

static enum ties ties_in(const struct range_applied *applied, uint32_t at, uint16_t hunt)
{
    const struct summary_section *part = summary_hunt(applied->summaries[at], hunt);
    assert_non_null(part);
    return part->ties;
}

TEST(a_run_ends_where_a_version_becomes_active)
{
    for (unsigned by_action = 0; by_action < 2; by_action++) {
        struct lab lab;
        lab_init(&lab);
        change(&lab, 1, 2, 1, TIES_FIRST, 0);
        change(&lab, 1, 2, 2, TIES_SHARED, 2);
        const struct range_applied *applied =
            by_action ? click(&lab, 1, 2, 1, 5) : close_through(&lab, 1, 4);
        assert_int_equal(applied->summary_count, 2);
        assert_run(applied, 0, 0, 1);
        assert_run(applied, 1, 2, 4);
        assert_int_equal(ties_in(applied, 0, 2), TIES_FIRST);
        assert_int_equal(ties_in(applied, 1, 2), TIES_SHARED);
        assert_true(range_state_open_epoch(lab.ranges[1].state) == FIRST_EPOCH + 5);
        lab_fini(&lab);
    }
}

TEST(a_version_that_is_active_from_the_next_epoch_cuts_nothing)
{
    struct lab lab;
    lab_init(&lab);
    change(&lab, 1, 2, 1, TIES_SHARED, 5);
    const struct range_applied *applied = close_through(&lab, 1, 4);
    assert_int_equal(applied->summary_count, 1);
    assert_run(applied, 0, 0, 4);
    assert_int_equal(ties_in(applied, 0, 2), TIES_FIRST); /* nobody plays yet */
    applied = close_through(&lab, 1, 9);
    assert_int_equal(applied->summary_count, 1);
    assert_run(applied, 0, 5, 9);
    assert_int_equal(ties_in(applied, 0, 2), TIES_SHARED);
    lab_fini(&lab);
}

TEST(a_cancelled_version_cuts_nothing)
{
    struct lab lab;
    lab_init(&lab);
    change(&lab, 1, 2, 1, TIES_FIRST, 0);
    learn(&lab, 1, 2, 2, TIES_SHARED);
    resolve(&lab, 1, 2, 2, RECORD_NO_EPOCH);
    const struct range_applied *applied = close_through(&lab, 1, 4);
    assert_int_equal(applied->summary_count, 1);
    assert_run(applied, 0, 0, 4);
    assert_int_equal(ties_in(applied, 0, 2), TIES_FIRST);
    lab_fini(&lab);
}

TEST(hunts_that_change_in_the_same_epoch_cut_once)
{
    struct lab lab;
    lab_init(&lab);
    change(&lab, 1, 0, 1, TIES_SHARED, 2);
    change(&lab, 1, 1, 1, TIES_SHARED, 4);
    change(&lab, 1, 2, 1, TIES_SHARED, 2);
    change(&lab, 1, 2, 2, TIES_FIRST, 4);
    const struct range_applied *applied = close_through(&lab, 1, 6);
    assert_int_equal(applied->summary_count, 3);
    assert_run(applied, 0, 0, 1);
    assert_run(applied, 1, 2, 3);
    assert_run(applied, 2, 4, 6);
    const enum ties expected[3][HUNTS] = {
        {TIES_FIRST, TIES_FIRST, TIES_FIRST},
        {TIES_SHARED, TIES_FIRST, TIES_SHARED},
        {TIES_SHARED, TIES_SHARED, TIES_FIRST},
    };
    for (uint32_t run = 0; run < 3; run++) {
        for (uint16_t hunt = 0; hunt < HUNTS; hunt++)
            assert_int_equal(ties_in(applied, run, hunt), expected[run][hunt]);
    }
    lab_fini(&lab);
}

TEST(pending_claims_are_only_in_the_ledger_of_the_first_run)
{
    struct lab lab;
    lab_init(&lab);
    change(&lab, 1, 0, 1, TIES_FIRST, 0);
    change(&lab, 1, 0, 2, TIES_SHARED, 2);
    assert_int_equal(click(&lab, 1, 0, 1, 0)->results[0].outcome, OUTCOME_PENDING);
    const struct range_applied *applied = click(&lab, 1, 0, 2, 4);
    assert_int_equal(applied->results[0].outcome, OUTCOME_PENDING);
    assert_int_equal(applied->summary_count, 2);
    assert_int_equal(applied->summaries[0]->ledger_hunts, 1);
    assert_int_equal(applied->summaries[1]->ledger_hunts, 0);
    struct ledger *ledger;
    assert_int_equal(summary_ledger(applied->summaries[0], &ledger), STATUS_OK);
    assert_int_equal(ledger->hunts[0].version, 1);
    assert_int_equal(ledger->hunts[0].treasures[0].claim_count, 1);
    free(ledger);
    lab_fini(&lab);
}

/* The expected tie rule of each hunt in each epoch. */
enum { EPOCHS = BOARDS_KEPT, VERSIONS = 4 };
struct plan {
    enum ties ties[HUNTS][EPOCHS];
};

/* Every range learns all versions in the first epoch, in the same order. */
static void play_versions(struct lab *lab, struct rng *rng, struct plan *plan)
{
    memset(plan, 0, sizeof *plan);
    for (uint16_t hunt = 0; hunt < HUNTS; hunt++) {
        uint64_t from = 0;
        for (uint32_t version = 1; version <= VERSIONS && from < EPOCHS; version++) {
            const enum ties ties = rng_chance(rng, 1, 2) ? TIES_SHARED : TIES_FIRST;
            for (uint32_t range = 0; range < RANGES; range++)
                change(lab, range, hunt, version, ties, from);
            for (uint64_t epoch = from; epoch < EPOCHS; epoch++)
                plan->ties[hunt][epoch] = ties;
            from += 1 + rng_below(rng, 6);
        }
    }
}

/* Closes epochs singly, all at once or in random strides, by CLOSE or by an action. */
static void close_all(struct lab *lab, struct rng *rng, uint32_t range)
{
    const uint64_t stride_max = rng_between(rng, 1, EPOCHS);
    uint8_t player = 0;
    for (uint64_t open = 0; open < EPOCHS;) {
        uint64_t next = open + rng_between(rng, 1, stride_max);
        next = next < EPOCHS ? next : EPOCHS;
        if (rng_chance(rng, 1, 2))
            (void)close_through(lab, range, next - 1);
        else
            (void)click(lab, range, (uint16_t)rng_below(rng, HUNTS), ++player, next);
        open = next;
    }
}

static void check_boards(struct lab *lab, const struct plan *plan, uint64_t seed)
{
    uint64_t complete = 0;
    size_t work = 0;
    assert_false(merge_advance(lab->merge, &work, SIZE_MAX));
    assert_true(merge_complete(lab->merge, &complete));
    assert_true(complete == FIRST_EPOCH + EPOCHS - 1);
    for (uint64_t epoch = 0; epoch < EPOCHS; epoch++) {
        struct global_board *board = NULL;
        const enum status status = merge_board(lab->merge, FIRST_EPOCH + epoch, &board);
        if (status != STATUS_OK)
            fail_msg("seed=%llu: no board of epoch %llu: %s", (unsigned long long)seed,
                     (unsigned long long)epoch, status_name(status));
        assert_true(board->complete);
        for (uint16_t hunt = 0; hunt < HUNTS; hunt++) {
            if (global_board_hunt(board, hunt)->ties != plan->ties[hunt][epoch])
                fail_msg("seed=%llu: wrong ties of hunt %u in epoch %llu", (unsigned long long)seed,
                         hunt, (unsigned long long)epoch);
        }
        global_board_release(board);
    }
}

TEST(ranges_that_split_their_runs_differently_give_one_board_per_epoch)
{
    for (uint64_t seed = 1; seed <= 60; seed++) {
        struct rng rng;
        rng_init(&rng, seed);
        struct lab lab;
        lab_init(&lab);
        struct plan plan;
        play_versions(&lab, &rng, &plan);
        for (uint32_t range = 0; range < RANGES; range++)
            close_all(&lab, &rng, range);
        check_boards(&lab, &plan, seed);
        lab_fini(&lab);
    }
}
