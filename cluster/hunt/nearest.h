/* cluster/hunt/nearest.h -- Selection of the players who rank closest to a board entry, on either
 * side, from an unordered stream. It uses one heap per side, so n players cost O(n log limit). */
#ifndef CAIRN_CLUSTER_HUNT_NEAREST_H
#define CAIRN_CLUSTER_HUNT_NEAREST_H

#include <stdint.h>

#include "cluster/hunt/board.h"

/* The `limit` closest entries on one side. Set `entries` and `limit`, and zero the rest. */
struct nearest_side {
    struct board_entry *entries; /* the caller's, of `limit` entries */
    uint32_t limit;
    uint32_t count;
};

struct nearest {
    struct board_entry centre;        /* an entry equal to it is excluded */
    struct nearest_side above, below; /* before and after it in board_entry_compare's order */
};

void nearest_offer(struct nearest *nearest, const struct board_entry *entry);

/* Sorts both sides into board order. Call it after the last offer. */
void nearest_finish(struct nearest *nearest);

#endif
