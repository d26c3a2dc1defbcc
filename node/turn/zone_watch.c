#include "node/turn/zone_watch.h"

#include "cluster/system/plan.h"

static bool has_several_zones(const struct system_state *system)
{
    const struct name *first = NULL;
    for (uint32_t i = 0; i < system_state_members(system); i++) {
        const struct member *member = system_state_member(system, i);
        if (member->zone.text[0] == '\0' || member->member_state == MEMBER_STATE_DRAINING ||
            system_state_left_out(system, member->id))
            continue;
        if (first != NULL && !name_equal(first, &member->zone))
            return true;
        first = &member->zone;
    }
    return false;
}

/* A group at rest has an odd number of replicas, up to the replication factor, and all vote. */
static bool is_moving(const struct system_state *system, uint32_t group_index)
{
    const struct placement *placement = system_state_placement(system);
    const uint32_t count = placement->groups[group_index].count;
    return placement_staying(placement, group_index) < count ||
           placement_voters(system_state_live_settings(system)->replicas, count) < count;
}

/* Returns the zone with a majority of the replicas, or an empty name. */
static struct name find_holder(const struct system_state *system, const struct placed *placed)
{
    const struct name *zones[PLACED_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < placed->count; i++) {
        const struct member *member = system_state_find_member(system, placed->list[i].node);
        if (member != NULL && member->zone.text[0] != '\0')
            zones[count++] = &member->zone;
    }
    for (uint32_t i = 0; i < count; i++) {
        uint32_t held = 0;
        for (uint32_t j = i; j < count; j++)
            held += name_equal(zones[i], zones[j]);
        if (2 * held > placed->count)
            return *zones[i];
    }
    return (struct name){0};
}

/* Returns true if some group is moving. */
static bool update_holders(struct zone_watch *watch, const struct system_state *system)
{
    const struct placement *placement = system_state_placement(system);
    const bool zoned = has_several_zones(system);
    bool moving = false;
    for (uint32_t group_index = 0; group_index < placement->group_count; group_index++) {
        const struct placed *placed = &placement->groups[group_index];
        if (!zoned || placed->count < MOVED_REPLICAS_MIN)
            watch->holders[group_index].text[0] = '\0';
        else if (is_moving(system, group_index))
            moving = true;
        else
            watch->holders[group_index] = find_holder(system, placed);
    }
    return moving;
}

static void add_zone(struct zone_quorums *quorums, const struct name *zone)
{
    for (uint32_t i = 0; i < quorums->zone_count; i++) {
        if (name_equal(quorums->zones[i], zone))
            return;
    }
    if (quorums->zone_count < NODES_MAX)
        quorums->zones[quorums->zone_count++] = zone;
}

static void collect(const struct zone_watch *watch, uint32_t ranges, struct zone_quorums *quorums)
{
    for (uint32_t group_index = 0; group_index <= ranges; group_index++) {
        if (watch->holders[group_index].text[0] == '\0')
            continue;
        add_zone(quorums, &watch->holders[group_index]);
        if (group_index == ranges) {
            quorums->groups.system = true;
        } else {
            quorums->groups.ranges[group_index] = true;
            quorums->groups.range_count++;
        }
    }
}

void zone_watch_update(struct zone_watch *watch, const struct system_state *system, uint64_t now_ms,
                       struct zone_quorums *ret_quorums)
{
    const bool moving = update_holders(watch, system);
    *ret_quorums = (struct zone_quorums){0};
    collect(watch, system_state_settings(system)->ranges, ret_quorums);
    const bool found = ret_quorums->zone_count > 0;
    if (!found || moving)
        watch->due_ms = 0;
    else if (watch->due_ms == 0)
        watch->due_ms = now_ms + ZONE_WATCH_REST_MS;
    watch->reporting = found && (watch->reporting || (!moving && now_ms >= watch->due_ms));
    ret_quorums->groups.present = watch->reporting;
}
