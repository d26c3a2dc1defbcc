/* node/http/http_workers.h -- Internals of the HTTP server's worker threads.
 *
 * The server that the program started is the "front". It accepts sockets and runs the handler. Each
 * worker has an event loop and a server of its own, without a listener, for its connections:
 *
 *    front                                  worker
 *    accept ------------- socket ---------> admit, TLS, read, parse, head and prepare callbacks
 *    handler, in turns <- request ---------
 *    http_reply --------- response -------> serialise, write
 *
 * All three travel in batches (base/mailbox.h). A connection has one request in flight, which
 * bounds the queues. While a request is "away", the front owns it with its head and body; the
 * worker may close the socket, but does not free the connection.
 *
 *    http_workers.c  starts and stops the threads
 *    http_sockets.c  distributes accepted sockets
 *    http_handoff.c  passes requests and responses */
#ifndef CAIRN_NODE_HTTP_HTTP_WORKERS_H
#define CAIRN_NODE_HTTP_HTTP_WORKERS_H

#include <stdatomic.h>

#include "node/base/mailbox.h"
#include "node/base/worker.h"
#include "node/http/http_connection.h"
#include "node/http/http_stream.h"

/* The front stops calling the handler while copied responses of this size wait for the workers,
 * since the buffer budget sees them only afterwards. */
#define HTTP_COPIED_BYTES_MAX ((size_t)8 << 20)
/* From this size on, it copies no further response either. */
#define HTTP_COPIED_BYTES_LIMIT (2 * HTTP_COPIED_BYTES_MAX)

/* A message without content, of which each worker has one per purpose. */
struct http_notice {
    struct mail mail; /* first */
    struct http_worker *worker;
};

struct http_worker {
    struct http_workers *all;
    unsigned index;
    struct worker thread;
    struct event_base *base;
    struct http_server *server;
    struct mailbox *mailbox;
    struct mail_sender *to_front;   /* used by the worker */
    struct mail_sender *from_front; /* used by the front */

    struct mail_list sockets; /* received and not yet admitted */
    struct loop_event *admit;
    atomic_size_t arriving; /* sockets that were sent here and are not yet admitted */

    struct http_notice stop, quit, enforce;
    atomic_bool enforce_posted;
    struct loop_event *report; /* a timer that updates the next two, after the stop */
    atomic_size_t busy;        /* http_server_busy; 1 until it is known */
    atomic_bool unread;        /* requests from before the stop may not have reached the front */
};

struct http_workers {
    struct http_server *front;
    struct mailbox *mailbox;    /* the front's */
    struct loop_event *serve;   /* runs the handler for the requests in front->slots */
    atomic_size_t copied_bytes; /* of responses on their way to a worker */
    atomic_size_t arriving;     /* accepted sockets that no worker has admitted yet */
    bool joined;                /* the threads have ended, and the front owns everything */
    unsigned next_at_limit; /* the worker that gets the next socket if connections have run out */
    struct http_counters total;
    unsigned count;
    struct http_worker list[];
};

/* http_workers.c, for the front. */
/* Starts settings.threads workers. On failure, call http_workers_close. */
MUST_USE enum status http_workers_start(struct http_server *front);
/* Makes each worker call http_server_stop. Call it once. */
void http_workers_stop(struct http_workers *workers);
/* Joins the threads, and closes their connections on the calling thread. Accepts NULL. */
void http_workers_close(struct http_workers *workers);
size_t http_workers_busy(const struct http_workers *workers);
/* Returns the sum of the front's and the workers' counters, valid until the next call. */
const struct http_counters *http_workers_counters(struct http_workers *workers);
/* For a worker: makes all others call http_limits_enforce_here. */
void http_workers_enforce(const struct http_worker *sender);

/* http_sockets.c */
/* Returns false if the front must not accept another socket yet. */
bool http_sockets_have_room(const struct http_workers *workers);
/* Passes a socket from the front to a worker. */
void http_sockets_distribute(struct http_workers *workers, int fd,
                             const struct ip_address *address);
/* The callback of a worker's `admit` event. */
void http_sockets_admit(void *context);

/* http_handoff.c */
/* The handler of a worker's server: sends the request to the front. */
http_handler http_handoff_request;
/* The callback of the front's `serve` event. */
void http_handoff_serve(void *context);
/* The front's part of http_reply, http_reply_prepared, http_reply_stream and
 * http_request_read_body, for a request that is away. */
void http_handoff_read_body(struct http_request *request);
void http_handoff_reply(struct http_request *request, const struct http_answer *answer);
void http_handoff_reply_prepared(struct http_request *request);
void http_handoff_reply_stream(struct http_request *request, const struct http_answer *answer,
                               http_stream_fn *detached, void *context);

#endif
