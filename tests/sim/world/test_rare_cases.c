/* tests/sim/world/test_rare_cases.c -- Tests that further seeds of each feature's worlds reach all
 * of its rare cases. */
#include "cluster/system/system_state.h"
#include "tests/lib/test.h"
#include "tests/sim/world/world.h"

TEST(questions_and_grants_match_the_model_under_faults)
{
    /* Only a migration takes this path. test_differential.c demands it. */
    struct world_report sum = {.paths.counts[MODEL_PATH_NAMED_RETRY] = 1};
    const char *missed = "anything";
    for (uint64_t seed = 1; missed != NULL; seed++) {
        if (seed > 100)
            fail_msg("never played: %s", missed);
        const struct world_options options = {.seed = seed,
                                              .nodes = seed % 2 == 0 ? 1 : 3,
                                              .seconds = 15,
                                              .codes = true,
                                              .routes = true,
                                              .questions = true};
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        model_paths_add(&sum.paths, &report.paths);
        if (report.outcomes[OUTCOME_REVEALED] > 0 && report.paths.counts[MODEL_PATH_GRANTED] > 0) {
            sum.restored += report.restored;
            sum.adopted += report.adopted;
            sum.forgotten += report.forgotten;
            sum.frozen += report.frozen;
        }
        missed = sum.restored == 0 || sum.adopted == 0 ? "a snapshot with attempts"
                 : sum.forgotten == 0                  ? "a deletion"
                 : sum.frozen == 0                     ? "a freeze"
                                                       : model_question_paths_missed(&sum.paths, 1);
    }
}

TEST(photos_and_their_listings_match_the_model_under_faults)
{
    struct world_report sum = {0};
    const char *missed = "anything";
    for (uint64_t seed = 1; missed != NULL; seed++) {
        if (seed > 100)
            fail_msg("never played: %s", missed);
        const struct world_options options = {.seed = seed,
                                              .nodes = seed % 2 == 0 ? 1 : 3,
                                              .seconds = 15,
                                              .routes = seed % 3 == 0,
                                              .photos = FEATURE_ALWAYS};
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        model_paths_add(&sum.paths, &report.paths);
        if (report.photos > 0 && report.photo_listings > 0) {
            sum.restored += report.restored;
            sum.forgotten += report.forgotten;
            sum.reruns += report.reruns;
        }
        missed = sum.restored == 0    ? "a snapshot with photos"
                 : sum.forgotten == 0 ? "a deletion"
                 : sum.reruns == 0    ? "a rerun"
                                      : model_photo_paths_missed(&sum.paths, 1);
    }
}

/* Returns what no world with timed finishes has had yet, or NULL. */
static const char *missed_with_timers(const struct world_report *sum)
{
    const struct {
        uint64_t count;
        const char *name;
    } wanted[] = {
        {sum->restored, "a restart from a snapshot"},
        {sum->forgotten, "a deletion"},
        {sum->timed_reruns, "a rerun after a pause"},
        {sum->frozen_times, "a frozen board with times"},
        {sum->shared_times, "equal times"},
        {sum->division_ranks, "a rank in a division"},
        {sum->paths.counts[MODEL_PATH_PRIZE_AFTER_FINISH], "a prize that is won after the finish"},
        {sum->paths.counts[MODEL_PATH_FIRST_GENERATION], "a join with a first generation"},
    };
    for (size_t i = 0; i < sizeof wanted / sizeof wanted[0]; i++) {
        if (wanted[i].count == 0)
            return wanted[i].name;
    }
    return model_timer_paths_missed(&sum->paths, 1);
}

TEST(timers_and_divisions_match_the_model_under_faults)
{
    struct world_report sum = {0};
    for (uint64_t seed = 1; missed_with_timers(&sum) != NULL; seed++) {
        if (seed > 200)
            fail_msg("never played: %s", missed_with_timers(&sum));
        const struct world_options options = {
            .seed = seed, .nodes = seed % 3 == 0 ? 3 : 1, .seconds = 15, .timers = FEATURE_ALWAYS};
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        model_paths_add(&sum.paths, &report.paths);
        if (report.paths.counts[MODEL_PATH_FINISH] == 0)
            continue;
        sum.restored += report.restored;
        sum.forgotten += report.forgotten;
        sum.timed_reruns += report.timed_reruns;
        sum.frozen_times += report.frozen_times;
        sum.shared_times += report.shared_times;
        sum.division_ranks += report.division_ranks;
    }
}

/* Returns what no world with gifts has had yet, or NULL. */
static const char *missed_with_gifts(const struct world_report *sum)
{
    const struct {
        uint64_t count;
        const char *name;
    } wanted[] = {
        {sum->restored, "a restart from a snapshot"},
        {sum->forgotten, "a deletion"},
        {sum->reruns, "a rerun"},
        {sum->frozen, "a frozen board"},
        {sum->checked[CHECKER_UNITS_FREED], "a unit that the checker saw freed"},
        {sum->listed_gifts, "a list with a gift"},
        {sum->listed_sold_out, "a list of sold-out claims"},
    };
    for (size_t i = 0; i < sizeof wanted / sizeof wanted[0]; i++) {
        if (wanted[i].count == 0)
            return wanted[i].name;
    }
    return model_gift_paths_missed(&sum->paths, 1);
}

TEST(gifts_and_sold_out_claims_match_the_model_under_faults)
{
    /* Only old logs take this path. test_differential.c demands it. */
    struct world_report sum = {.paths.counts[MODEL_PATH_SOLD_OUT_OLD_LEVEL] = 1};
    for (uint64_t seed = 1; missed_with_gifts(&sum) != NULL; seed++) {
        if (seed > 200)
            fail_msg("never played: %s", missed_with_gifts(&sum));
        const struct world_options options = {.seed = seed,
                                              .nodes = seed % 3 == 0 ? 3 : 1,
                                              .seconds = 15,
                                              .timers = FEATURE_ANY,
                                              .gifts = FEATURE_ALWAYS};
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        model_paths_add(&sum.paths, &report.paths);
        if (report.paths.counts[MODEL_PATH_GIFT_WON] == 0)
            continue;
        sum.restored += report.restored;
        sum.forgotten += report.forgotten;
        sum.reruns += report.reruns;
        sum.frozen += report.frozen;
        sum.checked[CHECKER_UNITS_FREED] += report.checked[CHECKER_UNITS_FREED];
        sum.listed_gifts += report.listed_gifts;
        sum.listed_sold_out += report.listed_sold_out;
    }
}

/* Every fault of a long-lived cluster occurs in some world, and the invariants hold there. */
TEST(every_fault_of_a_long_lived_cluster_occurs_in_some_world)
{
    struct world_report sum = {0};
    for (uint64_t seed = 1;
         sum.recreated == 0 || sum.retired == 0 || sum.full_restarts == 0 || sum.outages == 0 ||
         sum.small_caps == 0 || sum.stops == 0 || sum.backups == 0 || sum.organisers == 0 ||
         sum.outdated_results == 0 || sum.rose_in_rollout == 0 || sum.outdated_events == 0 ||
         sum.reruns == 0 || sum.versions_max <= HUNT_VERSIONS_KEPT;
         seed++) {
        if (seed > 400)
            fail_msg("a fault never occurred; rises during a publication: %llu",
                     (unsigned long long)sum.rose_in_rollout);
        const struct world_options options = {.seed = seed, .nodes = 4, .seconds = 20};
        struct world_report report;
        world_run(&options, &report);
        if (report.failed)
            fail_msg("seed=%llu: %s", (unsigned long long)seed, report.failure);
        sum.recreated += report.recreated;
        sum.retired += report.retired;
        sum.full_restarts += report.full_restarts;
        sum.outages += report.outages;
        sum.small_caps += report.small_caps;
        sum.stops += report.stops;
        sum.backups += report.backups;
        sum.reruns += report.reruns;
        sum.organisers += report.organisers;
        sum.outdated_results += report.outdated_results;
        sum.rose_in_rollout += report.rose_in_rollout;
        sum.outdated_events += report.outdated_events;
        if (report.versions_max > sum.versions_max)
            sum.versions_max = report.versions_max;
    }
}
