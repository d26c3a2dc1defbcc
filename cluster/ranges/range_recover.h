/* cluster/ranges/range_recover.h -- A range's state goes over to a new cluster, which is made of
 * what is left of one whose majority is gone (cluster/recovery/recovery.h). Everything that a log
 * can do is done by records; this is the rest. One thread. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_RECOVER_H
#define CAIRN_CLUSTER_RANGES_RANGE_RECOVER_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/hunt/engine.h"
#include "cluster/ranges/range_state.h"

/* The newest version of a hunt that judges in this range, or will. */
struct range_version {
    uint32_t version;
    uint64_t active_from;                /* where it judges already: the open epoch */
    const struct definition *definition; /* the state's */
};

/* False: there is none. */
bool range_recover_version(const struct range_state *state, uint16_t hunt,
                           struct range_version *ret_version);

/* The epoch from which the hunt is active in this range; UINT64_MAX: no version is or will be. */
uint64_t range_recover_began(const struct range_state *state, uint16_t hunt);

/* Drops everything of these hunts (a bit for each), as if the range had never learned them. Their
 * ledgers stay until range_recover_begin. STATUS_NO_MEMORY. */
MUST_USE enum status range_recover_forget(struct range_state *state, uint64_t hunts);

/* Enters the names of treasures whose versions the range has missed, so that it can count their
 * awards. STATUS_NO_MEMORY. */
MUST_USE enum status range_recover_names(struct range_state *state, uint16_t hunt,
                                         const struct definition_names *names);

/* The newest pause of a hunt that a range knows of. */
struct range_pause {
    uint32_t number; /* 0: none */
    uint64_t since_us;
    uint64_t until_epoch; /* the open one if it is over; RECORD_NO_EPOCH: nothing will end it */
};
struct range_pause range_recover_pause(const struct range_state *state, uint16_t hunt);

/* Replaces that pause. It is in effect unless it ends with the open epoch or earlier. */
void range_recover_set_pause(struct range_state *state, uint16_t hunt,
                             const struct range_pause *pause);

/* All epochs before the open one are settled by this, and nothing that was said of them is kept:
 * for the new cluster the open epoch is the first one. No version is undecided; `newest` has the
 * newest version of each hunt that the new cluster knows, and later ones are forgotten.
 * STATUS_INVALID: the settlement does not reach to the open epoch. */
MUST_USE enum status range_recover_begin(struct range_state *state,
                                         const struct engine_settlement *settlement,
                                         const uint32_t newest[HUNTS_MAX]);

#endif
