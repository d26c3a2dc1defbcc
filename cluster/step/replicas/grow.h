/* cluster/step/replicas/grow.h -- Reconciliation of replicas, voters and leaders with the placement
 * (the system group's record of where they belong), and leadership transfer at shutdown. How a new
 * node gets replicas:
 *
 *   JOIN    any node forwards the request; the system group's leader proposes it (join.h)
 *   ADD_REPLICA, LEAVE, LEAD
 *           that leader proposes the placement and the preferred leaders (planning.h), and each
 *           node creates empty replicas for its share
 *   CHANGE  each group's leader changes its configuration to match, one step at a time
 *           (system/reshape.h): it adds a learner, promotes it once it has caught up, and removes
 *           the old replica, which moves.h then deletes */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_GROW_H
#define CAIRN_CLUSTER_STEP_REPLICAS_GROW_H

#include "cluster/base/status.h"
#include "cluster/raft/group.h"

struct cluster;
struct local_replica;
struct range_replica;

struct growing {
    bool replicas_due;        /* the placement needs checking */
    uint64_t system_term;     /* the last in which this node led the system group */
    uint64_t system_after_ms; /* the earliest transfer of that leadership to the preferred zone */
};

void grow_replicas_due(struct cluster *cluster);
/* Creates the missing replicas that are placed on this node. */
MUST_USE enum status grow_make_replicas(struct cluster *cluster);

/* On the leader, moves the group's configuration towards the placement. */
void grow_tick_group(struct cluster *cluster, const struct local_replica *replica);
/* Restarts the delay before rebalancing leadership, in a new term. */
void grow_lead(struct cluster *cluster, struct range_replica *local);

/* If this node leads the group, transfers the leadership to a successor, if there is one. */
void grow_transfer_leadership(struct cluster *cluster, struct group *group);
/* Returns true once a stopping node should transfer the range's leadership. It finishes accepted
 * actions first, but waits only briefly for those that it cannot propose, as during a rollout. */
bool grow_hand_over_due(const struct cluster *cluster, const struct range_replica *local);
/* The same for the system group. A change that is under way would end with an unknown outcome. */
bool grow_system_hand_over_due(const struct cluster *cluster);
/* Returns true if a stopping node has led the group for too long, as when its only live follower
 * needs a snapshot. It must then ignore the group's messages, so that it steps down and answers the
 * requests that wait for a commit. */
bool grow_gives_up(const struct cluster *cluster, uint32_t number);
/* Returns true while a stopping node leads a group that has a possible successor. */
bool grow_handing_over(const struct cluster *cluster);

#endif
