/* proto/peer_query_neighbours.c -- Encoding of the neighbours in BOARD_ENTRY and AROUND replies.
 *
 * A neighbour: a board entry (peer_query_fields.c), u8 flags (1 counted, 2 named), i64 score,
 * u8 length and name, if any. */
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/values/effects.h"
#include "proto/peer_query_internal.h"

#define MEMBER_STATE_BYTES 36
#define NEIGHBOUR_BYTES    (MEMBER_STATE_BYTES + 9) /* without the name */

static_assert(REPLY_HEAD_BYTES + NEIGHBOURS_MAX * (NEIGHBOUR_BYTES + 1 + PLAYER_NAME_BYTES_MAX) <
                  SNAPSHOT_CHUNK_BYTES_MAX,
              "a neighbours reply must fit into one frame");

size_t peer_neighbours_bytes(const struct neighbour *list, uint32_t count)
{
    size_t bytes = 0;
    for (uint32_t i = 0; i < count; i++)
        bytes += NEIGHBOUR_BYTES + 1 + strlen(list[i].name.text);
    return bytes;
}

void peer_neighbour_write(const struct neighbour *neighbour, struct writer *writer)
{
    const bool named = neighbour->name.text[0] != '\0';
    peer_entry_write(&neighbour->entry, writer);
    put_u8(writer, (uint8_t)(neighbour->counted | named << 1));
    put_i64(writer, neighbour->score);
    if (named)
        put_string(writer, neighbour->name.text);
}

static bool read_neighbour(struct neighbour *neighbour, struct reader *reader)
{
    peer_entry_read(&neighbour->entry, reader);
    const uint8_t flags = take_u8(reader);
    neighbour->counted = (flags & 1) != 0;
    neighbour->score = take_i64(reader);
    neighbour->name = (struct player_name){""};
    if ((flags & 2) == 0)
        return flags <= 1;
    return flags <= 3 && peer_name_read(&neighbour->name, reader) &&
           neighbour->name.text[0] != '\0';
}

void peer_neighbours_write(const struct neighbour *list, uint32_t count, struct writer *writer)
{
    CHECK(count <= SCATTER_LIMIT_MAX);
    for (uint32_t i = 0; i < count; i++)
        peer_neighbour_write(&list[i], writer);
}

/* Returns NULL if malformed. */
static const struct neighbour *read_neighbours(uint32_t count, struct arena *arena,
                                               struct reader *reader)
{
    struct neighbour *list = arena_alloc(arena, count * sizeof *list);
    for (uint32_t i = 0; i < count; i++) {
        if (!read_neighbour(&list[i], reader))
            return NULL;
    }
    return list;
}

bool peer_around_read(struct query_reply_message *reply, struct arena *arena, struct reader *reader)
{
    reply->above_count = take_u32(reader);
    reply->below_count = take_u32(reader);
    if (reply->above_count > SCATTER_LIMIT_MAX || reply->below_count > SCATTER_LIMIT_MAX ||
        (reply->above_count + reply->below_count) * (size_t)NEIGHBOUR_BYTES > reader_left(reader))
        return false;
    reply->above = read_neighbours(reply->above_count, arena, reader);
    reply->below = read_neighbours(reply->below_count, arena, reader);
    return reply->above != NULL && reply->below != NULL;
}

bool peer_self_read(struct query_reply_message *reply, struct reader *reader)
{
    const uint8_t known = take_u8(reader);
    reply->known = known == 1;
    return known <= 1 && read_neighbour(&reply->self, reader);
}
