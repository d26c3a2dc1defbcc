/* tests/sim/cluster/step/nodes/test_traffic.c -- Readiness for traffic while groups have no quorum:
 * the nodes that can serve stay in service, and those that a rolling update or an eviction must
 * wait for do not. */
#include "cluster/step/replicas/planning.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/hunt_numbers.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/sim.h"

#define NODES    5
#define RANGES   8
#define EPOCH_MS 10000

#define MOVES_MS  15000 /* enough for the nodes to take their shares */
#define DETECT_MS 5000  /* from the start of a fault until the checks reflect it */
#define LOOK_MS   10

static struct sim sim;

/* The voters of a group: two that the test takes away, and one that survives. */
static struct voters {
    uint32_t lost[2], survivor;
} voters;

static bool accepts_traffic(uint32_t node)
{
    const char *reason;
    return cluster_accepts_traffic(sim.nodes[node].core, &reason);
}

static bool stays_ready(uint32_t node)
{
    const char *reason;
    return cluster_stays_ready(sim.nodes[node].core, &reason);
}

static void choose_voters(uint32_t group)
{
    uint32_t count = 0;
    voters.survivor = sim_leader(&sim, group);
    for (uint32_t node = 0; node < NODES; node++) {
        if (node == voters.survivor || cluster_voters(sim.nodes[node].core, group) == 0)
            continue;
        assert_true(count < 2);
        voters.lost[count++] = node;
    }
    assert_int_equal(2, count);
}

static bool is_lost(uint32_t node)
{
    return node == voters.lost[0] || node == voters.lost[1];
}

static void run_while_the_others_accept_traffic(uint32_t ms)
{
    for (uint32_t i = 0; i < ms; i += LOOK_MS) {
        sim_run(&sim, LOOK_MS);
        for (uint32_t node = 0; node < NODES; node++)
            assert_true(is_lost(node) || accepts_traffic(node));
    }
}

static void lose_quorum(uint32_t group)
{
    choose_voters(group);
    sim_off(&sim, voters.lost[0]);
    sim_off(&sim, voters.lost[1]);
    run_while_the_others_accept_traffic(3 * GROUP_LAGGING_MS);
    assert_false(stays_ready(voters.survivor));
}

static void cut(uint32_t node, bool drops_incoming, bool drops_outgoing)
{
    sim.nodes[node].drops_incoming = drops_incoming;
    sim.nodes[node].drops_outgoing = drops_outgoing;
}

static int begin(void **state)
{
    (void)state;
    sim_init_empty(&sim, NODES, RANGES, EPOCH_MS);
    sim.settings.founding_replicas = 3;
    sim.spread_after_ms = SPREAD_AFTER_MS;
    sim_found(&sim, 1);
    sim_settle(&sim);
    for (uint32_t node = 1; node < NODES; node++)
        sim_join(&sim, node, 0);
    sim_run(&sim, MOVES_MS);
    return 0;
}

static int end(void **state)
{
    (void)state;
    sim_fini(&sim);
    return 0;
}

TEST_FIXTURE(begin, end);

static void check_outage_and_recovery(uint32_t group)
{
    lose_quorum(group);
    sim_restart(&sim, voters.lost[0]);
    sim_restart(&sim, voters.lost[1]);
    run_while_the_others_accept_traffic(2 * GROUP_LAGGING_MS);
    for (uint32_t node = 0; node < NODES; node++)
        assert_true(stays_ready(node) && accepts_traffic(node));
}

TEST(the_survivors_accept_traffic_throughout_the_outage_of_a_range)
{
    check_outage_and_recovery(0);
}

TEST(the_survivors_accept_traffic_throughout_the_outage_of_the_system_group)
{
    check_outage_and_recovery(GROUP_SYSTEM);
}

static void restart_the_survivors(uint32_t group)
{
    lose_quorum(group);
    for (uint32_t node = 0; node < NODES; node++) {
        if (is_lost(node))
            continue;
        sim_restart(&sim, node);
        assert_false(accepts_traffic(node));
        sim_run(&sim, 5000);
        run_while_the_others_accept_traffic(1000);
    }
    assert_false(stays_ready(voters.survivor));
}

TEST(survivors_that_restart_beside_a_lost_range_accept_traffic_again)
{
    restart_the_survivors(0);
}

TEST(survivors_that_restart_without_the_system_group_accept_traffic_again)
{
    restart_the_survivors(GROUP_SYSTEM);
    const struct cluster *replica = sim.nodes[voters.survivor].core;
    struct cluster_backup backup;
    assert_false(cluster_backup(replica, GROUP_SYSTEM, 0, &backup));
    for (uint32_t node = 0; node < NODES; node++)
        assert_true(is_lost(node) || !cluster_system_current(sim.nodes[node].core));
}

static bool distrusts_its_hunts(uint32_t node)
{
    return cluster_hunt_outdated(sim.nodes[node].core, &(struct hunt){.newest = 1});
}

/* A request for such a hunt needs the system group's leader, so it fails. The wait follows the
 * start, a copy of the state and an election, and must leave a margin within five seconds. */
TEST(without_the_system_group_nodes_trust_their_hunts_soon_after_a_restart)
{
    lose_quorum(GROUP_SYSTEM);
    for (uint32_t restarted = 0; restarted < NODES; restarted++) {
        if (is_lost(restarted))
            continue;
        sim_off(&sim, restarted);
        sim_run(&sim, DETECT_MS);
        sim_restart(&sim, restarted);
        uint32_t last_ms = 0;
        for (uint32_t ms = 0; ms < 2 * DETECT_MS; ms += LOOK_MS) {
            sim_run(&sim, LOOK_MS);
            for (uint32_t node = 0; node < NODES; node++) {
                if (!is_lost(node) && cluster_settings(sim.nodes[node].core) != NULL &&
                    distrusts_its_hunts(node))
                    last_ms = ms;
            }
        }
        assert_in_range(last_ms, 900, 3500);
    }
}

TEST(a_node_rejects_traffic_while_its_group_has_a_quorum_but_no_leader)
{
    choose_voters(0);
    sim.silent_group = 0;
    sim_run(&sim, DETECT_MS);
    assert_false(accepts_traffic(voters.survivor));
}

TEST(a_stopping_node_rejects_traffic_during_an_outage)
{
    lose_quorum(0);
    sim_event(&sim, voters.survivor, &(struct cluster_event){.kind = EVENT_STOP});
    assert_false(accepts_traffic(voters.survivor));
}

TEST(a_node_with_a_failed_replica_rejects_traffic_during_an_outage)
{
    lose_quorum(0);
    group_retire(replicas_group(sim.nodes[voters.survivor].core, 0));
    assert_false(accepts_traffic(voters.survivor));
}

TEST(the_nodes_of_a_minority_reject_traffic)
{
    lose_quorum(0);
    sim_off(&sim, voters.survivor);
    sim_run(&sim, DETECT_MS);
    for (uint32_t node = 0; node < NODES; node++)
        assert_true(sim.nodes[node].off || !accepts_traffic(node));
}

TEST(a_node_without_replicas_rejects_traffic_while_it_is_cut_off)
{
    const uint32_t node = NODES - 1;
    sim_event(&sim, sim_leader(&sim, GROUP_SYSTEM),
              &(struct cluster_event){.kind = EVENT_MEMBER_STATE,
                                      .member_state = {.request_id = 1,
                                                       .node = sim.members[node].id,
                                                       .member_state = MEMBER_STATE_DRAINING}});
    sim_run(&sim, MOVES_MS);
    assert_true(accepts_traffic(node));
    cut(node, true, true);
    sim_run(&sim, 4 * DETECT_MS);
    assert_true(stays_ready(node));
    assert_false(accepts_traffic(node));
}

/* The two nodes spend the disruption budget, so that no survivor is evicted. */
static void check_partition(bool drops_incoming, bool drops_outgoing)
{
    choose_voters(0);
    cut(voters.lost[0], drops_incoming, drops_outgoing);
    cut(voters.lost[1], drops_incoming, drops_outgoing);
    sim_run(&sim, DETECT_MS);
    for (uint32_t ms = 0; ms < 30000; ms += LOOK_MS) {
        run_while_the_others_accept_traffic(LOOK_MS);
        assert_false(accepts_traffic(voters.lost[0]) || accepts_traffic(voters.lost[1]));
    }
    assert_false(stays_ready(voters.survivor));
}

TEST(two_voters_of_a_range_reject_traffic_if_they_are_cut_off)
{
    check_partition(true, true);
}

TEST(two_voters_of_a_range_reject_traffic_if_they_can_only_send)
{
    check_partition(true, false);
}

TEST(two_voters_of_a_range_reject_traffic_if_they_can_only_receive)
{
    check_partition(false, true);
}

/* It still gets heartbeats, so on an idle cluster only its own failure detector can tell. */
TEST(a_node_that_can_only_receive_rejects_traffic_within_ten_seconds)
{
    choose_voters(0);
    cut(voters.lost[0], false, true);
    run_while_the_others_accept_traffic(10000);
    assert_false(accepts_traffic(voters.lost[0]));
}
