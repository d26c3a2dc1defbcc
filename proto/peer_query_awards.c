/* proto/peer_query_awards.c -- Encoding of the body of an AWARDS reply.
 *
 *    u32 treasures, each: u16 number, u32 supply, u32 awarded
 *    u32 winners, each: u16 treasure, u32 rank, 16 bytes player, u32 seq, u32 uncertainty, u64 hlc,
 *      u64 log index, u64 epoch, u32 range, u8 flags (1 voided, 2 banned, 4 a tag), u8 length
 *      and name, 16 bytes tag, if any */
#include "cluster/base/check.h"
#include "cluster/values/effects.h"
#include "proto/peer_query_internal.h"

#define WINNER_BYTES_MIN 60

static_assert(REPLY_HEAD_BYTES + TREASURE_NUMBERS_MAX * TREASURE_BYTES +
                      SCATTER_LIMIT_MAX * (WINNER_BYTES_MIN + PLAYER_NAME_BYTES_MAX) <
                  SNAPSHOT_CHUNK_BYTES_MAX,
              "an awards reply must fit into one frame (a tagged winner has no name)");

void peer_treasures_write(const struct query_reply_message *reply, struct writer *writer)
{
    CHECK(reply->treasure_count <= TREASURE_NUMBERS_MAX);
    put_u32(writer, reply->treasure_count);
    for (uint32_t i = 0; i < reply->treasure_count; i++) {
        put_u16(writer, reply->treasures[i].treasure);
        put_u32(writer, reply->treasures[i].supply);
        put_u32(writer, reply->treasures[i].awarded);
    }
}

bool peer_treasures_read(struct query_reply_message *reply, struct arena *arena,
                         struct reader *reader)
{
    const uint32_t count = take_u32(reader);
    if (count > TREASURE_NUMBERS_MAX || count * (size_t)TREASURE_BYTES > reader_left(reader))
        return false;
    struct treasure_report *list = arena_alloc(arena, count * sizeof *list);
    for (uint32_t i = 0; i < count; i++) {
        list[i].treasure = take_u16(reader);
        list[i].supply = take_u32(reader);
        list[i].awarded = take_u32(reader);
        if (list[i].treasure >= TREASURE_NUMBERS_MAX)
            return false;
    }
    reply->treasures = list;
    reply->treasure_count = count;
    return true;
}

void peer_winners_write(const struct query_reply_message *reply, struct writer *writer)
{
    CHECK(reply->winner_count <= SCATTER_LIMIT_MAX);
    put_u32(writer, reply->winner_count);
    for (uint32_t i = 0; i < reply->winner_count; i++) {
        const struct engine_award *award = &reply->winners[i].award;
        put_u16(writer, award->treasure);
        put_u32(writer, award->rank);
        peer_player_write(&award->player, writer);
        put_u32(writer, award->seq);
        put_u32(writer, award->uncertainty_us);
        put_u64(writer, award->hlc);
        put_u64(writer, award->log_index);
        put_u64(writer, award->epoch);
        put_u32(writer, reply->winners[i].range);
        put_u8(writer, (uint8_t)(award->voided | award->banned << 1 | award->tagged << 2));
        put_string(writer, reply->winners[i].name.text);
        if (award->tagged)
            peer_player_write(&award->tag, writer);
    }
}

bool peer_winners_read(struct query_reply_message *reply, struct arena *arena,
                       struct reader *reader)
{
    const uint32_t count = take_u32(reader);
    if (count > SCATTER_LIMIT_MAX || count * (size_t)WINNER_BYTES_MIN > reader_left(reader))
        return false;
    struct award_winner *list = arena_alloc(arena, count * sizeof *list);
    for (uint32_t i = 0; i < count; i++) {
        struct engine_award *award = &list[i].award;
        award->treasure = take_u16(reader);
        award->rank = take_u32(reader);
        peer_player_read(&award->player, reader);
        award->seq = take_u32(reader);
        award->uncertainty_us = take_u32(reader);
        award->hlc = take_u64(reader);
        award->log_index = take_u64(reader);
        award->epoch = take_u64(reader);
        list[i].range = take_u32(reader);
        const uint8_t flags = take_u8(reader);
        award->voided = (flags & 1) != 0;
        award->banned = (flags & 2) != 0;
        if (!peer_name_read(&list[i].name, reader) || award->treasure >= TREASURE_NUMBERS_MAX ||
            flags > 7)
            return false;
        award->tagged = (flags & 4) != 0;
        if (award->tagged)
            peer_player_read(&award->tag, reader);
    }
    reply->winners = list;
    reply->winner_count = count;
    return true;
}
