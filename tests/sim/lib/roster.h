/* tests/sim/lib/roster.h -- Helpers that add, drain and remove members of a simulation, as an
 * operator does. */
#ifndef CAIRN_TESTS_SIM_LIB_ROSTER_H
#define CAIRN_TESTS_SIM_LIB_ROSTER_H

#include "cluster/system/placement.h"
#include "tests/sim/lib/play.h"

#define ROSTER_WAIT_MS 30000

/* Asks the system group's leader to set the node's member state, and returns the status. */
static inline enum status roster_order(struct play *play, uint32_t node,
                                       enum member_state member_state, bool forced)
{
    const uint32_t before = play->sim.defined_count;
    const struct cluster_event event = {
        .kind = EVENT_MEMBER_STATE,
        .member_state = {.request_id = ++play->request_id,
                         .node = play->sim.members[node].id,
                         .member_state = member_state,
                         .forced = forced},
    };
    const uint32_t leader = sim_leader(&play->sim, GROUP_SYSTEM);
    if (leader == SIM_NO_NODE)
        return STATUS_NOT_LEADER;
    sim_event(&play->sim, leader, &event);
    SIM_AWAIT(&play->sim, play->sim.defined_count != before, 1000);
    return play->sim.defined.status;
}

static inline void roster_await_ready(struct play *play, uint32_t node)
{
    const char *reason;
    for (uint32_t ms = 0; !cluster_ready(play->sim.nodes[node].core, &reason); ms += 10) {
        if (ms >= ROSTER_WAIT_MS)
            fail_msg("node %u is not ready: %s", (unsigned)node, reason);
        sim_run(&play->sim, 10);
    }
}

static inline void roster_add(struct play *play, uint32_t node, uint32_t contact)
{
    sim_join(&play->sim, node, contact);
    roster_await_ready(play, node);
}

/* Switches the node off, and removes it as soon as the cluster accepts that. */
static inline void roster_remove(struct play *play, uint32_t node)
{
    sim_off(&play->sim, node);
    SIM_POLL(&play->sim, roster_order(play, node, MEMBER_STATE_REMOVED, false) == STATUS_OK,
             ROSTER_WAIT_MS, 50);
}

/* Returns true if every group has three voters, no move is in progress, and all replicas on running
 * nodes agree. */
static inline bool roster_is_stable(const struct play *play)
{
    const struct sim *sim = &play->sim;
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    if (leader == SIM_NO_NODE)
        return false;
    const struct placement *placement =
        system_state_placement(cluster_system(sim->nodes[leader].core));
    for (uint32_t group_index = 0; group_index <= sim->settings.ranges; group_index++) {
        const uint32_t group = group_index == sim->settings.ranges ? GROUP_SYSTEM : group_index;
        if (placement->groups[group_index].count != 3 ||
            placement_staying(placement, group_index) != 3)
            return false;
        for (uint32_t i = 0; i < 3; i++) {
            uint32_t node = 0;
            while (node < sim->count &&
                   sim->members[node].id != placement->groups[group_index].list[i].node)
                node++;
            if (node == sim->count ||
                (!sim->nodes[node].off && cluster_voters(sim->nodes[node].core, group) != 3))
                return false;
        }
    }
    return true;
}

/* Waits for two seconds of stability, so that the planner has no move left to start. */
static inline void roster_await_stable(struct play *play)
{
    for (uint32_t ms = 0, stable_ms = 0; stable_ms < 2000; ms += 10) {
        assert_true(ms < ROSTER_WAIT_MS);
        sim_run(&play->sim, 10);
        stable_ms = roster_is_stable(play) ? stable_ms + 10 : 0;
    }
}

static inline bool roster_holds(const struct play *play, uint32_t node, uint32_t group)
{
    return cluster_voters(play->sim.nodes[node].core, group) > 0;
}

#endif
