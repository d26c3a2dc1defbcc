/* cluster/hunt/tap_pool.h -- A pool of tap patterns for a range's players. Most players have none,
 * and a set of patterns is large compared with a player's record.
 *
 * A growing array (list.h). A reference is an index plus 1; 0 means none.
 * Released sets form a free list and are reused first. */
#ifndef CAIRN_CLUSTER_HUNT_TAP_POOL_H
#define CAIRN_CLUSTER_HUNT_TAP_POOL_H

#include <stdint.h>

#include "cluster/base/cut.h"
#include "cluster/hunt/taps.h"

struct tap_pool {
    struct tap_set *sets;
    uint32_t count;     /* high-water mark of allocated sets */
    uint32_t free_list; /* head of the free list; 0: empty */
    uint32_t allocated;
    struct cut cut; /* while a snapshot is being taken */
};

/* A zeroed pool is empty. */
void tap_pool_fini(struct tap_pool *pool);

/* Allocates a zeroed set, and returns its reference. The other sets may move. */
uint32_t tap_pool_alloc(struct tap_pool *pool);

/* The set must be empty. */
void tap_pool_release(struct tap_pool *pool, uint32_t reference);

/* These return an allocated set; tap_pool_modify returns it for modification. */
const struct tap_set *tap_pool_at(const struct tap_pool *pool, uint32_t reference);
struct tap_set *tap_pool_modify(struct tap_pool *pool, uint32_t reference);

#endif
