/* cluster/step/nodes/system.h -- This node's view of the system state (members, placement,
 * settings, hunts), from a local replica or a peer's copy. A node without a system replica, or with
 * a new one, uses a copy from a peer (system_copy.h), and polls the replicas for new entries
 * (system_changes.h). A new replica applies its log alongside the copy, and takes over when it has
 * caught up. */
#ifndef CAIRN_CLUSTER_STEP_NODES_SYSTEM_H
#define CAIRN_CLUSTER_STEP_NODES_SYSTEM_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/system/system_state.h"
#include "cluster/values/log_entry.h"

struct cluster;

/* Returns true if `cluster->system` comes from the local replica rather than a copy. */
bool system_is_ours(const struct cluster *cluster);

/* Returns true if this node leads the system group and has applied all entries of earlier terms. */
bool system_leads(const struct cluster *cluster);
/* Called on each tick. A new leader stops waiting for its earlier, truncated proposals. */
void system_enter_term(struct cluster *cluster);

/* Returns the system log index that `cluster->system` reflects, or 0. */
uint64_t system_known_index(const struct cluster *cluster);
/* The same, but includes the snapshot of a replica that has yet to start. */
uint64_t system_held_index(const struct cluster *cluster);

/* Installs the state from a stored snapshot as of `index`, before the start. */
void system_restored(struct cluster *cluster, struct system_state *state, uint64_t index);

/* Installs a complete copy as of `index`. */
MUST_USE enum status system_copied(struct cluster *cluster, struct system_state *state,
                                   uint64_t index);

/* Applies the log's next entry to the copy. An empty entry only advances the index. */
void system_advance_copy(struct cluster *cluster, const struct log_entry *entry);

/* Called when an empty system replica is created. */
MUST_USE enum status system_replica_made(struct cluster *cluster);
/* Called when the replica is dropped. Its state remains as a copy. */
void system_replica_dropped(struct cluster *cluster);
/* Installs a leader's snapshot as of `index` in the replica. */
MUST_USE enum status system_replica_adopted(struct cluster *cluster, struct system_state *state,
                                            uint64_t index);
/* Applies an entry to the replica's state. */
MUST_USE enum status system_apply(struct cluster *cluster, uint64_t index,
                                  const struct log_entry *entry);
/* Called when the replica has applied through `index`. Once caught up, it replaces the copy. */
MUST_USE enum status system_applied(struct cluster *cluster, uint64_t index);

/* Gives the ranges their new or restored state machines once the settings are known. */
MUST_USE enum status system_settings_known(struct cluster *cluster);

#endif
