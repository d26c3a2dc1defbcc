/* cluster/step/nodes/secret.h -- The cluster's secret (system_state_secret): chance that a node
 * drew, which the system group's leader logs when the level allows it. The first one stays. */
#ifndef CAIRN_CLUSTER_STEP_NODES_SECRET_H
#define CAIRN_CLUSTER_STEP_NODES_SECRET_H

struct cluster;

void secret_tick(struct cluster *cluster);

#endif
