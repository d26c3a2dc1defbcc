/* node/routes/request/reading.h -- Parsing of large bodies on a worker thread, so that they do not
 * block the event loop. The same thread reads the chunks of backups. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_READING_H
#define CAIRN_NODE_ROUTES_REQUEST_READING_H

#include <sys/queue.h>

#include "node/routes/request/body_reader.h"
#include "node/routes/request/call.h"

/* A body larger than this, compressed or not, is parsed on a worker thread: parsing it takes as
 * long as judging hundreds of claims. */
#define ROUTES_LARGE_BYTES ((size_t)32 << 10)

/* A request whose body is parsed on the worker thread. Embed it as the first member of the
 * handler's own state. The request's body and headers stay valid until it is answered. */
struct reading {
    /* Parses the body, on the worker thread. */
    void (*read)(struct reading *reading);
    /* Replies or waits for the core (waiting.h), on the event loop. An organiser token is verified
     * again first. */
    void (*finish)(const struct call *call, struct reading *reading);
    /* Frees everything, on the worker thread, because that can take as long as parsing. */
    void (*free)(struct reading *reading);
    /* Private. */
    const struct routes *routes;
    struct http_request *request;
    struct confirmation confirmation;
    struct body_job job;
    /* For hunt_queue.h. */
    struct hunt_queue *queue;
    struct name hunt;
    TAILQ_ENTRY(reading) entry;
};

/* Queues `reading`, which is heap-allocated and has its callbacks set. Frees it instead if the
 * queue is full (503), or if the request has to wait for its client's share. */
void routes_read_large(const struct call *call, struct reading *reading);

/* For a queue: prepares `reading->job`, whose `done` must call routes_reading_finish(). */
void routes_reading_init(struct reading *reading, const struct call *call,
                         void (*done)(void *reading));
void routes_reading_finish(struct reading *reading);

#endif
