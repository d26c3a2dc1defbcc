/* A node that was down until the others compacted the log catches up from snapshots, under load.
 * Killing any node during the transfer loses nothing. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lib/process_trio.h"
#include "tests/lib/test.h"

/* With this threshold, every group takes two snapshots within a few seconds. */
static const char *const frequent_snapshots[] = {"--set=disk.snapshot_bytes=4096", NULL};

/* With this many, some group has taken two, and keeps no log before the earlier one. */
#define SNAPSHOTS (CLUSTER_RANGES + 2)

/* Long enough for a slow machine. */
#define DROPPED_MS 120000

#define KILLS       6
#define KILL_MAX_MS 200

static const char adopts[] = "installed its leader's snapshot";

static uint64_t snapshots_stored(const struct trio *trio, uint32_t number)
{
    static const char name[] = "\ncairn_snapshots_stored_total ";
    struct link link;
    link_init(&link);
    const struct answer answer =
        http_exchange(&link, trio->nodes.list[number].port, "GET", "/metrics", "");
    const char *at = strstr(answer.body, name);
    assert_non_null(at);
    const uint64_t count = strtoull(at + strlen(name), NULL, 10);
    link_fini(&link);
    return count;
}

/* Runs until both other nodes have compacted the entries that the killed node lacks. */
static void run_until_dropped(struct trio *trio, uint32_t away)
{
    const uint64_t start = process_now_ms();
    for (uint32_t i = 1; i < CLUSTER_NODES; i++) {
        const uint32_t number = (away + i) % CLUSTER_NODES;
        const uint64_t wanted = snapshots_stored(trio, number) + SNAPSHOTS;
        while (snapshots_stored(trio, number) < wanted) {
            if (process_now_ms() - start > DROPPED_MS)
                fail_msg("%s stores too few snapshots; it said: %s", trio->nodes.list[number].name,
                         process_said(&trio->nodes.list[number]));
            trio_run(trio, 50);
        }
    }
}

TEST_FIXTURE(trio_setup, trio_teardown);

TEST(a_node_behind_the_compacted_log_catches_up_from_its_leaders_snapshots)
{
    struct trio *trio = *state;
    const uint32_t away = (uint32_t)rng_below(&trio->rng, CLUSTER_NODES);
    struct process *process = &trio->nodes.list[away];
    trio->nodes.arguments = frequent_snapshots;
    trio_begin(trio);
    process_kill(process);
    run_until_dropped(trio, away);
    assert_int_equal(process_count_said(process, adopts), 0);
    nodes_start(&trio->nodes, away, CLUSTER_PEER_PORT);
    for (uint32_t i = 0; i < KILLS; i++) {
        /* Alternate between the receiver and the senders. */
        const uint32_t victim = i % 2 == 0 ? away : (away + 1 + i / 2 % 2) % CLUSTER_NODES;
        trio_run(trio, rng_below(&trio->rng, KILL_MAX_MS));
        process_kill(&trio->nodes.list[victim]);
        nodes_start(&trio->nodes, victim, CLUSTER_PEER_PORT);
    }
    const uint64_t start = process_now_ms();
    while (process_count_said(process, adopts) == 0) {
        if (process_now_ms() - start > PROCESS_WAIT_MS)
            fail_msg("%s gets no snapshot; it said: %s", process->name, process_said(process));
        trio_run(trio, 50);
    }
    trio_run_until_answered(trio, LOAD_CLIENTS);
    trio_compare(trio);
    for (uint32_t i = 0; i < CLUSTER_NODES; i++)
        process_assert_named_no_link(&trio->nodes.list[i]);
    print_message("%s went on from %u snapshots of others\n", process->name,
                  process_count_said(process, adopts));
}
