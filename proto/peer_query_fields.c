/* proto/peer_query_fields.c -- Encoding of the fields that queries and replies have in common.
 *
 *    a set of ranges  128 bytes, bit (range % 8) of byte (range / 8)
 *    a board entry    i64 score, u64 hlc, u32 range, 16 bytes player
 *    a list position  u64 stamp, u32 range */
#include <string.h>

#include "proto/peer_query_internal.h"

void peer_ranges_write(const struct range_set *ranges, struct writer *writer)
{
    for (uint32_t i = 0; i < RANGE_SET_WORDS; i++)
        put_u64(writer, ranges->words[i]);
}

void peer_ranges_read(struct range_set *ranges, struct reader *reader)
{
    for (uint32_t i = 0; i < RANGE_SET_WORDS; i++)
        ranges->words[i] = take_u64(reader);
}

void peer_player_write(const struct player_id *player, struct writer *writer)
{
    put_bytes(writer, player->bytes, sizeof player->bytes);
}

void peer_player_read(struct player_id *player, struct reader *reader)
{
    const uint8_t *bytes = take_bytes(reader, sizeof player->bytes);
    if (bytes != NULL)
        memcpy(player->bytes, bytes, sizeof player->bytes);
}

bool peer_name_read(struct player_name *name, struct reader *reader)
{
    const uint8_t bytes = take_u8(reader);
    const uint8_t *text = take_bytes(reader, bytes);
    return reader_ok(reader) && player_name_set(name, text, bytes) == STATUS_OK;
}

void peer_entry_write(const struct board_entry *entry, struct writer *writer)
{
    put_i64(writer, entry->score);
    put_u64(writer, entry->hlc);
    put_u32(writer, entry->range);
    peer_player_write(&entry->player, writer);
}

void peer_entry_read(struct board_entry *entry, struct reader *reader)
{
    entry->score = take_i64(reader);
    entry->hlc = take_u64(reader);
    entry->range = take_u32(reader);
    peer_player_read(&entry->player, reader);
}

void peer_position_write(const struct list_position *position, struct writer *writer)
{
    put_u64(writer, position->hlc);
    put_u32(writer, position->range);
}

void peer_position_read(struct list_position *position, struct reader *reader)
{
    position->hlc = take_u64(reader);
    position->range = take_u32(reader);
}
