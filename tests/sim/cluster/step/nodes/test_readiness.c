/* tests/sim/cluster/step/nodes/test_readiness.c -- What a running node reports while leaders change
 * and replicas move: it stays ready and raises no false alarm, unless a group is left without a
 * leader. */
#include "cluster/stalls.h"
#include "cluster/step/replicas/planning.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/rig.h"

#define NODES    4
#define RANGES   8
#define EPOCH_MS 1000
#define LAST     (NODES - 1)

#define MOVES_MS 10000 /* enough for a node to take or give up its share */

static struct rig rig;

static bool stays_ready(uint32_t node)
{
    const char *reason;
    return cluster_stays_ready(rig.nodes[node].core, &reason);
}

static uint32_t replicas_on(uint32_t node)
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < RANGES; range++)
        count += cluster_applied(rig.nodes[node].core, range) > 0;
    return count;
}

static void set_state(uint32_t node, enum member_state member_state)
{
    const struct cluster_event event = {
        .kind = EVENT_MEMBER_STATE,
        .member_state = {.token = 1, .node = rig.members[node].id, .member_state = member_state}};
    rig_event(&rig, rig_leader(&rig, GROUP_SYSTEM), &event);
}

/* Checks the running nodes every millisecond. Returns how often one was disturbed. */
static uint32_t run_checking(uint32_t ms, void (*check)(uint32_t node))
{
    uint32_t disturbed = 0;
    for (uint32_t i = 0; i < ms; i++) {
        rig_run(&rig, 1);
        for (uint32_t node = 0; node < NODES; node++) {
            const char *reason;
            if (rig.nodes[node].off)
                continue;
            check(node);
            disturbed += !cluster_ready(rig.nodes[node].core, &reason);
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
    cluster_stalls(rig.nodes[node].core, &stalls);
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
    rig.settings.founding_replicas = 3;
    rig.spread_after_ms = SPREAD_AFTER_MS;
    rig_found(&rig, 1);
    rig_settle(&rig);
    for (uint32_t node = 1; node < NODES; node++)
        rig_join(&rig, node, 0);
    rig_run(&rig, MOVES_MS);
}

static int begin(void **state)
{
    (void)state;
    rig_init_empty(&rig, NODES, RANGES, EPOCH_MS);
    found();
    return 0;
}

/* Dead nodes are replaced before the planner knows that their ranges have no leader. */
static int begin_replacing_soon(void **state)
{
    (void)state;
    rig_init_empty(&rig, NODES, RANGES, EPOCH_MS);
    rig.settings.replace_after_ms = 1000;
    found();
    return 0;
}

static int end(void **state)
{
    (void)state;
    rig_fini(&rig);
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
    rig_off(&rig, rig_leader(&rig, GROUP_SYSTEM));
    assert_true(run_checking(2 * GROUP_LAGGING_MS, check_ready) > 0);
}

TEST(a_restarted_node_is_not_ready_before_it_has_caught_up)
{
    const char *reason;
    rig_off(&rig, LAST);
    rig_restart(&rig, LAST);
    RIG_AWAIT(&rig, stays_ready(LAST), MOVES_MS);
    assert_true(cluster_ready(rig.nodes[LAST].core, &reason));
}

TEST(a_node_is_not_ready_if_a_group_stays_without_a_leader)
{
    const uint32_t node = rig_leader(&rig, 0);
    rig.silent_group = 0;
    rig_run(&rig, GROUP_LAGGING_MS + 5 * GROUP_ELECTION_MS);
    assert_false(stays_ready(node));
    rig.silent_group = RIG_NO_GROUP;
    rig_run(&rig, GROUP_LAGGING_MS);
    assert_true(stays_ready(node));
}

TEST(a_node_that_is_cut_off_is_not_ready)
{
    rig.nodes[LAST].deaf = rig.nodes[LAST].mute = true;
    rig_run(&rig, GROUP_LAGGING_MS + 5 * GROUP_ELECTION_MS);
    assert_false(stays_ready(LAST));
    assert_true(stays_ready(0));
}

TEST(a_node_without_a_quorum_does_not_wait_for_a_leader)
{
    rig_off(&rig, LAST);
    rig_off(&rig, LAST - 1);
    rig_run(&rig, GROUP_LAGGING_MS * 2 / 3);
    assert_false(stays_ready(0));
}

#define NOTICED_MS 5000 /* the availability table holds from then on */

TEST(a_node_that_is_cut_off_soon_takes_no_traffic_and_marks_its_reads)
{
    const char *reason;
    set_state(LAST, MEMBER_STATE_DRAINING);
    rig_run(&rig, MOVES_MS);
    rig.nodes[LAST].deaf = rig.nodes[LAST].mute = true;
    rig_run(&rig, NOTICED_MS);
    assert_false(cluster_takes_traffic(rig.nodes[LAST].core, &reason));
    for (uint32_t range = 0; range < RANGES; range++)
        assert_true(cluster_behind_since_ms(rig.nodes[LAST].core, range) != 0);
}

TEST_WITH(stale_reads_go_to_the_replica_that_has_the_data, begin_replacing_soon, end)
{
    uint32_t outside = 0, empty_replicas = 0;
    while (cluster_voters(rig.nodes[outside].core, GROUP_SYSTEM) > 0)
        outside++;
    const uint32_t asked = (outside + 2) % NODES, other = (outside + 3) % NODES;
    rig_off(&rig, outside);
    rig_off(&rig, (outside + 1) % NODES);
    rig_run(&rig, MOVES_MS);
    const struct cluster *core = rig.nodes[asked].core;
    for (uint32_t range = 0; range < RANGES; range++) {
        if (cluster_range_state(core, range) == NULL || cluster_applied(core, range) > 0)
            continue;
        empty_replicas++;
        assert_int_equal(cluster_range_holder(core, range, 0), rig.members[other].id);
    }
    assert_true(empty_replicas > 0);
}

/* As when its replica is removed while its clock is wrong. */
TEST_WITH(a_founder_that_never_hears_the_system_group_gets_the_settings, NULL, NULL)
{
    rig_init_empty(&rig, 3, 2, 1000);
    rig.nodes[2].deaf_to = GROUP_SYSTEM;
    rig_found(&rig, 3);
    RIG_AWAIT(&rig, cluster_settings(rig.nodes[2].core) != NULL, 5000);
    rig_fini(&rig);
}
