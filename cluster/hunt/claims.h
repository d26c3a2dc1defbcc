/* cluster/hunt/claims.h -- The queue of a range's pending claims: those on limited treasures that
 * await settlement, in log order. Settlement removes them from the front. Each has its own receipt,
 * and a receipt is pending only once, so the array (list.h) never outgrows the receipts. */
#ifndef CAIRN_CLUSTER_HUNT_CLAIMS_H
#define CAIRN_CLUSTER_HUNT_CLAIMS_H

#include <stdint.h>

#include "cluster/base/cut.h"

struct pending_claim {
    uint32_t receipt; /* index in the receipts plus 1, never 0 */
    uint32_t player;  /* slot in the player array */
    uint32_t uncertainty_us;
};

struct claims {
    struct pending_claim *list;
    uint32_t first, end; /* the pending claims are [first, end) */
    uint32_t allocated;
    struct cut cut; /* while a snapshot is being taken */
};

/* A zeroed queue is empty. */
void claims_fini(struct claims *claims);

uint32_t claims_count(const struct claims *claims);

/* Returns the n-th claim from the front; `n` must be below the count. */
const struct pending_claim *claims_at(const struct claims *claims, uint32_t n);

void claims_push(struct claims *claims, const struct pending_claim *claim);

/* Removes the first `n` claims. */
void claims_drop(struct claims *claims, uint32_t n);

#endif
