/* cluster/ranges/range_purge.h -- Search of a range's retained summaries (range_kept.h) for players
 * who have since been erased, or deleted with their hunt. The rest of the state forgets them at
 * once, but summaries are immutable. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_PURGE_H
#define CAIRN_CLUSTER_RANGES_RANGE_PURGE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/ranges/range_state.h"

/* Returns the first epoch of the oldest summary that names such a player, or UINT64_MAX. A ledger
 * above `ledger_bytes_max` is assumed to name one, which bounds the time taken. */
uint64_t range_purge_first_stale(const struct range_state *state, size_t ledger_bytes_max);

/* Returns true if settling through this epoch will delete a hunt (range_ended.h). */
bool range_purge_deletes_hunt(const struct range_state *state, uint64_t through);

#endif
