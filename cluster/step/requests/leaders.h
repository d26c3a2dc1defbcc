/* cluster/step/requests/leaders.h -- Who leads: the node to ask about a range, or about the system
 * group.
 *
 * cluster.h has cluster_range_leader, cluster_range_holder and cluster_system_leader. */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_LEADERS_H
#define CAIRN_CLUSTER_STEP_REQUESTS_LEADERS_H

#include <stdint.h>

#include "cluster/values/message.h"

struct cluster;

/* Where no leader is known, another node is named so often: a node that was asked in vain is not
 * asked again at once. */
#define LEADERS_TURN_MS 20

/* The node that an action of the range goes to: its leader, and where this node holds no replica
 * and may not have heard of an election, another node that holds one. 0: there is none. */
uint64_t leaders_to_ask(const struct cluster *cluster, uint32_t range);

/* What this node can say of who leads, for others. */
void leaders_tell(const struct cluster *cluster, uint32_t range, struct forwarded_result *answer);

#endif
