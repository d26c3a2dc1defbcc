#include "node/routes/request/waiting.h"

#include <stdlib.h>
#include <string.h>

#include "node/base/loop.h"
#include "node/photos/photos.h"
#include "node/routes/request/reply.h"

struct waiting {
    struct call call; /* its request becomes NULL if the server closes */
    union waiting_fn {
        routes_answer_fn *answer;
        routes_defined_fn *defined;
        routes_results_fn *results;
        routes_turn_fn *turn;
        routes_photo_fn *photo;
    } fn;
    struct loop_event *timer; /* only for a turn or a delay */
    max_align_t state[];
};

/* Called when the server closes. The node may still call back, but a timer never fires again. */
static void on_released(void *context)
{
    struct waiting *waiting = context;
    waiting->call.request = NULL;
    if (waiting->timer == NULL)
        return;
    loop_event_free(waiting->timer);
    free(waiting);
}

static struct waiting *hold(const struct call *call, union waiting_fn fn, const void *state,
                            size_t bytes)
{
    struct waiting *waiting = malloc(sizeof *waiting + bytes);
    if (waiting == NULL) {
        routes_refuse_memory(call->request);
        return NULL;
    }
    *waiting =
        (struct waiting){.call = {.routes = call->routes, .request = call->request}, .fn = fn};
    if (bytes > 0)
        memcpy(waiting->state, state, bytes);
    http_request_hold(call->request, waiting, on_released);
    return waiting;
}

/* Gives the request back to the handler. Returns false if the server has closed. */
static bool resume(const struct waiting *waiting)
{
    if (waiting->call.request != NULL)
        http_request_detach(waiting->call.request);
    return waiting->call.request != NULL;
}

struct waiting *routes_await_answer(const struct call *call, routes_answer_fn *fn,
                                    const void *state, size_t bytes)
{
    return hold(call, (union waiting_fn){.answer = fn}, state, bytes);
}

void routes_on_answer(void *context, const struct query_reply *reply)
{
    struct waiting *waiting = context;
    if (resume(waiting))
        waiting->fn.answer(&waiting->call, waiting->state, reply);
    free(waiting);
}

void routes_query(const struct call *call, const struct query *query, routes_answer_fn *fn,
                  const void *state, size_t bytes)
{
    struct waiting *waiting = routes_await_answer(call, fn, state, bytes);
    if (waiting != NULL)
        node_query(call->routes->node, query, routes_on_answer, waiting);
}

void routes_command_player(const struct call *call, const struct player_command *command,
                           routes_answer_fn *fn, const void *state, size_t bytes)
{
    struct waiting *waiting = routes_await_answer(call, fn, state, bytes);
    if (waiting != NULL)
        node_player_command(call->routes->node, command, routes_on_answer, waiting);
}

struct waiting *routes_await_defined(const struct call *call, routes_defined_fn *fn,
                                     const void *state, size_t bytes)
{
    return hold(call, (union waiting_fn){.defined = fn}, state, bytes);
}

void routes_on_defined(void *context, const struct effect *defined)
{
    struct waiting *waiting = context;
    if (resume(waiting))
        waiting->fn.defined(&waiting->call, waiting->state, defined);
    free(waiting);
}

struct waiting *routes_await_results(const struct call *call, routes_results_fn *fn,
                                     const void *state, size_t bytes)
{
    return hold(call, (union waiting_fn){.results = fn}, state, bytes);
}

void routes_on_results(void *context, const struct result *results, uint32_t count)
{
    struct waiting *waiting = context;
    if (resume(waiting))
        waiting->fn.results(&waiting->call, waiting->state, results, count);
    free(waiting);
}

static void on_turn(void *context)
{
    struct waiting *waiting = context;
    if (resume(waiting))
        waiting->fn.turn(&waiting->call, waiting->state);
    loop_event_free(waiting->timer);
    free(waiting);
}

static void await_timer(const struct call *call, uint64_t delay_us, routes_turn_fn *fn,
                        const void *state, size_t bytes)
{
    struct waiting *waiting = hold(call, (union waiting_fn){.turn = fn}, state, bytes);
    if (waiting == NULL)
        return;
    waiting->timer = loop_timer_new(node_base(call->routes->node), LOOP_REQUESTS, on_turn, waiting);
    if (waiting->timer == NULL) {
        routes_refuse_memory(call->request);
        free(waiting);
    } else if (delay_us == 0) {
        loop_timer_now(waiting->timer);
    } else {
        loop_timer_after(waiting->timer, delay_us);
    }
}

void routes_await_turn(const struct call *call, routes_turn_fn *fn, const void *state, size_t bytes)
{
    await_timer(call, 0, fn, state, bytes);
}

static void dispatch_again(const struct call *call, void *state)
{
    (void)state;
    http_request_handle_again(call->request);
}

void routes_postpone(const struct call *call, uint64_t delay_us)
{
    await_timer(call, delay_us, dispatch_again, NULL, 0);
}

struct waiting *routes_await_photo(const struct call *call, routes_photo_fn *fn, const void *state,
                                   size_t bytes)
{
    return hold(call, (union waiting_fn){.photo = fn}, state, bytes);
}

void routes_on_photo(void *context, const struct photos_result *result)
{
    struct waiting *waiting = context;
    if (resume(waiting))
        waiting->fn.photo(&waiting->call, waiting->state, result);
    free(waiting);
}

void routes_refresh_photos(const struct call *call, routes_turn_fn *fn)
{
    struct waiting *waiting = hold(call, (union waiting_fn){.turn = fn}, NULL, 0);
    if (waiting != NULL)
        photos_refresh(call->routes->photos, on_turn, waiting);
}
