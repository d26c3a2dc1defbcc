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

/* Call rig_init() first. */
static void settle(void)
{
    rig.relays = true;
    rig_settle(&rig);
    rig_run(&rig, CALM_MS);
}

static void begin(void)
{
    rig_init(&rig, 3, 1, 10000);
    settle();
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

/* Delivers a REACH from the second node to the first, whatever the network does. */
static void deliver_reach(uint64_t boot, bool hears)
{
    const struct message message = {.kind = MESSAGE_REACH, .reach.hears = hears};
    rig_event(&rig, 0,
              &(struct cluster_event){
                  .kind = EVENT_MESSAGE,
                  .received = {.node = rig.members[1].id, .boot = boot, .message = &message}});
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

TEST(a_restarted_node_that_is_slow_to_connect_leaves_no_detour)
{
    begin();
    set_cut(0, 1, true);
    rig_restart(&rig, 1);
    rig_run(&rig, 2 * REACH_MS);
    set_cut(0, 1, false);
    rig_run(&rig, CALM_MS);
    assert_detours(0);
    rig_fini(&rig);
}

TEST(a_restart_does_not_end_the_detour_of_a_broken_link)
{
    begin();
    set_cut(0, 1, true);
    rig_run(&rig, NAMED_MS);
    set_cut(0, 1, false);
    rig_restart(&rig, 1);
    rig_run(&rig, CALM_MS);
    assert_detours(rig.members[2].id);
    assert_named(true);
    rig_fini(&rig);
}

TEST(a_late_message_of_an_earlier_boot_does_not_unlink)
{
    begin();
    restart(1);
    deliver_reach(rig.nodes[1].boot - 1, false);
    for (uint32_t ms = 0; ms < 2 * PHASE_MS; ms++) {
        rig_run(&rig, 1);
        assert_detours(0);
    }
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
    rig_init(&rig, nodes, 1, 10000);
    settle();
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

static uint32_t sent[MESSAGE_DETOURED_REACH + 1];

static enum rig_fate count_sent(const struct message *message)
{
    sent[message->kind]++;
    return RIG_ARRIVES;
}

/* Runs, and returns the number of messages of a kind that were sent and not cut off. */
static uint32_t run_counting(uint32_t ms, enum message_kind kind)
{
    sent[kind] = 0;
    rig.fate = count_sent;
    rig_run(&rig, ms);
    return sent[kind];
}

TEST(a_dead_node_is_sent_no_reach)
{
    begin();
    rig_off(&rig, 2);
    rig_run(&rig, CALM_MS);
    assert_int_equal(2, run_counting(REACH_MS, MESSAGE_REACH));
    rig_fini(&rig);
}

/* --- Choosing a middle node ------------------------------------------------------------------- */

TEST(a_fault_in_one_direction_gives_both_ends_a_detour)
{
    begin();
    rig.nodes[0].mute_to[1] = true;
    rig_run(&rig, 2 * REACH_MS);
    assert_detours(rig.members[2].id);
    rig_fini(&rig);
}

static void set_round_trip(uint32_t a, uint32_t b, uint32_t ms)
{
    rig.trips_ms[a][b] = rig.trips_ms[b][a] = ms;
}

enum drawback { BROKEN, FLAPPING, DISTANT, DRAWBACKS };

TEST(the_middle_node_is_the_nearest_whose_links_are_sound)
{
    for (uint32_t i = 0; i < 2 * DRAWBACKS; i++) {
        const enum drawback drawback = (enum drawback)(i / 2);
        const uint32_t best = 2 + i % 2;
        rig_init(&rig, 5, 1, 10000);
        set_round_trip(0, best, drawback == DISTANT ? 0 : 45);
        for (uint32_t other = 2; other < 5 && drawback == DISTANT; other++)
            set_round_trip(other, 1, other != best ? 45 : 0);
        settle();
        for (uint32_t other = 2; other < 5 && drawback != DISTANT; other++)
            set_cut(other, 1, other != best);
        rig_run(&rig, drawback == FLAPPING ? 2 * REACH_MS : 2 * NAMED_MS);
        for (uint32_t other = 2; other < 5 && drawback == FLAPPING; other++)
            set_cut(other, 1, false);
        set_cut(0, 1, true);
        rig_run(&rig, 3 * REACH_MS);
        assert_int_equal(rig.members[best].id, via(0, 1));
        rig_fini(&rig);
    }
}

TEST(a_node_whose_own_link_is_broken_is_no_middle_node)
{
    rig_init(&rig, 5, 1, 10000);
    settle();
    for (uint32_t other = 0; other < 4; other++)
        set_cut(other, 1, other != 1);
    set_cut(0, 4, true);
    rig_run(&rig, 2 * NAMED_MS);
    assert_int_equal(rig.members[4].id, via(2, 1));
    assert_int_equal(0, via(0, 1));
    rig_fini(&rig);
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
    rig_fini(&rig);
}

TEST(a_middle_node_that_dies_is_replaced_at_once)
{
    rig_init(&rig, 5, 1, 10000);
    settle();
    set_cut(0, 1, true);
    rig_run(&rig, NAMED_MS);
    const uint64_t middle = via(0, 1);
    rig_off(&rig, (uint32_t)(middle - rig.members[0].id));
    RIG_AWAIT(&rig, via(0, 1) != middle && via(0, 1) != 0, 3 * PHASE_MS);
    rig_fini(&rig);
}

TEST(a_link_that_works_again_is_not_avoided_for_a_detour_that_is_too_long)
{
    rig_init(&rig, 3, 1, 10000);
    set_round_trip(0, 2, 45);
    set_round_trip(1, 2, 45);
    settle();
    rig_run(&rig, 3 * NAMED_MS); /* until the round trips are measured */
    cut_link(2 * REACH_MS);
    assert_detours(0);
    rig_fini(&rig);
}

/* --- New links -------------------------------------------------------------------------------- */

TEST(the_links_of_a_new_cluster_are_direct_from_the_start)
{
    for (uint32_t late_ms = 0; late_ms < 2 * REACH_MS - 500; late_ms += 7 * PHASE_MS) {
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
        bulk = block_bulk(true); /* the backoff starts anew */
        RIG_AWAIT(&rig, bulk->redials == 2, NAMED_MS);
        rig_fini(&rig);
    }
}

TEST(a_link_that_was_named_stays_so_until_it_has_worked_for_a_while)
{
    begin();
    struct rig_bulk *bulk = block_bulk(true);
    RIG_AWAIT(&rig, named(2) != 0, NAMED_MS);
    *bulk = (struct rig_bulk){.progressed = true};
    run_asserting_named(DETOURS_HOLD_MS - REACH_MS, true);
    rig_fini(&rig);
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

TEST(stalls_postpone_a_redial_by_one_probe_and_no_more)
{
    begin();
    rig.nodes[0].bulk_to[1].probes = 0;
    RIG_AWAIT(&rig, rig.nodes[0].bulk_to[1].probes > 0, 2 * REACH_MS);
    rig_run(&rig, 1);
    const struct rig_bulk *bulk = block_bulk(false);
    uint32_t stalls = 0;
    for (; bulk->blocked && stalls < 10; stalls++) {
        rig.nodes[1].stalled = true;
        rig_run(&rig, 300);
        rig.nodes[1].stalled = false;
        rig_run(&rig, REACH_MS);
    }
    assert_in_range(stalls, 4, 5);
    rig_fini(&rig);
}

/* A real node reads its sockets in any order when it continues. */
TEST(a_nodes_own_stall_is_not_the_silence_of_its_peer)
{
    begin();
    rig.nodes[0].stalled = rig.nodes[1].stalled = true;
    rig_run(&rig, 2 * NAMED_MS);
    rig.nodes[0].stalled = rig.nodes[1].stalled = false;
    deliver_reach(rig.nodes[1].boot, true);
    rig_run(&rig, CALM_MS);
    assert_int_equal(0, rig.nodes[1].bulk_to[0].redials);
    rig_fini(&rig);
}

TEST(a_new_boot_is_not_probed_before_it_has_advertised_its_level)
{
    begin();
    rig.nodes[1].mute = true;
    rig_restart(&rig, 1);
    rig.nodes[0].bulk_to[1].probes = 0;
    deliver_reach(rig.nodes[1].boot, true);
    rig_run(&rig, REACH_MS);
    assert_int_equal(0, rig.nodes[0].bulk_to[1].probes);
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
