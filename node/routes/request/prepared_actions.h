/* node/routes/request/prepared_actions.h -- The HTTP worker threads' part of a request with
 * actions: decoding the body and verifying a player token before the handler runs, and encoding the
 * results afterwards.
 *
 * A worker knows nothing of the cluster's state and decides nothing, so it has no copy that could
 * go stale. The handler makes the same checks in the same order as without workers, and uses what
 * was prepared only if it fits the hunt. Any other request, and so every invalid one, is decoded by
 * the handler. Workers share only the tokens, the player keys, the members' origins for CORS and
 * the accounts of the limits per client. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_PREPARED_ACTIONS_H
#define CAIRN_NODE_ROUTES_REQUEST_PREPARED_ACTIONS_H

#include "node/routes/request/wire.h"

/* The largest body, also after decompression, that a worker decodes. Parsing a larger one would
 * delay the worker's other connections. */
#define PREPARED_BODY_BYTES_MAX ((size_t)256 << 10)

struct prepared_actions {
    struct http_prepared prepared;     /* first */
    struct wire_scratch *scratch;      /* the worker's */
    struct wire_decoded decoded;       /* its `hunt` is set also if the path names it */
    const struct route_method *method; /* the row that the request matches */
    uint64_t parse_us;
    bool has_token; /* the request has a player token that was issued for the hunt's name */
    struct player_token token;
    struct result results[]; /* one per action, followed by the actions and the treasures' names */
};

/* On a worker. `call` has its method. Returns NULL if the request cannot be prepared. */
struct http_prepared *prepared_actions_new(const struct call *call, struct wire_scratch *scratch,
                                           bool names_hunt);

/* The rest is for the handler. */

/* Returns what was prepared for the request, or NULL. */
struct prepared_actions *prepared_actions_of(const struct http_request *request);
/* Assigns the actions to this hunt. Returns false if they are not valid on its plane. */
bool prepared_actions_assign(struct prepared_actions *prepared, uint16_t hunt, enum plane plane);
/* Replies like routes_wire_reply(), with one result per action. */
void prepared_actions_reply(struct prepared_actions *prepared, struct http_request *request,
                            const struct result *results);

#endif
