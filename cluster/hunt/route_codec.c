#include "cluster/hunt/route_codec.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/route_starts.h"

#define FLAG_HASHED 128u

static size_t name_bytes(const struct name *name)
{
    return 1 + strlen(name->text);
}

size_t route_codec_bytes(const struct hunt_route *route)
{
    size_t size = 4 + (route->last.text[0] != '\0' ? name_bytes(&route->last) : 0) + 2;
    for (uint16_t i = 0; i < route->station_count; i++)
        size += name_bytes(&route->stations[i]);
    for (uint16_t i = 0; i < route->start_count; i++)
        size += sizeof(struct player_id) + name_bytes(&route->starts[i].station);
    return size;
}

void route_codec_encode(const struct hunt_route *route, struct writer *writer)
{
    const bool has_last = route->last.text[0] != '\0';
    CHECK(route->ahead <= UINT8_MAX && route->station_count <= UINT8_MAX);
    put_u8(writer, (uint8_t)(route->order | (route->hashed ? FLAG_HASHED : 0u)));
    put_u8(writer, (uint8_t)route->ahead);
    put_u8(writer, (uint8_t)route->station_count);
    for (uint16_t i = 0; i < route->station_count; i++)
        put_string(writer, route->stations[i].text);
    put_u8(writer, has_last);
    if (has_last)
        put_string(writer, route->last.text);
    put_u16(writer, route->start_count);
    for (uint16_t i = 0; i < route->start_count; i++) {
        put_bytes(writer, route->starts[i].player.bytes, sizeof(struct player_id));
        put_string(writer, route->starts[i].station.text);
    }
}

static enum status take_starts(struct definition *definition, struct reader *reader)
{
    struct hunt_route *route = &definition->route;
    const uint16_t count = take_u16(reader);
    if (count > STARTS_MAX)
        return STATUS_INVALID;
    route->starts = definition_array(definition, count, sizeof route->starts[0]);
    if (route->starts == NULL)
        return STATUS_NO_MEMORY;
    route->start_count = count;
    for (uint16_t i = 0; i < count; i++) {
        const uint8_t *player = take_bytes(reader, sizeof(struct player_id));
        if (player == NULL || !name_decode(&route->starts[i].station, reader))
            return STATUS_INVALID;
        memcpy(route->starts[i].player.bytes, player, sizeof(struct player_id));
    }
    if (route->hashed && (count == 0 || route_starts_count_hashed(route) < count))
        return STATUS_INVALID;
    return reader_ok(reader) ? STATUS_OK : STATUS_INVALID;
}

enum status route_codec_decode(struct definition *definition, struct reader *reader)
{
    struct hunt_route *route = &definition->route;
    const uint8_t first = take_u8(reader);
    const uint32_t order = first & ~FLAG_HASHED;
    route->hashed = (first & FLAG_HASHED) != 0;
    route->ahead = take_u8(reader);
    const uint8_t count = take_u8(reader);
    if (order != ROUTE_ORDER_ROTATE && order != ROUTE_ORDER_SHUFFLE)
        return STATUS_INVALID;
    route->order = (enum route_order)order;
    route->stations = definition_array(definition, count, sizeof route->stations[0]);
    if (route->stations == NULL)
        return STATUS_NO_MEMORY;
    route->station_count = count;
    for (uint16_t i = 0; i < count; i++) {
        if (!name_decode(&route->stations[i], reader))
            return STATUS_INVALID;
    }
    const uint8_t has_last = take_u8(reader);
    if (has_last > 1 || (has_last == 1 && !name_decode(&route->last, reader)))
        return STATUS_INVALID;
    return take_starts(definition, reader);
}

/* --- route_starts.h --------------------------------------------------------------------------- */

static const uint8_t MARK[] = {0xa1, 0x1a, 0x50, 0x00, 0x00, 0x00};

static bool is_hashed(const struct player_id *id)
{
    return memcmp(id->bytes, MARK, sizeof MARK) == 0;
}

static struct player_id hashed(const struct player_id *id)
{
    if (is_hashed(id))
        return *id;
    struct player_id result;
    uint8_t digest[PLAYER_DIGEST_BYTES];
    player_id_digest(digest, id);
    memcpy(result.bytes, MARK, sizeof MARK);
    memcpy(result.bytes + sizeof MARK, digest, sizeof result.bytes - sizeof MARK);
    return result;
}

uint16_t route_starts_count_hashed(const struct hunt_route *route)
{
    uint16_t count = 0;
    for (uint16_t i = 0; i < route->start_count; i++)
        count += is_hashed(&route->starts[i].player);
    return count;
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

void route_starts_hash(struct hunt_route *route)
{
    uint16_t kept = 0;
    for (uint16_t i = 0; i < route->start_count; i++) {
        struct route_start start = route->starts[i];
        const bool by_id = !is_hashed(&start.player);
        start.player = hashed(&start.player);
        uint16_t at = 0;
        while (at < kept && !player_id_equal(&route->starts[at].player, &start.player))
            at++;
        if (at == kept || by_id)
            route->starts[at] = start;
        if (at == kept)
            kept++;
    }
    route->start_count = kept;
    route->hashed = kept > 0;
    route_starts_sort(route);
}

const struct route_start *route_starts_find(const struct hunt_route *route,
                                            const struct player_id *player)
{
    if (route->start_count == 0)
        return NULL;
    const struct route_start key = {.player = route->hashed ? hashed(player) : *player};
    return bsearch(&key, route->starts, route->start_count, sizeof key, compare_starts);
}
