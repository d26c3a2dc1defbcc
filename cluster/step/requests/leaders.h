/* cluster/step/requests/leaders.h -- Leader lookup for ranges and the system group; cluster.h
 * declares the public functions. Their sources are the local replica, cached redirects (router.h)
 * and gossip. Any may be stale; a wrong guess costs a redirect. A node that is known to be dead is
 * never chosen. */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_LEADERS_H
#define CAIRN_CLUSTER_STEP_REQUESTS_LEADERS_H

#include <stdint.h>

#include "cluster/values/message.h"

struct cluster;

/* While no leader is known, the candidate node rotates at this interval. Also the retry backoff. */
#define LEADERS_TURN_MS 20

/* Returns the node to send a range's request to: its leader or, if this node has no replica and may
 * have missed an election, a node that has one. 0 if there is none. */
uint64_t leaders_target(const struct cluster *cluster, uint32_t range);

/* Returns a live peer with a replica of the group (a range or GROUP_SYSTEM), or 0. Successive
 * values of `turn` rotate through them. */
uint64_t leaders_live_holder(const struct cluster *cluster, uint32_t group, uint64_t turn);

/* Returns the live peer with a replica of the range that follows the first `tried` of them, or 0.
 * The oldest replica is first, because those that were placed during an outage are empty. */
uint64_t leaders_next_holder(const struct cluster *cluster, uint32_t range, uint32_t tried);

/* Sends a message to the system group's leader, or to all its replicas if this node does not know
 * which one leads. Returns false, sending nothing, if this node leads. Needs the settings. */
bool leaders_send_to_system(struct cluster *cluster, const struct message *message);

/* Fills in the leader hint of a response. */
void leaders_fill_hint(const struct cluster *cluster, uint32_t range,
                       struct forwarded_result *answer);

#endif
