#include "cluster/hunt/route_starts.h"

#include <stdlib.h>
#include <string.h>

static const uint8_t MARK[] = {0xa1, 0x1a, 0x50, 0x00, 0x00, 0x00};

bool route_starts_is_hashed(const struct player_id *id)
{
    return memcmp(id->bytes, MARK, sizeof MARK) == 0;
}

struct player_id route_starts_hashed_id(const struct player_id *id)
{
    if (route_starts_is_hashed(id))
        return *id;
    struct player_id result;
    uint8_t digest[PLAYER_DIGEST_BYTES];
    player_id_digest(digest, id);
    memcpy(result.bytes, MARK, sizeof MARK);
    memcpy(result.bytes + sizeof MARK, digest, sizeof result.bytes - sizeof MARK);
    return result;
}

bool route_starts_any_hashed(const struct hunt_route *route)
{
    for (uint16_t i = 0; i < route->start_count; i++) {
        if (route_starts_is_hashed(&route->starts[i].player))
            return true;
    }
    return false;
}

static int compare_starts(const void *left, const void *right)
{
    const struct route_start *a = left, *b = right;
    return player_id_compare(&a->player, &b->player);
}

void route_starts_sort(struct hunt_route *route)
{
    if (route->start_count > 0)
        qsort(route->starts, route->start_count, sizeof *route->starts, compare_starts);
}

void route_starts_hash(struct hunt_route *route, const struct player_id *only)
{
    uint16_t kept = 0;
    for (uint16_t i = 0; i < route->start_count; i++) {
        struct route_start start = route->starts[i];
        const bool by_id = !route_starts_is_hashed(&start.player);
        const struct player_id hashed = route_starts_hashed_id(&start.player);
        if (only == NULL || player_id_equal(&hashed, only)) {
            start.player = hashed;
            route->hashed = true;
        }
        uint16_t at = 0;
        while (at < kept && !player_id_equal(&route->starts[at].player, &start.player))
            at++;
        if (at == kept || by_id)
            route->starts[at] = start;
        if (at == kept)
            kept++;
    }
    route->start_count = kept;
    route_starts_sort(route);
}

const struct definition *route_starts_hashed_copy(const struct definition *definition,
                                                  struct hashed_definition *copy)
{
    const struct hunt_route *route = &definition->route;
    if (route->start_count == 0)
        return definition;
    copy->definition = *definition;
    copy->definition.route.starts =
        memcpy(copy->starts, route->starts, route->start_count * sizeof *route->starts);
    route_starts_hash(&copy->definition.route, NULL);
    return &copy->definition;
}

const struct route_start *route_starts_find(const struct hunt_route *route,
                                            const struct player_id *player)
{
    if (route->start_count == 0)
        return NULL;
    struct route_start key = {.player = *player};
    const struct route_start *found =
        bsearch(&key, route->starts, route->start_count, sizeof key, compare_starts);
    if (found != NULL || !route->hashed)
        return found;
    key.player = route_starts_hashed_id(player);
    return bsearch(&key, route->starts, route->start_count, sizeof key, compare_starts);
}
