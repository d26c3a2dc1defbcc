/* cluster/step/snapshots/purge.h -- Purging of removed data from a replica's snapshot and log. A
 * removal is the erasure of a player or the deletion of a hunt, and is identified by its epoch.
 * Each replica purges by itself; nothing is replicated.
 *
 *   wait       until the state has forgotten the data. A range retains summaries, and the system
 *              group a deleted hunt's versions, for BOARDS_KEPT epochs
 *   snapshot   at most once per period, so that any number of removals share one
 *   trim       the log through that snapshot, once every replica has the entries, or after a period
 *
 * A deletion that removes a good part of a range's players also takes a snapshot and trims the log
 * without the wait, to release the disk space.
 *
 * A backup or a snapshot transfer defers the snapshot for at most PURGE_PATIENCE_MS, and then has
 * to start again. The next transfer is not interrupted, so a slow replica does catch up.
 *
 * A restart forgets the progress. Replaying the log finds the removals after the snapshot, and the
 * state shows what it still retains of earlier ones, also in a snapshot from the leader. Only the
 * fact that a purge is pending is stored, as cluster_directory.purging. */
#ifndef CAIRN_CLUSTER_STEP_SNAPSHOTS_PURGE_H
#define CAIRN_CLUSTER_STEP_SNAPSHOTS_PURGE_H

#include <stdint.h>

#include "cluster/step/snapshots/snapshot_policy.h"

struct cluster;
struct local_replica;
struct range_replica;
struct read_state;

/* The period is the shorter of these. */
#define PURGE_PERIOD_MS     30000
#define PURGE_PERIOD_EPOCHS 32

#define PURGE_PATIENCE_MS 60000

/* Stands for the epoch of a removal that the state forgets at once. */
#define PURGE_FORGOTTEN_EPOCH 1

/* A running replica does not search larger ledgers, which would delay claims. */
#define PURGE_LEDGER_BYTES_MAX (UINT32_C(64) << 10)

/* The disk space is released early if a range loses at least one in this many of its players. */
#define PURGE_SHRINK_PART 4

/* Deleting a hunt copies all of a range's players on every replica, which applies nothing else
 * meanwhile. So that few ranges wait and hold two copies at once, leaders start deletions at this
 * rate, divided by the number of replicas, with a burst of this long. */
#define PURGE_PLAYERS_PER_MS 1000
#define PURGE_BURST_MS       50

struct replica_purge {
    uint64_t oldest, newest; /* bounds of the removals that need a snapshot; oldest 0: none */
    uint64_t first_stale;    /* the state has forgotten the removals before this epoch */
    uint64_t checked_epoch;  /* the range's open epoch when that was determined */
    uint64_t next_ms;        /* the earliest next snapshot */
    uint64_t overdue_ms;     /* when a deferred snapshot stops waiting; 0: none is deferred */
    bool interrupted;        /* the last snapshot aborted a transfer */
    uint64_t shrink_index;   /* of a deletion whose disk space is to be released; 0: none */
    uint64_t trim_index;     /* the entries through this one must be deleted; 0: none */
    uint64_t trim_ms;        /* when to stop waiting for other replicas; 0: not set yet */
};

struct purges {
    uint64_t deletions;  /* as in cluster/purge.h */
    uint64_t paced_us;   /* no range led here may delete a hunt before then */
    uint32_t last_range; /* the last that was admitted: through which epoch, and when */
    uint64_t last_through, last_us;
};

/* Records a removal that the replica has applied. */
void purge_note(struct local_replica *replica, uint64_t epoch);

/* Returns false if the range's leader must not yet propose a settlement through this epoch, because
 * it would delete a hunt and other ranges have just done so. Otherwise it must propose it. */
bool purge_admit_settlement(struct cluster *cluster, const struct range_replica *local,
                            uint64_t through);

/* Call when hunts have been deleted from a range that had `players`, to release their space. */
void purge_note_deletion(struct range_replica *local, uint32_t players);

/* Starts again from a snapshot that was read at startup, or that replaces the replica's log. Call
 * before the state and the log change. */
void purge_restored(const struct cluster *cluster, struct local_replica *replica,
                    const struct read_state *state);
void purge_adopting(struct cluster *cluster, struct local_replica *replica,
                    const struct read_state *state);

/* Call when a replica is deleted. Its log may name players who are erased later, elsewhere, so it
 * counts in `deletions`. */
void purge_dropped(struct cluster *cluster);

/* Returns the replica's need for a snapshot. Call before every local snapshot begins, and never
 * while one is in progress. */
enum purge_need purge_need(const struct cluster *cluster, struct local_replica *replica);

/* Call when a local snapshot begins, for whatever reason. */
void purge_snapshot_begins(struct local_replica *replica, bool aborted_transfer);

/* Call when a local snapshot at `index` has been stored, for whatever reason it was taken. */
void purge_stored(struct cluster *cluster, struct local_replica *replica, uint64_t index);

void purge_tick(struct cluster *cluster);

#endif
