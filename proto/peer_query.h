/* proto/peer_query.h -- Encoding of scatter queries and their replies. */
#ifndef CAIRN_PROTO_PEER_QUERY_H
#define CAIRN_PROTO_PEER_QUERY_H

#include <stddef.h>

#include "cluster/base/arena.h"
#include "cluster/base/bytes.h"
#include "cluster/query_message.h"

/* Upper bounds on the encoded sizes. */
size_t peer_query_bytes(const struct query_message *query);
size_t peer_query_reply_bytes(const struct query_reply_message *reply);

void peer_query_write(const struct query_message *query, struct writer *writer);
void peer_query_reply_write(const struct query_reply_message *reply, struct writer *writer);

/* Lists are allocated in the arena. Return false if the message is malformed, even if the reader
 * has not failed. */
bool peer_query_read(struct query_message *query, struct arena *arena, struct reader *reader);
bool peer_query_reply_read(struct query_reply_message *reply, struct arena *arena,
                           struct reader *reader);

#endif
