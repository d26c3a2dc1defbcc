/* proto/peer_query.c -- Encoding of a scatter query. A cutoff is the u64 first stamp that the board
 * excludes; peer_query_fields.c describes the ranges and the entry.
 *
 *  u64 number, u8 kind, the ranges, u16 hunt, u32 limit, then
 *    AWARDS: u16 treasure, u32 rank, u64 first excluded epoch; optionally the cutoff for voids,
 *            above 0
 *    BOARD_ENTRY: 16 bytes player, the cutoff
 *    AROUND: the entry, the cutoff
 *    the lists: u64 stamp and u32 range to resume after, the cutoff, u16 treasure;
 *            PLAYERS: optionally u8 order, never 0; the cutoff 0 lists the current players;
 *            FINDERS: optionally u8 1, for the sold-out claims;
 *            WRONG_ANSWERS: optionally 16 bytes player; optionally u8 1, for the late ones;
 *            PHOTOS: u8 whether of every hunt; optionally 16 bytes player
 *    EVENTS: the cutoff, then see peer_events.h */
#include "proto/peer_query.h"

#include "proto/peer_events.h"
#include "proto/peer_query_internal.h"

#define QUERY_BYTES 256

size_t peer_query_bytes(const struct query_message *query)
{
    return QUERY_BYTES + (query->kind == SCATTER_EVENTS ? PEER_EVENTS_QUERY_BYTES : 0);
}

void peer_query_write(const struct query_message *query, struct writer *writer)
{
    put_u64(writer, query->number);
    put_u8(writer, (uint8_t)query->kind);
    peer_ranges_write(&query->ranges, writer);
    put_u16(writer, query->hunt);
    put_u32(writer, query->limit);
    if (query->kind == SCATTER_AWARDS) {
        put_u16(writer, query->after.treasure);
        put_u32(writer, query->after.rank);
        put_u64(writer, query->settled_next);
        if (query->before != 0)
            put_u64(writer, query->before);
    } else if (query->kind == SCATTER_BOARD_ENTRY) {
        peer_player_write(&query->player, writer);
        put_u64(writer, query->before);
    } else if (query->kind == SCATTER_AROUND) {
        peer_entry_write(&query->centre, writer);
        put_u64(writer, query->before);
    } else if (scatter_is_list(query->kind)) {
        peer_position_write(&query->beyond, writer);
        put_u64(writer, query->before);
        put_u16(writer, query->treasure);
        if (query->kind == SCATTER_PLAYERS && query->order != PLAYERS_PLAIN)
            put_u8(writer, (uint8_t)query->order);
        if (query->kind == SCATTER_PHOTOS)
            put_u8(writer, query->every_hunt);
        if (query->kind >= SCATTER_WRONG_ANSWERS && query->one_player)
            peer_player_write(&query->player, writer);
        if ((query->kind == SCATTER_WRONG_ANSWERS && query->late) ||
            (query->kind == SCATTER_FINDERS && query->sold_out))
            put_u8(writer, 1);
    } else if (query->kind == SCATTER_EVENTS) {
        put_u64(writer, query->before);
        peer_events_query_write(query, writer);
    }
}

static void read_list_query(struct query_message *query, struct reader *reader)
{
    const enum scatter_kind kind = query->kind;
    peer_position_read(&query->beyond, reader);
    query->before = take_u64(reader);
    query->treasure = take_u16(reader);
    if (kind == SCATTER_PLAYERS && reader_left(reader) > 0) {
        const uint8_t order = take_u8(reader);
        reader->failed |= order == PLAYERS_PLAIN || order > PLAYERS_WRONG_CODES;
        query->order = (enum players_order)order;
    }
    const uint8_t every_hunt = kind == SCATTER_PHOTOS ? take_u8(reader) : 0;
    query->every_hunt = every_hunt == 1;
    query->one_player = kind >= SCATTER_WRONG_ANSWERS && reader_left(reader) > 1;
    if (query->one_player)
        peer_player_read(&query->player, reader);
    query->late = kind == SCATTER_WRONG_ANSWERS && reader_left(reader) > 0;
    query->sold_out = kind == SCATTER_FINDERS && reader_left(reader) > 0;
    if (every_hunt > 1 || ((query->late || query->sold_out) && take_u8(reader) != 1))
        reader->failed = true;
}

bool peer_query_read(struct query_message *query, struct arena *arena, struct reader *reader)
{
    *query = (struct query_message){.number = take_u64(reader)};
    const uint8_t kind = take_u8(reader);
    query->kind = (enum scatter_kind)kind;
    peer_ranges_read(&query->ranges, reader);
    query->hunt = take_u16(reader);
    query->limit = take_u32(reader);
    if (kind == SCATTER_AWARDS) {
        query->after.treasure = take_u16(reader);
        query->after.rank = take_u32(reader);
        query->settled_next = take_u64(reader);
        if (reader_left(reader) > 0) {
            query->before = take_u64(reader);
            reader->failed |= query->before == 0;
        }
    } else if (kind == SCATTER_BOARD_ENTRY) {
        peer_player_read(&query->player, reader);
        query->before = take_u64(reader);
    } else if (kind == SCATTER_AROUND) {
        peer_entry_read(&query->centre, reader);
        query->before = take_u64(reader);
    } else if (scatter_is_list(query->kind)) {
        read_list_query(query, reader);
    } else if (kind == SCATTER_EVENTS) {
        query->before = take_u64(reader);
        if (!peer_events_query_read(query, arena, reader))
            return false;
    }
    return reader_ok(reader) && peer_is_query_kind(kind) && query->hunt < HUNTS_MAX &&
           query->limit >= 1 && query->limit <= SCATTER_LIMIT_MAX &&
           query->after.treasure < TREASURE_NUMBERS_MAX && query->treasure < TREASURE_NUMBERS_MAX;
}
