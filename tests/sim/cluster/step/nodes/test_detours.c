/* tests/sim/cluster/step/nodes/test_detours.c -- When a detour is kept: after a fault of the link,
 * however briefly it was noticed, and not after a stall or a restart of a node. */
#include "cluster/step/nodes/detours.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/rig.h"

#define REACH_MS 1000 /* the interval of REACH */
#define PHASE_MS 70   /* a step that moves a fault through that interval */
#define CALM_MS  2500 /* enough for both ends to hear each other again */

static struct rig rig;

static void begin(void)
{
    rig_init(&rig, 3, 1, 10000);
    rig_settle(&rig);
    rig_run(&rig, CALM_MS);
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

static void cut_link(uint32_t ms)
{
    rig.nodes[0].mute_to[1] = rig.nodes[1].mute_to[0] = true;
    rig_run(&rig, ms);
    rig.nodes[0].mute_to[1] = rig.nodes[1].mute_to[0] = false;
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
    rig_init(&rig, nodes, 1, 10000);
    rig.relays = true;
    rig_settle(&rig);
    rig_run(&rig, CALM_MS);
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
