/* cluster/step/nodes/secret.h -- Creation of the cluster secret (system_state_secret). The system
 * group's leader logs its random value from LEVEL_TOKENS on. The first one logged wins. */
#ifndef CAIRN_CLUSTER_STEP_NODES_SECRET_H
#define CAIRN_CLUSTER_STEP_NODES_SECRET_H

struct cluster;

void secret_tick(struct cluster *cluster);

#endif
