/* node/peers/rpc_http.h -- Requests that other nodes answer, as the texts that rpc.h
 * carries: the HTTP/1.1 request that came, and the answer that is given.
 *
 * A request is judged where it came in: who may send it, which pages may read the answer, how much
 * it may hold. So no origin goes along, and no token but a player's own, which says whose page he
 * may see; and the other node's answer has no headers about them. */
#ifndef CAIRN_NODE_PEERS_RPC_HTTP_H
#define CAIRN_NODE_PEERS_RPC_HTTP_H

#include <stdbool.h>
#include <stddef.h>

struct http_request;

/* The head of the request as another node is to get it, for free(); its body goes behind it as it
 * is. `sees_all`: who asks may see what is frozen, which a header tells that no client's is passed
 * on as. NULL: no memory. */
#define RPC_SEES_ALL   "Cairn-Sees-All"
#define RPC_SECOND_HOP "Cairn-Second-Hop" /* the request had come from another node */
char *rpc_write_head(const struct http_request *request, bool sees_all, size_t *ret_bytes);

/* Answers the request with the text of another node's answer. False: it is no answer, and the
 * request is the caller's still. */
bool rpc_reply(struct http_request *request, const char *answer, size_t bytes);

#endif
