#include "node/routes/request/hunt_queue.h"

#include <stdio.h>
#include <stdlib.h>

#include "cluster/base/check.h"
#include "node/routes/request/body_reader.h"
#include "node/routes/request/reply.h"

const struct hunt_queue_limits hunt_queue_imports = {"imports", IMPORTS_MAX, IMPORTS_HUNT_MAX};
const struct hunt_queue_limits hunt_queue_drafts = {"hunt files, previews and pictures", DRAFTS_MAX,
                                                    DRAFTS_HUNT_MAX};

static void dequeue(struct reading *reading)
{
    TAILQ_REMOVE(&reading->queue->readings, reading, entry);
    reading->queue->count--;
}

/* Moves the hunt's jobs behind all others, in their order. */
static void end_turn(struct hunt_queue *queue, const struct name *hunt)
{
    struct reading *reading = TAILQ_FIRST(&queue->readings);
    for (unsigned i = 0; i < queue->count; i++) {
        struct reading *next = TAILQ_NEXT(reading, entry);
        if (name_equal(&reading->hunt, hunt)) {
            TAILQ_REMOVE(&queue->readings, reading, entry);
            TAILQ_INSERT_TAIL(&queue->readings, reading, entry);
        }
        reading = next;
    }
}

static void begin_next(struct hunt_queue *queue)
{
    queue->begun = TAILQ_FIRST(&queue->readings);
    if (queue->begun != NULL)
        body_reader_run(queue->thread, &queue->begun->job);
}

static void done(void *context)
{
    struct reading *reading = context;
    struct hunt_queue *queue = reading->queue;
    dequeue(reading);
    end_turn(queue, &reading->hunt);
    begin_next(queue);
    routes_reading_finish(reading);
}

/* Called when the request is rejected while it waits, or the server closes. */
static void on_released(void *context)
{
    struct reading *reading = context;
    struct hunt_queue *queue = reading->queue;
    dequeue(reading);
    if (reading != queue->begun) {
        reading->free(reading);
        return;
    }
    queue->begun = NULL;
    queue->stopping = true;
    body_reader_cancel(queue->thread, &reading->job);
}

void hunt_queue_refuse_stopping(struct http_request *request)
{
    routes_refuse_in_restart(request, "unavailable", "this node is stopping; try another");
}

static bool admit(const struct hunt_queue *queue, struct http_request *request,
                  const struct name *hunt)
{
    if (queue->stopping) {
        hunt_queue_refuse_stopping(request);
        return false;
    }
    const struct reading *reading;
    unsigned own = 0;
    TAILQ_FOREACH(reading, &queue->readings, entry)
    {
        own += name_equal(&reading->hunt, hunt);
    }
    if (own < queue->limits->hunt_max && queue->count < queue->limits->node_max)
        return true;
    char detail[128];
    (void)snprintf(detail, sizeof detail, "too many %s are in progress %s; retry shortly",
                   queue->limits->jobs,
                   own < queue->limits->hunt_max ? "on this node" : "for this hunt");
    routes_refuse(request, 503, "overloaded", NULL, detail);
    return false;
}

void hunt_queue_add(struct hunt_queue *queue, const struct call *call, const struct name *hunt,
                    struct reading *reading)
{
    if (!admit(queue, call->request, hunt)) {
        reading->free(reading);
        return;
    }
    routes_reading_init(reading, call, done);
    reading->queue = queue;
    reading->hunt = *hunt;
    http_request_hold(call->request, reading, on_released);
    TAILQ_INSERT_TAIL(&queue->readings, reading, entry);
    if (queue->count++ == 0)
        begin_next(queue);
}

unsigned routes_readings_waiting(const struct routes *routes)
{
    return body_reader_waiting(routes->body_reader) + routes->drafts->count;
}

void hunt_queue_stop(struct hunt_queue *queue)
{
    queue->stopping = true;
    while (queue->count > 1)
        hunt_queue_refuse_stopping(TAILQ_NEXT(TAILQ_FIRST(&queue->readings), entry)->request);
}

struct hunt_queue *hunt_queue_new(struct event_base *base, const struct hunt_queue_limits *limits)
{
    struct hunt_queue *queue = calloc(1, sizeof *queue);
    if (queue == NULL)
        return NULL;
    queue->limits = limits;
    TAILQ_INIT(&queue->readings);
    queue->thread = body_reader_new(base);
    if (queue->thread != NULL)
        return queue;
    free(queue);
    return NULL;
}

void hunt_queue_free(struct hunt_queue *queue)
{
    if (queue == NULL)
        return;
    CHECK(queue->count == 0);
    body_reader_free(queue->thread);
    free(queue);
}
