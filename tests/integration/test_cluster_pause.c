/* One of three nodes is suspended or stopped gracefully under load, also while many players at all
 * nodes claim a treasure with a supply of three.
 *
 * CAIRN_PAUSES: how often a node is suspended in each case. */
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "tests/lib/environment.h"
#include "tests/lib/process_gold.h"
#include "tests/lib/process_trio.h"
#include "tests/lib/test.h"

#define ROUNDS environment_number("CAIRN_PAUSES", 3)

/* Longer than any election, and than the timeout of a silent link. */
#define PAUSED_MS 4000

/* Generous: a stop transfers each range's leadership, then waits until the node is idle. */
#define STOP_MS     20000
#define ANSWERED_MS 10000

TEST_FIXTURE(trio_setup, trio_teardown);

TEST(a_suspended_node_resumes_and_no_claim_is_lost_or_duplicated)
{
    struct trio *trio = *state;
    trio_begin(trio);
    uint32_t first = (uint32_t)rng_below(&trio->rng, CLUSTER_NODES);
    for (uint32_t i = 1; i < CLUSTER_NODES && nodes_led(&trio->nodes, first) == 0; i++)
        first = (first + 1) % CLUSTER_NODES;
    for (uint32_t round = 0; round < ROUNDS; round++) {
        /* Each in turn, beginning with one that leads. */
        const struct process *paused = &trio->nodes.list[(first + round) % CLUSTER_NODES];
        trio_run(trio, rng_below(&trio->rng, 1000));
        process_signal(paused, SIGSTOP);
        trio_run(trio, PAUSED_MS);
        trio_run_until_answered(trio, 2 * LOAD_CLIENTS); /* without it */
        process_signal(paused, SIGCONT);
        trio_run_until_answered(trio, LOAD_CLIENTS);
    }
    trio_compare(trio);
}

TEST(a_node_that_is_stopped_under_load_transfers_leadership_first)
{
    struct trio *trio = *state;
    trio_begin(trio);
    for (uint32_t number = 0; number < CLUSTER_NODES; number++) {
        struct process *process = &trio->nodes.list[number];
        nodes_wait_whole(&trio->nodes);
        trio_run_until_answered(trio, LOAD_CLIENTS);
        trio->load.longest_ms = 0;
        const uint64_t refused = trio->load.refused;
        const uint64_t begun = process_now_ms();
        const uint32_t led = nodes_led(&trio->nodes, number);
        process_signal(process, SIGTERM);
        while (!process_ended(process)) {
            if (process_now_ms() - begun > STOP_MS)
                fail_msg("it does not stop; it said: %s", process_said(process));
            trio_run(trio, 20);
        }
        const int code = process_wait(process, PROCESS_WAIT_MS);
        if (code != 0)
            fail_msg("SIGTERM ends %s with %d; it said: %s", process->name, code,
                     process_said(process));
        const uint64_t elapsed_ms = process_now_ms() - begun;
        trio_run_until_answered(trio, 4 * LOAD_CLIENTS);
        print_message("%s led %u, stopped in %llu ms; refused=%llu longest_ms=%llu\n",
                      process->name, led, (unsigned long long)elapsed_ms,
                      (unsigned long long)(trio->load.refused - refused),
                      (unsigned long long)trio->load.longest_ms);
        assert_true(trio->load.longest_ms < ANSWERED_MS);
        nodes_start(&trio->nodes, number, CLUSTER_PEER_PORT);
    }
    trio_compare(trio);
}

/* --- A limited treasure ----------------------------------------------------------------------- */

TEST(a_supply_of_three_has_three_winners_though_a_node_is_suspended)
{
    struct trio *trio = *state;
    struct gold gold;
    gold_begin(&gold, &trio->nodes);
    for (uint32_t round = 0; round < ROUNDS; round++) {
        const struct process *paused = &trio->nodes.list[rng_below(&trio->rng, CLUSTER_NODES)];
        process_signal(paused, SIGSTOP);
        gold_want(&gold);
        (void)poll(NULL, 0, (int)rng_below(&trio->rng, PAUSED_MS));
        process_signal(paused, SIGCONT);
        gold_settle(&gold);
    }
    gold_fini(&gold);
}
