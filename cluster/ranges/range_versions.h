/* cluster/ranges/range_versions.h -- A range's pending hunt versions, from LEARN through RESOLVE to
 * their activation (range_state.h). For the range's state machine. Not thread-safe. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_VERSIONS_H
#define CAIRN_CLUSTER_RANGES_RANGE_VERSIONS_H

#include <stdint.h>

#include "cluster/ranges/range_state.h"

/* These apply LEARN and RESOLVE, or set applied->ignored. They can return STATUS_NO_MEMORY. */
MUST_USE enum status range_versions_learn(struct range_state *state, const struct record *record,
                                          struct range_applied *applied);
MUST_USE enum status range_versions_resolve(struct range_state *state, const struct record *record,
                                            struct range_applied *applied);

/* Activates the versions whose epoch has opened, in the order in which they were learned. */
MUST_USE enum status range_versions_activate(struct range_state *state);

/* Returns the last epoch of the run that starts at the open epoch: `epoch`, or the one before the
 * next activation if that is earlier. */
uint64_t range_versions_run_end(const struct range_state *state, uint64_t epoch);

#endif
