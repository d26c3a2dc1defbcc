/* proto/peer_query_internal.h -- Declarations shared by the files that encode scatter queries and
 * their replies. Each file describes the layout that it implements. As in peer_query.h, lists are
 * allocated in the arena, and false means malformed. */
#ifndef CAIRN_PROTO_PEER_QUERY_INTERNAL_H
#define CAIRN_PROTO_PEER_QUERY_INTERNAL_H

#include "cluster/base/arena.h"
#include "cluster/base/bytes.h"
#include "cluster/query_message.h"

#define REPLY_HEAD_BYTES 192
#define TREASURE_BYTES   10
#define WINNER_BYTES     76 /* at most, without the name */
#define USAGE_BYTES      64

static inline bool peer_is_query_kind(uint8_t kind)
{
    return kind >= SCATTER_SETTLED && kind <= SCATTER_PHOTOS;
}

/* peer_query_fields.c */
void peer_ranges_write(const struct range_set *ranges, struct writer *writer);
void peer_ranges_read(struct range_set *ranges, struct reader *reader);
void peer_player_write(const struct player_id *player, struct writer *writer);
void peer_player_read(struct player_id *player, struct reader *reader);
bool peer_name_read(struct player_name *name, struct reader *reader);
void peer_entry_write(const struct board_entry *entry, struct writer *writer);
void peer_entry_read(struct board_entry *entry, struct reader *reader);
void peer_position_write(const struct list_position *position, struct writer *writer);
void peer_position_read(struct list_position *position, struct reader *reader);

/* peer_query_awards.c */
void peer_treasures_write(const struct query_reply_message *reply, struct writer *writer);
bool peer_treasures_read(struct query_reply_message *reply, struct arena *arena,
                         struct reader *reader);
void peer_winners_write(const struct query_reply_message *reply, struct writer *writer);
bool peer_winners_read(struct query_reply_message *reply, struct arena *arena,
                       struct reader *reader);

/* peer_query_neighbours.c */
size_t peer_neighbours_bytes(const struct neighbour *list, uint32_t count);
void peer_neighbour_write(const struct neighbour *neighbour, struct writer *writer);
void peer_neighbours_write(const struct neighbour *list, uint32_t count, struct writer *writer);
bool peer_around_read(struct query_reply_message *reply, struct arena *arena,
                      struct reader *reader);
bool peer_self_read(struct query_reply_message *reply, struct reader *reader);

/* peer_query_lists.c */
size_t peer_line_bytes(enum scatter_kind kind, const struct list_line *line);
void peer_lines_write(const struct query_reply_message *reply, struct writer *writer);
bool peer_lines_read(struct query_reply_message *reply, struct arena *arena, struct reader *reader);

/* peer_query_usage.c */
void peer_usage_write(const struct query_reply_message *reply, struct writer *writer);
bool peer_usage_read(struct query_reply_message *reply, struct arena *arena, struct reader *reader);

#endif
