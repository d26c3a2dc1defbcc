/* cluster/step/nodes/readiness.h -- The readiness checks; cluster.h declares them.
 *
 * cluster_takes_traffic() overlooks groups without a quorum. Rolling updates and disruption budgets
 * can still rely on it, because of two conditions:
 * - The process must have been strictly ready once, so a replaced node passes only after all of its
 *   groups have had a leader and it has caught up.
 * - The node must see a majority of the members, so those through which a group has lost its quorum
 *   fail the check, even if they are running. */
#ifndef CAIRN_CLUSTER_STEP_NODES_READINESS_H
#define CAIRN_CLUSTER_STEP_NODES_READINESS_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"

struct cluster;

struct readiness {
    bool was_ready; /* cluster_ready has been true at a tick */
    /* By replicas_placement_index(): until when the group counts as having no quorum. */
    uint64_t outage_until_ms[RANGES_MAX + 1];
};

void readiness_tick(struct cluster *cluster);

#endif
