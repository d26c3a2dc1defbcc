/* cluster/step/snapshots/snapshots.h -- Local snapshots, and log compaction. snapshot_policy.h
 * decides when a group takes one. Groups take turns, one at a time. The state is read through a
 * copy-on-write view (base/cut.h), at most one chunk per step, which bounds the added latency. */
#ifndef CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOTS_H
#define CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOTS_H

#include <stdint.h>

#include "cluster/snapshot/snapshot.h"

struct cluster;
struct local_replica;

/* Metadata of a group's last snapshot. */
struct snapshot_mark {
    uint64_t bytes, stored_us;
    uint64_t log_mark; /* snapshots_log_mark() when it was taken */
    uint64_t epoch;    /* a range's open epoch at the time */
    bool sent;         /* a later state was sent to another replica */
};

/* The local snapshot in progress. Its file is cluster->snapshot_file. */
struct snapshot_schedule {
    struct snapshot_writer *writer; /* NULL: idle, or all chunks are made */
    uint64_t log_mark;              /* snapshots_log_mark() at its index */
    uint64_t epoch;                 /* the range's open epoch at its index */
    uint32_t turn_chunks;           /* in this turn */
    uint32_t group_index;           /* the first group to check, round robin */
};

/* Returns the size of the log that the replica has applied, in which costly entries count as more.
 */
uint64_t snapshots_log_mark(const struct local_replica *replica);

void snapshots_tick(struct cluster *cluster);
/* Writes the next chunk or commits, if possible. */
void snapshots_work(struct cluster *cluster);
void snapshots_turn_end(struct cluster *cluster);

/* Returns true if a snapshot of the group is being written to disk. */
bool snapshots_is_storing(const struct cluster *cluster, uint32_t group);

/* Returns true if a local snapshot is reading the group's state, which allows only one reader. */
bool snapshots_is_reading(const struct cluster *cluster, uint32_t group);

/* Callbacks of snapshot_file: stored, so the log is compacted; ended, stored or not. */
void snapshots_stored(struct cluster *cluster, uint64_t bytes);
void snapshots_ended(struct cluster *cluster);

/* Records a newly stored snapshot as the group's last. */
void snapshots_mark(const struct cluster *cluster, struct local_replica *replica,
                    const struct snapshot_mark *mark);

#endif
