/* cluster/ranges/range_backup.h -- Queries of a range's state that let a backup end at an epoch
 * boundary. Not thread-safe. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_BACKUP_H
#define CAIRN_CLUSTER_RANGES_RANGE_BACKUP_H

#include <stdint.h>

#include "cluster/ranges/range_state.h"

/* Returns the epoch that the range's clock would be in if this entry were applied next. */
uint64_t range_backup_epoch(const struct range_state *state, const struct log_entry *entry);

/* Gets a digest of the range's boards at the end of an epoch, equal on all replicas. Returns false
 * if the epoch is open or too old. */
bool range_backup_boards(const struct range_state *state, uint64_t epoch, uint64_t *ret_digest);

#endif
