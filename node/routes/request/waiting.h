/* node/routes/request/waiting.h -- A request's wait for the core's reply. Event loop only.
 *
 * The wait holds the request and a copy of the handler's state, in one allocation, which it frees
 * itself. The handler's callback runs once, perhaps before the node's function returns, and must
 * reply or hand the request on. It does not run if the server closes first, since `struct routes`
 * may be gone by then. Its `call` has no path and no method.
 *
 * `state` may be NULL if `bytes` is 0. Each function replies 503 if out of memory. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_WAITING_H
#define CAIRN_NODE_ROUTES_REQUEST_WAITING_H

#include "node/routes/request/call.h"

struct photos_result;

typedef void routes_answer_fn(const struct call *call, void *state,
                              const struct query_reply *reply);
typedef void routes_defined_fn(const struct call *call, void *state, const struct effect *defined);
typedef void routes_results_fn(const struct call *call, void *state, const struct result *results,
                               uint32_t count);

/* These call node_query() and node_player_command(), and wait. */
void routes_query(const struct call *call, const struct query *query, routes_answer_fn *fn,
                  const void *state, size_t bytes);
void routes_command_player(const struct call *call, const struct player_command *command,
                           routes_answer_fn *fn, const void *state, size_t bytes);

/* For the node's other requests: these return the context for the routes_on_*() of the same kind,
 * or NULL once they have replied. */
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

/* Dispatches the request again after a delay. */
void routes_postpone(const struct call *call, uint64_t delay_us);

/* The waits for the photo store (node/photos/photos.h): a put or a get, and a refresh. */
typedef void routes_photo_fn(const struct call *call, void *state,
                             const struct photos_result *result);
struct waiting *routes_await_photo(const struct call *call, routes_photo_fn *fn, const void *state,
                                   size_t bytes);
void routes_on_photo(void *context, const struct photos_result *result);
void routes_refresh_photos(const struct call *call, routes_turn_fn *fn);

#endif
