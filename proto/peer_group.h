/* proto/peer_group.h -- Encoding of Raft messages; part of proto/peer_message. */
#ifndef CAIRN_PROTO_PEER_GROUP_H
#define CAIRN_PROTO_PEER_GROUP_H

#include <stddef.h>

#include "cluster/base/arena.h"
#include "cluster/base/bytes.h"
#include "cluster/values/message.h"

/* Limits on the entries per message and the size of an entry. */
#define PEER_ENTRIES_MAX     1024
#define PEER_ENTRY_BYTES_MAX ENTRY_BYTES_MAX

/* Returns an upper bound on the output of peer_group_write. */
size_t peer_group_bytes(const struct group_message *message);
void peer_group_write(const struct group_message *message, struct writer *writer);

/* Returns false if malformed. The entries are in the arena; their data point into the input. */
bool peer_group_read(struct group_message *message, struct arena *arena, struct reader *reader);

#endif
