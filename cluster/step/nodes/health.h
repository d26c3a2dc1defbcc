/* cluster/step/nodes/health.h -- The voters of groups, for reports on their health
 * (cluster_health). */
#ifndef CAIRN_CLUSTER_STEP_NODES_HEALTH_H
#define CAIRN_CLUSTER_STEP_NODES_HEALTH_H

#include <stdint.h>

#include "cluster/raft/replica_set.h"

struct cluster;

/* The nodes that vote in the group at this place of the placement; returns how many. The settings
 * must be known. */
uint32_t health_voters(const struct cluster *cluster, uint32_t place,
                       uint64_t nodes[REPLICA_SET_MAX]);

#endif
