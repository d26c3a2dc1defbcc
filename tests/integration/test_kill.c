/* A node is killed many times at random, under load with retries. No acknowledged claim is lost or
 * counted twice.
 *
 * CAIRN_KILLS: the number of kills. CAIRN_SEED determines delays and claims, but not the machine's
 * timing. */
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "tests/lib/environment.h"
#include "tests/lib/process_compare.h"
#include "tests/lib/process_single.h"
#include "tests/lib/test.h"

#define KILLS_DEFAULT 40
#define KILLS_MIN     25 /* even on a slow machine */
#define QUICK_MS      40000

#define FOUNDING_KILLS 3

#define KILL_AFTER_MIN_MS 10
#define KILL_AFTER_MAX_MS 400

/* Kills the node while it founds, loads its log or starts serving. */
static void kill_while_it_starts(struct single *test)
{
    const int after_ms = (int)rng_below(&test->rng, 60);
    process_launch(&test->process, NULL);
    (void)poll(NULL, 0, after_ms);
    process_kill(&test->process);
}

static void kill_under_load(struct single *test)
{
    process_start(&test->process);
    load_run(&test->load, &test->process,
             rng_between(&test->rng, KILL_AFTER_MIN_MS, KILL_AFTER_MAX_MS));
    process_kill(&test->process);
    load_drain(&test->load);
}

static uint32_t kill_again_and_again(struct single *test)
{
    const uint64_t wanted = environment_number("CAIRN_KILLS", KILLS_DEFAULT);
    const uint64_t start = process_now_ms();
    uint32_t kills = 0;
    while (kills < wanted) {
        if (wanted <= KILLS_DEFAULT && kills >= KILLS_MIN && process_now_ms() - start > QUICK_MS)
            break;
        if (rng_chance(&test->rng, 1, 5))
            kill_while_it_starts(test);
        else
            kill_under_load(test);
        kills++;
    }
    return kills;
}

TEST_FIXTURE(single_setup, single_teardown);

TEST(kill_9_loses_no_acknowledged_claim_and_counts_none_twice)
{
    struct single *test = *state;
    char digest[DIGEST_BYTES];
    char digest_again[DIGEST_BYTES];
    for (uint32_t i = 0; i < FOUNDING_KILLS; i++)
        kill_while_it_starts(test);
    process_start(&test->process);
    load_put_hunt(&test->process);
    process_kill(&test->process);

    const uint32_t kills = kill_again_and_again(test);
    process_start(&test->process);
    load_finish(&test->load, &test->process);
    compare_all(&test->players, &test->process, digest);

    /* The same after a restart. */
    process_kill(&test->process);
    process_start(&test->process);
    compare_all(&test->players, &test->process, digest_again);
    assert_string_equal(digest_again, digest);
    process_signal(&test->process, SIGTERM);
    assert_int_equal(process_wait(&test->process, PROCESS_WAIT_MS), 0);

    const struct players *players = &test->players;
    print_message("kills=%u acknowledged=%llu finds=%llu replays=%llu unheard=%llu "
                  "unanswered=%llu cut=%llu refused=%llu\n",
                  kills, (unsigned long long)players->acknowledged,
                  (unsigned long long)players->finds, (unsigned long long)players->replays,
                  (unsigned long long)players->unheard, (unsigned long long)test->load.unanswered,
                  (unsigned long long)test->load.cut, (unsigned long long)test->load.refused);
    /* The test is meaningful only if these occurred. */
    assert_true(players->finds > 0);
    assert_true(players->unheard > 0);
    assert_true(test->load.unanswered >= kills);
}
