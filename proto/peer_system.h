/* proto/peer_system.h -- Encoding of the messages that keep nodes and the system group informed of
 * each other.
 *
 *    SYSTEM_PULL     u64 have, u64 index, u32 chunk; then u8 1 if the sender accepts changes
 *    SYSTEM_CHANGES  u64 cluster, u64 after, u8 more, u32 count, each: u32 size, the record
 *    RANGE_SIZES     u32 count, each: u32 range, u32 bytes
 *    READ_INDEX      u64 replica, u64 term, u64 round (above 0); likewise READ_INDEX_ECHO
 *    ERASED_START    u16 hunt, 16 bytes hashed id
 *    LEARNED         u32 range, u16 hunt, u32 version, u64 promise; then u8 1 if purged
 *    PAUSED          u32 range, u16 hunt, u32 number
 *    LEFT, PROMOTED  u32 group, u64 replica
 *    QUOTA_REQUEST   u32 range, u16 hunt, u32 used; in a report, u32 released, u32 returned */
#ifndef CAIRN_PROTO_PEER_SYSTEM_H
#define CAIRN_PROTO_PEER_SYSTEM_H

#include <stddef.h>

#include "cluster/base/arena.h"
#include "cluster/base/bytes.h"
#include "cluster/values/message.h"

/* Returns the size of the message's lists. Here and below, its kind must be one of these. */
size_t peer_system_list_bytes(const struct message *message);

void peer_system_write(const struct message *message, struct writer *writer);

/* Returns false if malformed. The message points into the arena and the reader's bytes. */
bool peer_system_read(struct message *message, struct arena *arena, struct reader *reader);

#endif
