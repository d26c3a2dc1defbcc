/* cluster/legacy/range_promises.h -- The two-phase switch to a hunt version, in logs below
 * LEVEL_VERSIONS. Part of the range's state machine.
 *
 * LEARN stores a version, and promises that no epoch after `promise` opens (a record that would
 * open one is ignored) until RESOLVE gives its first epoch or cancels it. The system log has
 * ACTIVATE for a version only if every range has promised, and for an epoch after all promises.
 * Not thread-safe. */
#ifndef CAIRN_CLUSTER_LEGACY_RANGE_PROMISES_H
#define CAIRN_CLUSTER_LEGACY_RANGE_PROMISES_H

#include "cluster/ranges/range_state.h"

/* These apply LEARN and RESOLVE, or set applied->ignored. They can return STATUS_NO_MEMORY. */
MUST_USE enum status range_promises_learn(struct range_state *state, const struct record *record,
                                          struct range_applied *applied);
MUST_USE enum status range_promises_resolve(struct range_state *state, const struct record *record,
                                            struct range_applied *applied);

/* Returns the RESOLVE for a version that the system group has decided. If that no longer has the
 * version or the hunt (NULL), it counts as cancelled. */
struct record range_promises_resolution(const struct hunt *hunt,
                                        const struct range_learned *learned);

#endif
