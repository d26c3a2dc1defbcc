/* node/peers/rpc_http.h -- HTTP forwarding over RPC: an HTTP/1.1 request and its response as
 * payloads of rpc.h.
 *
 * The node that received the request checks authorisation, CORS and size limits. So the origin is
 * not forwarded, nor is any token except a player's or an organiser's, which the other node
 * verifies. The response has no headers about these checks. */
#ifndef CAIRN_NODE_PEERS_RPC_HTTP_H
#define CAIRN_NODE_PEERS_RPC_HTTP_H

#include <stdbool.h>
#include <stddef.h>

struct http_amendment;
struct http_request;

/* Returns the head of the forwarded request, which the caller frees, or NULL if out of memory. The
 * body follows unchanged. `sees_all` marks a trusted client (routes/auth.h); its header is never
 * copied from a client's request. */
#define RPC_SEES_ALL   "Cairn-Sees-All"
#define RPC_SECOND_HOP "Cairn-Second-Hop" /* marks a request that is forwarded again */
char *rpc_write_head(const struct http_request *request, const struct http_amendment *amendment,
                     bool sees_all, size_t *ret_bytes);

/* Replies with another node's response. Returns false if that is malformed; the caller then still
 * owns the request. */
bool rpc_reply(struct http_request *request, const struct http_amendment *amendment,
               const char *answer, size_t bytes);

#endif
