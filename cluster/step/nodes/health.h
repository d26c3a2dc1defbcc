/* cluster/step/nodes/health.h -- Voter lookup for health reports (cluster_health). */
#ifndef CAIRN_CLUSTER_STEP_NODES_HEALTH_H
#define CAIRN_CLUSTER_STEP_NODES_HEALTH_H

#include <stdint.h>

#include "cluster/raft/replica_set.h"

struct cluster;

/* Lists and counts a group's voters. `place` is replicas_placement_index(). Needs the settings. */
uint32_t health_voters(const struct cluster *cluster, uint32_t place,
                       uint64_t nodes[REPLICA_SET_MAX]);

#endif
