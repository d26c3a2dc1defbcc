/* tests/sim/cluster/step/nodes/test_readiness.c -- What a running node reports while leaders change
 * and replicas move: it stays ready and raises no false alarm, unless a group is left without a
 * leader. */
#include "cluster/stalls.h"
#include "cluster/step/replicas/planning.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/sim.h"

#define NODES    4
#define RANGES   8
#define EPOCH_MS 1000
#define LAST     (NODES - 1)

#define MOVES_MS 10000 /* enough for a node to take or give up its share */

static struct sim sim;

static bool stays_ready(uint32_t node)
{
    const char *reason;
    return cluster_stays_ready(sim.nodes[node].core, &reason);
}

static uint32_t replicas_on(uint32_t node)
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < RANGES; range++)
        count += cluster_applied(sim.nodes[node].core, range) > 0;
    return count;
}

static void set_state(uint32_t node, enum member_state member_state)
{
    const struct cluster_event event = {.kind = EVENT_MEMBER_STATE,
                                        .member_state = {.request_id = 1,
                                                         .node = sim.members[node].id,
                                                         .member_state = member_state}};
    sim_event(&sim, sim_leader(&sim, GROUP_SYSTEM), &event);
}

/* Checks the running nodes every millisecond. Returns how often one was disturbed. */
static uint32_t run_checking(uint32_t ms, void (*check)(uint32_t node))
{
    uint32_t disturbed = 0;
    for (uint32_t i = 0; i < ms; i++) {
        sim_run(&sim, 1);
        for (uint32_t node = 0; node < NODES; node++) {
            const char *reason;
            if (sim.nodes[node].off)
                continue;
            check(node);
            disturbed += !cluster_ready(sim.nodes[node].core, &reason);
        }
    }
    return disturbed;
}

static void check_ready(uint32_t node)
{
    assert_true(stays_ready(node));
}

static void check_settling(uint32_t node)
{
    struct cluster_stalls stalls;
    cluster_stalls(sim.nodes[node].core, &stalls);
    assert_false(stalls.list[STALL_SETTLING].present);
}

static void drain_and_undrain(void (*check)(uint32_t node))
{
    set_state(LAST, MEMBER_STATE_DRAINING);
    assert_true(run_checking(MOVES_MS, check) > 0);
    assert_int_equal(0, replicas_on(LAST));
    set_state(LAST, MEMBER_STATE_FULL);
    assert_true(run_checking(MOVES_MS, check) > 0);
    assert_true(replicas_on(LAST) > 0);
}

static void found(void)
{
    sim.settings.founding_replicas = 3;
    sim.spread_after_ms = SPREAD_AFTER_MS;
    sim_found(&sim, 1);
    sim_settle(&sim);
    for (uint32_t node = 1; node < NODES; node++)
        sim_join(&sim, node, 0);
    sim_run(&sim, MOVES_MS);
}

static int begin(void **state)
{
    (void)state;
    sim_init_empty(&sim, NODES, RANGES, EPOCH_MS);
    found();
    return 0;
}

/* Dead nodes are replaced before the planner knows that their ranges have no leader. */
static int begin_replacing_soon(void **state)
{
    (void)state;
    sim_init_empty(&sim, NODES, RANGES, EPOCH_MS);
    sim.settings.replace_after_ms = 1000;
    found();
    return 0;
}

static int end(void **state)
{
    (void)state;
    sim_fini(&sim);
    return 0;
}

TEST_FIXTURE(begin, end);

TEST(nodes_stay_ready_while_leaders_and_replicas_move)
{
    drain_and_undrain(check_ready);
}

TEST(a_new_replica_does_not_make_settling_look_late)
{
    drain_and_undrain(check_settling);
}

TEST(the_others_stay_ready_when_a_node_dies)
{
    sim_off(&sim, sim_leader(&sim, GROUP_SYSTEM));
    assert_true(run_checking(2 * GROUP_LAGGING_MS, check_ready) > 0);
}

TEST(a_restarted_node_is_not_ready_before_it_has_caught_up)
{
    const char *reason;
    sim_off(&sim, LAST);
    sim_restart(&sim, LAST);
    SIM_AWAIT(&sim, stays_ready(LAST), MOVES_MS);
    assert_true(cluster_ready(sim.nodes[LAST].core, &reason));
}

TEST(a_node_is_not_ready_if_a_group_stays_without_a_leader)
{
    const uint32_t node = sim_leader(&sim, 0);
    sim.silent_group = 0;
    sim_run(&sim, GROUP_LAGGING_MS + 5 * GROUP_ELECTION_MS);
    assert_false(stays_ready(node));
    sim.silent_group = SIM_NO_GROUP;
    sim_run(&sim, GROUP_LAGGING_MS);
    assert_true(stays_ready(node));
}

TEST(a_node_that_is_cut_off_is_not_ready)
{
    sim.nodes[LAST].drops_incoming = sim.nodes[LAST].drops_outgoing = true;
    sim_run(&sim, GROUP_LAGGING_MS + 5 * GROUP_ELECTION_MS);
    assert_false(stays_ready(LAST));
    assert_true(stays_ready(0));
}

TEST(a_node_without_a_quorum_does_not_wait_for_a_leader)
{
    sim_off(&sim, LAST);
    sim_off(&sim, LAST - 1);
    sim_run(&sim, GROUP_LAGGING_MS * 2 / 3);
    assert_false(stays_ready(0));
}

#define NOTICED_MS 5000 /* the availability table holds from then on */

TEST(a_node_that_is_cut_off_soon_rejects_traffic_and_marks_its_reads_as_stale)
{
    const char *reason;
    set_state(LAST, MEMBER_STATE_DRAINING);
    sim_run(&sim, MOVES_MS);
    sim.nodes[LAST].drops_incoming = sim.nodes[LAST].drops_outgoing = true;
    sim_run(&sim, NOTICED_MS);
    assert_false(cluster_accepts_traffic(sim.nodes[LAST].core, &reason));
    for (uint32_t range = 0; range < RANGES; range++)
        assert_true(cluster_behind_since_ms(sim.nodes[LAST].core, range) != 0);
}

TEST_WITH(stale_reads_go_to_the_replica_that_has_the_data, begin_replacing_soon, end)
{
    uint32_t outside = 0, empty_replicas = 0;
    while (cluster_voters(sim.nodes[outside].core, GROUP_SYSTEM) > 0)
        outside++;
    const uint32_t queried = (outside + 2) % NODES, other = (outside + 3) % NODES;
    sim_off(&sim, outside);
    sim_off(&sim, (outside + 1) % NODES);
    sim_run(&sim, MOVES_MS);
    const struct cluster *core = sim.nodes[queried].core;
    for (uint32_t range = 0; range < RANGES; range++) {
        if (cluster_range_state(core, range) == NULL || cluster_applied(core, range) > 0)
            continue;
        empty_replicas++;
        assert_int_equal(cluster_range_holder(core, range, 0), sim.members[other].id);
    }
    assert_true(empty_replicas > 0);
}

/* As when its replica is removed while its clock is wrong. */
TEST_WITH(a_founder_that_never_hears_the_system_group_gets_the_settings, NULL, NULL)
{
    sim_init_empty(&sim, 3, 2, 1000);
    sim.nodes[2].drops_group = GROUP_SYSTEM;
    sim_found(&sim, 3);
    SIM_AWAIT(&sim, cluster_settings(sim.nodes[2].core) != NULL, 5000);
    sim_fini(&sim);
}
