/* tests/sim/cluster/replay/test_what_if.c -- Runs whole worlds, and replays their logs with changed
 * definitions (world_what_if.c). */
#include <stdlib.h>

#include "tests/lib/environment.h"
#include "tests/lib/test.h"
#include "tests/sim/world/world.h"

#define SEEDS 12

/* Returns the number of changed results. CAIRN_WHAT_IF_SEED sets the first seed (default 1), and
 * CAIRN_WHAT_IF_SEEDS the number of seeds. */
static uint64_t run(bool single, bool codes)
{
    const uint64_t first = environment_number("CAIRN_WHAT_IF_SEED", 1);
    const uint64_t seeds = environment_number("CAIRN_WHAT_IF_SEEDS", SEEDS);
    uint64_t changed = 0;
    for (uint64_t seed = first; seed < first + seeds; seed++) {
        const struct world_options options = {
            .seed = seed,
            .nodes = seed % 3 == 0 ? 3 : 1,
            .seconds = 8,
            .codes = codes,
            .single = single,
            .what_if = true,
        };
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        changed += report.changed_answers;
    }
    return changed;
}

TEST(a_replay_with_the_original_definitions_changes_nothing)
{
    assert_in_range(run(true, false), 100, UINT64_MAX); /* changed definitions are checked too */
}

TEST(changed_rules_match_the_model_for_any_hunt)
{
    assert_in_range(run(false, true), 100, UINT64_MAX);
}

/* Whether more seeds are played until every rare path was taken, which takes most of the time. */
static bool wants_rare_paths(void)
{
    return environment_number("CAIRN_WHAT_IF_RARE", 1) != 0;
}

TEST(changed_routes_answers_and_late_claims_match_the_model)
{
    const uint64_t first = environment_number("CAIRN_WHAT_IF_SEED", 1);
    const uint64_t seeds = environment_number("CAIRN_WHAT_IF_SEEDS", SEEDS);
    struct model_paths played = {0}, changed = {0};
    /* Which worlds take the rarer paths changes with the core. */
    for (uint64_t i = 0;
         i < seeds || (wants_rare_paths() && (model_paths_missed(&played, 1) != NULL ||
                                              model_paths_missed(&changed, 1) != NULL));
         i++) {
        const uint64_t seed = first + i;
        const bool all_played = model_paths_missed(&played, 1) == NULL;
        if (i == seeds + 200)
            fail_msg("never %s: %s", all_played ? "replayed" : "played",
                     model_paths_missed(all_played ? &changed : &played, 1));
        const struct world_options options = {
            .seed = seed,
            .nodes = seed % 3 == 0 ? 3 : 1,
            .seconds = 10,
            .codes = true,
            .routes = true,
            .single = seed % 4 < 2,
            .what_if = true,
        };
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        model_paths_add(&played, &report.paths);
        model_paths_add(&changed, &report.changed_paths);
    }
}

TEST(changed_questions_and_repeated_grants_match_the_model)
{
    static const enum model_path wanted[] = {MODEL_PATH_MATCHED,      MODEL_PATH_CHOSEN,
                                             MODEL_PATH_FAILED,       MODEL_PATH_SKIPPED,
                                             MODEL_PATH_COSTLY_FIND,  MODEL_PATH_GRANTED,
                                             MODEL_PATH_GRANT_HELD,   MODEL_PATH_GRANT_REFUSED,
                                             MODEL_PATH_GRANT_VOIDED, MODEL_PATH_GRANT_SEQ_MET};
    const uint64_t first = environment_number("CAIRN_WHAT_IF_SEED", 1);
    const uint64_t seeds = environment_number("CAIRN_WHAT_IF_SEEDS", SEEDS);
    struct model_paths changed = {0};
    size_t covered = 0;
    for (uint64_t seed = first;
         seed < first + seeds || (wants_rare_paths() && covered < sizeof wanted / sizeof wanted[0]);
         seed++) {
        assert_true(seed < first + seeds + 100);
        const struct world_options options = {
            .seed = seed,
            .nodes = seed % 3 == 0 ? 3 : 1,
            .seconds = 10,
            .codes = true,
            .routes = true,
            .questions = true,
            .single = seed % 4 < 2,
            .what_if = true,
        };
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        model_paths_add(&changed, &report.changed_paths);
        while (covered < sizeof wanted / sizeof wanted[0] && changed.counts[wanted[covered]] > 0)
            covered++;
    }
    assert_true(covered > 0);
}

TEST(changed_photo_treasures_match_the_model)
{
    const uint64_t first = environment_number("CAIRN_WHAT_IF_SEED", 1);
    const uint64_t seeds = environment_number("CAIRN_WHAT_IF_SEEDS", SEEDS / 3);
    struct model_paths changed = {0};
    for (uint64_t seed = first;
         seed < first + seeds || changed.counts[MODEL_PATH_PHOTO_RETAKEN] == 0; seed++) {
        assert_in_range(seed, first, first + seeds + 100);
        const struct world_options options = {
            .seed = seed,
            .nodes = seed % 3 == 0 ? 3 : 1,
            .seconds = 10,
            .single = seed % 4 < 2,
            .what_if = true,
            .photos = FEATURE_ALWAYS,
        };
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        model_paths_add(&changed, &report.changed_paths);
    }
}

TEST(changed_timers_and_repeated_repairs_match_the_model)
{
    static const enum model_path wanted[] = {MODEL_PATH_PENALTY, MODEL_PATH_CUT_OFF,
                                             MODEL_PATH_PAUSE_SUBTRACTED,
                                             MODEL_PATH_REPAIR_REPLACES, MODEL_PATH_FINISH_VOIDED};
    const uint64_t first = environment_number("CAIRN_WHAT_IF_SEED", 1);
    const uint64_t seeds = environment_number("CAIRN_WHAT_IF_SEEDS", SEEDS / 2);
    struct model_paths changed = {0};
    size_t covered = 0;
    for (uint64_t seed = first; seed < first + seeds || covered < sizeof wanted / sizeof wanted[0];
         seed++) {
        assert_in_range(seed, first, first + seeds + 100);
        const struct world_options options = {
            .seed = seed,
            .nodes = seed % 3 == 0 ? 3 : 1,
            .seconds = 12,
            .single = seed % 4 < 2,
            .what_if = true,
            .timers = FEATURE_ALWAYS,
        };
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        model_paths_add(&changed, &report.changed_paths);
        while (covered < sizeof wanted / sizeof wanted[0] && changed.counts[wanted[covered]] > 0)
            covered++;
    }
}

TEST(changed_supplies_and_repeated_gifts_match_the_model)
{
    static const enum model_path wanted[] = {MODEL_PATH_GIFT_WON, MODEL_PATH_GIFT_LOST,
                                             MODEL_PATH_GIFT_SOLD_OUT, MODEL_PATH_SOLD_OUT_GRANTED};
    const uint64_t first = environment_number("CAIRN_WHAT_IF_SEED", 1);
    const uint64_t seeds = environment_number("CAIRN_WHAT_IF_SEEDS", SEEDS / 2);
    struct model_paths changed = {0};
    size_t covered = 0;
    for (uint64_t seed = first; seed < first + seeds || covered < sizeof wanted / sizeof wanted[0];
         seed++) {
        assert_in_range(seed, first, first + seeds + 100);
        const struct world_options options = {
            .seed = seed,
            .nodes = seed % 3 == 0 ? 3 : 1,
            .seconds = 12,
            .single = seed % 4 < 2,
            .what_if = true,
            .timers = FEATURE_ANY,
            .gifts = FEATURE_ALWAYS,
        };
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        model_paths_add(&changed, &report.changed_paths);
        while (covered < sizeof wanted / sizeof wanted[0] && changed.counts[wanted[covered]] > 0)
            covered++;
    }
}
