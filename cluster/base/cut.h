/* cluster/base/cut.h -- A cut: a copy-on-write view of an array at one point in time, so that a
 * snapshot can be written incrementally while the array keeps changing. `number` is an array index.
 *
 * The caller must call cut_touch before it modifies an existing element. That costs one comparison
 * while no cut is active, and otherwise at most one copy of a small block. Elements appended after
 * cut_begin are not part of the cut. Elements are read in order, and a block's copy is freed once
 * it has been read, so the copies never take more memory than the array, and usually far less. A
 * zeroed cut is inactive. Not thread-safe. */
#ifndef CAIRN_CLUSTER_BASE_CUT_H
#define CAIRN_CLUSTER_BASE_CUT_H

#include <stdint.h>

#include "cluster/base/status.h"

struct cut {
    uint32_t next, left; /* unread elements: `left` of them, starting at `next` */
    const uint8_t *list; /* the live array */
    uint32_t element_bytes;
    uint32_t block_bits; /* log2 of the elements per block */
    uint32_t first_block, block_count;
    uint8_t **copies; /* saved contents of each modified block; NULL if unmodified */
    bool failed;      /* a copy ran out of memory: the cut must not be read any further */
};

/* Captures the elements [first, end). May return STATUS_NO_MEMORY. */
MUST_USE enum status cut_begin(struct cut *cut, const void *list, uint32_t element_bytes,
                               uint32_t first, uint32_t end);
void cut_end(struct cut *cut);

/* Must be called after the array has moved. */
static inline void cut_moved(struct cut *cut, const void *list)
{
    cut->list = list;
}

/* The slow path of cut_touch. */
void cut_copy(struct cut *cut, uint32_t number);

/* Must be called before the element is modified. */
static inline void cut_touch(struct cut *cut, uint32_t number)
{
    if (number - cut->next < cut->left)
        cut_copy(cut, number);
}

/* Returns an unread element as it was at cut_begin. The pointer is valid until the array changes or
 * the cut advances past the element. */
const void *cut_at(const struct cut *cut, uint32_t number);

/* Marks the next `n` elements as read. */
void cut_read(struct cut *cut, uint32_t n);

#endif
