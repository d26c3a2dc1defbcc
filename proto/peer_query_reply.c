/* proto/peer_query_reply.c -- Encoding of a reply to a scatter query: its head, and the choice of
 * its body.
 *
 *  u64 number, u8 kind, the ranges that it covers, u64 behind since, then
 *    SETTLED:     u64 first unsettled epoch
 *    AWARDS:      the treasures, the winners (peer_query_awards.c)
 *    BOARD_ENTRY: u8 known, the player as a neighbour (peer_query_neighbours.c)
 *    AROUND:      u32 before, u32 after, the neighbours
 *    the lists:   see peer_query_lists.c
 *    EVENTS:      see peer_events.h
 *    USAGE:       see peer_query_usage.c */
#include <string.h>

#include "cluster/base/check.h"
#include "proto/peer_events.h"
#include "proto/peer_query.h"
#include "proto/peer_query_internal.h"

size_t peer_query_reply_bytes(const struct query_reply_message *reply)
{
    if (reply->kind == SCATTER_EVENTS)
        return peer_events_bytes(reply);
    size_t bytes = REPLY_HEAD_BYTES + peer_neighbours_bytes(&reply->self, 1) +
                   reply->treasure_count * (size_t)TREASURE_BYTES +
                   reply->winner_count * (size_t)WINNER_BYTES +
                   reply->usage_count * (size_t)USAGE_BYTES +
                   peer_neighbours_bytes(reply->above, reply->above_count) +
                   peer_neighbours_bytes(reply->below, reply->below_count);
    for (uint32_t i = 0; i < reply->line_count; i++)
        bytes += peer_line_bytes(reply->kind, &reply->lines[i]);
    for (uint32_t i = 0; i < reply->winner_count; i++)
        bytes += strlen(reply->winners[i].name.text);
    return bytes;
}

void peer_query_reply_write(const struct query_reply_message *reply, struct writer *writer)
{
    put_u64(writer, reply->number);
    put_u8(writer, (uint8_t)reply->kind);
    peer_ranges_write(&reply->ranges, writer);
    put_u64(writer, reply->behind_since_ms);
    switch (reply->kind) {
    case SCATTER_SETTLED:
        put_u64(writer, reply->settled_next);
        return;
    case SCATTER_AWARDS:
        peer_treasures_write(reply, writer);
        peer_winners_write(reply, writer);
        return;
    case SCATTER_BOARD_ENTRY:
        put_u8(writer, reply->known);
        peer_neighbour_write(&reply->self, writer);
        return;
    case SCATTER_AROUND:
        put_u32(writer, reply->above_count);
        put_u32(writer, reply->below_count);
        peer_neighbours_write(reply->above, reply->above_count, writer);
        peer_neighbours_write(reply->below, reply->below_count, writer);
        return;
    case SCATTER_PLAYERS:
    case SCATTER_FINDERS:
    case SCATTER_WRONG_ANSWERS:
    case SCATTER_PHOTOS:
        peer_lines_write(reply, writer);
        return;
    case SCATTER_EVENTS:
        peer_events_write(reply, writer);
        return;
    case SCATTER_USAGE:
        peer_usage_write(reply, writer);
        return;
    }
    UNREACHABLE();
}

bool peer_query_reply_read(struct query_reply_message *reply, struct arena *arena,
                           struct reader *reader)
{
    *reply = (struct query_reply_message){.number = take_u64(reader)};
    const uint8_t kind = take_u8(reader);
    peer_ranges_read(&reply->ranges, reader);
    reply->behind_since_ms = take_u64(reader);
    if (!reader_ok(reader) || !peer_is_query_kind(kind))
        return false;
    reply->kind = (enum scatter_kind)kind;
    switch (reply->kind) {
    case SCATTER_SETTLED:
        reply->settled_next = take_u64(reader);
        return true;
    case SCATTER_AWARDS:
        return peer_treasures_read(reply, arena, reader) && peer_winners_read(reply, arena, reader);
    case SCATTER_BOARD_ENTRY:
        return peer_self_read(reply, reader);
    case SCATTER_AROUND:
        return peer_around_read(reply, arena, reader);
    case SCATTER_PLAYERS:
    case SCATTER_FINDERS:
    case SCATTER_WRONG_ANSWERS:
    case SCATTER_PHOTOS:
        return peer_lines_read(reply, arena, reader);
    case SCATTER_EVENTS:
        return peer_events_read(reply, arena, reader);
    case SCATTER_USAGE:
        return peer_usage_read(reply, arena, reader);
    }
    UNREACHABLE();
}
