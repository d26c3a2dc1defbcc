#include "cluster/hunt/stations.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/definition_index.h"

static_assert(STATIONS_NONE == NAME_INDEX_NONE, "results of name_index_find are stored as is");

bool stations_needed(const struct definition *definition)
{
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        if (definition->treasures[i].one_of != NULL)
            return true;
    }
    return definition->route.order != ROUTE_ORDER_NONE;
}

/* Indexes each treasure by the name that a route uses for it: its group's, or else its id. */
static void index_stations(struct name_index *index, const struct definition *definition)
{
    name_index_init(index);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        name_index_add_text(index, treasure->one_of != NULL ? treasure->one_of : treasure->id.text,
                            i);
    }
    name_index_sort(index);
}

/* The index is sorted by name and then by treasure, so each group is a run in ascending order. */
static void link_groups(struct stations *stations, const struct name_index *index)
{
    uint16_t start = 0;
    for (uint16_t i = 0; i < index->count; i++) {
        const bool continues =
            i + 1 < index->count && strcmp(index->entries[i].text, index->entries[i + 1].text) == 0;
        stations->treasures[index->entries[i].value] = (struct stations_treasure){
            .next = index->entries[continues ? i + 1 : start].value,
            .station = STATIONS_NONE,
        };
        if (!continues)
            start = (uint16_t)(i + 1);
    }
}

static void mark_station(struct stations *stations, uint16_t station)
{
    uint16_t treasure_index = stations->first[station];
    while (treasure_index != STATIONS_NONE &&
           stations->treasures[treasure_index].station == STATIONS_NONE) {
        stations->treasures[treasure_index].station = station;
        treasure_index = stations->treasures[treasure_index].next;
    }
}

void stations_resolve(union stations_storage *ret_storage, const struct definition *definition)
{
    const struct hunt_route *route = &definition->route;
    struct stations *stations = &ret_storage->stations;
    CHECK(definition->treasure_count <= TREASURES_MAX);
    CHECK(route->station_count <= STATIONS_MAX);
    struct name_index index;
    index_stations(&index, definition);
    link_groups(stations, &index);
    for (uint16_t i = 0; i < STATIONS_MAX; i++) {
        stations->first[i] =
            i < route->station_count ? name_index_find(&index, &route->stations[i]) : STATIONS_NONE;
        mark_station(stations, i);
    }
    stations->last =
        route->last.text[0] != '\0' ? name_index_find(&index, &route->last) : STATIONS_NONE;
}

const struct stations *stations_share(struct intern_pool *pool, const struct definition *definition)
{
    union stations_storage storage;
    stations_resolve(&storage, definition);
    const size_t bytes =
        sizeof(struct stations) + definition->treasure_count * sizeof(struct stations_treasure);
    return intern(pool, &storage, bytes, NULL);
}
