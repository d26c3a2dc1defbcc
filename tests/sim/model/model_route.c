/* Routes and `one_of` groups in the model (docs/hunts.md). Everything is recomputed from names for
 * each question; nothing is indexed or cached. */
#include <string.h>

#include <sodium.h>

#include "cluster/base/check.h"
#include "tests/sim/model/model_state.h"

static uint64_t mix(uint64_t z)
{
    z = (z ^ z >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ z >> 27) * UINT64_C(0x94d049bb133111eb);
    return z ^ z >> 31;
}

uint64_t model_route_key(const struct player_id *player, const char *name)
{
    uint64_t high = 0, low = 0;
    for (size_t i = 0; i < 8; i++) {
        high = high << 8 | player->bytes[i];
        low = low << 8 | player->bytes[8 + i];
    }
    uint64_t key = mix(mix(high) ^ low);
    for (; *name != '\0'; name++)
        key = mix(key ^ (uint8_t)*name);
    return key;
}

/* Returns the name under which a route would list the treasure. */
static const char *station_name(const struct treasure *treasure)
{
    return treasure->one_of != NULL ? treasure->one_of : treasure->id.text;
}

static bool is_held(const struct viewer *viewer, const char *station)
{
    for (uint32_t i = 0; i < viewer->hunt->treasure_count; i++) {
        const struct treasure *treasure = &viewer->hunt->treasures[i];
        if (strcmp(station_name(treasure), station) == 0 &&
            model_holds(viewer->record, treasure->number))
            return true;
    }
    return false;
}

static const struct treasure *assigned_member(const struct viewer *viewer, const char *group)
{
    const struct treasure *assigned = NULL;
    for (uint32_t i = 0; i < viewer->hunt->treasure_count; i++) {
        const struct treasure *member = &viewer->hunt->treasures[i];
        if (member->one_of == NULL || strcmp(member->one_of, group) != 0)
            continue;
        if (assigned == NULL || model_route_key(viewer->player, member->id.text) <
                                    model_route_key(viewer->player, assigned->id.text))
            assigned = member;
    }
    return assigned;
}

/* Returns station_count if the route does not list the name. */
static uint32_t station_index(const struct hunt_route *route, const char *name)
{
    uint32_t at = 0;
    while (at < route->station_count && strcmp(route->stations[at].text, name) != 0)
        at++;
    return at;
}

/* Counts the stations that sort before this one by key. */
static uint32_t key_rank(const struct hunt_route *route, const struct player_id *player,
                         uint32_t station)
{
    const uint64_t own = model_route_key(player, route->stations[station].text);
    uint32_t rank = 0;
    for (uint32_t i = 0; i < route->station_count; i++) {
        const uint64_t key = model_route_key(player, route->stations[i].text);
        rank += key < own || (key == own && i < station);
    }
    return rank;
}

static struct player_id hashed_id(const struct player_id *player)
{
    char text[PLAYER_TEXT_LENGTH + 1];
    uint8_t hash[crypto_hash_sha256_BYTES];
    struct player_id id = {{0xa1, 0x1a, 0x50}};
    player_id_format(text, player);
    (void)crypto_hash_sha256(hash, (const uint8_t *)text, strlen(text));
    memcpy(id.bytes + 6, hash, 10);
    return id;
}

const struct route_start *model_route_start(const struct hunt_route *route,
                                            const struct player_id *player)
{
    const struct player_id ids[] = {*player, hashed_id(player)};
    for (uint32_t form = 0; form < (route->hashed ? 2u : 1u); form++) {
        for (uint32_t i = 0; i < route->start_count; i++) {
            if (memcmp(&route->starts[i].player, &ids[form], sizeof ids[form]) == 0)
                return &route->starts[i];
        }
    }
    return NULL;
}

void model_route_order(const struct hunt_route *route, const struct player_id *player,
                       uint32_t ret_order[STATIONS_MAX])
{
    CHECK(route->station_count > 0 && route->station_count <= STATIONS_MAX);
    ret_order[0] = 0;
    for (uint32_t i = 0; i < route->station_count; i++)
        ret_order[key_rank(route, player, i)] = i;
    if (route->order == ROUTE_ORDER_SHUFFLE)
        return;
    const struct route_start *start = model_route_start(route, player);
    const uint32_t first = start != NULL ? station_index(route, start->station.text) : ret_order[0];
    for (uint32_t i = 0; i < route->station_count; i++)
        ret_order[i] = (first + i) % route->station_count;
}

/* Counts the unheld stations that precede `name` in the player's order; all of them if it is not a
 * station. */
static uint32_t unheld_before(const struct viewer *viewer, const char *name)
{
    const struct hunt_route *route = &viewer->hunt->route;
    uint32_t order[STATIONS_MAX] = {0}, count = 0;
    model_route_order(route, viewer->player, order);
    for (uint32_t i = 0; i < route->station_count; i++) {
        const char *station = route->stations[order[i]].text;
        if (strcmp(station, name) == 0)
            break;
        count += !is_held(viewer, station);
    }
    return count;
}

bool model_is_station(const struct definition *hunt, const struct treasure *treasure)
{
    return station_index(&hunt->route, station_name(treasure)) < hunt->route.station_count;
}

uint32_t model_route_step(const struct viewer *viewer, const struct treasure *treasure)
{
    const struct hunt_route *route = &viewer->hunt->route;
    if (!model_is_station(viewer->hunt, treasure))
        return strcmp(route->last.text, treasure->id.text) == 0 ? route->station_count + 1u : 0;
    uint32_t order[STATIONS_MAX] = {0}, at = 0;
    model_route_order(route, viewer->player, order);
    while (order[at] != station_index(route, station_name(treasure)))
        at++;
    return at + 1;
}

enum model_path model_route_bar(const struct viewer *viewer, const struct treasure *treasure)
{
    const struct hunt_route *route = &viewer->hunt->route;
    const char *name = station_name(treasure);
    if (treasure->one_of != NULL && assigned_member(viewer, name) != treasure)
        return MODEL_PATH_OTHER_MEMBER;
    if (treasure->one_of != NULL && is_held(viewer, name))
        return MODEL_PATH_GROUP_HELD;
    if (model_is_station(viewer->hunt, treasure) && unheld_before(viewer, name) >= route->ahead)
        return MODEL_PATH_OFF_ROUTE;
    if (strcmp(route->last.text, name) == 0 && unheld_before(viewer, name) > 0)
        return MODEL_PATH_LAST_TOO_EARLY;
    return MODEL_PATH_NONE;
}
