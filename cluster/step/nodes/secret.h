/* cluster/step/nodes/secret.h -- Creation of the cluster secret (system_state_secret), from which
 * the keys for player tokens and proofs are derived. The system group's leader proposes a random
 * value if there is no secret yet. The first one committed wins. */
#ifndef CAIRN_CLUSTER_STEP_NODES_SECRET_H
#define CAIRN_CLUSTER_STEP_NODES_SECRET_H

struct cluster;

void secret_tick(struct cluster *cluster);

#endif
