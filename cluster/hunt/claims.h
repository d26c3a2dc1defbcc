/* cluster/hunt/claims.h -- The queue of a range's pending claims: those on limited treasures that
 * await settlement, in log order. Settlement removes them from the front. Each has its own receipt,
 * and a receipt is pending only once, so a queue with the capacity of the receipts never
 * overflows. */
#ifndef CAIRN_CLUSTER_HUNT_CLAIMS_H
#define CAIRN_CLUSTER_HUNT_CLAIMS_H

#include <stdint.h>

#include "cluster/base/cut.h"
#include "cluster/base/status.h"

struct pending_claim {
    uint32_t receipt; /* index in the receipts plus 1, never 0 */
    uint32_t player;  /* slot in the player array */
    uint32_t uncertainty_us;
};

struct claims {
    struct pending_claim *list; /* memory is touched as it fills */
    uint32_t first, end;        /* the pending claims are [first, end) */
    uint32_t capacity;
    struct cut cut; /* while a snapshot is being taken */
};

/* May return STATUS_NO_MEMORY. */
MUST_USE enum status claims_init(struct claims *claims, uint32_t capacity);
void claims_fini(struct claims *claims);

uint32_t claims_count(const struct claims *claims);

/* Returns the n-th claim from the front; `n` must be below the count. */
const struct pending_claim *claims_at(const struct claims *claims, uint32_t n);

/* At most `capacity` claims may be pushed over the queue's lifetime. */
void claims_push(struct claims *claims, const struct pending_claim *claim);

/* Removes the first `n` claims. */
void claims_drop(struct claims *claims, uint32_t n);

#endif
