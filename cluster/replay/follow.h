/* cluster/replay/follow.h -- A group's state, while its log is read: what a replica does with
 * committed entries, without a cluster around it. One thread. */
#ifndef CAIRN_CLUSTER_REPLAY_FOLLOW_H
#define CAIRN_CLUSTER_REPLAY_FOLLOW_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/arena.h"
#include "cluster/base/status.h"
#include "cluster/step/snapshots/state_reader.h"
#include "cluster/values/log_entry.h"

struct follow {
    struct read_state state; /* as of the entry that state.base names */
    uint64_t entries;        /* applied so far */
    uint64_t actions;        /* in them: claims and reactions, those that were sent again, too */
    struct arena arena;
};

/* Takes the state over, and leaves nothing. */
void follow_init(struct follow *follow, struct read_state *state);
/* Accepts a zeroed one. */
void follow_fini(struct follow *follow);

/* The next entry. STATUS_CORRUPT: it cannot stand there in such a log; STATUS_NO_MEMORY: the state
 * must not be used any more. */
MUST_USE enum status follow_entry(struct follow *follow, uint64_t index,
                                  const struct log_entry *entry);

uint64_t follow_digest(const struct follow *follow);

/* The epoch that the group is in with this entry, if it comes next; 0: it has no time. */
uint64_t follow_epoch(const struct follow *follow, const struct log_entry *entry);

/* The state as it is now, as a snapshot of the group (range_snapshot_begin, system_snapshot_begin).
 * STATUS_NOT_FOUND: there is no cluster yet; STATUS_NO_MEMORY. */
MUST_USE enum status follow_snapshot(struct follow *follow, struct snapshot_writer **ret_writer);
void follow_snapshot_end(struct follow *follow, struct snapshot_writer *writer);

/* A digest of that snapshot's chunks, one after the other: of all that the state has. The same
 * failures. */
MUST_USE enum status follow_content(struct follow *follow, uint64_t *ret_content);

#endif
