#include "node/hunts/hunt_file_route.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/route_starts.h"
#include "node/hunts/hunt_file_keys.h"

/* An invalid station leaves an empty entry, so that definition_check's indexes match the file. */
static enum status read_stations(const struct section *section, struct hunt_route *route)
{
    section_require(section, "stations");
    const struct tree_node *list = section_get_list(section, "stations");
    const uint16_t count = section_count(section, list, STATIONS_MAX);
    if (count == 0)
        return STATUS_OK;
    route->stations = definition_array(section->definition, count, sizeof *route->stations);
    if (route->stations == NULL)
        return STATUS_NO_MEMORY;
    for (const struct tree_node *item = list->first; route->station_count < count;
         item = item->next) {
        char key[24];
        (void)snprintf(key, sizeof key, "stations[%u]", (unsigned)route->station_count);
        (void)section_parse_name(section, item, key, &route->stations[route->station_count++]);
    }
    return STATUS_OK;
}

static bool read_start(const struct section *section, const struct tree_node *item,
                       struct route_start *ret_start)
{
    const struct hunt_route *route = &section->definition->route;
    if (player_id_parse(&ret_start->player, item->key, strlen(item->key)) != STATUS_OK) {
        section_fault(section, item->line, item->key, fault_invalid_player());
        return false;
    }
    for (uint16_t i = 0; i < route->start_count; i++) {
        if (player_id_equal(&route->starts[i].player, &ret_start->player)) {
            section_fault(section, item->line, item->key, fault_listed_twice());
            return false;
        }
    }
    return section_parse_name(section, item, item->key, &ret_start->station);
}

static enum status read_starts(const struct section *outer, struct hunt_route *route)
{
    struct section section;
    if (!section_enter(outer, "starts", &section))
        return STATUS_OK;
    const uint16_t count = section_count(outer, section.map, STARTS_MAX);
    if (count == 0)
        return STATUS_OK;
    route->starts = definition_array(section.definition, count, sizeof *route->starts);
    if (route->starts == NULL)
        return STATUS_NO_MEMORY;
    const struct tree_node *item = section.map->first;
    for (uint16_t i = 0; i < count; i++, item = item->next) {
        struct route_start start = {0};
        if (read_start(&section, item, &start))
            route->starts[route->start_count++] = start;
    }
    route_starts_sort(route);
    route->hashed = route_starts_any_hashed(route);
    return STATUS_OK;
}

static enum status read_order(struct section *section)
{
    section->definition->route.order = ROUTE_ORDER_ROTATE;
    if (section_has(section, "order"))
        (void)section_read_key(section, "order");
    else
        section_fault(section, section->map->line, "order",
                      fault_choice_missing("rotate", "shuffle"));
    return STATUS_OK;
}

enum status hunt_file_read_route(const struct section *top)
{
    static const struct key_reader readers[] = {{"route.order", read_order}, {0}};
    struct hunt_route *route = &top->definition->route;
    struct section section;
    if (!section_enter_group(top, "route", &section))
        return STATUS_OK;
    section.readers = readers;
    enum status status = section_read_keys(&section);
    if (status == STATUS_OK)
        status = read_stations(&section, route);
    return status == STATUS_OK ? read_starts(&section, route) : status;
}
