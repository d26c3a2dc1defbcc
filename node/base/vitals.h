/* node/base/vitals.h -- Resource usage of this process, for the metrics.
 *
 * Reading takes some ten microseconds; more with a fragmented heap, or before Linux 6.2, where
 * descriptors are counted one by one. Any thread. */
#ifndef CAIRN_NODE_BASE_VITALS_H
#define CAIRN_NODE_BASE_VITALS_H

#include <stdint.h>

/* Unavailable values are 0. */
struct vitals {
    uint64_t resident_bytes;
    uint64_t resident_max_bytes; /* peak */
    uint64_t heap_arena_bytes;   /* obtained from the system by the allocator */
    uint64_t heap_used_bytes;    /* the part of that in use */
    uint64_t heap_mapped_bytes;  /* large blocks, which have pages of their own */
    uint64_t heap_mapped_blocks;
    uint64_t descriptors;
    uint64_t descriptors_max;
    uint64_t cpu_us; /* of all threads, in user and system mode */
};

void vitals_read(struct vitals *ret_vitals);

#endif
