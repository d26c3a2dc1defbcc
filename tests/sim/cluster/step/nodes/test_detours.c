/* tests/sim/cluster/step/nodes/test_detours.c -- When a detour is kept: after a fault of the link,
 * however briefly it was noticed, and not after a stall or a restart of a node. Also when a link is
 * named, and how a dead bulk connection is noticed and replaced. */
#include <string.h>

#include "cluster/step/nodes/detours.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/rig.h"

#define REACH_MS 1000 /* the interval of REACH */
#define PHASE_MS 70   /* a step that moves a fault through that interval */
#define CALM_MS  2500 /* enough for both ends to hear each other again */
#define NAMED_MS 5000 /* from a steady fault until every node names the link */

static struct rig rig;

static void begin_with(uint32_t nodes)
{
    rig_init(&rig, nodes, 1, 10000);
    rig.relays = true;
    rig_settle(&rig);
    rig_run(&rig, CALM_MS);
}

static void begin(void)
{
    begin_with(3);
}

static uint64_t via(uint32_t from, uint32_t to)
{
    return cluster_detour(rig.nodes[from].core, rig.members[to].id, MESSAGE_GROUP).via;
}

static void assert_detours(uint64_t middle)
{
    assert_int_equal(middle, via(0, 1));
    assert_int_equal(middle, via(1, 0));
}

static void set_cut(uint32_t a, uint32_t b, bool cut)
{
    rig.nodes[a].mute_to[b] = rig.nodes[b].mute_to[a] = cut;
}

/* Returns the set of members whose link to the first one the node names. */
static uint64_t named(uint32_t node)
{
    uint64_t rows[NODES_MAX];
    cluster_broken_links(rig.nodes[node].core, rows);
    return rows[0];
}

/* Asserts that every running node names the link between the first two, or none of the first's. */
static void assert_named(bool broken)
{
    for (uint32_t node = 0; node < rig.count; node++) {
        if (!rig.nodes[node].off)
            assert_int_equal(broken ? 1U << 1 : 0, named(node));
    }
}

static void run_asserting_named(uint32_t ms, bool broken)
{
    for (uint32_t run_ms = 0; run_ms < ms; run_ms += 10) {
        rig_run(&rig, 10);
        assert_named(broken);
    }
}

static struct rig_bulk *block_bulk(bool for_good)
{
    rig.nodes[0].bulk_to[1] = (struct rig_bulk){.blocked = true, .stays_blocked = for_good};
    return &rig.nodes[0].bulk_to[1];
}

static void cut_link(uint32_t ms)
{
    set_cut(0, 1, true);
    rig_run(&rig, ms);
    set_cut(0, 1, false);
    rig_run(&rig, CALM_MS);
}

static void restart(uint32_t node)
{
    rig_off(&rig, node);
    rig_run(&rig, REACH_MS);
    rig_restart(&rig, node);
    rig_run(&rig, 2 * CALM_MS);
}

TEST(one_lost_message_in_each_direction_keeps_a_detour_for_a_while)
{
    for (uint32_t phase_ms = 0; phase_ms < REACH_MS; phase_ms += PHASE_MS) {
        begin();
        rig_run(&rig, phase_ms);
        cut_link(REACH_MS + 10);
        assert_detours(rig.members[2].id);
        rig_run(&rig, DETOURS_HOLD_MS);
        assert_detours(0);
        rig_fini(&rig);
    }
}

TEST(a_link_that_loses_a_message_every_few_seconds_is_named_at_the_third)
{
    begin();
    for (uint32_t faults = 1; faults <= 3; faults++) {
        cut_link(REACH_MS);
        rig_run(&rig, CALM_MS + REACH_MS);
        assert_named(faults == 3);
    }
    rig_fini(&rig);
}

TEST(a_stalled_node_leaves_no_detour)
{
    begin();
    for (uint32_t ms = REACH_MS / 2; ms < 4 * REACH_MS; ms += 3 * PHASE_MS) {
        rig.nodes[1].stalled = true;
        rig_run(&rig, ms);
        rig.nodes[1].stalled = false;
        rig_run(&rig, CALM_MS);
        assert_detours(0);
    }
    rig_fini(&rig);
}

TEST(a_restart_leaves_no_detour)
{
    begin();
    restart(1);
    assert_detours(0);
    rig_fini(&rig);
}

TEST(a_restart_of_one_end_keeps_the_detour_after_a_single_flap)
{
    begin();
    cut_link(REACH_MS + 10);
    restart(1);
    assert_detours(rig.members[2].id);
    rig_fini(&rig);
}

TEST(a_node_names_a_broken_link_although_it_has_no_link_to_either_end)
{
    const uint32_t nodes = 5, apart = 3; /* the first three reach each other only through others */
    begin_with(nodes);
    for (uint32_t i = 0; i < apart * apart; i++)
        rig.nodes[i / apart].mute_to[i % apart] = true;
    rig_run(&rig, 3 * CALM_MS);
    for (uint32_t ms = 0; ms < 3 * REACH_MS; ms += PHASE_MS) {
        for (uint32_t node = 0; node < nodes; node++) {
            uint64_t rows[NODES_MAX];
            cluster_broken_links(rig.nodes[node].core, rows);
            for (uint32_t i = 0; i < nodes; i++)
                assert_int_equal(i < apart ? 7 & ~(1U << i) : 0, rows[i]);
        }
        rig_run(&rig, PHASE_MS);
    }
    rig_fini(&rig);
}

TEST(a_link_is_no_longer_named_once_both_its_ends_have_stopped)
{
    begin();
    set_cut(0, 1, true);
    rig_run(&rig, NAMED_MS);
    assert_named(true);
    rig_off(&rig, 0);
    rig_off(&rig, 1);
    rig_run(&rig, CALM_MS);
    assert_named(false);
    rig_fini(&rig);
}

TEST(a_link_is_no_longer_named_once_one_end_has_stopped)
{
    for (uint32_t i = 0; i < 4; i++) {
        begin();
        if (i / 2 == 1)
            rig_off(&rig, 2); /* so that there is no detour */
        (void)block_bulk(true);
        rig_run(&rig, NAMED_MS);
        assert_named(true);
        rig_off(&rig, i % 2);
        rig_run(&rig, NAMED_MS);
        assert_named(false);
        rig_fini(&rig);
    }
}

/* --- New links -------------------------------------------------------------------------------- */

TEST(the_links_of_a_new_cluster_are_direct_from_the_start)
{
    for (uint32_t late_ms = 0; late_ms < REACH_MS / 2; late_ms += PHASE_MS) {
        rig_init(&rig, 5, 1, 10000);
        for (uint32_t ms = 0; ms < 2 * CALM_MS; ms++) {
            set_cut(0, 1, ms < late_ms);
            rig_run(&rig, 1);
            for (uint32_t i = 0; i < 5 * 5; i++)
                assert_int_equal(0, via(i / 5, i % 5));
        }
        rig_fini(&rig);
    }
}

TEST(a_link_that_has_never_worked_gets_a_detour_and_is_named)
{
    rig_init(&rig, 3, 1, 10000);
    rig.relays = true;
    set_cut(0, 1, true);
    rig_run(&rig, 3 * REACH_MS);
    assert_detours(rig.members[2].id);
    rig_run(&rig, 2 * REACH_MS);
    assert_named(true);
    rig_fini(&rig);
}

TEST(a_restarted_node_is_linked_without_waiting_for_the_next_second)
{
    for (uint32_t phase_ms = 0; phase_ms < REACH_MS; phase_ms += 3 * PHASE_MS) {
        begin();
        rig_run(&rig, phase_ms);
        rig_restart(&rig, 1);
        const uint32_t probes = rig.nodes[1].bulk_to[0].probes;
        RIG_AWAIT(&rig, rig.nodes[1].bulk_to[0].probes > probes, REACH_MS / 4);
        rig_fini(&rig);
    }
}

/* --- Bulk connections ------------------------------------------------------------------------- */

TEST(a_healthy_connection_is_probed_every_two_seconds_and_never_redialled)
{
    begin();
    rig.nodes[0].bulk_to[1].probes = 0;
    run_asserting_named(20 * REACH_MS, false);
    assert_int_equal(10, rig.nodes[0].bulk_to[1].probes);
    assert_int_equal(0, rig.nodes[0].bulk_to[1].redials);
    assert_detours(0);
    rig_fini(&rig);
}

TEST(a_dead_connection_is_replaced_and_never_named)
{
    for (uint32_t phase_ms = 0; phase_ms < 2 * REACH_MS; phase_ms += 3 * PHASE_MS) {
        begin();
        rig_run(&rig, phase_ms);
        const struct rig_bulk *bulk = block_bulk(false);
        run_asserting_named(3 * REACH_MS + 200, false);
        assert_false(bulk->blocked);
        run_asserting_named(DETOURS_HOLD_MS + REACH_MS, false);
        assert_int_equal(1, bulk->redials);
        assert_detours(0);
        rig_fini(&rig);
    }
}

TEST(a_connection_that_redials_do_not_repair_is_bypassed_and_named_until_it_works)
{
    for (uint32_t phase_ms = 0; phase_ms < 2 * REACH_MS; phase_ms += 7 * PHASE_MS) {
        begin();
        rig_run(&rig, phase_ms);
        struct rig_bulk *bulk = block_bulk(true);
        RIG_AWAIT(&rig, bulk->redials > 0, 3 * REACH_MS + 200);
        assert_detours(rig.members[2].id);
        rig_run(&rig, NAMED_MS - 3 * REACH_MS - 200);
        run_asserting_named(19 * REACH_MS, true);
        assert_int_equal(7, bulk->redials); /* after 0, 1, 3, 7, 11, 15 and 19 seconds */
        bulk->stays_blocked = false;
        RIG_AWAIT(&rig, !bulk->blocked, 4 * REACH_MS);
        run_asserting_named(DETOURS_HOLD_MS - REACH_MS, true);
        rig_run(&rig, 2 * REACH_MS);
        assert_named(false);
        assert_detours(0);
        rig_fini(&rig);
    }
}

TEST(a_silent_connection_is_named_although_there_is_no_detour)
{
    begin();
    rig_off(&rig, 2);
    struct rig_bulk *bulk = block_bulk(true);
    rig_run(&rig, NAMED_MS);
    assert_named(true);
    assert_non_null(
        strstr(rig.warning, "no other node reaches both: check the firewall and the MTU"));
    bulk->stays_blocked = false;
    rig_run(&rig, NAMED_MS);
    assert_named(false);
    rig_fini(&rig);
}

TEST(a_node_that_keeps_stalling_still_notices_a_dead_connection)
{
    begin();
    const struct rig_bulk *bulk = block_bulk(false);
    for (uint32_t stalls = 0; bulk->blocked; stalls++) {
        assert_in_range(stalls, 0, 5);
        rig.nodes[1].stalled = true;
        rig_run(&rig, 300);
        rig.nodes[1].stalled = false;
        rig_run(&rig, REACH_MS);
    }
    rig_fini(&rig);
}

TEST(a_node_of_the_previous_release_neither_gets_nor_owes_probes)
{
    rig_init_at(&rig, LEVEL_LINK_PROBES - 1, 3, 1, 10000);
    rig.level_wait_ms = UINT32_MAX;
    rig_settle(&rig);
    /* One node after another is upgraded, and then the second goes back. */
    for (uint32_t step = 0; step < 4; step++) {
        const uint32_t node = step < 3 ? step : 1;
        rig.nodes[node].knows = step < 3 ? 0 : LEVEL_LINK_PROBES - 1;
        rig_restart(&rig, node);
        rig.nodes[0].bulk_to[1].probes = 0;
        run_asserting_named(3 * CALM_MS, false);
        assert_int_equal(rig.nodes[1].knows == 0, rig.nodes[0].bulk_to[1].probes > 0);
        assert_detours(0);
    }
    rig_fini(&rig);
}
