/* proto/peer_query.h -- Questions to ranges, and what those say, as bytes. */
#ifndef CAIRN_PROTO_PEER_QUERY_H
#define CAIRN_PROTO_PEER_QUERY_H

#include <stdbool.h>
#include <stddef.h>

#include "cluster/base/arena.h"
#include "cluster/base/bytes.h"
#include "cluster/query_message.h"

/* What each takes at most. */
size_t peer_query_bytes(const struct query_message *ask);
size_t peer_query_reply_bytes(const struct query_reply_message *told);

void peer_query_write(const struct query_message *ask, struct writer *writer);
void peer_query_reply_write(const struct query_reply_message *told, struct writer *writer);

/* The lists are in the arena. False: malformed, though the reader may be well. */
bool peer_query_read(struct query_message *ask, struct arena *arena, struct reader *reader);
bool peer_query_reply_read(struct query_reply_message *told, struct arena *arena,
                           struct reader *reader);

/* Pieces that lists of events have too. */
void peer_player_write(const struct player_id *player, struct writer *writer);
void peer_player_read(struct player_id *player, struct reader *reader);
bool peer_name_read(struct player_name *name, struct reader *reader);

#endif
