/* Upgrades of a cluster at level 1 under load, with real processes: node by node from the previous
 * release, with kills and a downgrade, and all at once from the first. Nothing acknowledged is
 * lost, all nodes agree, and limited treasures are awarded exactly to their supply.
 *
 * CAIRN_FIRST_RELEASE and CAIRN_LATEST_RELEASE: their cairnd, built by tests/earlier/build. A test
 * is skipped without it. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster/base/bounds.h"
#include "tests/lib/process_gold.h"
#include "tests/lib/process_single.h"
#include "tests/lib/process_trio.h"
#include "tests/lib/test.h"

/* Maximum duration of the load between two changes. */
#define BETWEEN_MAX_MS 600

static const char *release_in(const char *variable)
{
    const char *program = getenv(variable);
    if (program == NULL || access(program, X_OK) != 0)
        skip();
    return program;
}

static const char *first_release(void)
{
    return release_in("CAIRN_FIRST_RELEASE");
}

static void use_program(struct trio *trio, const char *program)
{
    for (uint32_t i = 0; i < CLUSTER_NODES; i++)
        trio->nodes.list[i].program = program;
}

static const char *use_previous_release(struct trio *trio)
{
    static const char *const arguments[] = {"--set=cluster.level=1", NULL};
    trio->nodes.arguments = arguments;
    use_program(trio, release_in("CAIRN_LATEST_RELEASE"));
    return trio->nodes.list[0].program;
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
}

TEST(a_cluster_is_upgraded_node_by_node_while_people_play)
{
    struct trio *trio = *state;
    (void)use_previous_release(trio);
    trio_begin(trio);
    const uint32_t first = (uint32_t)rng_below(&trio->rng, CLUSTER_NODES);
    for (uint32_t i = 0; i < CLUSTER_NODES; i++) {
        const uint32_t number = (first + i) % CLUSTER_NODES;
        trio_run_until_answered(trio, 2 * LOAD_CLIENTS);
        change_program(trio, number, NULL);
        trio_run_until_answered(trio, 2 * LOAD_CLIENTS);
        /* Kill a random node, old or new. */
        const uint32_t victim = (uint32_t)rng_below(&trio->rng, CLUSTER_NODES);
        process_kill(&trio->nodes.list[victim]);
        trio_run(trio, rng_below(&trio->rng, BETWEEN_MAX_MS));
        nodes_start(&trio->nodes, victim, CLUSTER_PEER_PORT);
        trio_compare(trio);
    }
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
        number += json_u64(level, "level") >= 2;
        json_decref(level);
        assert_true(process_now_ms() < until);
        trio_run(trio, 20);
    }
}

TEST(the_first_release_cannot_open_its_directory_once_the_level_has_risen)
{
    struct trio *trio = *state;
    use_program(trio, first_release());
    trio_begin(trio);
    trio_run_until_answered(trio, 2 * LOAD_CLIENTS);
    for (uint32_t number = 0; number < CLUSTER_NODES; number++)
        process_kill(&trio->nodes.list[number]);
    use_program(trio, NULL);
    for (uint32_t number = 0; number < CLUSTER_NODES; number++)
        nodes_launch(&trio->nodes, number, CLUSTER_PEER_PORT);
    for (uint32_t number = 0; number < CLUSTER_NODES; number++)
        process_wait_ready(&trio->nodes.list[number]);
    raise_level(trio);
    trio_run_until_answered(trio, 2 * LOAD_CLIENTS);
    const uint32_t number = (uint32_t)rng_below(&trio->rng, CLUSTER_NODES);
    struct process *process = &trio->nodes.list[number];
    process_kill(process);
    process->program = first_release();
    nodes_launch(&trio->nodes, number, CLUSTER_PEER_PORT);
    assert_int_equal(process_wait(process, PROCESS_WAIT_MS), 74);
    process->program = NULL;
    nodes_start(&trio->nodes, number, CLUSTER_PEER_PORT);
    trio_run_until_answered(trio, 2 * LOAD_CLIENTS);
    trio_compare(trio);
}

TEST(an_upgraded_node_goes_back_to_the_previous_release)
{
    struct trio *trio = *state;
    const char *const previous = use_previous_release(trio);
    trio_begin(trio);
    const uint32_t number = (uint32_t)rng_below(&trio->rng, CLUSTER_NODES);
    trio_run_until_answered(trio, 2 * LOAD_CLIENTS);
    change_program(trio, number, NULL);
    trio_run_until_answered(trio, 2 * LOAD_CLIENTS);
    change_program(trio, number, previous);
    trio_run_until_answered(trio, 2 * LOAD_CLIENTS);
    trio_compare(trio);
}

/* Two of three nodes are permanently lost before any upgrade. */
TEST(a_survivor_of_the_first_release_is_recovered_as_a_new_cluster)
{
    struct trio *trio = *state;
    struct process *left = &trio->nodes.list[2];
    use_program(trio, first_release());
    trio_begin(trio);
    trio_run_until_answered(trio, 2 * LOAD_CLIENTS);
    trio_compare(trio);
    load_fini(&trio->load);
    process_kill(&trio->nodes.list[0]);
    process_kill(&trio->nodes.list[1]);
    process_kill(left);
    left->program = NULL;
    process_launch(left, (const char *const[]){"--recover", "--lost=n1,n2", NULL});
    assert_int_equal(process_wait(left, PROCESS_WAIT_MS), 0);
    nodes_start(&trio->nodes, 2, CLUSTER_PEER_PORT);
    /* Each response is checked against the player's earlier claims. */
    load_init(&trio->load, &trio->players);
    load_run(&trio->load, left, BETWEEN_MAX_MS);
    load_finish(&trio->load, left);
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

/* --- A player whose seq is exhausted ---------------------------------------------------------- */

static json_t *request_json(const struct process *process, const char *method, const char *target,
                            const char *body)
{
    struct link link;
    link_init(&link);
    assert_true(link_open(&link, process->port));
    const struct answer answer = http_exchange(&link, process->port, method, target, body);
    json_t *json = json_loadb(answer.body, answer.bytes, 0, NULL);
    if (answer.status != 200 || json == NULL)
        fail_msg("%s %s is answered with %d %s", method, target, answer.status, answer.body);
    link_fini(&link);
    return json;
}

/* Claims `count` treasures with increasing seq, and returns how many got this outcome. Sets
 * *ret_last_seq if the response has one. */
static uint32_t claim(struct single *test, uint32_t seq, uint32_t count, const char *outcome,
                      uint64_t *ret_last_seq)
{
    const struct player *player = &test->players.list[0];
    char body[64 + ACTIONS_PER_PLAYER_MAX * (FIELD_CLAIM_BYTES + 1)];
    size_t used = (size_t)snprintf(body, sizeof body, "{\"hunt\":\"field\",\"claims\":[");
    for (uint32_t i = 0; i < count; i++) {
        const struct claim each = {.seq = seq + i, .place = (seq + i) % (FIELD_TREASURES / 2)};
        if (i > 0)
            body[used++] = ',';
        used += players_write_claim(player, &each, body + used, sizeof body - used);
    }
    (void)snprintf(body + used, sizeof body - used, "]}");
    json_t *answer = request_json(&test->process, "POST", "/hunt", body);
    uint32_t found = 0;
    size_t i;
    json_t *result;
    json_array_foreach(json_object_get(answer, "results"), i, result)
    {
        found += strcmp(json_text_of(result, "outcome"), outcome) == 0;
        if (json_object_get(result, "last_seq") != NULL)
            *ret_last_seq = json_u64(result, "last_seq");
    }
    json_decref(answer);
    return found;
}

static void wait_for_level_2(const struct process *process)
{
    json_decref(request_json(process, "POST", "/v1/cluster/level/raise", ""));
    const uint64_t until = process_now_ms() + PROCESS_WAIT_MS;
    for (bool risen = false; !risen;) {
        json_t *level = request_json(process, "GET", "/v1/cluster/level", "");
        risen = json_u64(level, "level") >= 2;
        json_decref(level);
        assert_true(process_now_ms() < until);
    }
}

TEST_WITH(a_player_with_an_exhausted_seq_can_play_after_the_upgrade, single_setup, single_teardown)
{
    struct single *test = *state;
    struct process *process = &test->process;
    uint64_t last_seq = 0;
    process->program = first_release();
    process_start(process);
    load_put_hunt(process);
    const uint32_t highest = SEQ_MAX - ACTIONS_PER_PLAYER_MAX + 1;
    assert_int_equal(claim(test, highest, ACTIONS_PER_PLAYER_MAX, "found", &last_seq),
                     ACTIONS_PER_PLAYER_MAX);
    assert_int_equal(claim(test, 1, 1, "stale", &last_seq), 1);
    process_signal(process, SIGTERM);
    assert_int_equal(process_wait(process, PROCESS_WAIT_MS), 0);

    process->program = NULL;
    process_start(process);
    assert_int_equal(claim(test, 1, 1, "stale", &last_seq), 1);
    assert_true(last_seq == SEQ_MAX);
    wait_for_level_2(process);
    /* This takes effect with the range's next record. */
    const uint64_t until = process_now_ms() + PROCESS_WAIT_MS;
    while (last_seq == SEQ_MAX && process_now_ms() < until)
        assert_int_equal(claim(test, 1, 1, "stale", &last_seq), 1);
    assert_int_equal(claim(test, (uint32_t)last_seq + 1, 1, "found", &last_seq), 1);
    assert_int_equal(claim(test, SEQ_MAX, 1, "found", &last_seq), 1);
}
