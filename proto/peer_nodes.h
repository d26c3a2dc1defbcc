/* proto/peer_nodes.h -- Encoding of the messages about nodes themselves: JOIN, REFUSED, GOSSIP,
 * LEVEL, WATERMARK and REACH. Part of proto/peer_message. */
#ifndef CAIRN_PROTO_PEER_NODES_H
#define CAIRN_PROTO_PEER_NODES_H

#include "cluster/base/arena.h"
#include "cluster/base/bytes.h"
#include "cluster/values/message.h"

/* Here and below, the message's kind must be one of these. */
void peer_nodes_write(const struct message *message, struct writer *writer);

/* Returns false if malformed. The message points into the arena and the reader's bytes. */
bool peer_nodes_read(struct message *message, struct arena *arena, struct reader *reader);

#endif
