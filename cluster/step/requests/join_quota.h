/* cluster/step/requests/join_quota.h -- Enforcement of a hunt's `join.max`. A range's leader admits
 * players up to its quota, and requests more from the system group's leader
 * (system/hunt_quota.c). */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_JOIN_QUOTA_H
#define CAIRN_CLUSTER_STEP_REQUESTS_JOIN_QUOTA_H

#include "cluster/values/player_command.h"
#include "cluster/values/message.h"

struct cluster;
struct range_replica;

enum join_quota {
    JOIN_QUOTA_GRANTED, /* may be proposed; the body carries the quota */
    JOIN_QUOTA_PENDING, /* more quota has been requested */
    JOIN_QUOTA_EXHAUSTED,
};

/* `command` must be an ENTER (a player's join) for this range, which this node leads. */
enum join_quota join_quota_check(struct cluster *cluster, struct range_replica *local,
                                 struct player_command *command);

/* Handles a request on the system group's leader. */
void join_quota_requested(struct cluster *cluster, const struct quota_request_message *message);

#endif
