/* cluster/step/requests/join_quota.h -- Players who let themselves into a hunt that has room for so
 * many: the leader of a range lets in as many as it has places for, and asks the system group's
 * leader for more (system/hunt_quota.c). */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_JOIN_QUOTA_H
#define CAIRN_CLUSTER_STEP_REQUESTS_JOIN_QUOTA_H

#include <stdint.h>

#include "cluster/values/player_command.h"
#include "cluster/values/message.h"

struct cluster;
struct range_replica;

enum join_quota {
    JOIN_QUOTA_GRANTED, /* it may be logged; its body says as how many */
    JOIN_QUOTA_PENDING, /* for places, which were asked for */
    JOIN_QUOTA_EXHAUSTED,
};

/* `deed` is an ENTER of the slot's range, which this node leads. */
enum join_quota join_quota_check(struct cluster *cluster, struct range_replica *local,
                                 struct player_command *command);

/* At the system group's leader. */
void join_quota_requested(struct cluster *cluster, const struct quota_request_message *message);

#endif
