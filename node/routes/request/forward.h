/* node/routes/request/forward.h -- Forwarding of HTTP requests to the node that can answer them. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_FORWARD_H
#define CAIRN_NODE_ROUTES_REQUEST_FORWARD_H

#include "node/routes/request/call.h"

/* Forwards the request to `node`. Returns false, and the caller keeps the request, if `node` is 0
 * or unreachable, or if the request may not be forwarded again. A request that has to wait for its
 * client's share is dispatched again later. */
bool routes_forward(const struct call *call, uint64_t node);
/* Likewise for a request with an unknown organiser token (routes_may_be_organiser()). If it has a
 * body, `node` first checks the token alone, and the request is dispatched again if that is valid.
 */
bool routes_forward_unknown_token(const struct call *call, uint64_t node);
/* Forwards to the owner that the call's method names. Returns false if it is this node, which
 * then has to handle the call. A correction waits for a second if its range changes leaders. */
bool routes_forward_to_owner(const struct call *call);
/* Likewise to the leader of a player whom the path does not name. */
bool routes_forward_to_player(const struct call *call, const struct player_id *player);
/* Returns the system group's leader, or 0 if it is unknown or this node. */
uint64_t routes_system_node(const struct call *call);
/* Returns true if the system state is recent enough for a final answer that is not logged, such as
 * the rejection of a token. A leader first confirms that it has not been deposed
 * (cluster_system_read()). If false, the call has been answered with 503, or will be dispatched
 * again. */
bool routes_confirm_system(const struct call *call);
/* Returns how far that wait has come. A handler that continues in a later call passes it on. */
struct confirmation routes_confirmation(const struct call *call);
/* Like routes_confirm_system(), but forwards the call if another node leads the system group. */
bool routes_require_system_leader(const struct call *call);
/* Handles a hunt that this node does not know. It may just have been created through another node,
 * so the request goes to the system group's leader, which replies 404 if there is none. */
void routes_refuse_unknown_hunt(const struct call *call);

/* Returns the monotonic time until which the call is retried if it finds no leader. That is 0 for a
 * write without `retry_ms` that is no correction, and for a request from another node, which
 * retries it itself. */
uint64_t routes_retry_deadline_ms(const struct call *call);
/* Handles a call that the core rejected for lack of a leader: dispatches it again after a backoff,
 * or replies 503 once the deadline from routes_retry_deadline_ms() has passed. */
void routes_retry_leaderless(const struct call *call, uint64_t until_ms);
/* Dispatches the call again, without a backoff. */
void routes_retry_at_once(const struct call *call);

/* Returns NULL if out of memory. */
struct forwarder *routes_forwarder_new(struct routes *routes);
/* Accepts NULL. */
void routes_forwarder_free(struct forwarder *forwarder);
/* Starts serving requests forwarded by other nodes, through this server, and announces that. */
void routes_forwarder_serve(struct forwarder *forwarder, struct http_server *server);

#endif
