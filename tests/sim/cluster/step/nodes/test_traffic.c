/* tests/sim/cluster/step/nodes/test_traffic.c -- Readiness for traffic while groups have no quorum:
 * the nodes that can serve stay in service, and those that a rolling update or an eviction must
 * wait for do not. */
#include "cluster/step/replicas/planning.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/hunt_numbers.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/rig.h"

#define NODES    5
#define RANGES   8
#define EPOCH_MS 10000

#define MOVES_MS  15000 /* enough for the nodes to take their shares */
#define DETECT_MS 5000  /* from the start of a fault until the checks reflect it */
#define LOOK_MS   10

static struct rig rig;

/* The voters of a group: two that the test takes away, and one that survives. */
static struct voters {
    uint32_t lost[2], survivor;
} voters;

static bool takes_traffic(uint32_t node)
{
    const char *reason;
    return cluster_takes_traffic(rig.nodes[node].core, &reason);
}

static bool stays_ready(uint32_t node)
{
    const char *reason;
    return cluster_stays_ready(rig.nodes[node].core, &reason);
}

static void choose_voters(uint32_t group)
{
    uint32_t count = 0;
    voters.survivor = rig_leader(&rig, group);
    for (uint32_t node = 0; node < NODES; node++) {
        if (node == voters.survivor || cluster_voters(rig.nodes[node].core, group) == 0)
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

static void run_while_the_others_take_traffic(uint32_t ms)
{
    for (uint32_t i = 0; i < ms; i += LOOK_MS) {
        rig_run(&rig, LOOK_MS);
        for (uint32_t node = 0; node < NODES; node++)
            assert_true(is_lost(node) || takes_traffic(node));
    }
}

static void lose_quorum(uint32_t group)
{
    choose_voters(group);
    rig_off(&rig, voters.lost[0]);
    rig_off(&rig, voters.lost[1]);
    run_while_the_others_take_traffic(3 * GROUP_LAGGING_MS);
    assert_false(stays_ready(voters.survivor));
}

static void cut(uint32_t node, bool deaf, bool mute)
{
    rig.nodes[node].deaf = deaf;
    rig.nodes[node].mute = mute;
}

static int begin(void **state)
{
    (void)state;
    rig_init_empty(&rig, NODES, RANGES, EPOCH_MS);
    rig.settings.founding_replicas = 3;
    rig.spread_after_ms = SPREAD_AFTER_MS;
    rig_found(&rig, 1);
    rig_settle(&rig);
    for (uint32_t node = 1; node < NODES; node++)
        rig_join(&rig, node, 0);
    rig_run(&rig, MOVES_MS);
    return 0;
}

static int end(void **state)
{
    (void)state;
    rig_fini(&rig);
    return 0;
}

TEST_FIXTURE(begin, end);

static void check_outage_and_recovery(uint32_t group)
{
    lose_quorum(group);
    rig_restart(&rig, voters.lost[0]);
    rig_restart(&rig, voters.lost[1]);
    run_while_the_others_take_traffic(2 * GROUP_LAGGING_MS);
    for (uint32_t node = 0; node < NODES; node++)
        assert_true(stays_ready(node) && takes_traffic(node));
}

TEST(the_survivors_take_traffic_throughout_the_outage_of_a_range)
{
    check_outage_and_recovery(0);
}

TEST(the_survivors_take_traffic_throughout_the_outage_of_the_system_group)
{
    check_outage_and_recovery(GROUP_SYSTEM);
}

static void restart_the_survivors(uint32_t group)
{
    lose_quorum(group);
    for (uint32_t node = 0; node < NODES; node++) {
        if (is_lost(node))
            continue;
        rig_restart(&rig, node);
        assert_false(takes_traffic(node));
        rig_run(&rig, 5000);
        run_while_the_others_take_traffic(1000);
    }
    assert_false(stays_ready(voters.survivor));
}

TEST(survivors_that_restart_beside_a_lost_range_take_traffic_again)
{
    restart_the_survivors(0);
}

TEST(survivors_that_restart_without_the_system_group_take_traffic_again)
{
    restart_the_survivors(GROUP_SYSTEM);
    const struct cluster *replica = rig.nodes[voters.survivor].core;
    struct cluster_backup backup;
    assert_false(cluster_backup(replica, GROUP_SYSTEM, 0, &backup));
    for (uint32_t node = 0; node < NODES; node++)
        assert_true(is_lost(node) || !cluster_system_current(rig.nodes[node].core));
}

static bool distrusts_its_hunts(uint32_t node)
{
    return cluster_hunt_outdated(rig.nodes[node].core, &(struct hunt){.newest = 1});
}

/* A request for such a hunt needs the system group's leader, so it fails. The wait follows the
 * start, a copy of the state and an election, and must leave a margin within five seconds. */
TEST(without_the_system_group_nodes_trust_their_hunts_soon_after_a_restart)
{
    lose_quorum(GROUP_SYSTEM);
    for (uint32_t restarted = 0; restarted < NODES; restarted++) {
        if (is_lost(restarted))
            continue;
        rig_off(&rig, restarted);
        rig_run(&rig, DETECT_MS);
        rig_restart(&rig, restarted);
        uint32_t last_ms = 0;
        for (uint32_t ms = 0; ms < 2 * DETECT_MS; ms += LOOK_MS) {
            rig_run(&rig, LOOK_MS);
            for (uint32_t node = 0; node < NODES; node++) {
                if (!is_lost(node) && cluster_settings(rig.nodes[node].core) != NULL &&
                    distrusts_its_hunts(node))
                    last_ms = ms;
            }
        }
        assert_in_range(last_ms, 900, 3500);
    }
}

TEST(a_group_with_a_quorum_but_no_leader_is_not_overlooked)
{
    choose_voters(0);
    rig.silent_group = 0;
    rig_run(&rig, DETECT_MS);
    assert_false(takes_traffic(voters.survivor));
}

TEST(a_stopping_node_takes_no_traffic_during_an_outage)
{
    lose_quorum(0);
    rig_event(&rig, voters.survivor, &(struct cluster_event){.kind = EVENT_STOP});
    assert_false(takes_traffic(voters.survivor));
}

TEST(a_failed_replica_is_not_overlooked_during_an_outage)
{
    lose_quorum(0);
    group_retire(replicas_group(rig.nodes[voters.survivor].core, 0));
    assert_false(takes_traffic(voters.survivor));
}

TEST(the_nodes_of_a_minority_take_no_traffic)
{
    lose_quorum(0);
    rig_off(&rig, voters.survivor);
    rig_run(&rig, DETECT_MS);
    for (uint32_t node = 0; node < NODES; node++)
        assert_true(rig.nodes[node].off || !takes_traffic(node));
}

TEST(a_node_without_replicas_takes_no_traffic_while_it_is_cut_off)
{
    const uint32_t node = NODES - 1;
    rig_event(&rig, rig_leader(&rig, GROUP_SYSTEM),
              &(struct cluster_event){.kind = EVENT_MEMBER_STATE,
                                      .member_state = {.token = 1,
                                                       .node = rig.members[node].id,
                                                       .member_state = MEMBER_STATE_DRAINING}});
    rig_run(&rig, MOVES_MS);
    assert_true(takes_traffic(node));
    cut(node, true, true);
    rig_run(&rig, 4 * DETECT_MS);
    assert_true(stays_ready(node));
    assert_false(takes_traffic(node));
}

/* The two nodes spend the disruption budget, so that no survivor is evicted. */
static void check_partition(bool deaf, bool mute)
{
    choose_voters(0);
    cut(voters.lost[0], deaf, mute);
    cut(voters.lost[1], deaf, mute);
    rig_run(&rig, DETECT_MS);
    for (uint32_t ms = 0; ms < 30000; ms += LOOK_MS) {
        run_while_the_others_take_traffic(LOOK_MS);
        assert_false(takes_traffic(voters.lost[0]) || takes_traffic(voters.lost[1]));
    }
    assert_false(stays_ready(voters.survivor));
}

TEST(the_nodes_that_cost_a_quorum_fail_if_they_are_cut_off)
{
    check_partition(true, true);
}

TEST(the_nodes_that_cost_a_quorum_fail_if_they_only_send)
{
    check_partition(true, false);
}

TEST(the_nodes_that_cost_a_quorum_fail_if_they_only_receive)
{
    check_partition(false, true);
}

/* It still gets heartbeats, so on an idle cluster only its own failure detector can tell. */
TEST(a_single_node_that_only_receives_fails_within_ten_seconds)
{
    choose_voters(0);
    cut(voters.lost[0], false, true);
    run_while_the_others_take_traffic(10000);
    assert_false(takes_traffic(voters.lost[0]));
}
