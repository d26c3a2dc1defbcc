#include "chaos/load/load_itinerary.h"

#include <stdlib.h>

#include "cluster/hunt/itinerary.h"
#include "cluster/hunt/route_starts.h"

enum status load_itinerary_index(struct stations **ret_stations,
                                 const struct definition *definition)
{
    *ret_stations = NULL;
    if (!stations_needed(definition))
        return STATUS_OK;
    union stations_storage *storage = malloc(sizeof *storage);
    if (storage == NULL)
        return STATUS_NO_MEMORY;
    stations_resolve(storage, definition);
    *ret_stations = &storage->stations;
    return STATUS_OK;
}

/* Returns true if the player has the treasure or another one of its group. */
static bool holds_any(const struct load_itinerary *itinerary, uint16_t index)
{
    uint16_t at = index;
    do {
        if ((itinerary->held[at / 64] >> at % 64 & 1) != 0)
            return true;
        at = itinerary->stations->treasures[at].next;
    } while (at != index);
    return false;
}

static bool is_assigned(const struct load_itinerary *itinerary, uint16_t index)
{
    const struct treasure *treasures = itinerary->definition->treasures;
    const struct stations_treasure *links = itinerary->stations->treasures;
    for (uint16_t at = links[index].next; at != index; at = links[at].next) {
        if (itinerary_key(&itinerary->player, treasures[at].id.text) <
            itinerary_key(&itinerary->player, treasures[index].id.text))
            return false;
    }
    return true;
}

/* Gives each station a number that rises along the player's route. */
static void number_stations(const struct load_itinerary *itinerary, uint64_t *ret_numbers)
{
    const struct hunt_route *route = &itinerary->definition->route;
    uint32_t first = 0;
    for (uint32_t i = 0; i < route->station_count; i++) {
        ret_numbers[i] = itinerary_key(&itinerary->player, route->stations[i].text);
        first = ret_numbers[i] < ret_numbers[first] ? i : first;
    }
    if (route->order == ROUTE_ORDER_SHUFFLE)
        return;
    const struct route_start *start = route_starts_find(route, &itinerary->player);
    for (uint32_t i = 0; start != NULL && i < route->station_count; i++)
        first = name_equal(&route->stations[i], &start->station) ? i : first;
    for (uint32_t i = 0; i < route->station_count; i++)
        ret_numbers[i] = (i + route->station_count - first) % route->station_count;
}

static uint64_t open_stations(const struct load_itinerary *itinerary)
{
    const struct hunt_route *route = &itinerary->definition->route;
    uint64_t numbers[STATIONS_MAX] = {0}, left = 0, open = 0;
    number_stations(itinerary, numbers);
    for (uint32_t i = 0; i < route->station_count; i++) {
        const uint16_t index = itinerary->stations->first[i];
        if (index != STATIONS_NONE && !holds_any(itinerary, index))
            left |= UINT64_C(1) << i;
    }
    for (uint32_t opened = 0; opened < route->ahead && left != 0; opened++) {
        uint64_t next = 0, lowest = 0;
        for (uint32_t i = 0; i < route->station_count; i++) {
            if ((left >> i & 1) != 0 && (next == 0 || numbers[i] < lowest)) {
                next = UINT64_C(1) << i;
                lowest = numbers[i];
            }
        }
        left &= ~next;
        open |= next;
    }
    return open;
}

bool load_itinerary_allows(struct load_itinerary *itinerary, uint16_t index)
{
    const struct stations *stations = itinerary->stations;
    if (stations == NULL)
        return true;
    if (!itinerary->computed)
        itinerary->open = open_stations(itinerary);
    itinerary->computed = true;
    const uint16_t station = stations->treasures[index].station;
    if (index == stations->last)
        return itinerary->open == 0;
    return (station == STATIONS_NONE || (itinerary->open >> station & 1) != 0) &&
           !holds_any(itinerary, index) && is_assigned(itinerary, index);
}
