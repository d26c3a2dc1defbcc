#include "node/routes/request/reading.h"

#include "cluster/base/check.h"
#include "node/routes/request/admit.h"
#include "node/routes/request/auth.h"
#include "node/routes/request/caller.h"
#include "node/routes/request/forward.h"
#include "node/routes/request/reply.h"
#include "node/turn/metrics.h"

/* Maximum number of queued large bodies. */
#define WAITING_MAX 32

static void work(void *context)
{
    struct reading *reading = context;
    reading->read(reading);
}

static void drop(void *context)
{
    struct reading *reading = context;
    reading->free(reading);
}

void routes_reading_init(struct reading *reading, const struct call *call,
                         void (*done)(void *reading))
{
    reading->routes = call->routes;
    reading->request = call->request;
    reading->confirmation = routes_confirmation(call);
    reading->job = (struct body_job){.work = work, .done = done, .drop = drop, .context = reading};
}

void routes_reading_finish(struct reading *reading)
{
    struct http_path path;
    http_request_detach(reading->request);
    const struct call call = {.routes = reading->routes,
                              .request = reading->request,
                              .path = &path,
                              .confirmation = &reading->confirmation};
    /* The dispatcher has already parsed this path. */
    const enum status status = http_path_segments(&path, http_request_path(reading->request));
    CHECK(status == STATUS_OK);
    if (routes_organiser_lapsed(&call))
        routes_challenge_organiser(reading->request);
    else
        reading->finish(&call, reading);
}

static void done(void *context)
{
    struct reading *reading = context;
    shares_return(reading->request, SHARE_BODIES);
    routes_reading_finish(reading);
}

/* Called when the server closes. */
static void on_released(void *state)
{
    struct reading *reading = state;
    body_reader_cancel(reading->routes->body_reader, &reading->job);
}

void routes_read_large(const struct call *call, struct reading *reading)
{
    struct body_reader *reader = call->routes->body_reader;
    if (!routes_admit_share(call, &(struct share_need){.kind = SHARE_BODIES})) {
        reading->free(reading);
        return;
    }
    if (body_reader_waiting(reader) >= WAITING_MAX) {
        node_metrics(call->routes->node)->requests_shed++;
        routes_refuse(call->request, 503, "overloaded", NULL,
                      "too many large bodies are queued; retry shortly");
        reading->free(reading);
        return;
    }
    routes_reading_init(reading, call, done);
    http_request_hold(call->request, reading, on_released);
    body_reader_run(reader, &reading->job);
}
