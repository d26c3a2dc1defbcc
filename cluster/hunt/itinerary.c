#include "cluster/hunt/itinerary.h"

#include "cluster/base/check.h"
#include "cluster/hunt/route_starts.h"

static_assert(STATIONS_MAX <= 64, "a set of stations is one word");

/* The finaliser of SplitMix64 (Steele, Lea and Flood, 2014). */
static uint64_t mix(uint64_t z)
{
    z = (z ^ z >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ z >> 27) * UINT64_C(0x94d049bb133111eb);
    return z ^ z >> 31;
}

static uint64_t player_seed(const struct player_id *player)
{
    uint64_t high = 0, low = 0;
    for (size_t i = 0; i < 8; i++) {
        high = high << 8 | player->bytes[i];
        low = low << 8 | player->bytes[8 + i];
    }
    return mix(mix(high) ^ low);
}

static uint64_t key_of(uint64_t seed, const char *name)
{
    for (; *name != '\0'; name++)
        seed = mix(seed ^ (uint8_t)*name);
    return seed;
}

uint64_t itinerary_key(const struct player_id *player, const char *name)
{
    return key_of(player_seed(player), name);
}

static uint64_t station_bit(uint16_t station)
{
    return UINT64_C(1) << station;
}

/* Returns true if the player holds the treasure, or any other of its group. */
static bool holds_any(const struct itinerary *itinerary, uint16_t index)
{
    uint16_t at = index;
    do {
        if (holdings_own(itinerary->holdings, itinerary->definition->treasures[at].number))
            return true;
        at = itinerary->stations->treasures[at].next;
    } while (at != index);
    return false;
}

static uint64_t unheld_stations(const struct itinerary *itinerary)
{
    uint64_t unheld = 0;
    for (uint16_t i = 0; i < itinerary->definition->route.station_count; i++)
        unheld |= holds_any(itinerary, itinerary->stations->first[i]) ? 0 : station_bit(i);
    return unheld;
}

/* Fills in the keys of a set of stations. */
static void compute_keys(const struct itinerary *itinerary, uint64_t set,
                         uint64_t keys[STATIONS_MAX])
{
    const struct hunt_route *route = &itinerary->definition->route;
    const uint64_t seed = player_seed(itinerary->player);
    for (uint16_t i = 0; i < route->station_count; i++)
        keys[i] = (set & station_bit(i)) != 0 ? key_of(seed, route->stations[i].text) : 0;
}

/* Returns the station with the lowest key in a set, which must not be empty. */
static uint16_t lowest_key(const uint64_t keys[STATIONS_MAX], uint16_t count, uint64_t set)
{
    uint16_t lowest = STATIONS_NONE;
    for (uint16_t i = 0; i < count; i++) {
        if ((set & station_bit(i)) != 0 && (lowest == STATIONS_NONE || keys[i] < keys[lowest]))
            lowest = i;
    }
    CHECK(lowest != STATIONS_NONE);
    return lowest;
}

static uint64_t next_shuffled(const struct itinerary *itinerary, uint64_t unheld)
{
    const struct hunt_route *route = &itinerary->definition->route;
    uint64_t keys[STATIONS_MAX], open = 0;
    compute_keys(itinerary, unheld, keys);
    for (uint32_t i = 0; i < route->ahead && open != unheld; i++)
        open |= station_bit(lowest_key(keys, route->station_count, unheld & ~open));
    return open;
}

static uint16_t first_station(const struct itinerary *itinerary)
{
    const struct hunt_route *route = &itinerary->definition->route;
    const struct route_start *start = route_starts_find(route, itinerary->player);
    for (uint16_t i = 0; start != NULL && i < route->station_count; i++) {
        if (name_equal(&route->stations[i], &start->station))
            return i;
    }
    uint64_t keys[STATIONS_MAX];
    compute_keys(itinerary, UINT64_MAX, keys);
    return lowest_key(keys, route->station_count, UINT64_MAX);
}

static uint64_t next_rotated(const struct itinerary *itinerary, uint64_t unheld)
{
    const struct hunt_route *route = &itinerary->definition->route;
    uint64_t open = 0;
    uint16_t station = first_station(itinerary);
    for (uint32_t count = 0; count < route->ahead && open != unheld;) {
        if ((unheld & station_bit(station)) != 0) {
            open |= station_bit(station);
            count++;
        }
        station = station + 1 < route->station_count ? (uint16_t)(station + 1) : 0;
    }
    return open;
}

static uint64_t open_stations(struct itinerary *itinerary)
{
    if (!itinerary->computed) {
        const uint64_t unheld = unheld_stations(itinerary);
        itinerary->open = itinerary->definition->route.order == ROUTE_ORDER_SHUFFLE
                              ? next_shuffled(itinerary, unheld)
                              : next_rotated(itinerary, unheld);
        itinerary->computed = true;
    }
    return itinerary->open;
}

void itinerary_steps(const struct itinerary *itinerary, uint8_t ret_steps[STATIONS_MAX])
{
    const uint16_t count = itinerary->definition->route.station_count;
    if (itinerary->definition->route.order == ROUTE_ORDER_ROTATE) {
        const uint16_t first = first_station(itinerary);
        for (uint16_t i = 0; i < count; i++)
            ret_steps[(first + i) % count] = (uint8_t)(i + 1);
        return;
    }
    uint64_t keys[STATIONS_MAX], left = UINT64_MAX;
    compute_keys(itinerary, left, keys);
    for (uint16_t i = 0; i < count; i++) {
        const uint16_t station = lowest_key(keys, count, left);
        ret_steps[station] = (uint8_t)(i + 1);
        left &= ~station_bit(station);
    }
}

bool itinerary_assigns(const struct itinerary *itinerary, uint16_t index)
{
    const struct treasure *treasures = itinerary->definition->treasures;
    const struct stations *stations = itinerary->stations;
    if (stations == NULL || stations->treasures[index].next == index)
        return true;
    if (holds_any(itinerary, index))
        return false;
    const uint64_t seed = player_seed(itinerary->player);
    const uint64_t own = key_of(seed, treasures[index].id.text);
    for (uint16_t at = stations->treasures[index].next; at != index;
         at = stations->treasures[at].next) {
        const uint64_t other = key_of(seed, treasures[at].id.text);
        if (other < own || (other == own && at < index))
            return false;
    }
    return true;
}

bool itinerary_allows(struct itinerary *itinerary, uint16_t index)
{
    const struct stations *stations = itinerary->stations;
    if (stations == NULL)
        return true;
    if (index == stations->last)
        return unheld_stations(itinerary) == 0;
    const uint16_t station = stations->treasures[index].station;
    if (station != STATIONS_NONE && (open_stations(itinerary) & station_bit(station)) == 0)
        return false;
    return itinerary_assigns(itinerary, index);
}
