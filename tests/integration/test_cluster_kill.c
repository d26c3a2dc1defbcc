/* Three nodes are killed at random under load with retries. Every node must show each acknowledged
 * claim exactly once.
 *
 * CAIRN_KILLS: the number of rounds, each of which kills one or two nodes. CAIRN_ROUNDS: that
 * of the other cases with kills. */
#include <poll.h>
#include <signal.h>
#include <string.h>

#include "tests/lib/environment.h"
#include "tests/lib/process_gold.h"
#include "tests/lib/process_http.h"
#include "tests/lib/process_state.h"
#include "tests/lib/process_trio.h"
#include "tests/lib/test.h"

#define ROUNDS_DEFAULT 16
#define ROUNDS_MIN     8 /* even on a slow machine */
#define QUICK_MS       60000

#define BEFORE_MAX_MS 1200
#define DOWN_MAX_MS   1500
#define WANTED_MAX_MS 30 /* some claims are logged, some in flight */

/* Limit on a claim's latency while a quorum is alive; allows for elections and a slow machine. */
#define ANSWERED_MS 10000

#define CLOCK_OFF_US 1000000

/* Restarts the node at its old address or at a new one. */
static void start_again(struct trio *trio, uint32_t number)
{
    nodes_launch(&trio->nodes, number, rng_chance(&trio->rng, 1, 2) ? 0 : CLUSTER_PEER_PORT);
}

static void kill_and_start_one(struct trio *trio)
{
    const uint32_t number = (uint32_t)rng_below(&trio->rng, CLUSTER_NODES);
    process_kill(&trio->nodes.list[number]);
    trio_run(trio, rng_below(&trio->rng, DOWN_MAX_MS));
    start_again(trio, number);
    process_wait_ready(&trio->nodes.list[number]);
}

/* The remaining node has no quorum, so nothing is answered until another returns. */
static void kill_and_start_two(struct trio *trio)
{
    const uint32_t left = (uint32_t)rng_below(&trio->rng, CLUSTER_NODES);
    const uint32_t first = (left + 1) % CLUSTER_NODES;
    const uint32_t second = (left + 2) % CLUSTER_NODES;
    process_kill(&trio->nodes.list[first]);
    trio_run(trio, rng_below(&trio->rng, 100));
    process_kill(&trio->nodes.list[second]);
    trio_run(trio, rng_below(&trio->rng, DOWN_MAX_MS));
    start_again(trio, first);
    start_again(trio, second);
    process_wait_ready(&trio->nodes.list[first]);
    process_wait_ready(&trio->nodes.list[second]);
}

/* Returns the longest claim latency while only one node was down. */
static uint64_t kill_again_and_again(struct trio *trio, uint32_t *ret_kills)
{
    const uint64_t wanted = environment_number("CAIRN_KILLS", ROUNDS_DEFAULT);
    const uint64_t start = process_now_ms();
    uint64_t longest_ms = 0;
    for (uint32_t round = 0; round < wanted; round++) {
        if (round >= ROUNDS_MIN && process_now_ms() - start > QUICK_MS)
            break;
        trio_run(trio, rng_below(&trio->rng, BEFORE_MAX_MS));
        const bool two = rng_chance(&trio->rng, 1, 5);
        trio->load.longest_ms = 0;
        if (two)
            kill_and_start_two(trio);
        else
            kill_and_start_one(trio);
        trio_run_until_answered(trio, LOAD_CLIENTS);
        if (!two && trio->load.longest_ms > longest_ms)
            longest_ms = trio->load.longest_ms;
        *ret_kills += two ? 2 : 1;
    }
    return longest_ms;
}

TEST_FIXTURE(trio_setup, trio_teardown);

TEST(kill_9_of_any_nodes_loses_no_acknowledged_claim_and_counts_none_twice)
{
    struct trio *trio = *state;
    uint32_t kills = 0;
    trio_begin(trio);
    const uint64_t longest_ms = kill_again_and_again(trio, &kills);
    print_message("kills=%u longest_ms=%llu\n", kills, (unsigned long long)longest_ms);
    trio_compare(trio);
    /* The test is meaningful only if some responses were lost. */
    assert_true(trio->players.unheard > 0);
    assert_true(longest_ms < ANSWERED_MS);
}

/* The node is killed while all players are claiming the treasure. */
TEST(a_supply_of_three_has_three_winners_though_a_node_is_killed)
{
    struct trio *trio = *state;
    struct gold gold;
    gold_begin(&gold, &trio->nodes);
    for (uint32_t round = 0; round < environment_number("CAIRN_ROUNDS", GOLD_TREASURES); round++) {
        const uint32_t number = (uint32_t)rng_below(&trio->rng, CLUSTER_NODES);
        gold_want(&gold);
        (void)poll(NULL, 0, (int)rng_below(&trio->rng, WANTED_MAX_MS));
        process_kill(&trio->nodes.list[number]);
        (void)poll(NULL, 0, (int)rng_below(&trio->rng, DOWN_MAX_MS));
        start_again(trio, number);
        process_wait_ready(&trio->nodes.list[number]);
        gold_settle(&gold);
    }
    gold_fini(&gold);
}

TEST(kill_9_of_all_nodes_at_once_loses_nothing)
{
    struct trio *trio = *state;
    trio_begin(trio);
    for (uint32_t round = 0; round < environment_number("CAIRN_ROUNDS", 3); round++) {
        trio_run_until_answered(trio, 4 * LOAD_CLIENTS);
        trio_run(trio, rng_below(&trio->rng, BEFORE_MAX_MS));
        for (uint32_t i = 0; i < CLUSTER_NODES; i++)
            process_signal(&trio->nodes.list[i], SIGKILL);
        for (uint32_t i = 0; i < CLUSTER_NODES; i++)
            assert_int_equal(process_wait(&trio->nodes.list[i], PROCESS_WAIT_MS),
                             PROCESS_KILLED_BY + SIGKILL);
        for (uint32_t i = 0; i < CLUSTER_NODES; i++)
            nodes_launch(&trio->nodes, i, CLUSTER_PEER_PORT);
        for (uint32_t i = 0; i < CLUSTER_NODES; i++)
            process_wait_ready(&trio->nodes.list[i]);
    }
    trio_compare(trio);
}

/* Returns node `at`'s view of a member. The caller owns *ret_page. */
static const json_t *reported_member(struct trio *trio, uint32_t at, uint32_t number,
                                     json_t **ret_page)
{
    *ret_page = nodes_get(&trio->nodes, at, "/v1/cluster", NULL);
    size_t i;
    json_t *member;
    json_array_foreach(json_object_get(*ret_page, "members"), i, member)
    {
        if (strcmp(json_text_of(member, "name"), trio->nodes.list[number].name) == 0)
            return member;
    }
    fail_msg("%s is not told of", trio->nodes.list[number].name);
    return NULL;
}

static void wait_for_state(struct trio *trio, uint32_t at, uint32_t number, const char *state)
{
    const uint64_t until = process_now_ms() + PROCESS_WAIT_MS;
    bool reported = false;
    while (!reported) {
        json_t *page;
        const json_t *member = reported_member(trio, at, number, &page);
        reported = strcmp(json_text_of(member, "state"), state) == 0;
        if (reported && strcmp(state, "failed") == 0)
            assert_int_equal(json_integer_value(json_object_get(member, "leads")), 0);
        json_decref(page);
        assert_true(process_now_ms() < until);
        process_pause();
    }
}

/* All nodes share this machine's clock. */
static void wait_for_clock_offset(struct trio *trio, uint32_t at, uint32_t number)
{
    const uint64_t until = process_now_ms() + PROCESS_WAIT_MS;
    bool reported = false;
    while (!reported) {
        json_t *page;
        const json_t *offset =
            json_object_get(reported_member(trio, at, number, &page), "clock_offset_us");
        reported = json_is_integer(offset);
        if (reported)
            assert_in_range(json_integer_value(offset) + CLOCK_OFF_US, 0, 2 * CLOCK_OFF_US);
        json_decref(page);
        assert_true(process_now_ms() < until);
        process_pause();
    }
}

TEST(a_killed_node_is_reported_as_failed_until_it_restarts)
{
    struct trio *trio = *state;
    trio_begin(trio);
    for (uint32_t number = 0; number < CLUSTER_NODES; number++)
        wait_for_clock_offset(trio, 0, number);
    process_kill(&trio->nodes.list[2]);
    wait_for_state(trio, 0, 2, "failed");
    wait_for_state(trio, 1, 2, "failed");
    wait_for_state(trio, 0, 1, "alive");
    start_again(trio, 2);
    process_wait_ready(&trio->nodes.list[2]);
    for (uint32_t at = 0; at < CLUSTER_NODES; at++)
        wait_for_state(trio, at, 2, "alive");
}

/* Waits for the metric that operators alert on. */
static void await_leaderless(const struct process *process, double ranges)
{
    const uint64_t until = process_now_ms() + PROCESS_WAIT_MS;
    struct link link;
    link_init(&link);
    while (state_metric(&link, process, "cairn_ranges_without_leader") != ranges) {
        assert_true(process_now_ms() < until);
        process_pause();
    }
    link_fini(&link);
}

/* The warning appears in /readyz, the log and the metrics. */
TEST(a_node_without_a_quorum_names_the_nodes_that_its_ranges_wait_for)
{
    static const char text[] = "ranges 0-7 have no majority: their claims are refused until n2 or "
                               "n3 is back";
    struct trio *trio = *state;
    const uint64_t until = process_now_ms() + PROCESS_WAIT_MS;
    bool reported = false;
    trio_begin(trio);
    process_kill(&trio->nodes.list[1]);
    process_kill(&trio->nodes.list[2]);
    while (!reported) {
        int status = 0;
        json_t *ready = nodes_get(&trio->nodes, 0, "/readyz", &status);
        reported = status == 503 && strcmp(json_text_of(ready, "detail"), text) == 0;
        if (process_now_ms() > until)
            fail_msg("it says %s", json_dumps(ready, 0));
        json_decref(ready);
        process_pause();
    }
    process_await_said(&trio->nodes.list[0], text);
    await_leaderless(&trio->nodes.list[0], 8);
    start_again(trio, 1);
    process_wait_ready(&trio->nodes.list[1]);
    await_leaderless(&trio->nodes.list[0], 0);
    process_await_said(&trio->nodes.list[0], "this is over");
}
