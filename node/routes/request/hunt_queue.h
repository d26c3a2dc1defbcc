/* node/routes/request/hunt_queue.h -- A queue and a low-priority thread for work that organisers
 * ask for.
 *
 * None of it runs on the thread that parses large claims. A queue runs one job at a time, which
 * bounds its memory. Hunts take turns, so a job waits for at most one job of each other hunt.
 *
 * A node has two. One imports, and saves and opens hunts. That can take seconds, and must not delay
 * the other, which parses hunt files, judges previews and wrong answers, and hashes pictures: work
 * of bounded size. Event loop only, except for `stopping`. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_HUNT_QUEUE_H
#define CAIRN_NODE_ROUTES_REQUEST_HUNT_QUEUE_H

#include <sys/queue.h>

#include "node/routes/request/reading.h"

struct hunt_queue_limits {
    const char *jobs; /* what a refusal calls them */
    /* Jobs that wait or run. */
    unsigned node_max, hunt_max;
};

#define IMPORTS_MAX      8
#define IMPORTS_HUNT_MAX 2
/* An editor has a dry run, a preview and an upload in progress, and a hunt may have several. */
#define DRAFTS_MAX      256
#define DRAFTS_HUNT_MAX 32

extern const struct hunt_queue_limits hunt_queue_imports, hunt_queue_drafts;

struct hunt_queue {
    const struct hunt_queue_limits *limits;
    struct body_reader *thread;
    atomic_bool stopping; /* a long job polls it, and ends early */
    TAILQ_HEAD(, reading) readings;
    struct reading *begun; /* the first of them, which the thread has; or NULL */
    unsigned count;
};

/* Returns NULL if out of memory, descriptors or threads. */
struct hunt_queue *hunt_queue_new(struct event_base *base, const struct hunt_queue_limits *limits);
/* Call after the HTTP server is closed. Accepts NULL. */
void hunt_queue_free(struct hunt_queue *queue);

/* Like routes_read_large(), but replies 503 at either limit instead of acquiring a share. */
void hunt_queue_add(struct hunt_queue *queue, const struct call *call, const struct name *hunt,
                    struct reading *reading);

/* Returns the number of large bodies and drafts that wait or are being parsed. */
unsigned routes_readings_waiting(const struct routes *routes);

/* Replies 503 to the jobs that have not begun, and to all later ones. */
void hunt_queue_stop(struct hunt_queue *queue);
/* Sends that reply. */
void hunt_queue_refuse_stopping(struct http_request *request);

#endif
