/* cluster/replay/follow.h -- Offline replay of one group's log: applies committed entries to a
 * state machine as a replica would, without a cluster. Not thread-safe. */
#ifndef CAIRN_CLUSTER_REPLAY_FOLLOW_H
#define CAIRN_CLUSTER_REPLAY_FOLLOW_H

#include <stdint.h>

#include "cluster/base/arena.h"
#include "cluster/base/status.h"
#include "cluster/step/snapshots/state_reader.h"
#include "cluster/values/log_entry.h"

struct follow {
    struct read_state state; /* as of the entry in state.base */
    uint64_t entries;        /* applied so far */
    uint64_t actions;        /* claims and reactions in them, including retries */
    struct arena arena;
};

/* Takes ownership of `state`, and zeroes it. */
void follow_init(struct follow *follow, struct read_state *state);
void follow_fini(struct follow *follow); /* accepts a zeroed struct */

/* Applies the next entry. Returns STATUS_CORRUPT if the entry is invalid at this position. After
 * STATUS_NO_MEMORY the state must not be used. */
MUST_USE enum status follow_entry(struct follow *follow, uint64_t index,
                                  const struct log_entry *entry);

uint64_t follow_digest(const struct follow *follow);

/* Returns the group's epoch if it applied `entry` next, or 0 if the entry has no stamp. */
uint64_t follow_epoch(const struct follow *follow, const struct log_entry *entry);

/* Begins a snapshot of the current state (range_snapshot_begin, system_snapshot_begin). Returns
 * STATUS_NOT_FOUND if the cluster has not been founded yet, or STATUS_NO_MEMORY. */
MUST_USE enum status follow_snapshot(struct follow *follow, struct snapshot_writer **ret_writer);
void follow_snapshot_end(struct follow *follow, struct snapshot_writer *writer);

/* Hashes the whole state, as the chunks of its snapshot. Fails like follow_snapshot. */
MUST_USE enum status follow_content(struct follow *follow, uint64_t *ret_content);

#endif
