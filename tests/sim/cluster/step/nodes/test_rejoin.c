/* tests/sim/cluster/step/nodes/test_rejoin.c -- Nodes that return to a cluster that has more nodes
 * than a group has replicas, and that may have changed meanwhile. */
#include "cluster/step/nodes/join.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define EPOCH_MS 1000

/* Each hunt is at least two chunks of the system group's state, and one answer carries eight. */
#define HUNTS 12

static void define_hunts(uint32_t count)
{
    char name[] = "hunt-a";
    for (uint32_t i = 0; i < count; i++) {
        struct definition *definition = play_hunt(3);
        name[5] = (char)('a' + (int)i);
        assert_int_equal(STATUS_OK, name_set(&definition->hunt, name, 6));
        play_define(&play, definition);
    }
}

/* Three nodes found the cluster; the others are off. */
static void begin(uint32_t ranges, uint32_t replace_after_ms)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, SIM_NODES_MAX, ranges, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    sim->settings.replace_after_ms = replace_after_ms;
    sim_found(sim, 3);
    play_begin(&play, play_hunt(3));
}

static void grow(void)
{
    for (uint32_t node = 3; node < SIM_NODES_MAX; node++)
        roster_add(&play, node, node - 1);
    roster_await_stable(&play);
}

static void assert_all_ranges_accept_claims(uint32_t player)
{
    const uint32_t first = play.sent_count;
    sim_settle(sim);
    play_claim_everywhere(&play, player, 1, PLAY_OWN);
    sim_run(sim, 200);
    assert_int_equal(first + sim->settings.ranges, play.sent_count);
    for (uint32_t i = first; i < play.sent_count; i++)
        assert_int_equal(OUTCOME_FOUND, play_answer(&play, &play.sent[i])->outcome);
}

static void assert_knows_what_the_leader_knows(uint32_t node)
{
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    assert_true(system_state_digest(cluster_system(core(node))) ==
                system_state_digest(cluster_system(core(leader))));
}

TEST(nodes_join_and_restart_when_the_state_needs_several_responses)
{
    begin(8, 60000);
    define_hunts(HUNTS);
    grow();
    play_power_off(&play);
    play_power_on(&play);
    assert_all_ranges_accept_claims(0);
    for (uint32_t node = 0; node < SIM_NODES_MAX; node++) {
        sim_restart(sim, node);
        assert_all_ranges_accept_claims(1 + node);
    }
    play_fini(&play);
}

static void forget_all_but(uint32_t node, uint32_t contact)
{
    for (uint32_t other = 0; other < SIM_NODES_MAX; other++)
        sim->nodes[node].forgot[other] = other != contact;
}

TEST(a_node_restarts_through_a_contact_that_cannot_reach_the_leader)
{
    begin(8, 60000);
    grow();
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    uint32_t node = 0, contact = 0;
    while (roster_holds(&play, node, GROUP_SYSTEM))
        node++;
    while (contact == leader || !roster_holds(&play, contact, GROUP_SYSTEM))
        contact++;
    forget_all_but(node, contact);
    sim->nodes[contact].drops_to[leader] = true;
    sim_restart(sim, node);
    SIM_AWAIT(sim, join_lists_this_boot(core(node)), 3000);
    play_fini(&play);
}

/* A node without the system group, and a contact that has no replica of one of its ranges. */
static void find_stranger(uint32_t *ret_node, uint32_t *ret_contact)
{
    for (uint32_t i = 0; i < SIM_NODES_MAX * SIM_NODES_MAX * sim->settings.ranges; i++) {
        const uint32_t node = i % SIM_NODES_MAX, contact = i / SIM_NODES_MAX % SIM_NODES_MAX;
        const uint32_t range = i / SIM_NODES_MAX / SIM_NODES_MAX;
        *ret_node = node;
        *ret_contact = contact;
        if (!roster_holds(&play, node, GROUP_SYSTEM) && roster_holds(&play, node, range) &&
            !roster_holds(&play, contact, range))
            return;
    }
    fail_msg("every node shares all its ranges with all others");
}

TEST(a_replica_starts_although_its_fellow_voters_are_no_contacts)
{
    uint32_t node = 0, contact = 0;
    begin(8, 60000);
    grow();
    find_stranger(&node, &contact);
    forget_all_but(node, contact);
    sim_restart(sim, node);
    assert_all_ranges_accept_claims(0);
    play_fini(&play);
}

/* A node's links to its contacts are closed by the time its fellow voters start. */
TEST(nodes_start_in_any_order_and_far_apart)
{
    begin(8, 60000);
    grow();
    for (uint32_t first = 0; first < SIM_NODES_MAX; first++) {
        play_power_off(&play);
        for (uint32_t i = 0; i < SIM_NODES_MAX; i++) {
            sim_restart(sim, (first + 5 * i) % SIM_NODES_MAX);
            sim_run(sim, 1500);
        }
        assert_all_ranges_accept_claims(first);
    }
    play_fini(&play);
}

static void drain(uint32_t node)
{
    assert_int_equal(STATUS_OK, roster_order(&play, node, MEMBER_STATE_DRAINING, false));
    SIM_POLL(sim, !roster_holds(&play, node, 0) && !roster_holds(&play, node, GROUP_SYSTEM),
             ROSTER_WAIT_MS, 10);
}

/* Of the five voters that node 0 remembers, only it and node 4 are left. */
TEST(a_replica_starts_although_its_fellow_voters_were_replaced)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, 5, 1, EPOCH_MS);
    sim->settings.replace_after_ms = 600000;
    sim_found(sim, 5);
    play_begin(&play, play_hunt(3));
    sim_off(sim, 0);
    for (uint32_t node = 1; node <= 3; node++) {
        roster_remove(&play, node);
        sim_replace_disk(sim, node);
        roster_add(&play, node, 4);
        sim_run(sim, 5000);
    }
    sim_restart(sim, 0);
    roster_await_ready(&play, 0);
    sim_off(sim, 1);
    sim_off(sim, 2); /* node 0 is needed for the quorum */
    sim_run(sim, 2000);
    assert_all_ranges_accept_claims(0);
    play_fini(&play);
}

static void cut_off(uint32_t node, bool cut)
{
    sim->nodes[node].drops_incoming = cut;
    sim->nodes[node].drops_outgoing = cut;
}

/* Node 0 is cut off while the system group moves to nodes that joined later. */
TEST(a_node_finds_the_system_group_on_members_that_it_never_knew)
{
    begin(1, 3000);
    define_hunts(HUNTS);
    cut_off(0, true);
    sim_run(sim, 2000);
    for (uint32_t node = 3; node < SIM_NODES_MAX; node++)
        roster_add(&play, node, 1);
    sim_run(sim, 10000);
    drain(1);
    drain(2);
    cut_off(0, false);
    sim_run(sim, 10000);
    roster_await_ready(&play, 0);
    assert_knows_what_the_leader_knows(0);
    play_fini(&play);
}

/* Node 3 has only a copy of the state, and every replica that the copy names is removed. */
TEST(a_node_queries_any_member_when_the_system_replicas_that_it_knows_are_gone)
{
    begin(1, 3000);
    roster_add(&play, 3, 0);
    roster_add(&play, 4, 0);
    roster_await_stable(&play);
    cut_off(3, true);
    sim_run(sim, 5000);
    for (uint32_t node = 0; node < 3; node++) {
        roster_remove(&play, node);
        sim_replace_disk(sim, node);
        roster_add(&play, node, 4);
        roster_await_stable(&play);
    }
    cut_off(3, false);
    sim_run(sim, 15000);
    assert_knows_what_the_leader_knows(3);
    play_fini(&play);
}

TEST(a_transfer_that_stalls_is_logged_and_retried)
{
    begin(1, 60000);
    define_hunts(HUNTS);
    sim->fate = sim_lose_system_pulls;
    sim_join(sim, 3, 0);
    SIM_AWAIT(sim, strstr(sim->warning, "state stalled after 8 chunks") != NULL, 5000);
    assert_non_null(strstr(sim->warning, "can reach tcp://n"));
    sim->fate = NULL;
    roster_await_ready(&play, 3);
    play_fini(&play);
}
