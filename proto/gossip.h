/* proto/gossip.h -- The protobuf codec of membership messages (Gossip in proto/peer.proto).
 *
 * Before allocating, decoding rejects oversized messages or strings, too many rumours, and fields
 * that are repeated or of the wrong type. Unknown fields are ignored. cluster/members validates
 * the meaning. */
#ifndef CAIRN_PROTO_GOSSIP_H
#define CAIRN_PROTO_GOSSIP_H

#include <stddef.h>

#include "cluster/base/arena.h"
#include "cluster/base/status.h"
#include "cluster/values/gossip.h"

/* The longest message that is read. A rumour with the longest texts takes 900 bytes. */
#define GOSSIP_BYTES_MAX (UINT32_C(64) << 10)

struct gossip_bytes {
    const void *data;
    size_t bytes;
};

/* Encodes the message in the arena. */
struct gossip_bytes gossip_write(struct arena *arena, const struct gossip *message);

/* Decodes a message, which points into the arena. STATUS_TOO_LARGE; STATUS_INVALID. */
MUST_USE enum status gossip_read(struct gossip *ret_message, struct arena *arena,
                                 struct gossip_bytes bytes);

#endif
