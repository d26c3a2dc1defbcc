/* cluster/step/snapshots/state_writer.h -- Encoding a replica's state as a snapshot, for a local
 * file or another replica. */
#ifndef CAIRN_CLUSTER_STEP_SNAPSHOTS_STATE_WRITER_H
#define CAIRN_CLUSTER_STEP_SNAPSHOTS_STATE_WRITER_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/raft/group_base.h"
#include "cluster/snapshot/snapshot.h"

struct cluster;
struct local_replica;

/* Returns true if the state exists and matches the replica's applied index. */
bool state_writer_possible(const struct cluster *cluster, const struct local_replica *replica);

/* Pins the current state until state_writer_end, and sets *ret_base to its log position. A state
 * allows one writer at a time. On STATUS_NO_MEMORY no writer is created. */
MUST_USE enum status state_writer_begin(struct cluster *cluster,
                                        const struct local_replica *replica,
                                        struct group_base *ret_base,
                                        struct snapshot_writer **ret_writer);
void state_writer_end(struct cluster *cluster, uint32_t group, struct snapshot_writer *writer);

#endif
