/* cluster/hunt/awards.h -- The awards won by a range's claims, kept permanently.
 *
 * A growing array (list.h) in which each treasure's awards form a linked list, ascending by `rank`
 * (1 for its first winner, and so on). A reference is an index plus 1; 0 means none. */
#ifndef CAIRN_CLUSTER_HUNT_AWARDS_H
#define CAIRN_CLUSTER_HUNT_AWARDS_H

#include <stdint.h>

#include "cluster/base/cut.h"

struct award {
    uint32_t receipt; /* reference, never 0 */
    uint32_t player;  /* slot in the player array */
    uint32_t rank;    /* from 1, cluster-wide */
    uint32_t uncertainty_us;
    uint32_t next; /* reference to the next rank; 0: none */
};

struct award_chain {
    uint32_t first, last;
};

struct awards {
    struct award *list;
    uint32_t count;
    uint32_t allocated;
    struct cut cut; /* while a snapshot is being taken */
};

/* A zeroed struct is empty. */
void awards_fini(struct awards *awards);

/* Returns NULL for reference 0. Follow award->next to walk a chain. */
const struct award *awards_at(const struct awards *awards, uint32_t reference);

/* Adds a copy as it is, without linking it, and returns it. */
struct award *awards_append(struct awards *awards, const struct award *award);

/* Inserts a copy into the chain by rank, after any award with the same rank. This is an append
 * unless ranks arrive out of order. */
void awards_add(struct awards *awards, struct award_chain *chain, const struct award *award);

#endif
