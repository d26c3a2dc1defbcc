/* Large bodies are read on a thread of their own: what one takes, everybody else would wait for. */
#include "cluster/base/check.h"
#include "node/routes/routes.h"
#include "node/routes/reply.h"
#include "node/turn/metrics.h"

/* So many large bodies may wait. */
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

static void done(void *context)
{
    struct reading *reading = context;
    struct http_path path;
    http_request_take_back(reading->request);
    const struct call call = {
        .routes = reading->routes, .request = reading->request, .path = &path};
    /* It could be split before. */
    const enum status status = http_path_segments(&path, http_request_path(reading->request));
    CHECK(status == STATUS_OK);
    reading->take(&call, reading);
}

/* The server is closed. */
static void let_go(void *state)
{
    struct reading *reading = state;
    body_reader_call_off(reading->routes->body_reader, &reading->job);
}

void routes_read_large(const struct call *call, struct reading *reading)
{
    struct body_reader *reader = call->routes->body_reader;
    if (body_reader_waiting(reader) >= WAITING_MAX) {
        node_metrics(call->routes->node)->requests_shed++;
        routes_refuse(call->request, 503, "overloaded", NULL, "too many large bodies wait");
        reading->free(reading);
        return;
    }
    reading->routes = call->routes;
    reading->request = call->request;
    reading->job = (struct body_job){.work = work, .done = done, .drop = drop, .context = reading};
    http_request_hold(call->request, reading, let_go);
    body_reader_run(reader, &reading->job);
}

unsigned routes_bodies_waiting(const struct routes *routes)
{
    return body_reader_waiting(routes->body_reader);
}
