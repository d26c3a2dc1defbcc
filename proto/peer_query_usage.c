/* proto/peer_query_usage.c -- Encoding of the body of a USAGE reply.
 *
 *    u8 flags (1 the sender leads the system group, 2 from LEVEL_ATTEMPT_LIMITS, 4 from
 *    LEVEL_PHOTOS), u32 hunts, each: u64 players, u64 finds, u64 corrections,
 *    u64 throttled changes; with flag 2: u64 attempts; with flag 4: u64 photos, u64 their bytes,
 *    u64 removed photos */
#include "cluster/base/check.h"
#include "proto/peer_query_internal.h"

#define USAGE_BYTES_MIN 32

void peer_usage_write(const struct query_reply_message *reply, struct writer *writer)
{
    CHECK(reply->usage_count <= HUNTS_MAX);
    put_u8(writer,
           (uint8_t)(reply->has_throttled | reply->has_attempts << 1 | reply->has_photos << 2));
    put_u32(writer, reply->usage_count);
    for (uint32_t i = 0; i < reply->usage_count; i++) {
        put_u64(writer, reply->usage[i].players);
        put_u64(writer, reply->usage[i].finds);
        put_u64(writer, reply->usage[i].corrections);
        put_u64(writer, reply->usage[i].throttled);
        if (reply->has_attempts)
            put_u64(writer, reply->usage[i].attempts);
        if (reply->has_photos) {
            put_u64(writer, reply->usage[i].photos.count);
            put_u64(writer, reply->usage[i].photos.bytes);
            put_u64(writer, reply->usage[i].photos.removed);
        }
    }
}

bool peer_usage_read(struct query_reply_message *reply, struct arena *arena, struct reader *reader)
{
    const uint8_t flags = take_u8(reader);
    const uint32_t count = take_u32(reader);
    if (flags > 7 || count > HUNTS_MAX || count * (size_t)USAGE_BYTES_MIN > reader_left(reader))
        return false;
    reply->has_throttled = (flags & 1) != 0;
    reply->has_attempts = (flags & 2) != 0;
    reply->has_photos = (flags & 4) != 0;
    struct hunt_usage *list = arena_alloc(arena, count * sizeof *list);
    for (uint32_t i = 0; i < count; i++) {
        list[i].players = take_u64(reader);
        list[i].finds = take_u64(reader);
        list[i].corrections = take_u64(reader);
        list[i].throttled = take_u64(reader);
        list[i].attempts = reply->has_attempts ? take_u64(reader) : 0;
        list[i].photos.count = reply->has_photos ? take_u64(reader) : 0;
        list[i].photos.bytes = reply->has_photos ? take_u64(reader) : 0;
        list[i].photos.removed = reply->has_photos ? take_u64(reader) : 0;
    }
    reply->usage = list;
    reply->usage_count = count;
    return true;
}
