/* tests/sim/cluster/step/replicas/test_unled.c -- Ranges that lose their quorum during a move:
 * other ranges still move, and the log names the blocked ones. */
#include "cluster/system/placement.h"
#include "cluster/system/plan.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

#define NODES    5
#define RANGES   8
#define EPOCH_MS 10000

#define MOVED_MS 30000

/* Ranges whose replicas cannot reach each other, as if most of their nodes were down. */
static bool silent[RANGES];

static enum sim_fate fate(const struct message *message)
{
    return message->kind == MESSAGE_GROUP && message->group.group < RANGES &&
                   silent[message->group.group]
               ? SIM_LOST
               : SIM_ARRIVES;
}

/* Returns the plan according to the system group's leader, waiting for one if necessary. */
static const struct placement *placed(void)
{
    uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    for (uint32_t ms = 0; leader == SIM_NO_NODE; ms++) {
        assert_true(ms < MOVED_MS);
        sim_run(sim, 1);
        leader = sim_leader(sim, GROUP_SYSTEM);
    }
    return system_state_placement(cluster_system(core(leader)));
}

/* Checks that every group has three replicas and that none is moving. */
static bool is_settled(void)
{
    const struct placement *placement = placed();
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++) {
        if (placement->groups[group_index].count != 3 ||
            placement_staying(placement, group_index) != 3)
            return false;
    }
    return true;
}

/* Counts the partitioned (`unheard`) or the connected ranges placed on the node. */
static uint32_t held_by(uint32_t node, bool unheard)
{
    uint32_t count = 0;
    uint64_t number;
    for (uint32_t range = 0; range < RANGES; range++)
        count += silent[range] == unheard &&
                 placement_find(placed(), range, sim->members[node].id, &number);
    return count;
}

static void drain(uint32_t node)
{
    const struct cluster_event event = {
        .kind = EVENT_MEMBER_STATE,
        .member_state = {.request_id = ++play.request_id,
                         .node = sim->members[node].id,
                         .member_state = MEMBER_STATE_DRAINING},
    };
    sim_event(sim, sim_leader(sim, GROUP_SYSTEM), &event);
}

/* Starts the maximum number of concurrent moves off the node, and then partitions those ranges. */
static void silence_those_that_move(void)
{
    for (uint32_t ms = 0, moving = 0; moving < PLAN_LARGE_MOVES_MAX; ms++) {
        assert_true(ms < MOVED_MS);
        sim_run(sim, 1);
        moving = 0;
        for (uint32_t range = 0; range < RANGES; range++) {
            silent[range] = placement_staying(placed(), range) < placed()->groups[range].count;
            moving += silent[range];
        }
    }
}

TEST(a_drain_continues_beside_blocked_ranges)
{
    sim_init_alone(sim, NODES, 3, RANGES, EPOCH_MS);
    play_begin(&play, play_hunt(3));
    for (uint32_t node = 1; node < NODES; node++)
        sim_join(sim, node, 0);
    sim_run(sim, 5000);
    SIM_POLL(sim, is_settled(), MOVED_MS, 10);
    /* The fullest node holds more ranges than may move at a time. */
    uint32_t node = 0;
    for (uint32_t i = 1; i < NODES; i++)
        node = held_by(i, false) > held_by(node, false) ? i : node;
    assert_true(held_by(node, false) > PLAN_LARGE_MOVES_MAX);
    (void)placed();
    drain(node);
    sim->fate = fate;
    silence_those_that_move();
    SIM_POLL(sim, held_by(node, false) == 0, MOVED_MS, 10);
    assert_int_equal(PLAN_LARGE_MOVES_MAX, held_by(node, true));
    /* Once reconnected, they move too. */
    sim->fate = NULL;
    memset(silent, 0, sizeof silent);
    SIM_POLL(sim, held_by(node, false) == 0 && is_settled(), MOVED_MS, 10);
    play_fini(&play);
}
