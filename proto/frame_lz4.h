/* proto/frame_lz4.h -- LZ4 compression of bodies, each exactly one frame (LZ4 Frame Format 1.6).
 *
 * LZ4 can expand 255-fold, so decoding is bounded by the caller's buffer. Thread-safe. */
#ifndef CAIRN_PROTO_FRAME_LZ4_H
#define CAIRN_PROTO_FRAME_LZ4_H

#include <stddef.h>

#include "cluster/base/status.h"

/* STATUS_TOO_LARGE: the content exceeds `capacity`; a declared size is checked before decoding.
 * STATUS_INVALID: not a frame, corrupt, truncated, needs a dictionary, or has trailing bytes.
 * STATUS_NO_MEMORY. `data` may be modified on failure. */
MUST_USE enum status frame_lz4_decode(void *data, size_t capacity, const void *frame, size_t bytes,
                                      size_t *ret_bytes);

/* Returns an upper bound on the output of frame_lz4_encode. */
size_t frame_lz4_bytes_max(size_t bytes);

/* Writes a frame that declares its content size. `capacity` must be at least
 * frame_lz4_bytes_max(bytes). Returns the bytes written, or 0 if out of memory. */
size_t frame_lz4_encode(void *frame, size_t capacity, const void *data, size_t bytes);

#endif
