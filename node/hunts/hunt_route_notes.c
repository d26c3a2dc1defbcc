#include "node/hunts/hunt_file_notes.h"

#include <string.h>

#include "cluster/hunt/definition_index.h"
#include "cluster/hunt/route_starts.h"

/* --- The route -------------------------------------------------------------------------------- */

static bool has_station(const struct hunt_route *route, const struct name *name)
{
    for (uint16_t i = 0; i < route->station_count; i++) {
        if (name_equal(&route->stations[i], name))
            return true;
    }
    return false;
}

/* A shuffled route depends only on the names, so reordering or removing stations closes none. */
static bool stations_displace(const struct hunt_route *before, const struct hunt_route *after)
{
    const bool rotates = after->order == ROUTE_ORDER_ROTATE;
    bool same = !rotates || before->station_count == after->station_count;
    for (uint16_t i = 0; same && i < after->station_count; i++)
        same = rotates ? name_equal(&before->stations[i], &after->stations[i])
                       : has_station(before, &after->stations[i]);
    return !same;
}

/* Returns true if `other` has every start of `route`, by id or by hashed id. */
static bool starts_kept(const struct hunt_route *route, const struct hunt_route *other)
{
    for (uint16_t i = 0; i < route->start_count; i++) {
        const struct route_start *found = route_starts_find(other, &route->starts[i].player);
        if (found == NULL || !name_equal(&found->station, &route->starts[i].station))
            return false;
    }
    return true;
}

/* An id can be found among hashed ones, but not the reverse. */
static bool same_starts(const struct hunt_route *before, const struct hunt_route *after)
{
    return before->start_count == after->start_count &&
           (starts_kept(before, after) || starts_kept(after, before));
}

/* Returns the first key whose change can close a treasure that is open to a player, or NULL. */
static const char *displacing_key(const struct hunt_route *before, const struct hunt_route *after)
{
    if (after->order == ROUTE_ORDER_NONE)
        return NULL;
    if (before->order == ROUTE_ORDER_NONE)
        return "route";
    if (before->order != after->order)
        return "route.order";
    if (stations_displace(before, after))
        return "route.stations";
    if (!same_starts(before, after))
        return "route.starts";
    if (after->ahead < before->ahead)
        return "route.ahead";
    if (after->last.text[0] != '\0' && !name_equal(&before->last, &after->last))
        return "route.last";
    return NULL;
}

/* --- Groups ----------------------------------------------------------------------------------- */

static bool is_in_group(const struct treasure *treasure, const char *group)
{
    return treasure->one_of != NULL && strcmp(treasure->one_of, group) == 0;
}

static bool has_group(const struct definition *definition, const char *group)
{
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        if (is_in_group(&definition->treasures[i], group))
            return true;
    }
    return false;
}

/* Returns the first member in `definition` of a group that `other` has too, but without it. */
static const struct treasure *find_extra_member(const struct definition *definition,
                                                const struct definition *other)
{
    struct name_index ids;
    name_index_treasures(&ids, other);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *member = &definition->treasures[i];
        if (member->one_of == NULL)
            continue;
        const uint16_t index = name_index_find(&ids, &member->id);
        if ((index == NAME_INDEX_NONE || !is_in_group(&other->treasures[index], member->one_of)) &&
            has_group(other, member->one_of))
            return member;
    }
    return NULL;
}

void hunt_note_route_change(const struct definition *before, const struct definition *after,
                            struct hunt_faults *notes)
{
    const char *key = displacing_key(&before->route, &after->route);
    if (key != NULL)
        hunt_fault(notes, 0, key, fault_route_changed());
    const struct treasure *added = find_extra_member(after, before);
    if (added != NULL)
        hunt_fault(notes, 0, TREASURE_FIELD(added - after->treasures, "one_of"),
                   fault_group_changed());
    const struct treasure *removed = find_extra_member(before, after);
    if (removed != NULL)
        hunt_fault(notes, 0, "treasures", fault_group_changed__left(removed->id.text));
}
