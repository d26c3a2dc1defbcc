/* node/routes/request/forward_internal.h -- The state that forward.c and forwarder.c share. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_FORWARD_INTERNAL_H
#define CAIRN_NODE_ROUTES_REQUEST_FORWARD_INTERNAL_H

#include <stdint.h>
#include <sys/queue.h>

#include "node/routes/request/forward.h"

TAILQ_HEAD(in_flight, forwarded_request);

struct forwarder {
    struct routes *routes;
    struct http_server *server; /* handles forwarded requests; NULL until set */
    struct rpc *rpc;
    struct held_responses *held;
    struct loop_event *tick, *work;
    uint32_t ticks;
    uint64_t round; /* the highest that a confirmation has yet to request from the core, or 0 */
    struct in_flight retries;
    const struct http_request *again; /* the request being retried */
    uint64_t lost_by;                 /* the node that the retry should avoid */
    uint64_t retry_until_ms;          /* of the request being retried */
    uint32_t declined;                /* likewise */
    struct confirmation confirmation; /* likewise */
    bool token_accepted;              /* likewise */
};

static inline uint64_t forwarder_now_ms(const struct routes *routes)
{
    return node_monotonic_us(routes->node) / 1000;
}

/* Dispatches a request from the start, as the leader may have changed, even to this node. Returns
 * false if none is due. */
bool forwarder_retry_next(struct forwarder *forwarder);

#endif
