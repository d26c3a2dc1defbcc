/* cluster/step/nodes/system.h -- What this node knows of the cluster: members, placement, settings
 * and hunts, from its own replica of the system group or as a copy from another node. */
#ifndef CAIRN_CLUSTER_STEP_NODES_SYSTEM_H
#define CAIRN_CLUSTER_STEP_NODES_SYSTEM_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/system/system_state.h"
#include "cluster/values/log_entry.h"

struct cluster;

/* This node's own replica of the system group says what `cluster->system` is, and no copy of
 * another node's. */
bool system_is_ours(const struct cluster *cluster);

/* This node leads the system group, and has applied what leaders before it committed. */
bool system_leads(const struct cluster *cluster);
/* At each tick: a new leader waits for nothing that it had logged and others cut off. */
void system_enter_term(struct cluster *cluster);

/* As of which entry of the system group's log this node knows the cluster; 0: it does not. */
uint64_t system_known_index(const struct cluster *cluster);

/* A stored snapshot says this; before the start. */
void system_restored(struct cluster *cluster, struct system_state *state);

/* A copy has come whole, as of an entry. */
MUST_USE enum status system_copied(struct cluster *cluster, struct system_state *state,
                                   uint64_t index);

/* A replica of the system group is made on this node, with nothing in it. */
MUST_USE enum status system_replica_made(struct cluster *cluster);
/* It is no replica of ours any more: what was known stays, as a copy does. */
void system_replica_dropped(struct cluster *cluster);
/* It goes on from a snapshot, as of an entry. */
MUST_USE enum status system_replica_adopted(struct cluster *cluster, struct system_state *state,
                                            uint64_t index);
/* It applies an entry. */
MUST_USE enum status system_apply(struct cluster *cluster, uint64_t index,
                                  const struct log_entry *entry);
/* It has passed all entries up to the index: once it knows as much as the copy, it takes over. */
MUST_USE enum status system_applied(struct cluster *cluster, uint64_t index);

/* The settings are known: the ranges get their states, new ones or what was restored. */
MUST_USE enum status system_settings_known(struct cluster *cluster);

#endif
