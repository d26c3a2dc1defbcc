/* cluster/step/nodes/system_changes.h -- Incremental updates of a copy of the system state.
 *
 * Every node keeps the newest system log entries that its state reflects. It answers a SYSTEM_PULL
 * with the entries after the sender's index, and the sender applies them to its copy as a replica
 * would. They are committed, so they are the same whichever node sends them. Only a node that has
 * no copy, or is further behind than the entries kept, needs a full one (system_copy.h). The
 * entries omit the contents of files (system/hunt_files.h). */
#ifndef CAIRN_CLUSTER_STEP_NODES_SYSTEM_CHANGES_H
#define CAIRN_CLUSTER_STEP_NODES_SYSTEM_CHANGES_H

#include <stdint.h>

#include "cluster/raft/tail.h"
#include "cluster/values/message.h"

struct cluster;

/* The limits of the entries kept. */
#define SYSTEM_CHANGES_KEPT       16384
#define SYSTEM_CHANGES_KEPT_BYTES (UINT32_C(8) << 20)

struct system_changes {
    struct tail recent; /* Raft's own entries are empty, and missing after the last record */
};

void system_changes_begin(struct cluster *cluster);
void system_changes_free(struct cluster *cluster);

/* Called when the state has been replaced by a snapshot as of `index`. */
void system_changes_restart(struct cluster *cluster, uint64_t index);
/* Called for each record applied. Ignores one that the state reflected before. */
void system_changes_keep(struct cluster *cluster, uint64_t index, const struct log_entry *entry);

/* Sends the entries after `have`, if there are any. Returns false if they are no longer kept. */
bool system_changes_send(struct cluster *cluster, uint64_t node, uint64_t have);
void system_changes_received(struct cluster *cluster, const struct system_changes_message *message);

#endif
