/* tests/sim/lib/roster.h -- Helpers that add, drain and remove members of a rig, as an operator
 * does. */
#ifndef CAIRN_TESTS_SIM_LIB_ROSTER_H
#define CAIRN_TESTS_SIM_LIB_ROSTER_H

#include "cluster/system/placement.h"
#include "tests/sim/lib/play.h"

#define ROSTER_WAIT_MS 30000

/* Asks the system group's leader to set the node's member state, and returns the status. */
static inline enum status roster_order(struct play *play, uint32_t node,
                                       enum member_state member_state, bool forced)
{
    const uint32_t before = play->rig.defined_count;
    const struct cluster_event event = {
        .kind = EVENT_MEMBER_STATE,
        .member_state = {.token = ++play->token,
                         .node = play->rig.members[node].id,
                         .member_state = member_state,
                         .forced = forced},
    };
    const uint32_t leader = rig_leader(&play->rig, GROUP_SYSTEM);
    if (leader == RIG_NO_NODE)
        return STATUS_NOT_LEADER;
    rig_event(&play->rig, leader, &event);
    RIG_AWAIT(&play->rig, play->rig.defined_count != before, 1000);
    return play->rig.defined.status;
}

static inline void roster_await_ready(struct play *play, uint32_t node)
{
    const char *reason;
    for (uint32_t ms = 0; !cluster_ready(play->rig.nodes[node].core, &reason); ms += 10) {
        if (ms >= ROSTER_WAIT_MS)
            fail_msg("node %u is not ready: %s", (unsigned)node, reason);
        rig_run(&play->rig, 10);
    }
}

static inline void roster_add(struct play *play, uint32_t node, uint32_t contact)
{
    rig_join(&play->rig, node, contact);
    roster_await_ready(play, node);
}

/* Switches the node off, and removes it as soon as the cluster accepts that. */
static inline void roster_remove(struct play *play, uint32_t node)
{
    rig_off(&play->rig, node);
    RIG_POLL(&play->rig, roster_order(play, node, MEMBER_STATE_REMOVED, false) == STATUS_OK,
             ROSTER_WAIT_MS, 50);
}

/* Returns true if every group has three voters, no move is in progress, and all replicas on running
 * nodes agree. */
static inline bool roster_is_stable(const struct play *play)
{
    const struct rig *rig = &play->rig;
    const uint32_t leader = rig_leader(rig, GROUP_SYSTEM);
    if (leader == RIG_NO_NODE)
        return false;
    const struct placement *placement =
        system_state_placement(cluster_system(rig->nodes[leader].core));
    for (uint32_t place = 0; place <= rig->settings.ranges; place++) {
        const uint32_t group = place == rig->settings.ranges ? GROUP_SYSTEM : place;
        if (placement->groups[place].count != 3 || placement_staying(placement, place) != 3)
            return false;
        for (uint32_t i = 0; i < 3; i++) {
            uint32_t node = 0;
            while (node < rig->count &&
                   rig->members[node].id != placement->groups[place].list[i].node)
                node++;
            if (node == rig->count ||
                (!rig->nodes[node].off && cluster_voters(rig->nodes[node].core, group) != 3))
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
        rig_run(&play->rig, 10);
        stable_ms = roster_is_stable(play) ? stable_ms + 10 : 0;
    }
}

static inline bool roster_holds(const struct play *play, uint32_t node, uint32_t group)
{
    return cluster_voters(play->rig.nodes[node].core, group) > 0;
}

#endif
