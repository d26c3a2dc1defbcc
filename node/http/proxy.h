/* node/http/proxy.h -- A reverse proxy that forwards requests to another node over HTTP. It is used
 * only at cluster level 1, whose nodes may lack RPC (peers/rpc_http.h).
 *
 * A forwarded request carries "Cairn-Forwarded" and is never forwarded again: a node that would
 * have to returns 503, and the client retries. Each target has a small connection pool and a
 * bounded queue; overflow gets 503.
 *
 * Event-loop thread only. */
#ifndef CAIRN_NODE_HTTP_PROXY_H
#define CAIRN_NODE_HTTP_PROXY_H

#include <stdbool.h>
#include <stdint.h>

#define PROXY_IDLE_MS 60000

struct event_base;
struct http_amendment;
struct http_request;
struct proxy;

struct proxy *proxy_new(struct event_base *base); /* NULL: out of memory */
/* Pending requests are released by their server. Accepts NULL. */
void proxy_free(struct proxy *proxy);

/* Forwards the request to `address` ("127.0.0.1:7802") and relays the response. */
void proxy_forward(struct proxy *proxy, struct http_request *request,
                   const struct http_amendment *amendment, const char *address);

/* Closes the connections to addresses that were not used for PROXY_IDLE_MS, such as those of
 * removed members, and forgets them. To be called regularly, with a monotonic time. */
void proxy_tick(struct proxy *proxy, uint64_t now_ms);

/* Returns true if another node forwarded the request. */
bool proxy_was_forwarded(const struct http_request *request);

#endif
