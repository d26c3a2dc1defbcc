/* tests/sim/world/test_world.c -- Tests of the simulator itself: it is deterministic, and its
 * worlds put the guarantees to the test. */
#include <math.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "cluster/values/record.h"
#include "tests/lib/environment.h"
#include "tests/lib/test.h"
#include "tests/sim/world/slow_share.h"
#include "tests/sim/world/world.h"

#define SEEDS environment_number("CAIRN_SEEDS", 6)

/* Runs must be long enough: early faults can delay all play for a long time. */
static struct world_report run(uint64_t seed, uint32_t nodes)
{
    const struct world_options options = {.seed = seed, .nodes = nodes, .seconds = 20};
    struct world_report report;
    world_run(&options, &report);
    return report;
}

TEST(misnumbered_actions_lock_no_player_out)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct world_options options = {
            .seed = seed, .nodes = seed % 2 == 0 ? 1 : 3, .seconds = 10, .misnumbered = true};
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        assert_true(report.outcomes[OUTCOME_STALE] > 0);
    }
}

TEST(a_player_who_reaches_the_last_seq_can_continue)
{
    uint64_t seqs_wrapped = 0;
    /* In most worlds no player gets that far, and which worlds do changes with the core. */
    for (uint64_t seed = 1; seed <= SEEDS || seqs_wrapped <= 5 * SEEDS; seed++) {
        assert_true(seed <= 40);
        const struct world_options options = {
            .seed = seed, .nodes = seed % 2 == 0 ? 1 : 3, .seconds = 30, .high = true};
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        seqs_wrapped += report.seqs_wrapped;
    }
}

/* In these worlds a range learns of a hunt's first version before it has closed the epochs of an
 * outage, and is sent a guarded seq in between. */
TEST(a_guarded_seq_does_not_get_not_open_from_an_open_hunt)
{
    static const uint64_t seeds[] = {11, 36, 43, 45};
    for (size_t i = 0; i < sizeof seeds / sizeof seeds[0]; i++) {
        const struct world_options options = {
            .seed = seeds[i], .nodes = 3, .seconds = 30, .high = true};
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seeds[i], report.failure);
    }
}

/* An organiser issues occasional corrections while faults are injected. */
TEST(corrections_apply_once_and_are_durable)
{
    uint64_t corrected = 0, returned = 0, events = 0, frozen = 0, forgotten = 0;
    /* Some of these events are rare. */
    for (uint64_t seed = 1; seed <= (returned > 0 && frozen > 0 && forgotten > 0 ? 4 : 40) * SEEDS;
         seed++) {
        const struct world_options options = {
            .seed = seed, .nodes = seed % 3 == 0 ? 1 : 3, .seconds = 10, .level = LEVEL_NEWEST};
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        corrected += report.corrected;
        returned += report.returned;
        events += report.events;
        frozen += report.frozen;
        forgotten += report.forgotten;
    }
    assert_in_range(corrected, 50 * SEEDS, UINT64_MAX);
    assert_in_range(returned, 1, UINT64_MAX);
    assert_in_range(events, 100 * SEEDS, UINT64_MAX);
    assert_in_range(frozen, 1, UINT64_MAX);
    assert_in_range(forgotten, 1, UINT64_MAX);
}

TEST(requests_in_doubt_take_effect_once)
{
    uint64_t done = 0, refused = 0, in_doubt = 0;
    for (uint64_t seed = 1; done < 100 || refused < 20 || in_doubt < 5; seed++) {
        assert_true(seed <= 40);
        const struct world_report report = run(seed, 3);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        done += report.once_done;
        refused += report.once_refused;
        in_doubt += report.once_in_doubt;
    }
}

TEST(codes_are_judged_alike_everywhere)
{
    for (uint64_t seed = 1; seed <= 4; seed++) {
        const struct world_options options = {
            .seed = seed, .nodes = seed % 2 == 0 ? 1 : 3, .seconds = 6, .codes = true};
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        assert_true(report.acknowledged > 0);
    }
}

/* The placement may not allow an outage of the wanted kind, and the world then holds another. */
TEST(the_availability_table_holds_in_every_kind_of_outage)
{
    for (enum world_outage kind = OUTAGE_R; kind <= OUTAGE_SYSTEM_CUT; kind++) {
        struct world_report report = {0};
        for (uint64_t seed = 1; report.lasting[kind] == 0; seed++) {
            assert_true(seed <= 20);
            world_run(
                &(struct world_options){.seed = seed, .nodes = 5, .seconds = 8, .outage = kind},
                &report);
            if (report.failed)
                fail_msg("seed=%llu outage=%d: %s", (unsigned long long)seed, (int)kind,
                         report.failure);
        }
        assert_true(report.probes > 0);
    }
}

static struct world_report run_splits(uint64_t seed, enum world_mutation mutation)
{
    const struct world_options options = {.seed = seed,
                                          .nodes = 5,
                                          .seconds = 2,
                                          .level = LEVEL_NEWEST,
                                          .mutation = mutation,
                                          .outage = OUTAGE_SPLITS,
                                          .gifts = seed % 2 == 1 ? FEATURE_ALWAYS : FEATURE_NEVER};
    struct world_report report;
    world_run(&options, &report);
    return report;
}

static void assert_checker_rejects(enum world_mutation mutation, const char *guarantee)
{
    struct world_report report = {0};
    for (uint64_t seed = 1; strstr(report.failure, guarantee) == NULL; seed++) {
        if (seed > 20)
            fail_msg("%s was never violated; the last failure: '%s'", guarantee, report.failure);
        report = run_splits(seed, mutation);
    }
}

TEST(the_checker_sees_enough_of_splits_to_reject_each_violation)
{
    assert_checker_rejects(WORLD_LOWER_SUPPLIES, "G3 (supply)");
    assert_checker_rejects(WORLD_RAISE_SUPPLIES, "G3 (order)");
    assert_checker_rejects(WORLD_BELIEVE_PAUSE, "G4 (final)");
    assert_checker_rejects(WORLD_ADVANCE_CLOSING, "G4 (closing)");
}

TEST(splits_exercise_every_guarantee)
{
    uint64_t checked[CHECKER_COUNTS] = {0}, sides = 0, passed_on = 0, accepted = 0, seed = 1;
    bool gifts_competed = false;
    for (int count = 0; count < CHECKER_COUNTS; count++) {
        while (checked[count] == 0 || sides == 0 || passed_on == 0 || accepted == 0 ||
               !gifts_competed) {
            if (seed > 20)
                fail_msg("count %d is %llu; sides %llu, passed on %llu, accepted %llu, gifts %d",
                         count, (unsigned long long)checked[count], (unsigned long long)sides,
                         (unsigned long long)passed_on, (unsigned long long)accepted,
                         gifts_competed);
            const struct world_report report = run_splits(seed, WORLD_TRUE);
            if (report.failed)
                fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
            for (int i = 0; i < CHECKER_COUNTS; i++)
                checked[i] += report.checked[i];
            sides += report.sides;
            passed_on += report.passed_on;
            accepted += report.accepted;
            gifts_competed |= report.paths.counts[MODEL_PATH_GIFT_WON] > 0 &&
                              report.paths.counts[MODEL_PATH_GIFT_LOST] > 0;
            seed++;
        }
    }
}

TEST(splits_make_pauses_late_for_some_ranges_and_for_all)
{
    bool for_some = false, for_all = false;
    for (uint64_t seed = 1; !for_some || !for_all; seed++) {
        if (seed > 20)
            fail_msg("late for some ranges: %d; for all: %d", for_some, for_all);
        const struct world_report report = run_splits(seed, WORLD_TRUE);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        for_some |= report.late_pauses > 0 && report.lapses == 0;
        for_all |= report.lapses > 0;
    }
}

/* The exact binomial probability, for a build with the recorded share. */
static double chance_of_false_alarm(uint32_t seeds)
{
    double of_count = pow(1 - SLOW_SHARE, seeds), alarms = 0;
    for (uint32_t slow = 0; slow <= seeds; slow++) {
        alarms += slow_share_exceeded(slow, seeds) ? of_count : 0;
        of_count *= (seeds - slow) / (slow + 1.0) * SLOW_SHARE / (1 - SLOW_SHARE);
    }
    return alarms;
}

TEST(the_slow_seed_check_rarely_fails_by_chance_at_any_batch_size)
{
    for (uint32_t seeds = 1; seeds <= 10000; seeds += 1 + seeds / 50) {
        if (chance_of_false_alarm(seeds) >= 0.001)
            fail_msg("%u seeds fail with probability %f", seeds, chance_of_false_alarm(seeds));
    }
}

TEST(a_large_batch_fails_above_twice_the_recorded_share_of_slow_seeds)
{
    const uint64_t twice = (uint64_t)(2 * SLOW_SHARE * 100000);
    assert_false(slow_share_exceeded(twice, 100000));
    assert_true(slow_share_exceeded(twice + 1, 100000));
    assert_true(slow_share_exceeded(3, 3));
}

TEST(a_seed_is_reproducible)
{
    for (uint64_t seed = 1; seed <= SEEDS / 2; seed++) {
        const struct world_report once = run(seed, 3);
        const struct world_report again = run(seed, 3);
        assert_true(once.digest == again.digest);
        assert_true(once.actions == again.actions);
        assert_true(once.acknowledged == again.acknowledged);
        assert_true(once.entries == again.entries);
        assert_true(once.crashes == again.crashes);
    }
}

TEST(different_seeds_are_different_worlds)
{
    uint64_t digests[4];
    for (uint64_t seed = 0; seed < 4; seed++) {
        digests[seed] = run(seed + 1, 1).digest;
        for (uint64_t other = 0; other < seed; other++)
            assert_true(digests[other] != digests[seed]);
    }
}
