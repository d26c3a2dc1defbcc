/* cluster/step/nodes/readiness.h -- The readiness checks; cluster.h declares them.
 *
 * cluster_accepts_traffic() overlooks groups without a quorum. Rolling updates and disruption
 * budgets can still rely on it, because of two conditions:
 * - A process that has just started passes only once each of its groups that has a quorum has a
 *   leader, and it has caught up.
 * - The node must see a majority of the members, so those through which a group has lost its quorum
 *   fail the check, even if they are running. */
#ifndef CAIRN_CLUSTER_STEP_NODES_READINESS_H
#define CAIRN_CLUSTER_STEP_NODES_READINESS_H

#include <stdint.h>

#include "cluster/base/bounds.h"

struct cluster;

struct readiness {
    bool was_ready; /* it has been ready at a tick, but for groups without a quorum */
    /* By replicas_placement_index(): until when the group counts as having no quorum. */
    uint64_t outage_until_ms[RANGES_MAX + 1];
};

void readiness_tick(struct cluster *cluster);

/* Returns true if more than half of the members are alive and have been heard lately. */
bool readiness_sees_majority(const struct cluster *cluster);

#endif
