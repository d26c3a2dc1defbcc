/* Validation of a definition's route and `one_of` groups. */
#include <string.h>

#include "cluster/hunt/definition_index.h"
#include "cluster/hunt/stations.h"
#include "cluster/hunt/fault_table.h"

struct stations_checker {
    const struct definition *definition;
    const struct stations *stations;
    struct name_index ids;
    struct definition_faults *faults;
};

/* Returns the size of the group if `index` is its first member, and otherwise 0. */
static uint32_t group_size(const struct stations *stations, uint16_t index)
{
    uint32_t members = 1;
    uint16_t at = stations->treasures[index].next;
    for (; at > index; at = stations->treasures[at].next)
        members++;
    return at == index ? members : 0;
}

static void check_group(const struct stations_checker *checker, uint16_t index)
{
    const char *group = checker->definition->treasures[index].one_of;
    const uint32_t members = group_size(checker->stations, index);
    const struct fault_field field = fault_field("treasures[%u].one_of", index);
    struct name name;
    if (name_set(&name, group, strlen(group)) != STATUS_OK)
        definition_fault(checker->faults, field.text, fault_invalid_id(NAME_LENGTH_MAX));
    else if (name_index_find(&checker->ids, &name) != NAME_INDEX_NONE)
        definition_fault(checker->faults, field.text, fault_duplicate_id__group());
    else if (members != 0 && (members < ONE_OF_MIN || members > ONE_OF_MAX))
        definition_fault(checker->faults, field.text,
                         fault_group_size(ONE_OF_MIN, ONE_OF_MAX, group, members));
}

/* Returns the key that could keep a station closed and so block the route, or NULL. */
static const char *blocking_key(const struct treasure *treasure)
{
    if (treasure->requires_count > 0)
        return "requires";
    if (treasure->unlock_reactions > 0)
        return "unlock";
    if (treasure->has_window)
        return "window";
    return treasure->supply > 0 ? "supply" : NULL;
}

static void check_treasure(const struct stations_checker *checker, uint16_t index)
{
    const struct definition *definition = checker->definition;
    const struct treasure *treasure = &definition->treasures[index];
    const char *key = blocking_key(treasure);
    if (checker->stations->treasures[index].station != STATIONS_NONE && key != NULL)
        definition_fault(checker->faults, TREASURE_FIELD(index, key), fault_station_blocks_route());
    else if (treasure->one_of != NULL && treasure->supply > 0)
        definition_fault(checker->faults, TREASURE_FIELD(index, "supply"), fault_group_member());
    if (treasure->one_of != NULL)
        check_group(checker, index);
    for (uint16_t i = 0; i < treasure->requires_count && i < REQUIRES_MAX; i++) {
        const uint16_t required = treasure->requires[i];
        if (required < definition->treasure_count && definition->treasures[required].one_of != NULL)
            definition_fault(checker->faults,
                             fault_field("treasures[%u].requires[%u]", index, i).text,
                             fault_group_member());
    }
}

static void check_station(const struct stations_checker *checker, uint16_t station)
{
    const struct definition *definition = checker->definition;
    const uint16_t first = checker->stations->first[station];
    const uint16_t member = name_index_find(&checker->ids, &definition->route.stations[station]);
    const struct fault_field field = fault_field("route.stations[%u]", station);
    if (first == STATIONS_NONE && member != NAME_INDEX_NONE)
        definition_fault(checker->faults, field.text,
                         fault_group_member__station(definition->treasures[member].one_of));
    else if (first == STATIONS_NONE)
        definition_fault(checker->faults, field.text, fault_unknown_treasure__station());
    else if (checker->stations->treasures[first].station != station)
        definition_fault(checker->faults, field.text, fault_listed_twice());
}

static void check_last(const struct stations_checker *checker)
{
    const uint16_t last = checker->stations->last;
    if (checker->definition->route.last.text[0] == '\0')
        return;
    if (last == STATIONS_NONE || checker->definition->treasures[last].one_of != NULL ||
        checker->stations->treasures[last].station != STATIONS_NONE)
        definition_fault(checker->faults, "route.last", fault_invalid_last());
}

static void check_start(const struct hunt_route *route, uint16_t at,
                        struct definition_faults *faults)
{
    const struct route_start *start = &route->starts[at];
    char player[PLAYER_TEXT_LENGTH + 1];
    player_id_format(player, &start->player);
    const struct fault_field field = fault_field("route.starts.%s", player);
    const int order =
        at > 0 ? player_id_compare(&route->starts[at - 1].player, &start->player) : -1;
    if (order >= 0)
        definition_fault(faults, field.text,
                         order == 0 ? fault_listed_twice() : fault_inconsistent__starts());
    for (uint16_t i = 0; i < route->station_count; i++) {
        if (name_equal(&route->stations[i], &start->station))
            return;
    }
    definition_fault(faults, field.text, fault_unknown_treasure__start());
}

static void check_route(const struct stations_checker *checker)
{
    const struct hunt_route *route = &checker->definition->route;
    struct definition_faults *faults = checker->faults;
    if (route->station_count < STATIONS_MIN)
        definition_fault(faults, "route.stations", fault_route_too_short(STATIONS_MIN));
    for (uint16_t i = 0; i < route->station_count; i++)
        check_station(checker, i);
    check_last(checker);
    if (route->start_count > 0 && route->order == ROUTE_ORDER_SHUFFLE) {
        definition_fault(faults, "route.starts", fault_starts_need_rotate());
    } else if (route->start_count > STARTS_MAX) {
        definition_fault(faults, "route.starts",
                         fault_too_many_items(route->start_count, STARTS_MAX));
    } else {
        for (uint16_t i = 0; i < route->start_count; i++)
            check_start(route, i, faults);
    }
}

static bool has_route(const struct hunt_route *route)
{
    return route->order != ROUTE_ORDER_NONE || route->ahead != 0 || route->station_count > 0 ||
           route->last.text[0] != '\0' || route->start_count > 0;
}

void stations_check(const struct definition *definition, struct definition_faults *faults)
{
    if (!has_route(&definition->route) && !stations_needed(definition))
        return;
    if (definition->route.station_count > STATIONS_MAX) {
        definition_fault(faults, "route.stations",
                         fault_too_many_items(definition->route.station_count, STATIONS_MAX));
        return;
    }
    union stations_storage storage;
    stations_resolve(&storage, definition);
    struct stations_checker checker = {
        .definition = definition,
        .stations = &storage.stations,
        .faults = faults,
    };
    name_index_treasures(&checker.ids, definition);
    if (has_route(&definition->route))
        check_route(&checker);
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        check_treasure(&checker, i);
}
