/* cluster/ranges/range_recover.h -- Direct changes to a range's state for recovery after a lost
 * quorum (cluster/recovery/recovery.h).
 *
 * Recovery uses log records where it can; these functions cover the rest. Not thread-safe. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_RECOVER_H
#define CAIRN_CLUSTER_RANGES_RANGE_RECOVER_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/hunt/engine.h"
#include "cluster/ranges/range_state.h"

/* Returns the hunt's first active epoch in this range, or UINT64_MAX if no version is active
 * or scheduled. */
uint64_t range_recover_began(const struct range_state *state, uint16_t hunt);

/* Drops all data of the hunts in the bitmap, as if the range had never learned them. Their ledgers
 * stay until range_recover_begin(). Can return STATUS_NO_MEMORY. */
MUST_USE enum status range_recover_forget(struct range_state *state, uint64_t hunts);

/* Registers the treasure names of versions that the range missed, so that it can count their
 * awards. Can return STATUS_NO_MEMORY. */
MUST_USE enum status range_recover_names(struct range_state *state, uint16_t hunt,
                                         const struct definition_names *names);

/* The newest pause of a hunt that a range knows. */
struct range_pause {
    uint32_t number; /* 0: none */
    uint64_t since_us;
    uint64_t until_epoch; /* the open epoch if it is over; RECORD_NO_EPOCH: no end is scheduled */
};
struct range_pause range_recover_pause(const struct range_state *state, uint16_t hunt);

/* Replaces the hunt's pause. It is in effect unless `until_epoch` is the open epoch or earlier. A
 * range that has this pause keeps its own start; any other adopts it as if it were logged now. */
void range_recover_set_pause(struct range_state *state, uint16_t hunt,
                             const struct range_pause *pause);

/* Applies a settlement of all closed epochs and discards their summaries, making the open epoch the
 * new cluster's first. No version may be unresolved. `newest` holds each hunt's newest version in
 * the new cluster; later ones are forgotten. Returns STATUS_INVALID unless the settlement ends just
 * before the open epoch. */
MUST_USE enum status range_recover_begin(struct range_state *state,
                                         const struct engine_settlement *settlement,
                                         const uint32_t newest[HUNTS_MAX]);

#endif
