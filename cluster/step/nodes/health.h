/* cluster/step/nodes/health.h -- The groups' voters, and whether a quorum of them is alive. */
#ifndef CAIRN_CLUSTER_STEP_NODES_HEALTH_H
#define CAIRN_CLUSTER_STEP_NODES_HEALTH_H

#include <stdint.h>

#include "cluster/raft/replica_set.h"

struct cluster;

/* Lists and counts the voters of the group at a replicas_placement_index(). Needs the settings. */
uint32_t health_voters(const struct cluster *cluster, uint32_t group_index,
                       uint64_t nodes[REPLICA_SET_MAX]);

/* Returns false if so many of the group's voters are known to be dead that the others are no
 * majority. `group` is a range or GROUP_SYSTEM. Needs the settings. */
bool health_has_quorum(const struct cluster *cluster, uint32_t group);

#endif
