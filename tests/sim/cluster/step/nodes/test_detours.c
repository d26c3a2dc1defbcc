/* tests/sim/cluster/step/nodes/test_detours.c -- When a detour is kept: after a fault of the link,
 * however briefly it was noticed, and not after a stall or a restart of a node. Also when a link is
 * named, and how a dead bulk connection is noticed and replaced. */
#include <string.h>

#include "cluster/step/nodes/detours.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/sim.h"

#define REACH_MS 1000 /* the interval of REACH */
#define PHASE_MS 70   /* a step that moves a fault through that interval */
#define CALM_MS  2500 /* enough for both ends to hear each other again */
#define NAMED_MS 5000 /* from a steady fault until every node names the link */

static struct sim sim;

/* Call sim_init() first. */
static void settle(void)
{
    sim.relays = true;
    sim_settle(&sim);
    sim_run(&sim, CALM_MS);
}

static void begin(void)
{
    sim_init(&sim, 3, 1, 10000);
    settle();
}

static uint64_t via(uint32_t from, uint32_t to)
{
    return cluster_detour(sim.nodes[from].core, sim.members[to].id, MESSAGE_GROUP).via;
}

static void assert_detours(uint64_t middle)
{
    assert_int_equal(middle, via(0, 1));
    assert_int_equal(middle, via(1, 0));
}

static void set_cut(uint32_t a, uint32_t b, bool cut)
{
    sim.nodes[a].drops_to[b] = sim.nodes[b].drops_to[a] = cut;
}

/* Returns the set of members whose link to the first one the node names. */
static uint64_t named(uint32_t node)
{
    uint64_t rows[NODES_MAX];
    cluster_broken_links(sim.nodes[node].core, rows);
    return rows[0];
}

/* Asserts that every running node names the link between the first two, or none of the first's. */
static void assert_named(bool broken)
{
    for (uint32_t node = 0; node < sim.count; node++) {
        if (!sim.nodes[node].off)
            assert_int_equal(broken ? 1U << 1 : 0, named(node));
    }
}

static void run_asserting_named(uint32_t ms, bool broken)
{
    for (uint32_t run_ms = 0; run_ms < ms; run_ms += 10) {
        sim_run(&sim, 10);
        assert_named(broken);
    }
}

static struct sim_bulk *block_bulk(bool for_good)
{
    sim.nodes[0].bulk_to[1] = (struct sim_bulk){.blocked = true, .stays_blocked = for_good};
    return &sim.nodes[0].bulk_to[1];
}

/* Delivers a REACH from the second node to the first, whatever the network does. */
static void deliver_reach(uint64_t boot, bool hears)
{
    const struct reach_entry none[1] = {};
    const struct message message = {.kind = MESSAGE_REACH, .reach = {.hears = hears, .list = none}};
    sim_event(&sim, 0,
              &(struct cluster_event){
                  .kind = EVENT_MESSAGE,
                  .received = {.node = sim.members[1].id, .boot = boot, .message = &message}});
}

static void cut_link(uint32_t ms)
{
    set_cut(0, 1, true);
    sim_run(&sim, ms);
    set_cut(0, 1, false);
    sim_run(&sim, CALM_MS);
}

static void restart(uint32_t node)
{
    sim_off(&sim, node);
    sim_run(&sim, REACH_MS);
    sim_restart(&sim, node);
    sim_run(&sim, 2 * CALM_MS);
}

TEST(one_lost_message_in_each_direction_keeps_a_detour_for_a_while)
{
    for (uint32_t phase_ms = 0; phase_ms < REACH_MS; phase_ms += PHASE_MS) {
        begin();
        sim_run(&sim, phase_ms);
        cut_link(REACH_MS + 10);
        assert_detours(sim.members[2].id);
        sim_run(&sim, DETOURS_HOLD_MS);
        assert_detours(0);
        sim_fini(&sim);
    }
}

TEST(a_flapping_link_is_reported_as_broken_at_its_third_fault)
{
    begin();
    for (uint32_t faults = 1; faults <= 3; faults++) {
        cut_link(REACH_MS);
        sim_run(&sim, CALM_MS + REACH_MS);
        assert_named(faults == 3);
    }
    sim_fini(&sim);
}

TEST(a_stalled_node_leaves_no_detour)
{
    begin();
    for (uint32_t ms = REACH_MS / 2; ms < 4 * REACH_MS; ms += 3 * PHASE_MS) {
        sim.nodes[1].stalled = true;
        sim_run(&sim, ms);
        sim.nodes[1].stalled = false;
        sim_run(&sim, CALM_MS);
        assert_detours(0);
    }
    sim_fini(&sim);
}

TEST(a_restart_leaves_no_detour)
{
    begin();
    restart(1);
    assert_detours(0);
    sim_fini(&sim);
}

TEST(a_restarted_node_that_is_slow_to_connect_leaves_no_detour)
{
    begin();
    set_cut(0, 1, true);
    sim_restart(&sim, 1);
    sim_run(&sim, 2 * REACH_MS);
    set_cut(0, 1, false);
    sim_run(&sim, CALM_MS);
    assert_detours(0);
    sim_fini(&sim);
}

TEST(a_restart_does_not_end_the_detour_of_a_broken_link)
{
    begin();
    set_cut(0, 1, true);
    sim_run(&sim, NAMED_MS);
    set_cut(0, 1, false);
    sim_restart(&sim, 1);
    sim_run(&sim, CALM_MS);
    assert_detours(sim.members[2].id);
    assert_named(true);
    sim_fini(&sim);
}

TEST(a_late_message_of_an_earlier_boot_starts_no_detour)
{
    begin();
    restart(1);
    deliver_reach(sim.nodes[1].boot - 1, false);
    for (uint32_t ms = 0; ms < 2 * PHASE_MS; ms++) {
        sim_run(&sim, 1);
        assert_detours(0);
    }
    sim_fini(&sim);
}

TEST(a_restart_of_one_end_keeps_the_detour_after_a_single_flap)
{
    begin();
    cut_link(REACH_MS + 10);
    restart(1);
    assert_detours(sim.members[2].id);
    sim_fini(&sim);
}

TEST(a_node_names_a_broken_link_although_it_has_no_link_to_either_end)
{
    const uint32_t nodes = 5, apart = 3; /* the first three reach each other only through others */
    sim_init(&sim, nodes, 1, 10000);
    settle();
    for (uint32_t i = 0; i < apart * apart; i++)
        sim.nodes[i / apart].drops_to[i % apart] = true;
    sim_run(&sim, 3 * CALM_MS);
    for (uint32_t ms = 0; ms < 3 * REACH_MS; ms += PHASE_MS) {
        for (uint32_t node = 0; node < nodes; node++) {
            uint64_t rows[NODES_MAX];
            cluster_broken_links(sim.nodes[node].core, rows);
            for (uint32_t i = 0; i < nodes; i++)
                assert_int_equal(i < apart ? 7 & ~(1U << i) : 0, rows[i]);
        }
        sim_run(&sim, PHASE_MS);
    }
    sim_fini(&sim);
}

TEST(a_link_is_no_longer_named_once_both_its_ends_have_stopped)
{
    begin();
    set_cut(0, 1, true);
    sim_run(&sim, NAMED_MS);
    assert_named(true);
    sim_off(&sim, 0);
    sim_off(&sim, 1);
    sim_run(&sim, CALM_MS);
    assert_named(false);
    sim_fini(&sim);
}

TEST(a_link_is_no_longer_named_once_one_end_has_stopped)
{
    for (uint32_t i = 0; i < 4; i++) {
        begin();
        if (i / 2 == 1)
            sim_off(&sim, 2); /* so that there is no detour */
        (void)block_bulk(true);
        sim_run(&sim, NAMED_MS);
        assert_named(true);
        sim_off(&sim, i % 2);
        sim_run(&sim, NAMED_MS);
        assert_named(false);
        sim_fini(&sim);
    }
}

static uint32_t sent[MESSAGE_DETOURED_REACH + 1];

static enum sim_fate count_sent(const struct message *message)
{
    sent[message->kind]++;
    return SIM_ARRIVES;
}

/* Runs, and returns the number of messages of a kind that were sent and not cut off. */
static uint32_t run_counting(uint32_t ms, enum message_kind kind)
{
    sent[kind] = 0;
    sim.fate = count_sent;
    sim_run(&sim, ms);
    return sent[kind];
}

TEST(a_dead_node_is_sent_no_reachability_messages)
{
    begin();
    sim_off(&sim, 2);
    sim_run(&sim, CALM_MS);
    assert_int_equal(2, run_counting(REACH_MS, MESSAGE_REACH));
    sim_fini(&sim);
}

/* --- Choosing a middle node ------------------------------------------------------------------- */

TEST(a_fault_in_one_direction_gives_both_ends_a_detour)
{
    begin();
    sim.nodes[0].drops_to[1] = true;
    sim_run(&sim, 2 * REACH_MS);
    assert_detours(sim.members[2].id);
    sim_fini(&sim);
}

static void set_round_trip(uint32_t a, uint32_t b, uint32_t ms)
{
    sim.trips_ms[a][b] = sim.trips_ms[b][a] = ms;
}

enum drawback { BROKEN, FLAPPING, DISTANT, DRAWBACKS };

TEST(a_detour_uses_the_nearest_node_whose_links_are_healthy)
{
    for (uint32_t i = 0; i < 2 * DRAWBACKS; i++) {
        const enum drawback drawback = (enum drawback)(i / 2);
        const uint32_t best = 2 + i % 2;
        sim_init(&sim, 5, 1, 10000);
        set_round_trip(0, best, drawback == DISTANT ? 0 : 45);
        for (uint32_t other = 2; other < 5 && drawback == DISTANT; other++)
            set_round_trip(other, 1, other != best ? 45 : 0);
        settle();
        for (uint32_t other = 2; other < 5 && drawback != DISTANT; other++)
            set_cut(other, 1, other != best);
        sim_run(&sim, drawback == FLAPPING ? 2 * REACH_MS : 2 * NAMED_MS);
        for (uint32_t other = 2; other < 5 && drawback == FLAPPING; other++)
            set_cut(other, 1, false);
        set_cut(0, 1, true);
        sim_run(&sim, 3 * REACH_MS);
        assert_int_equal(sim.members[best].id, via(0, 1));
        sim_fini(&sim);
    }
}

TEST(a_detour_never_uses_a_node_whose_link_to_the_sender_is_broken)
{
    sim_init(&sim, 5, 1, 10000);
    settle();
    for (uint32_t other = 0; other < 4; other++)
        set_cut(other, 1, other != 1);
    set_cut(0, 4, true);
    sim_run(&sim, 2 * NAMED_MS);
    assert_int_equal(sim.members[4].id, via(2, 1));
    assert_int_equal(0, via(0, 1));
    sim_fini(&sim);
}

/* Peers ignore each other until then, and the next regular advertisement may be a second away. */
TEST(a_node_advertises_its_level_over_a_new_detour)
{
    begin();
    set_cut(0, 1, true);
    uint32_t advertised = 0;
    for (uint32_t ms = 0; via(0, 1) == 0; ms++) {
        assert_in_range(ms, 0, 2 * REACH_MS);
        advertised = run_counting(1, MESSAGE_LEVEL);
    }
    assert_int_not_equal(0, advertised);
    sim_fini(&sim);
}

TEST(a_middle_node_that_dies_is_replaced_at_once)
{
    sim_init(&sim, 5, 1, 10000);
    settle();
    set_cut(0, 1, true);
    sim_run(&sim, NAMED_MS);
    const uint64_t middle = via(0, 1);
    sim_off(&sim, (uint32_t)(middle - sim.members[0].id));
    SIM_AWAIT(&sim, via(0, 1) != middle && via(0, 1) != 0, 3 * PHASE_MS);
    sim_fini(&sim);
}

TEST(a_repaired_link_is_used_at_once_if_the_detour_is_too_slow)
{
    sim_init(&sim, 3, 1, 10000);
    set_round_trip(0, 2, 45);
    set_round_trip(1, 2, 45);
    settle();
    sim_run(&sim, 3 * NAMED_MS); /* until the round trips are measured */
    cut_link(2 * REACH_MS);
    assert_detours(0);
    sim_fini(&sim);
}

/* --- New links -------------------------------------------------------------------------------- */

TEST(the_links_of_a_new_cluster_are_direct_from_the_start)
{
    for (uint32_t late_ms = 0; late_ms < 2 * REACH_MS - 500; late_ms += 7 * PHASE_MS) {
        sim_init(&sim, 5, 1, 10000);
        for (uint32_t ms = 0; ms < 2 * CALM_MS; ms++) {
            set_cut(0, 1, ms < late_ms);
            sim_run(&sim, 1);
            for (uint32_t i = 0; i < 5 * 5; i++)
                assert_int_equal(0, via(i / 5, i % 5));
        }
        sim_fini(&sim);
    }
}

TEST(a_link_that_has_never_worked_gets_a_detour_and_is_named)
{
    sim_init(&sim, 3, 1, 10000);
    sim.relays = true;
    set_cut(0, 1, true);
    sim_run(&sim, 3 * REACH_MS);
    assert_detours(sim.members[2].id);
    sim_run(&sim, 2 * REACH_MS);
    assert_named(true);
    sim_fini(&sim);
}

TEST(a_restarted_node_is_linked_without_waiting_for_the_next_second)
{
    for (uint32_t phase_ms = 0; phase_ms < REACH_MS; phase_ms += 3 * PHASE_MS) {
        begin();
        sim_run(&sim, phase_ms);
        sim_restart(&sim, 1);
        const uint32_t probes = sim.nodes[1].bulk_to[0].probes;
        SIM_AWAIT(&sim, sim.nodes[1].bulk_to[0].probes > probes, REACH_MS / 4);
        sim_fini(&sim);
    }
}

/* --- Bulk connections ------------------------------------------------------------------------- */

TEST(a_healthy_connection_is_probed_every_two_seconds_and_never_redialled)
{
    begin();
    sim.nodes[0].bulk_to[1].probes = 0;
    run_asserting_named(20 * REACH_MS, false);
    assert_int_equal(10, sim.nodes[0].bulk_to[1].probes);
    assert_int_equal(0, sim.nodes[0].bulk_to[1].redials);
    assert_detours(0);
    sim_fini(&sim);
}

TEST(a_dead_connection_is_replaced_and_never_named)
{
    for (uint32_t phase_ms = 0; phase_ms < 2 * REACH_MS; phase_ms += 3 * PHASE_MS) {
        begin();
        sim_run(&sim, phase_ms);
        const struct sim_bulk *bulk = block_bulk(false);
        run_asserting_named(3 * REACH_MS + 200, false);
        assert_false(bulk->blocked);
        run_asserting_named(DETOURS_HOLD_MS + REACH_MS, false);
        assert_int_equal(1, bulk->redials);
        assert_detours(0);
        sim_fini(&sim);
    }
}

TEST(a_connection_that_redials_do_not_repair_is_bypassed_and_named_until_it_works)
{
    for (uint32_t phase_ms = 0; phase_ms < 2 * REACH_MS; phase_ms += 7 * PHASE_MS) {
        begin();
        sim_run(&sim, phase_ms);
        struct sim_bulk *bulk = block_bulk(true);
        SIM_AWAIT(&sim, bulk->redials > 0, 3 * REACH_MS + 200);
        assert_detours(sim.members[2].id);
        sim_run(&sim, NAMED_MS - 3 * REACH_MS - 200);
        run_asserting_named(19 * REACH_MS, true);
        assert_int_equal(7, bulk->redials); /* after 0, 1, 3, 7, 11, 15 and 19 seconds */
        bulk->stays_blocked = false;
        SIM_AWAIT(&sim, !bulk->blocked, 4 * REACH_MS);
        run_asserting_named(DETOURS_HOLD_MS - REACH_MS, true);
        sim_run(&sim, 2 * REACH_MS);
        assert_named(false);
        assert_detours(0);
        bulk = block_bulk(true); /* the backoff starts anew */
        SIM_AWAIT(&sim, bulk->redials == 2, NAMED_MS);
        sim_fini(&sim);
    }
}

TEST(a_broken_link_stays_reported_until_it_has_worked_for_a_while)
{
    begin();
    struct sim_bulk *bulk = block_bulk(true);
    SIM_AWAIT(&sim, named(2) != 0, NAMED_MS);
    *bulk = (struct sim_bulk){.progressed = true};
    run_asserting_named(DETOURS_HOLD_MS - REACH_MS, true);
    sim_fini(&sim);
}

TEST(a_silent_connection_is_named_although_there_is_no_detour)
{
    begin();
    sim_off(&sim, 2);
    struct sim_bulk *bulk = block_bulk(true);
    sim_run(&sim, NAMED_MS);
    assert_named(true);
    assert_non_null(
        strstr(sim.warning, "no other node reaches both: check the firewall and the MTU"));
    bulk->stays_blocked = false;
    sim_run(&sim, NAMED_MS);
    assert_named(false);
    sim_fini(&sim);
}

TEST(stalls_postpone_a_redial_by_one_probe_and_no_more)
{
    begin();
    sim.nodes[0].bulk_to[1].probes = 0;
    SIM_AWAIT(&sim, sim.nodes[0].bulk_to[1].probes > 0, 2 * REACH_MS);
    sim_run(&sim, 1);
    const struct sim_bulk *bulk = block_bulk(false);
    uint32_t stalls = 0;
    for (; bulk->blocked && stalls < 10; stalls++) {
        sim.nodes[1].stalled = true;
        sim_run(&sim, 300);
        sim.nodes[1].stalled = false;
        sim_run(&sim, REACH_MS);
    }
    assert_in_range(stalls, 4, 5);
    sim_fini(&sim);
}

/* A real node reads its sockets in any order when it continues. */
TEST(a_node_does_not_mistake_its_own_stall_for_a_silent_peer)
{
    begin();
    sim.nodes[0].stalled = sim.nodes[1].stalled = true;
    sim_run(&sim, 2 * NAMED_MS);
    sim.nodes[0].stalled = sim.nodes[1].stalled = false;
    deliver_reach(sim.nodes[1].boot, true);
    sim_run(&sim, CALM_MS);
    assert_int_equal(0, sim.nodes[1].bulk_to[0].redials);
    sim_fini(&sim);
}

TEST(a_detour_leads_to_a_new_boot_as_soon_as_gossip_names_it)
{
    uint32_t checked = 0;
    for (uint32_t phase_ms = 0; phase_ms < REACH_MS; phase_ms += PHASE_MS) {
        begin();
        set_cut(0, 1, true);
        sim_run(&sim, CALM_MS + phase_ms);
        sim_restart(&sim, 1);
        for (uint32_t ms = 0; ms < REACH_MS; ms += 10) {
            sim_run(&sim, 10);
            struct cluster_member members[NODES_MAX];
            (void)cluster_members(sim.nodes[0].core, members);
            if (members[1].boot != sim.nodes[1].boot || via(0, 1) == 0)
                continue;
            assert_int_equal(sim.nodes[1].boot,
                             cluster_detour(sim.nodes[0].core, members[1].id, MESSAGE_GROUP).boot);
            checked++;
        }
        sim_fini(&sim);
    }
    assert_int_not_equal(0, checked);
}
