/* proto/peer_query_usage.c -- Encoding of the body of a USAGE reply.
 *
 *    u8 flags (1 the sender leads the system group; 2 and 4 are always set), u32 hunts, each:
 *    u64 players, u64 finds, u64 corrections, u64 throttled changes, u64 attempts, u64 photos,
 *    u64 their bytes, u64 removed photos */
#include "cluster/base/check.h"
#include "proto/peer_query_internal.h"

#define FLAGS_ALWAYS 6

void peer_usage_write(const struct query_reply_message *reply, struct writer *writer)
{
    CHECK(reply->usage_count <= HUNTS_MAX);
    put_u8(writer, (uint8_t)(reply->has_throttled | FLAGS_ALWAYS));
    put_u32(writer, reply->usage_count);
    for (uint32_t i = 0; i < reply->usage_count; i++) {
        put_u64(writer, reply->usage[i].players);
        put_u64(writer, reply->usage[i].finds);
        put_u64(writer, reply->usage[i].corrections);
        put_u64(writer, reply->usage[i].throttled);
        put_u64(writer, reply->usage[i].attempts);
        put_u64(writer, reply->usage[i].photos.count);
        put_u64(writer, reply->usage[i].photos.bytes);
        put_u64(writer, reply->usage[i].photos.removed);
    }
}

bool peer_usage_read(struct query_reply_message *reply, struct arena *arena, struct reader *reader)
{
    const uint8_t flags = take_u8(reader);
    const uint32_t count = take_u32(reader);
    if ((flags & ~1) != FLAGS_ALWAYS || count > HUNTS_MAX ||
        count * (size_t)USAGE_BYTES > reader_left(reader))
        return false;
    reply->has_throttled = (flags & 1) != 0;
    struct hunt_usage *list = arena_alloc(arena, count * sizeof *list);
    for (uint32_t i = 0; i < count; i++) {
        list[i].players = take_u64(reader);
        list[i].finds = take_u64(reader);
        list[i].corrections = take_u64(reader);
        list[i].throttled = take_u64(reader);
        list[i].attempts = take_u64(reader);
        list[i].photos.count = take_u64(reader);
        list[i].photos.bytes = take_u64(reader);
        list[i].photos.removed = take_u64(reader);
    }
    reply->usage = list;
    reply->usage_count = count;
    return true;
}
