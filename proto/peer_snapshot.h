/* proto/peer_snapshot.h -- Encoding of a snapshot transfer: SNAPSHOT and SNAPSHOT_ACK. Part
 * of proto/peer_message. */
#ifndef CAIRN_PROTO_PEER_SNAPSHOT_H
#define CAIRN_PROTO_PEER_SNAPSHOT_H

#include "cluster/base/bytes.h"
#include "cluster/values/message.h"

/* Here and below, the message's kind must be one of these. */
void peer_snapshot_write(const struct message *message, struct writer *writer);

/* Returns false if malformed. The message points into the reader's bytes. */
bool peer_snapshot_read(struct message *message, struct reader *reader);

#endif
