/* node/routes/dispatch.h -- The HTTP server's callbacks, which match a request to its row of the
 * route table and apply it. The context of each is the `struct routes`. */
#ifndef CAIRN_NODE_ROUTES_DISPATCH_H
#define CAIRN_NODE_ROUTES_DISPATCH_H

#include "node/http/http.h"

struct call;

/* Runs the handler if the call's row admits the request. Event loop only. */
void routes_dispatch(const struct call *call);

/* Finds the request's row, and dispatches it. Event loop only. */
http_handler routes_handle;
/* Sets a request's limits, and rejects a large body unread. It uses only the head, the route table
 * and the tokens, so it runs on any thread. */
http_head_fn routes_screen_head;
/* Prepares a request with actions (prepared_actions.h). Likewise. */
http_prepare_fn routes_prepare;

#endif
