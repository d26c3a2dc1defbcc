#include "cluster/hunt/route_codec.h"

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
    if (route->hashed && !route_starts_any_hashed(route))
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
