/* cluster/step/snapshots/state_writer.h -- A replica's state as a snapshot: for a file of our own,
 * for a replica that lacks it, or for a copy. */
#ifndef CAIRN_CLUSTER_STEP_SNAPSHOTS_STATE_WRITER_H
#define CAIRN_CLUSTER_STEP_SNAPSHOTS_STATE_WRITER_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/raft/group_base.h"
#include "cluster/snapshot/snapshot.h"

struct cluster;
struct local_replica;

/* The state is there, and as new as the replica. */
bool state_writer_possible(const struct cluster *cluster, const struct local_replica *replica);

/* Keeps the state as it is now, until state_writer_end; *ret_base is the entry that it is as of.
 * One writer of a state at a time. NO_MEMORY: there is none. */
MUST_USE enum status state_writer_begin(struct cluster *cluster,
                                        const struct local_replica *replica,
                                        struct group_base *ret_base,
                                        struct snapshot_writer **ret_writer);
void state_writer_end(struct cluster *cluster, uint32_t group, struct snapshot_writer *writer);

#endif
