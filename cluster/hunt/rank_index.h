/* cluster/hunt/rank_index.h -- Players in the order of the boards, so that one is found, moved, and
 * read on from without a look at the others.
 *
 * They lie in blocks of at most 64, and a directory has the first key of each: a change moves a few
 * neighbours in one block, and a block now and then. Two blocks that have room for both in one are
 * joined, so memory stays within 100 bytes or so a player. One thread. */
#ifndef CAIRN_CLUSTER_HUNT_RANK_INDEX_H
#define CAIRN_CLUSTER_HUNT_RANK_INDEX_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/status.h"

/* Ordered member by member. */
struct rank_key {
    uint64_t group; /* what the caller likes */
    uint64_t stamp;
    struct player_id player;
};

struct rank_block;

struct rank_index {
    struct rank_block **blocks;
    struct rank_key *firsts;   /* nothing in a block is before its own, but for the first one */
    uint32_t count, capacity;  /* of blocks */
    struct rank_block **where; /* by slot; NULL: he is not in it */
    uint32_t slots;
};

/* Room for players with numbers below `slots`. STATUS_NO_MEMORY. */
MUST_USE enum status rank_index_init(struct rank_index *ranks, uint32_t slots);
/* Accepts one that is all zeros. */
void rank_index_fini(struct rank_index *ranks);

/* Puts a player where his key says, wherever he was. No two have the same key. STATUS_NO_MEMORY: he
 * is not in it. */
MUST_USE enum status rank_index_put(struct rank_index *ranks, uint32_t slot,
                                    const struct rank_key *key);

/* A place between two players, valid until the next change. */
struct rank_cursor {
    uint32_t block, at;
};
/* Before the first whose key is not before this one. */
struct rank_cursor rank_index_find(const struct rank_index *ranks, const struct rank_key *key);
/* Steps over a player, whose key it is. NULL: there is none on that side. */
const struct rank_key *rank_index_next(const struct rank_index *ranks, struct rank_cursor *place);
const struct rank_key *rank_index_previous(const struct rank_index *ranks,
                                           struct rank_cursor *place);

#endif
