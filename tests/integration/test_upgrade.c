/* Upgrades from the previous release under load, with real processes: node by node, with kills and
 * a rollback. Nothing acknowledged is lost, all nodes agree, and limited treasures are awarded
 * exactly to their supply.
 *
 * CAIRN_PREVIOUS_RELEASE: its cairnd, built by tests/earlier/build. Without it the tests are
 * skipped. */
#include <signal.h>
#include <stdlib.h>
#include <sysexits.h>
#include <unistd.h>

#include "cluster/values/levels.h"
#include "tests/lib/process_gold.h"
#include "tests/lib/process_trio.h"
#include "tests/lib/test.h"

/* Maximum duration of the load between two changes. */
#define BETWEEN_MAX_MS 600

static const char *use_previous_release(struct trio *trio)
{
    const char *program = getenv("CAIRN_PREVIOUS_RELEASE");
    if (program == nullptr || access(program, X_OK) != 0)
        skip();
    for (uint32_t i = 0; i < CLUSTER_NODES; i++)
        trio->nodes.list[i].program = program;
    return program;
}

TEST_FIXTURE(trio_setup, trio_teardown);

/* Stops the node gracefully, and restarts it as `program`. */
static void change_program(struct trio *trio, uint32_t number, const char *program)
{
    struct process *process = &trio->nodes.list[number];
    process_signal(process, SIGTERM);
    trio_run(trio, rng_below(&trio->rng, BETWEEN_MAX_MS));
    assert_int_equal(process_wait(process, PROCESS_WAIT_MS), 0);
    process->program = program;
    nodes_start(&trio->nodes, number, CLUSTER_PEER_PORT);
    trio_run_until_answered(trio, 2 * LOAD_CLIENTS);
}

/* Kills a random node, old or new. */
static void kill_and_start_any(struct trio *trio)
{
    const uint32_t number = (uint32_t)rng_below(&trio->rng, CLUSTER_NODES);
    process_kill(&trio->nodes.list[number]);
    trio_run(trio, rng_below(&trio->rng, BETWEEN_MAX_MS));
    nodes_start(&trio->nodes, number, CLUSTER_PEER_PORT);
    trio_run_until_answered(trio, 2 * LOAD_CLIENTS);
}

/* Raises the level without the usual wait, and waits until all nodes report it. */
static void raise_level(struct trio *trio)
{
    const struct process *process = &trio->nodes.list[0];
    struct link link;
    link_init(&link);
    if (!link_open_in(&link, process->network, process->port))
        fail_msg("%s does not listen; it said: %s", process->name, process_said(process));
    const struct answer answer =
        http_exchange(&link, process->port, "POST", "/v1/cluster/level/raise", "");
    if (answer.status != 200)
        fail_msg("the level is not raised: %d %s", answer.status, answer.body);
    link_fini(&link);
    const uint64_t until = process_now_ms() + PROCESS_WAIT_MS;
    for (uint32_t number = 0; number < CLUSTER_NODES;) {
        json_t *level = nodes_get(&trio->nodes, number, "/v1/cluster/level", NULL);
        number += json_u64(level, "level") == LEVEL_NEWEST;
        json_decref(level);
        assert_true(process_now_ms() < until);
        trio_run(trio, 20);
    }
}

TEST(nodes_are_upgraded_one_by_one_and_can_go_back_until_the_level_rises)
{
    struct trio *trio = *state;
    const char *const previous = use_previous_release(trio);
    trio_begin(trio);
    trio_run_until_answered(trio, 2 * LOAD_CLIENTS);
    for (uint32_t number = 0; number < CLUSTER_NODES; number++) {
        change_program(trio, number, nullptr);
        kill_and_start_any(trio);
    }
    const uint32_t number = (uint32_t)rng_below(&trio->rng, CLUSTER_NODES);
    change_program(trio, number, previous);
    trio_compare(trio);
    change_program(trio, number, nullptr);
    raise_level(trio);

    struct process *process = &trio->nodes.list[number];
    process_kill(process);
    process->program = previous;
    nodes_launch(&trio->nodes, number, CLUSTER_PEER_PORT);
    assert_int_equal(process_wait(process, PROCESS_WAIT_MS), EX_CONFIG);
    assert_int_not_equal(process_count_said(process, "needs a program that knows level"), 0);
    process->program = nullptr;
    nodes_start(&trio->nodes, number, CLUSTER_PEER_PORT);
    trio_run_until_answered(trio, 2 * LOAD_CLIENTS);
    trio_compare(trio);
}

/* The node is replaced while many players are claiming the treasure. */
TEST(a_supply_of_three_has_three_winners_in_every_mix_of_releases)
{
    struct trio *trio = *state;
    struct gold gold;
    (void)use_previous_release(trio);
    gold_begin(&gold, &trio->nodes);
    for (uint32_t number = 0; number < CLUSTER_NODES; number++) {
        struct process *process = &trio->nodes.list[number];
        gold_want(&gold);
        process_signal(process, SIGTERM);
        assert_int_equal(process_wait(process, PROCESS_WAIT_MS), 0);
        process->program = NULL;
        nodes_start(&trio->nodes, number, CLUSTER_PEER_PORT);
        gold_settle(&gold);
    }
    gold_want(&gold);
    gold_settle(&gold);
    gold_fini(&gold);
}
