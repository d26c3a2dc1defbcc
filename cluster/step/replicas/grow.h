/* cluster/step/replicas/grow.h -- Replicas, voters and leaders for nodes that have come, and
 * successors for those that stop. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_GROW_H
#define CAIRN_CLUSTER_STEP_REPLICAS_GROW_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/raft/group.h"

struct cluster;
struct local_replica;
struct range_replica;

struct growing {
    bool replicas_due; /* one may be placed on this node */
};

/* A replica may be placed on this node that is not there. */
void grow_replicas_due(struct cluster *cluster);
/* Makes the replicas that are placed on this node and are not there. */
MUST_USE enum status grow_make_replicas(struct cluster *cluster);

/* The group's leader makes its configuration what is placed. */
void grow_tick_group(struct cluster *cluster, const struct local_replica *replica);
/* This node leads the range, in a new term. */
void grow_lead(struct cluster *cluster, struct range_replica *local);

void grow_hand_over(struct cluster *cluster, struct group *group);
/* A node that stops still leads what another could lead. */
bool grow_handing_over(const struct cluster *cluster);

#endif
