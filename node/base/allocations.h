/* node/base/allocations.h -- How often this program has asked the allocator for memory.
 *
 * malloc, calloc, realloc and their aligned kin are defined here and forward to the process's
 * allocator: glibc's, or one that is preloaded or that a library links, such as jemalloc. Whatever
 * the program links is counted, and threads of libraries too. Each thread counts for itself and
 * adds what it has to the sum now and then, so that counting costs about a nanosecond.
 *
 * With a sanitizer, whose own allocator must not be hidden, nothing is counted. */
#ifndef CAIRN_NODE_BASE_ALLOCATIONS_H
#define CAIRN_NODE_BASE_ALLOCATIONS_H

#include <stdint.h>

#include "node/base/sanitized.h"

#define ALLOCATIONS_COUNTED (!SANITIZED)

/* Of another thread as many as this may be missing. */
#define ALLOCATIONS_UNTOLD 64

/* Since the program started; all of the calling thread's. Any thread. */
uint64_t allocations_count(void);

#endif
