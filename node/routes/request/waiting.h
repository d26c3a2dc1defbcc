/* node/routes/request/waiting.h -- A request's wait for the core's reply. Event loop only.
 *
 *   struct waiting *waiting = routes_await_answer(call, page_read, &read, sizeof read);
 *   if (waiting != NULL)
 *       node_query(node, &query, routes_on_answer, waiting);
 *
 * The wait holds the request and a copy of the handler's state, in one allocation, which it frees
 * itself. The handler's callback runs once, perhaps before the node's function returns, and must
 * reply or hand the request on. It does not run if the server closes first, since `struct routes`
 * may be gone by then. Its `call` has no path and no method. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_WAITING_H
#define CAIRN_NODE_ROUTES_REQUEST_WAITING_H

#include "node/routes/request/call.h"

struct waiting;

typedef void routes_answer_fn(const struct call *call, void *state,
                              const struct query_reply *reply);
typedef void routes_defined_fn(const struct call *call, void *state, const struct effect *defined);
typedef void routes_results_fn(const struct call *call, void *state, const struct result *results,
                               uint32_t count);

/* These return the context for the node's callback of the same kind, below. They reply 503 and
 * return NULL if out of memory. `state` may be NULL if `bytes` is 0. */
struct waiting *routes_await_answer(const struct call *call, routes_answer_fn *fn,
                                    const void *state, size_t bytes);
struct waiting *routes_await_defined(const struct call *call, routes_defined_fn *fn,
                                     const void *state, size_t bytes);
struct waiting *routes_await_results(const struct call *call, routes_results_fn *fn,
                                     const void *state, size_t bytes);
node_answer_fn routes_on_answer;
node_defined_fn routes_on_defined;
node_results_fn routes_on_results;

/* Likewise waits for the next turn of the event loop: a callback of the node must not submit
 * another request itself. */
typedef void routes_turn_fn(const struct call *call, void *state);
void routes_await_turn(const struct call *call, routes_turn_fn *fn, const void *state,
                       size_t bytes);

#endif
