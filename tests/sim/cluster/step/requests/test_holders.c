/* tests/sim/cluster/step/requests/test_holders.c -- Request routing on a node without replicas: the
 * last of four nodes, with three replicas per range. */
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define NODES    4
#define RANGES   4
#define EPOCH_MS 1000
#define STRANGER (NODES - 1)

#define GROWN_MS 30000
#define HEARD_MS 3000 /* time to learn of a dead node and the new leader */
#define AWAY_MS  1000 /* time to elect another leader */

static const struct cluster *stranger(void)
{
    return core(STRANGER);
}

static bool grown(void)
{
    for (uint32_t range = 0; range < RANGES; range++) {
        for (uint32_t node = 0; node < STRANGER; node++) {
            if (cluster_voters(core(node), range) != 3)
                return false;
        }
    }
    return true;
}

/* Each node gets its share of replicas unless an operator drains it. */
static void drain_stranger(void)
{
    const struct cluster_event event = {
        .kind = EVENT_MEMBER_STATE,
        .member_state = {.request_id = ++play.request_id,
                         .node = sim->members[STRANGER].id,
                         .member_state = MEMBER_STATE_DRAINING},
    };
    sim_event(sim, sim_leader(sim, GROUP_SYSTEM), &event);
    sim_run(sim, 1000);
    SIM_POLL(sim, sim->nodes[STRANGER].disk.group_count == 0 && grown(), GROWN_MS, 10);
    sim_run(sim, 3000); /* leaders spread */
}

static void begin(void)
{
    memset(&play, 0, sizeof play);
    sim_init_alone(sim, NODES, 3, RANGES, EPOCH_MS);
    sim_settle(sim);
    play_find_players(&play);
    for (uint32_t node = 1; node < STRANGER; node++)
        sim_join(sim, node, 0);
    SIM_POLL(sim, grown(), GROWN_MS, 10);
    sim_join(sim, STRANGER, 0);
    sim_run(sim, HEARD_MS);
    drain_stranger();
    sim_settle(sim);
    play_define(&play, play_hunt(3));
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_null(cluster_range_state(stranger(), range));
}

static uint64_t id_of(uint32_t node)
{
    return sim->members[node].id;
}

/* A claim through this node reveals the leader. Leadership is then transferred, and no further
 * claim is sent. */
TEST(a_new_leader_is_found_without_a_claim)
{
    begin();
    const uint32_t range = 1;
    const uint32_t home = sim_leader(sim, range);
    sim_off(sim, home);
    sim_run(sim, AWAY_MS);
    struct play_sent *sent = play_next_claim(&play, range, 0, PLAY_OWN);
    sent->request_id = ++play.request_id;
    sim_send(sim, STRANGER, sent->request_id, &sent->action, 1);
    sim_run(sim, AWAY_MS);
    assert_int_equal(OUTCOME_FOUND, play_answer(&play, sent)->outcome);
    const uint32_t deputy = sim_leader(sim, range);
    assert_int_not_equal(deputy, home);
    assert_int_equal(cluster_range_holder(stranger(), range, 0), id_of(deputy));

    sim_restart(sim, home);
    SIM_POLL(sim, sim_leader(sim, range) == home, GROWN_MS, 10);
    sim_run(sim, HEARD_MS);
    assert_int_equal(cluster_range_holder(stranger(), range, 0), id_of(home));
    play_fini(&play);
}

/* Returns the first range with a replica on the last node, or RANGES. */
static uint32_t first_held(void)
{
    uint32_t range = 0;
    while (range < RANGES && replicas_group(stranger(), range) == NULL)
        range++;
    return range;
}

TEST(a_node_routes_to_the_leader_although_its_new_replica_has_not_heard_from_it)
{
    begin();
    assert_int_equal(roster_order(&play, STRANGER, MEMBER_STATE_FULL, false), STATUS_OK);
    SIM_AWAIT(sim, first_held() < RANGES, GROWN_MS);
    const uint32_t range = first_held();
    sim->nodes[STRANGER].drops_group = range;
    for (uint32_t ms = 0; ms < AWAY_MS; ms += 10) {
        assert_int_equal(cluster_range_holder(stranger(), range, 0), id_of(sim_leader(sim, range)));
        sim_run(sim, 10);
    }
    assert_int_equal(cluster_applied(stranger(), range), 0);
    play_fini(&play);
}

static void assert_second_hop_reaches_the_leader(void)
{
    for (uint32_t ms = 0; ms < AWAY_MS; ms += 10) {
        assert_int_equal(cluster_system_second_hop(stranger()),
                         id_of(sim_leader(sim, GROUP_SYSTEM)));
        sim_run(sim, 10);
    }
}

TEST(a_removed_or_empty_system_replica_passes_requests_to_the_leader)
{
    begin();
    assert_null(replicas_group(stranger(), GROUP_SYSTEM));
    assert_second_hop_reaches_the_leader();

    const uint32_t follower = (sim_leader(sim, GROUP_SYSTEM) + 1) % STRANGER;
    assert_int_equal(roster_order(&play, STRANGER, MEMBER_STATE_FULL, false), STATUS_OK);
    sim->nodes[STRANGER].drops_group = GROUP_SYSTEM;
    assert_int_equal(roster_order(&play, follower, MEMBER_STATE_DRAINING, false), STATUS_OK);
    SIM_AWAIT(sim, replicas_group(stranger(), GROUP_SYSTEM) != NULL, GROWN_MS);
    assert_second_hop_reaches_the_leader();
    assert_int_equal(cluster_applied(stranger(), GROUP_SYSTEM), 0);
    play_fini(&play);
}

/* Returns the node to which the last one would forward a query while it is not participating. */
static uint64_t scatter_deputy(uint64_t but)
{
    core(STRANGER)->started = false;
    const uint64_t node = cluster_scatter_node(stranger(), but);
    core(STRANGER)->started = true;
    return node;
}

TEST(queries_go_to_another_live_node_only_while_this_one_is_not_participating)
{
    begin();
    assert_int_equal(cluster_scatter_node(stranger(), 0), id_of(STRANGER));
    assert_int_equal(scatter_deputy(0), id_of(0));
    /* A node that has just failed to answer a query is tried last. */
    assert_int_not_equal(scatter_deputy(id_of(0)), id_of(0));
    sim_off(sim, 0);
    sim_run(sim, HEARD_MS);
    const uint64_t next = scatter_deputy(0);
    assert_true(next == id_of(1) || next == id_of(2));
    play_fini(&play);
}

TEST(a_node_without_replicas_learns_that_all_ranges_have_leaders)
{
    begin();
    sim_run(sim, 5000);
    assert_true(cluster_all_behind_since_ms(stranger()) == 0);
    play_fini(&play);
}
