/* tests/sim/cluster/step/requests/test_lost_range.c -- Requests while nodes are dead or cut off:
 * none goes to a dead node, and those for a range without a quorum fail at once. */
#include "cluster/step/requests/leaders.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scatter_client.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define NODES    6
#define RANGES   8
#define EPOCH_MS 1000

#define SOON_MS    100  /* a redirect, a round trip and two disk writes */
#define HELD_MS    3100 /* how long a request waits for a leader */
#define NOTICED_MS 5000 /* after a fault, as the manual states */
#define COMMANDS   300  /* more than a node holds */

/* Sets of nodes are bit masks. */
static bool has(uint32_t nodes, uint32_t node)
{
    return (nodes >> node & 1) != 0;
}

static uint32_t lowest(uint32_t nodes)
{
    uint32_t node = 0;
    while (!has(nodes, node))
        node++;
    return node;
}

static uint32_t holders[RANGES], system_holders;

static uint32_t find_holders(uint32_t group)
{
    uint32_t nodes = 0;
    for (uint32_t node = 0; node < NODES; node++)
        nodes |= (uint32_t)roster_holds(&play, node, group) << node;
    return nodes;
}

static bool has_quorum_in(uint32_t range, uint32_t nodes)
{
    const uint32_t voters = holders[range] & nodes;
    return (voters & (voters - 1)) != 0; /* two of three */
}

static int set_up(void **state)
{
    (void)state;
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, NODES, RANGES, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    sim->settings.replace_after_ms = 3600 * 1000;
    sim_found(sim, 1);
    scatter_client_begin(sim);
    sim_settle(sim);
    play_grow(&play, NODES);
    roster_await_stable(&play);
    play_begin(&play, play_hunt(1));
    for (uint32_t range = 0; range < RANGES; range++)
        holders[range] = find_holders(range);
    system_holders = find_holders(GROUP_SYSTEM);
    return 0;
}

TEST_FIXTURE(set_up, scenario_end);

/* --- Faults ----------------------------------------------------------------------------------- */

static void switch_off(uint32_t nodes)
{
    for (uint32_t node = 0; node < NODES; node++) {
        if (has(nodes, node))
            sim_off(sim, node);
    }
}

/* Their connections stay open, so only timeouts reveal it. */
static void silence(uint32_t nodes, bool silent)
{
    for (uint32_t node = 0; node < NODES; node++) {
        if (has(nodes, node))
            sim->nodes[node].drops_outgoing = sim->nodes[node].drops_incoming = silent;
    }
}

static uint32_t two_of(uint32_t nodes)
{
    return nodes & (nodes - 1);
}

/* --- Requests --------------------------------------------------------------------------------- */

static const struct play_sent *send_claim(uint32_t node, uint32_t range)
{
    struct play_sent *sent = play_next_claim(&play, range, node, PLAY_OWN);
    sent->request_id = ++play.request_id;
    sim_send(sim, node, sent->request_id, &sent->action, 1);
    return sent;
}

static void send_name(uint32_t node, uint32_t range)
{
    const struct player_command command = play_naming(&play.players[range][node], "Anna");
    play_submit_player_command(&play, node, &command);
}

static void assert_fails_at_once(uint32_t node, uint32_t range)
{
    assert_int_equal(play_answer(&play, send_claim(node, range))->outcome, OUTCOME_UNAVAILABLE);
    for (uint32_t i = 0; i < COMMANDS; i++) {
        send_name(node, range);
        assert_int_equal(sim->answer_request_id, play.request_id);
        assert_int_equal(sim->answer.status, STATUS_NOT_LEADER);
    }
}

static void assert_served(uint32_t node, uint32_t range, uint32_t within_ms)
{
    const struct play_sent *sent = send_claim(node, range);
    send_name(node, range);
    SIM_AWAIT(sim,
              sim->answer_request_id == play.request_id &&
                  sim_result(sim, sent->request_id, 0) != NULL,
              within_ms);
    assert_int_not_equal(play_answer(&play, sent)->outcome, OUTCOME_UNAVAILABLE);
    assert_int_equal(sim->answer.status, STATUS_OK);
}

/* On nodes that reach only each other, exactly the ranges without a quorum among them fail. */
static void assert_contained(uint32_t nodes)
{
    for (uint32_t pass = 0; pass < 2; pass++) {
        for (uint32_t at = 0; at < NODES * RANGES; at++) {
            const uint32_t node = at / RANGES, range = at % RANGES;
            if (has(nodes, node) && pass == 0 && !has_quorum_in(range, nodes))
                assert_fails_at_once(node, range);
            if (has(nodes, node) && pass == 1 && has_quorum_in(range, nodes))
                assert_served(node, range, SOON_MS);
        }
    }
}

/* --- Lost ranges ------------------------------------------------------------------------------ */

TEST(requests_for_a_range_whose_nodes_died_fail_at_once)
{
    const uint32_t dead = two_of(holders[0]);
    switch_off(dead);
    sim_run(sim, NOTICED_MS);
    assert_contained(~dead);
}

TEST(requests_for_a_range_behind_a_partition_fail_at_once)
{
    const uint32_t silent = two_of(holders[0]);
    silence(silent, true);
    sim_run(sim, NOTICED_MS);
    assert_contained(~silent);
}

TEST(requests_fail_at_once_on_a_node_that_is_cut_off)
{
    for (uint32_t node = 0; node < NODES; node++) {
        silence(1U << node, true);
        sim_run(sim, NOTICED_MS);
        assert_contained(1U << node);
        silence(1U << node, false);
        sim_run(sim, NOTICED_MS);
        assert_contained(UINT32_MAX);
    }
}

TEST(requests_fail_at_once_in_a_minority)
{
    for (uint32_t node = 0; node < NODES; node++) {
        const uint32_t minority = 1U << node | 1U << (node + 1) % NODES;
        silence(~minority, true);
        sim_run(sim, NOTICED_MS);
        assert_contained(minority);
        silence(~minority, false);
        sim_run(sim, NOTICED_MS);
        assert_contained(UINT32_MAX);
    }
}

TEST(a_query_of_all_ranges_fails_at_once_without_a_replica_of_one)
{
    const struct query awards = {.kind = QUERY_AWARDS, .hunt = PLAY_HUNT, .limit = 10};
    const uint32_t node = lowest(~holders[0]);
    switch_off(two_of(holders[0]));
    sim_run(sim, NOTICED_MS);
    assert_true(scatter_client_query(sim, node, &awards) < SOON_MS);
    assert_int_equal(last_reply.reply.status, STATUS_OK);
    assert_int_not_equal(last_reply.reply.behind_since_ms, 0);
    switch_off(1U << lowest(holders[0]));
    sim_run(sim, NOTICED_MS);
    assert_true(scatter_client_query(sim, node, &awards) < SOON_MS);
    assert_int_equal(last_reply.reply.status, STATUS_NOT_LEADER);
    uint32_t without_replica = 0;
    for (uint32_t range = 0; range < RANGES; range++)
        without_replica += holders[range] == holders[0];
    assert_int_equal(last_reply.reply.missing.count, without_replica);
}

TEST(a_failover_never_makes_a_range_lost)
{
    const uint32_t silent = 1U << sim_leader(sim, 0);
    silence(silent, true);
    for (uint32_t ms = 0; ms < 2 * NOTICED_MS; ms += 10) {
        for (uint32_t at = 0; at < NODES * RANGES; at++)
            assert_true(has(silent, at / RANGES) ||
                        !cluster_range_lost(core(at / RANGES), at % RANGES));
        sim_run(sim, 10);
    }
    assert_contained(~silent);
}

TEST(requests_ride_out_a_brief_loss_of_the_quorum)
{
    const uint32_t dead = two_of(holders[0]);
    switch_off(dead);
    sim_run(sim, 700);
    const struct play_sent *sent = send_claim(lowest(~holders[0]), 0);
    sim_restart(sim, lowest(dead));
    assert_served(lowest(holders[0]), 0, HELD_MS);
    sim_run(sim, SOON_MS);
    assert_int_equal(play_answer(&play, sent)->outcome, OUTCOME_FOUND);
}

/* --- Dead peers ------------------------------------------------------------------------------- */

static bool is_among(uint64_t id, uint32_t nodes)
{
    for (uint32_t node = 0; node < NODES; node++) {
        if (has(nodes, node) && sim->members[node].id == id)
            return true;
    }
    return false;
}

/* The choices rotate, so they are watched for a while. */
static void assert_never_chosen(uint32_t dead)
{
    for (uint32_t ms = 0; ms < 2000; ms += LEADERS_TURN_MS) {
        for (uint32_t node = 0; node < NODES; node++) {
            if (has(dead, node))
                continue;
            const uint64_t system = cluster_system_leader(core(node));
            assert_true((system_holders & ~dead & ~(1U << node)) == 0 ||
                        is_among(system, system_holders & ~dead));
            assert_false(is_among(system, dead));
            for (uint32_t range = 0; range < RANGES; range++) {
                assert_false(is_among(cluster_range_holder(core(node), range, 0), dead));
                assert_false(is_among(leaders_target(core(node), range), dead));
            }
        }
        sim_run(sim, LEADERS_TURN_MS);
    }
}

TEST(no_request_goes_to_a_dead_replica_of_the_system_group)
{
    for (uint32_t dead = 0; dead != system_holders;) {
        const uint32_t next = 1U << lowest(system_holders & ~dead);
        dead |= next;
        switch_off(next);
        sim_run(sim, 1500);
        assert_never_chosen(dead);
    }
    /* Its copy may be stale, so it must not deny that a hunt or a token exists. */
    assert_false(cluster_system_caught_up(core(lowest(~system_holders))));
}

TEST(no_request_goes_to_a_dead_replica_of_a_range)
{
    switch_off(holders[0]);
    sim_run(sim, 1500);
    assert_never_chosen(holders[0]);
}

TEST(no_summary_is_pulled_from_a_dead_node)
{
    const uint32_t dead = lowest(holders[0]);
    sim_off(sim, dead);
    sim_run(sim, 1500);
    sim->pushes_lost = true;
    memset(sim->pulls, 0, sizeof sim->pulls);
    sim_run(sim, 5 * EPOCH_MS);
    for (uint32_t node = 0; node < NODES; node++)
        assert_int_equal(sim->pulls[dead][node], 0);
}
