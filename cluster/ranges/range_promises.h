/* cluster/ranges/range_promises.h -- The two-phase switch to a hunt version, which clusters use
 * below LEVEL_VERSIONS, and recovery at every level. For the range's state machine.
 *
 * LEARN stores a version, and promises that no epoch after `promise` opens (a record that would
 * open one is ignored) until RESOLVE gives its first epoch or cancels it. Not thread-safe. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_PROMISES_H
#define CAIRN_CLUSTER_RANGES_RANGE_PROMISES_H

#include "cluster/ranges/range_state.h"

/* These apply LEARN and RESOLVE, or set applied->ignored. They can return STATUS_NO_MEMORY. */
MUST_USE enum status range_promises_learn(struct range_state *state, const struct record *record,
                                          struct range_applied *applied);
MUST_USE enum status range_promises_resolve(struct range_state *state, const struct record *record,
                                            struct range_applied *applied);

#endif
