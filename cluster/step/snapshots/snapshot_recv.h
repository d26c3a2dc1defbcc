/* cluster/step/snapshots/snapshot_recv.h -- Receiving and installing a leader's snapshot. Chunks
 * are decoded as they arrive and written like those of a local snapshot, so only one of either kind
 * is in progress. Written chunks are acknowledged to the leader. Once the file is stored, the
 * decoded state replaces the replica's and its log restarts at the snapshot, in one write. Any
 * earlier failure just discards the snapshot. */
#ifndef CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOT_RECV_H
#define CAIRN_CLUSTER_STEP_SNAPSHOTS_SNAPSHOT_RECV_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/step/snapshots/state_reader.h"
#include "cluster/values/message.h"

struct cluster;

/* The snapshot being received. Its file is cluster->snapshot_file. */
struct snapshot_recv {
    uint64_t node; /* the sender */
    uint64_t raft_term;
    uint64_t heard_ms;
    struct state_reader reader;
    struct read_state state; /* set after the last chunk */
};

void snapshot_recv_chunk(struct cluster *cluster, uint64_t node,
                         const struct snapshot_message *message);
void snapshot_recv_tick(struct cluster *cluster);

/* Callbacks of snapshot_file: chunks were written; the snapshot is stored, and is installed if
 * still useful; it has ended, stored or not. */
void snapshot_recv_written(struct cluster *cluster);
bool snapshot_recv_useful(const struct cluster *cluster);
MUST_USE enum status snapshot_recv_stored(struct cluster *cluster, uint64_t bytes);
void snapshot_recv_ended(struct cluster *cluster);

#endif
