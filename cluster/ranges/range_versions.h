/* cluster/ranges/range_versions.h -- A range's pending hunt versions, from VERSION to their
 * activation. For the range's state machine.
 *
 * A version activates when its epoch opens, or at once if that has opened. But a late tombstone is
 * deferred to the next epoch (see also legacy/cut_ledgers.h). Later versions wait behind it. Not
 * thread-safe. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_VERSIONS_H
#define CAIRN_CLUSTER_RANGES_RANGE_VERSIONS_H

#include <stdint.h>

#include "cluster/ranges/range_state.h"

#define ALL_HUNTS UINT16_MAX

/* Applies VERSION, or sets applied->ignored. Can return STATUS_NO_MEMORY. */
MUST_USE enum status range_versions_apply(struct range_state *state, const struct record *record,
                                          struct range_applied *applied);
/* Applies DROP. Returns false if it has no effect. */
bool range_versions_drop(struct range_state *state, const struct record *record);

/* Registers the record's version and its treasures. The caller must then add it to `coming`. On
 * failure it frees the definition, and the record has no effect. `whole`: it is no amendment. */
MUST_USE enum status range_versions_admit(struct range_state *state, const struct record *record,
                                          struct definition *definition, bool whole);
/* Removes a version from `coming`, unused. */
void range_versions_discard(struct range_state *state, uint32_t at);

/* Drops what is kept for the frozen board of a hunt. */
void range_versions_unfreeze(struct range_state *state, uint16_t hunt);

/* Activates the versions of one hunt, or of ALL_HUNTS, whose epoch has opened, in log order. */
MUST_USE enum status range_versions_activate(struct range_state *state, uint16_t hunt);

/* Returns the last epoch of the run that starts at the open epoch: `epoch`, or the one before the
 * next activation if that is earlier. */
uint64_t range_versions_run_end(const struct range_state *state, uint64_t epoch);

#endif
