/* node/base/allocations.h -- A counter of the process's heap allocations, for the metrics.
 *
 * malloc, calloc, realloc and the aligned variants are interposed here, and forward to the
 * process's allocator: glibc's, or a preloaded or linked one such as jemalloc. Libraries and their
 * threads are counted too. Each thread batches its count, so counting costs about a nanosecond.
 *
 * Sanitizer builds count nothing, because their allocator must not be hidden. */
#ifndef CAIRN_NODE_BASE_ALLOCATIONS_H
#define CAIRN_NODE_BASE_ALLOCATIONS_H

#include <stdint.h>

#include "node/base/sanitized.h"

#define ALLOCATIONS_COUNTED (!SANITIZED)

/* The count may lag by this many for each other thread. */
#define ALLOCATIONS_UNFLUSHED 64

/* Returns the allocations since start, including all of the calling thread's. Any thread. */
uint64_t allocations_count(void);

#endif
