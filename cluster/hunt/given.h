/* cluster/hunt/given.h -- The reactions that a range's players gave in the open epoch, aggregated
 * by (hunt, recipient, emoji).
 *
 * At most GIVEN_MAX distinct keys, bounding an epoch's ledger. Memory is touched as it fills. */
#ifndef CAIRN_CLUSTER_HUNT_GIVEN_H
#define CAIRN_CLUSTER_HUNT_GIVEN_H

#include <stdint.h>

#include "cluster/base/cut.h"
#include "cluster/base/ids.h"
#include "cluster/base/share.h"
#include "cluster/base/status.h"
#include "cluster/values/action.h"

#define GIVEN_MAX 65536

struct given_reaction {
    struct player_id to;
    uint16_t hunt;
    struct emoji emoji; /* zero-padded */
    uint32_t count;     /* saturates */
    uint32_t cell;      /* its cell in the index */
};

struct given {
    struct given_reaction *list; /* in insertion order */
    uint32_t count;
    struct share_tally by_hunt;
    uint32_t *cells;                     /* open addressing; list index plus 1, 0: empty */
    const struct given_reaction **order; /* buffer for given_sorted */
    struct cut cut;                      /* while a snapshot is being taken */
};

/* May return STATUS_NO_MEMORY. */
MUST_USE enum status given_init(struct given *given);
void given_fini(struct given *given);

/* Returns true if given_add has space for this reaction. */
bool given_fits(const struct given *given, const struct action *reaction);

/* The reaction must fit. */
void given_add(struct given *given, const struct action *reaction);

/* Adds an entry from a snapshot. Returns false if it is a duplicate or does not fit. */
bool given_restore(struct given *given, const struct given_reaction *reaction);

/* Removes all entries, in time linear in their number. */
void given_clear(struct given *given);

/* Returns all `count` entries, sorted by (hunt, recipient, emoji). Valid until the next call to any
 * of these functions. */
const struct given_reaction *const *given_sorted(const struct given *given);

#endif
