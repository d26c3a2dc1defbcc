/* cluster/step/requests/leader_retry.h -- The retry policy for requests to a range's leader.
 *
 * A forwarded action, player command or scatter query is sent to the presumed leader, never to a
 * peer that is known to be dead. It is retried after a redirect, after `attempt_ms`, or when the
 * peer is declared dead. It fails after `request_ms`, or at once if its range is lost
 * (lost_ranges.h). The base values of these times are 1 s and 3 s (values/timeouts.h).
 *
 * Only a redirect says that a write was not executed. After any other retry the write is in doubt:
 * an earlier copy may have taken effect, or may still. forward.h and player_commands.h say what
 * follows from that. */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_LEADER_RETRY_H
#define CAIRN_CLUSTER_STEP_REQUESTS_LEADER_RETRY_H

#include <stdint.h>

struct cluster;

/* Returns the peer to send to, or 0 if the presumed leader is unknown, dead or this node. */
uint64_t leader_retry_peer(const struct cluster *cluster, uint32_t range);

/* Returns true if the attempt sent to `node` at `sent_ms` has timed out or the node is dead. */
bool leader_retry_overdue(const struct cluster *cluster, uint64_t node, uint64_t sent_ms);

/* Returns true if the range has a live leader other than `node`. */
bool leader_retry_moved(const struct cluster *cluster, uint32_t range, uint64_t node);

/* Returns true if the attempt is overdue, in which case the route is forgotten, or if the leader
 * has moved and `node` has had the time to say so. */
bool leader_retry_due(struct cluster *cluster, uint32_t range, uint64_t node, uint64_t sent_ms);

/* Records that `node` rejected a request and named `leader` (0: none) for `term`. */
void leader_retry_redirect(struct cluster *cluster, uint32_t range, uint64_t node, uint64_t leader,
                           uint64_t term);

#endif
