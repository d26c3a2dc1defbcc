/* proto/peer_message.h -- Encoding of the core's messages, which make up an envelope's body.
 *
 * A body is a sequence of frames, so everything queued for a peer is sent together:
 *
 *     0  u8   kind (enum message_kind, or the node's own from PEER_FRAME_NODE on)
 *     1  u32  size of the content
 *     5       content: a fixed little-endian layout, documented at each kind's writer
 *
 * The envelope's version covers these formats too. Decoding checks every length before allocating,
 * and everything else that needs no state; the core validates the meaning. Unknown kinds
 * are skipped. */
#ifndef CAIRN_PROTO_PEER_MESSAGE_H
#define CAIRN_PROTO_PEER_MESSAGE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/arena.h"
#include "cluster/base/bytes.h"
#include "cluster/base/status.h"
#include "cluster/values/message.h"

#define PEER_FRAME_HEAD    5
#define PEER_FRAME_RELAYED 63 /* a struct peer_relayed */
#define PEER_FRAME_NODE    64 /* kinds from here on are not the core's */

/* Returns an upper bound on the output of peer_message_write. */
size_t peer_message_bytes_max(const struct message *message);

/* Writes the message as one frame. The writer must have space for it. */
void peer_message_write(const struct message *message, struct writer *writer);

struct peer_frame {
    uint8_t kind;
    const uint8_t *data;
    uint32_t bytes;
};

/* Reads the next frame. Returns false at the end, or on malformed input (the reader fails). */
bool peer_frame_next(struct reader *body, struct peer_frame *ret_frame);

void peer_frame_write(const struct peer_frame *frame, struct writer *writer);

/* A frame on a detour (cluster/step/nodes/detours.h). The middle node passes it on unchanged.
 * Content: u64 each of the first five members, u8 bulk, the frame. */
struct peer_relayed {
    uint64_t from, from_boot, to, to_boot;
    uint64_t stamp; /* the origin's */
    bool bulk;      /* it travels on the bulk connections */
    struct peer_frame frame;
};

/* The bytes that a detour adds to a frame. */
#define PEER_RELAYED_HEAD (PEER_FRAME_HEAD + 5 * 8 + 1)

void peer_relayed_write(const struct peer_relayed *relayed, struct writer *writer);
/* Decodes a frame of kind PEER_FRAME_RELAYED, into which the result points. Returns false if it is
 * malformed, or holds a frame that must not be relayed. */
MUST_USE bool peer_relayed_read(struct peer_relayed *ret_relayed, const struct peer_frame *frame);

/* Decodes a frame's message, which points into the frame or the arena. STATUS_UNSUPPORTED: unknown
 * kind. STATUS_INVALID. */
MUST_USE enum status peer_message_read(struct message *ret_message, struct arena *arena,
                                       const struct peer_frame *frame);

#endif
