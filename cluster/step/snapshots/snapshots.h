/* cluster/step/snapshots/snapshots.h -- Snapshots of this node's own groups: when one is taken, and
 * that the log behind it goes. */
#ifndef CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOTS_H
#define CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOTS_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/snapshot/snapshot.h"

struct cluster;
struct local_replica;

/* What is known of a group's last snapshot. */
struct snapshot_mark {
    uint64_t bytes, stored_us;
    uint64_t log_mark; /* group_applied_bytes when it was taken */
    uint64_t epoch;    /* that was open then, in a range */
    bool sent;         /* a later state was sent to another replica */
};

/* The one that is being taken: its file is the snapshot_file. */
struct snapshot_schedule {
    struct snapshot_writer *writer; /* NULL: none is, or all chunks are out */
    uint64_t log_mark;              /* group_applied_bytes at its index */
    uint64_t epoch;                 /* that the range has open there */
    uint32_t turn_chunks;           /* in this turn */
    uint32_t place;                 /* whose turn it is to be looked at first */
};

void snapshots_tick(struct cluster *cluster);
/* What can go out of the one that is being taken. */
void snapshots_work(struct cluster *cluster);
void snapshots_turn_end(struct cluster *cluster);

/* A snapshot of the group is on its way to the disk. */
bool snapshots_store(const struct cluster *cluster, uint32_t group);

/* The group's state is being written as a snapshot: it cannot be written twice at a time. */
bool snapshots_cuts(const struct cluster *cluster, uint32_t group);

/* Of the snapshot_file: it is stored, so the log behind it goes; and it is over, stored or not. */
void snapshots_stored(struct cluster *cluster, uint64_t bytes);
void snapshots_ended(struct cluster *cluster);

/* The group's last snapshot is this one, stored now. */
void snapshots_mark(const struct cluster *cluster, struct local_replica *replica,
                    const struct snapshot_mark *mark);

#endif
