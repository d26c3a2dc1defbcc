/* tests/sim/planted/test_planted.c -- Tests that random simulation catches each mistake of
 * mistakes.h. The seed that catches one must pass without it.
 *
 * Differential games catch most of them at little cost. Whole worlds must catch the rest and,
 * unless CAIRN_PLANTED_ALL_WORLDS is 0, also all others that a small hunt can show. */
#include <inttypes.h>
#include <stdio.h>

#include "tests/lib/environment.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/game_timed.h"
#include "tests/sim/planted/mistakes.h"
#include "tests/sim/world/world.h"

#define SEEDS_MAX 300

/* OLD_PRIZES is PRIZES, for a mistake at a level that no world plays. */
enum run { GAME, CROWD, PRIZES, OLD_PRIZES, WORLD, GIFT_WORLD, RAISE_WORLD, LINK_WORLD };

#define ROW(name, run) {MISTAKE_##name, #name, run}

static const struct row {
    enum mistake mistake;
    const char *name;
    enum run cheapest;
} rows[] = {
    ROW(ARRIVAL_TIME, GAME),
    ROW(NO_CLAMP, GAME),
    ROW(EARLY_FINISH, GAME),
    ROW(FULL_MINUTES, GAME),
    ROW(LATER_PAUSE, GAME),
    ROW(DROPPED_PAUSES, WORLD),
    ROW(START_AFTER_FIND, GAME),
    ROW(SCORE_AFTER_FINISH, GAME),
    ROW(SCORE_AFTER_CUTOFF, GAME),
    ROW(REFUSE_EARLIER_FIND, GAME),
    ROW(REFUSE_EARLIER_START, GAME),
    ROW(REPAIR_TWICE, GAME),
    ROW(OLD_PENALTY, GAME),
    ROW(IGNORE_FREE_FINISH, GAME),
    ROW(PRIZE_OVERWRITES_TIME, WORLD),
    ROW(VOID_KEEPS_TIME, GAME),
    ROW(FINISH_THAWS, GAME),
    ROW(ERASURE_KEEPS_ORDER, CROWD),
    ROW(SNAPSHOT_LOSES_LATEST, GAME),
    ROW(ERASURE_CLEARS_DIVISION, GAME),
    ROW(FROZEN_DIVISION, WORLD),
    ROW(UNSHARED_DIVISION_RANKS, GAME),
    ROW(EARLY_TIP, GAME),
    ROW(PENDING_PREREQUISITE, GAME),
    ROW(OPEN_WINDOW_BLOCKS_EXTEND, GAME),
    ROW(GIFT_WITHOUT_UNIT, PRIZES),
    ROW(SNAPSHOT_LOSES_GIFT, PRIZES),
    ROW(WRONG_ANSWER_KEPT, PRIZES),
    ROW(KEPT_AT_LEVEL_13, OLD_PRIZES),
    ROW(SEVENTEENTH_KEPT, PRIZES),
    ROW(SOLD_OUT_UNKNOWN, PRIZES),
    ROW(LEARNERS_SURVIVE, RAISE_WORLD),
    ROW(DEAD_VOTER_STAYS, RAISE_WORLD),
    ROW(ONE_PROMOTION, RAISE_WORLD),
    ROW(SNAPSHOT_LOSES_REPLICAS, RAISE_WORLD),
    ROW(NO_PARTIAL_PROGRESS, LINK_WORLD),
};
#define ROWS (sizeof rows / sizeof rows[0])

/* Returns the run's failure, or "". It is valid until the next call. */
static const char *play(enum run run, uint64_t seed, enum mistake mistake)
{
    static struct timed_games games;
    static struct world_report report;
    planted_mistake = mistake;
    if (run == RAISE_WORLD) {
        world_run(
            &(struct world_options){
                .seed = seed, .nodes = 5, .seconds = 5, .strict = true, .raise = FEATURE_ALWAYS},
            &report);
        return report.failure;
    }
    if (run == LINK_WORLD) {
        world_run(
            &(struct world_options){.seed = seed, .nodes = 3, .seconds = 2, .outage = OUTAGE_L},
            &report);
        return report.failure;
    }
    if (run == WORLD || run == GIFT_WORLD) {
        world_run(&(struct world_options){.seed = seed,
                                          .nodes = 1,
                                          .seconds = 15,
                                          .timers = run == WORLD ? FEATURE_ALWAYS : FEATURE_NEVER,
                                          .gifts = run == WORLD ? FEATURE_NEVER : FEATURE_ALWAYS},
                  &report);
        return report.failure;
    }
    games = (struct timed_games){0};
    (run == GAME    ? timed_games_play
     : run == CROWD ? timed_games_play_crowd
                    : timed_games_play_prizes)(&games, seed);
    return games.failure;
}

static void assert_caught(const struct row *row, enum run run)
{
    for (uint64_t seed = 1; seed <= SEEDS_MAX; seed++) {
        const char *failure = play(run, seed, row->mistake);
        if (failure[0] == '\0')
            continue;
        print_message("%s, seed %" PRIu64 ": %s\n", row->name, seed, failure);
        assert_string_equal(play(run, seed, MISTAKE_NONE), "");
        return;
    }
    fail_msg("%s was not caught", row->name);
}

TEST(differential_games_catch_mistakes_of_the_engine)
{
    for (size_t i = 0; i < ROWS; i++) {
        if (rows[i].cheapest < WORLD)
            assert_caught(&rows[i], rows[i].cheapest);
    }
}

TEST(whole_worlds_catch_mistakes)
{
    const bool all = environment_number("CAIRN_PLANTED_ALL_WORLDS", 1) != 0;
    for (size_t i = 0; i < ROWS; i++) {
        if (rows[i].cheapest == WORLD || (all && rows[i].cheapest == GAME))
            assert_caught(&rows[i], WORLD);
        else if (all && rows[i].cheapest == PRIZES)
            assert_caught(&rows[i], GIFT_WORLD);
        else if (all && rows[i].cheapest == LINK_WORLD)
            assert_caught(&rows[i], LINK_WORLD);
    }
}

TEST(worlds_catch_mistakes_in_raising_replicas)
{
    for (size_t i = 0; i < ROWS; i++) {
        if (rows[i].cheapest == RAISE_WORLD)
            assert_caught(&rows[i], RAISE_WORLD);
    }
}
