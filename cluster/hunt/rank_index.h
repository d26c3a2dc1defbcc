/* cluster/hunt/rank_index.h -- An ordered index of players by board rank, with lookup, update and
 * iteration.
 *
 * Players are stored in blocks of at most 64, and a directory holds each block's first key. An
 * update shifts a few entries in one block, and occasionally splits or merges a block. Merging
 * sparse neighbours keeps memory within about 100 bytes per player. Not thread-safe. */
#ifndef CAIRN_CLUSTER_HUNT_RANK_INDEX_H
#define CAIRN_CLUSTER_HUNT_RANK_INDEX_H

#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/status.h"

/* Compared field by field. */
struct rank_key {
    uint64_t group; /* defined by the caller */
    uint64_t stamp;
    struct player_id player;
};

struct rank_block;

struct rank_index {
    struct rank_block **blocks;
    struct rank_key *firsts;   /* a lower bound for each block's keys, except the first block's */
    uint32_t count, capacity;  /* of blocks */
    struct rank_block **where; /* by slot; NULL: not indexed */
    uint32_t slots;            /* the length of `where` */
};

/* A zeroed index is empty. */
void rank_index_fini(struct rank_index *ranks);

/* Inserts or moves a player. Keys must be unique. STATUS_NO_MEMORY leaves the player out. Memory
 * grows with the highest slot. */
MUST_USE enum status rank_index_put(struct rank_index *ranks, uint32_t slot,
                                    const struct rank_key *key);

/* A position between two players, valid until the next change. */
struct rank_cursor {
    uint32_t block, at;
};
/* Returns the position before the first key that is not less than `key`. */
struct rank_cursor rank_index_find(const struct rank_index *ranks, const struct rank_key *key);
/* These step over one player and return their key and slot, or NULL at the end. */
const struct rank_key *rank_index_next(const struct rank_index *ranks, struct rank_cursor *cursor,
                                       uint32_t *ret_slot);
const struct rank_key *rank_index_previous(const struct rank_index *ranks,
                                           struct rank_cursor *cursor, uint32_t *ret_slot);

#endif
