/* node/http/http_connection.h -- Internals of the HTTP server.
 *
 *    http.c             the listening socket, the list of connections and their deadlines
 *    http_connection.c  one connection: states, output and closing
 *    http_input.c       parses input into requests, or rejects it
 *    http_limits.c      admits connections, and evicts them with the accounts of http_slots.c
 *    http_request.c     request accessors
 *    http_reply.c       writes responses, with the headers of http_cors.c
 *    http_stream.c      closes connections that were detached for a streaming response
 *    http_socket.c      reads from plain connections
 *    http_secure.c      I/O of TLS connections
 *    http_inside.c      socketless connections, for requests from other nodes
 *    http_workers.h     the worker threads */
#ifndef CAIRN_NODE_HTTP_HTTP_CONNECTION_H
#define CAIRN_NODE_HTTP_HTTP_CONNECTION_H

#include <pthread.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>
#include <sys/uio.h>

#include <event2/event.h>

#include "node/base/mailbox.h"
#include "node/http/http.h"
#include "node/http/http_chunks.h"
#include "node/http/http_head.h"
#include "node/http/http_received.h"
#include "node/http/http_slots.h"
#include "node/http/handshakes.h"

struct bufferevent;
struct http_copy;
struct http_stream;
struct http_worker;
struct http_workers;
struct stream_mail;

/* Time slice for requests, or one connection's pipeline, between urgent events (loop.h). */
#define HTTP_PORTION_US 1000

/* How long accepting waits for another thread to close or admit sockets. */
#define HTTP_ACCEPT_WAIT_US 1000

/* This much of each buffer does not count against the budget. */
#define HTTP_BUFFER_BYTES_FREE 4096

/* Kinds of timeout. LINGER: discarding input before a close (http.h). */
enum http_wait {
    HTTP_WAIT_NOTHING, /* the handler has it */
    HTTP_WAIT_REQUEST,
    HTTP_WAIT_IDLE,
    HTTP_WAIT_WRITE,
    HTTP_WAIT_LINGER,
    HTTP_WAIT_COUNT,
};

/*             +----------------------------------------------+
 *             v                                              |
 *    accept  HEAD -----------------------> HANDLING --> FLUSHING --> LINGERING --> CLOSED
 *             |  \--> BODY, CHUNKS ------>    |  (response partly        ^
 *             |                               |   unsent)                |
 *             ^------ response sent ----------+--- sent, to be closed ---+
 *
 * During a TLS handshake a connection is in HEAD, without a socket. A rejected request passes
 * briefly through HANDLING, and an upload before its body too. CLOSED can follow any state. A
 * connection that breaks while HANDLING is not freed until the reply. */
enum http_state {
    HTTP_HEAD_STATE,
    HTTP_BODY_STATE,
    HTTP_CHUNKS_STATE,
    HTTP_HANDLING_STATE,
    HTTP_FLUSHING_STATE,
    HTTP_LINGERING_STATE,
    HTTP_CLOSED_STATE,
};

struct http_request {
    struct http_connection *connection;
    struct http_terms terms;
    struct http_prepared *prepared; /* or NULL */
    bool awaits_body;
    bool omits_cors;
    uint64_t received_us; /* 0: not dispatched yet */
    uint64_t again_us;    /* when it was redispatched, or 0 */
    void *state;
    void (*release)(void *state);
    void *watcher;
    void (*ended)(void *watcher);
    struct http_head head; /* last, because it is large and mostly unused */
};

struct http_connection {
    struct http_seat seat;                /* first, for http_connection_of */
    TAILQ_ENTRY(http_connection) waiting; /* in a queue of deadlines, unless HTTP_WAIT_NOTHING */
    TAILQ_ENTRY(http_connection) all;
    struct http_server *server;  /* of the thread that has the socket */
    struct handshake *handshake; /* has the socket; or NULL */
    struct bufferevent *stream;  /* NULL once it broke */
    struct ssl_st *ssl;          /* shared with the stream; NULL without TLS */
    atomic_int fd;               /* the stream's; -1 once closed */
    struct event *readable;      /* plain connections only; a TLS stream reads by itself */

    enum http_state state;
    enum http_wait wait;
    uint64_t deadline_us;
    uint64_t acked_bytes; /* by the client, at the last write deadline */

    struct http_caller peer; /* the socket's */
    bool proxied;            /* the peer is a trusted proxy */
    bool screening;          /* in the head callback */
    bool begun;              /* part of the current request has arrived */
    bool reading;            /* as opposed to leaving input in the kernel */
    atomic_bool ended;       /* the client has sent EOF */
    bool closing;            /* after this response */
    bool endless;            /* a streaming response, which takes the socket */
    bool queues;             /* the stream may have bytes to send */
    bool running;            /* in http_connection_run, which frees it if CLOSED */
    bool evicted;            /* for its buffers */
    bool misplaced;          /* plain HTTP on a TLS port: gets a 400 */
    uint32_t served;         /* requests */
    uint64_t arrived_us;     /* when input was last read */
    uint64_t upload_us;      /* when the head of an upload was parsed; 0: there is none */
    uint64_t dropped_bytes;  /* input discarded while LINGERING */

    /* For the handler's thread (http_workers.h), which also reads the atomic members above. */
    struct http_server *front;
    struct http_worker *worker; /* or NULL */
    bool secure;                /* it was opened with TLS */
    bool away;
    struct mail mail;
    struct http_seat turn;  /* in the front's queue */
    struct http_copy *copy; /* the response on its way back */
    struct stream_mail *stream_mail;

    struct http_request request;
    struct http_scan scan;
    struct http_chunks chunks;

    struct http_received received;
    size_t copied_bytes; /* memory held by unsent output, without shared bodies */

    const struct http_shared *shared; /* the current response's shared body, or NULL */
    struct http_shared lent;          /* the shared body at the end of unsent output; or all zero */

    http_inside_fn *inside; /* receives an internal request's response; otherwise NULL */
    void *inside_context;

    /* Head and body of the current request. A small buffer is reused between requests. */
    char *message;
    size_t message_capacity;
    size_t head_bytes;
    size_t body_bytes;
};

TAILQ_HEAD(http_connections, http_connection);

static inline struct http_connection *http_connection_of(struct http_seat *seat)
{
    return (struct http_connection *)seat;
}

/* Connections with the same kind of timeout, in order of expiry. */
struct http_waits {
    struct http_connections list;
    uint64_t after_us;
};

struct http_server {
    struct http_settings settings;
    struct event_base *base;
    http_handler *handle;
    void *context;
    struct http_server *front;    /* the server that the program started; may be this one */
    struct http_workers *workers; /* of a front, or NULL */
    struct http_worker *worker;   /* whose server this is, or NULL */

    /* Set on the front only, and shared by all threads. The callbacks may be NULL. */
    http_origins_fn *shares;
    void *shares_context;
    http_head_fn *screen;
    void *screen_context;
    http_prepare_fn *prepare;
    void *prepare_context;
    atomic_bool draining;
    pthread_mutex_t evicting; /* held while a worker evicts for buffers; taken before `mutex` */
    pthread_mutex_t mutex;    /* guards the certificate and the warnings */
    struct certificate certificate;
    struct log_limit connections_warning, reserve_warning, buffers_warning;
    struct http_usage usage;

    int fd; /* listening; -1 after the stop */
    struct event *accepting;
    struct event *accept_pause; /* a timer, while out of descriptors */
    struct event *timer;
    uint64_t timer_due_us; /* UINT64_MAX: not set */
    struct event *resume;
    struct event *recount; /* a timer, while shared bodies are unsent */
    bool stopping;
    struct handshakes *handshakes; /* NULL: plain HTTP, or the workers have them */
    char address[HTTP_ADDRESS_BYTES];

    struct http_connections connections;
    struct http_waits waits[HTTP_WAIT_COUNT];
    uint64_t now_us; /* updated on each entry from the event loop or a reply */
    bool reads;      /* now_us is already set for this loop iteration's socket reads */
    int64_t date_s;
    char date[40]; /* "Sun, 06 Nov 1994 08:49:37 GMT" of date_s */
    struct http_counters counters;

    bool enforcing; /* in http_limits_enforce */
    struct http_slots slots;
};

/* http.c */
/* Returns a worker's server, without a listener, or NULL if out of memory or descriptors. */
struct http_server *http_server_new_worker(struct http_server *front, struct http_worker *worker,
                                           struct event_base *base);
void http_server_update_time(struct http_server *server); /* updates now_us */
/* Starts the timeout `wait` for the connection. */
void http_server_await(struct http_connection *connection, enum http_wait wait);
/* Schedules http_connection_run on the event loop. */
void http_server_resume(struct http_connection *connection);
const char *http_server_date(struct http_server *server);

/* http_limits.c */
struct http_newcomer {
    int fd;
    struct ip_address address;
    bool may_evict_active; /* a connection that is being handled, or was used within grace_ms */
    bool may_enter_reserve;
};
enum http_admission {
    HTTP_ADMITTED, /* or closed, if out of memory */
    HTTP_NO_VICTIM,
    HTTP_VICTIM_ACTIVE, /* there is one, but `may_evict_active` is not set */
};
/* Takes over a socket that was just accepted. At the limit, closes another connection. Unless it
 * returns HTTP_ADMITTED, which it does if both flags are set, the socket is left alone.
 * Only HTTP_VICTIM_ACTIVE sets `ret_used_us`: the victim's last use, or UINT64_MAX if it is being
 * handled, or privileged among others that are not. */
enum http_admission http_server_admit(struct http_server *server,
                                      const struct http_newcomer *newcomer, uint64_t *ret_used_us);
/* Returns true while too many evicted TLS handshakes are still open to admit another socket. */
bool http_limits_are_closing(const struct http_server *server);
/* Returns true once enough sockets have entered the reserve since `connections_refused` was
 * `refused_before`. Each must get a few loop iterations before newer ones push it out. */
bool http_limits_reserve_turns_over(const struct http_server *server, uint64_t refused_before);
/* Returns true if there is buffer memory to spare for the prepare callback. */
bool http_limits_allow_preparing(const struct http_server *server);
/* Arms the server's `recount` event, whose callback counts shared bodies that have lost their
 * owner. */
void http_limits_recount_later(const struct http_server *server);
void http_limits_recount(evutil_socket_t fd, short what, void *context);
/* Updates the accounts after a change of the connection's buffers or state. */
void http_limits_count(struct http_connection *connection);
/* Returns true if the complete request of a running connection may go to the handler. Otherwise it
 * has been rejected. */
bool http_limits_admit_body(struct http_connection *connection);
/* The same for the head of an upload. */
bool http_limits_admit_upload(struct http_connection *connection);
/* Evicts connections while the buffers exceed the budget. May free any connection that is neither
 * running nor being handled, including the caller's. If the next victim belongs to another worker,
 * that one continues. */
void http_limits_enforce(struct http_server *server);
/* The same, without involving other workers. Returns the number of evictions. */
size_t http_limits_enforce_here(struct http_server *server);

enum http_step {
    HTTP_STEP_WAIT, /* for input, the handler, or the client to read */
    HTTP_STEP_MORE,
};

/* http_connection.c */
/* Returns a connection without a socket, or NULL if out of memory. */
struct http_connection *http_connection_new(struct http_server *server);
/* Gives it the socket, and waits for a request. Frees both if out of memory. */
void http_connection_open(struct http_connection *connection, const struct http_arrival *arrival);
/* Frees the connection in any state, and releases a pending request. */
void http_connection_free(struct http_connection *connection);
/* Processes buffered input, and frees the connection if that ends it. With input, call it only in
 * the client's turn (http_server_resume). */
void http_connection_run(struct http_connection *connection);
/* Schedules the processing of new input. May free the connection. */
void http_connection_on_input(struct http_connection *connection);
/* Handle EOF and a broken connection. Either may free it. */
void http_connection_end(struct http_connection *connection);
void http_connection_break(struct http_connection *connection);
/* Closes it without a response. Frees it unless it is running or the handler has its request. */
void http_connection_close(struct http_connection *connection);
/* Ends the request of a connection that has broken, without a reply. Frees it unless it is running.
 */
void http_connection_reap_broken(struct http_connection *connection);
/* Handles a timeout. May free the connection. */
void http_connection_expire(struct http_connection *connection);
/* Returns true if no request has begun, so that a stop may close it. */
bool http_connection_is_idle(const struct http_connection *connection);
/* Returns true if a request has arrived in part, or has not been parsed yet. */
bool http_connection_is_receiving(const struct http_connection *connection);
/* Decides, and returns, whether the connection closes after the current response. */
bool http_connection_will_close(struct http_connection *connection);
/* Sends the response and moves on to the next request. May free the connection. */
void http_connection_answer(struct http_connection *connection, const struct iovec *parts,
                            size_t parts_count);
/* Returns the unsent bytes of earlier responses. */
size_t http_connection_unsent(const struct http_connection *connection);
/* Detaches the socket, after copying unsent output to the front of ret_stream->first. Ends the
 * current request. May free the connection. */
void http_connection_detach(struct http_connection *connection, struct http_stream *ret_stream);
void http_connection_move(struct http_connection *connection, enum http_state next);
/* Closes the connection without a response. A request that the handler holds outlives it. */
void http_connection_abandon(struct http_connection *connection);
/* Sends at most two parts. Returns false if the connection broke. */
bool http_connection_send(struct http_connection *connection, const struct iovec *parts,
                          size_t parts_count);

/* http_request.c: the end of a request, on the handler's thread. */
/* Calls its `release` and `ended` functions, if it still has them. */
void http_request_release(struct http_request *request);
/* Records the handler's latency, up to the front's now_us. */
void http_request_count_answer(const struct http_request *request);

/* http_input.c: one step in the state of that name. */
enum http_step http_input_head(struct http_connection *connection);
enum http_step http_input_body(struct http_connection *connection);
enum http_step http_input_chunks(struct http_connection *connection);
/* Goes on with an upload that the handler has accepted. May free the connection, unless it is
 * running. */
void http_input_read_upload(struct http_connection *connection);
/* Discards all unconsumed input. */
void http_input_discard(struct http_connection *connection);
/* Discards a bounded amount of input after the last response. */
enum http_step http_input_drop(struct http_connection *connection);
/* Sends an error response and then closes, since further input is untrustworthy or too large. May
 * free the connection, unless it is running. */
enum http_step http_input_refuse(struct http_connection *connection,
                                 const struct http_fault *fault);
/* Prepares the connection for a response to a request that is not read to its end. */
void http_input_give_up(struct http_connection *connection);
/* http_inside.c: passes the response to the request's callback. */
void http_inside_answer(const struct http_connection *connection, const struct iovec *parts,
                        size_t parts_count);

/* http_socket.c */
/* Creates the stream and read event of a plain connection. Returns NULL if out of memory. */
struct bufferevent *http_socket_stream(struct http_connection *connection);
/* Enables or disables reading. */
bool http_socket_set_reading(const struct http_connection *connection, bool on);
/* Call before closing the stream and the socket. */
void http_socket_close(struct http_connection *connection);

/* http_secure.c */
/* Starts the handshake thread of a server that has connections, if the front has a certificate. */
MUST_USE enum status http_secure_start(struct http_server *server);
/* Starts the handshake, which leads to http_connection_open. May free the connection. */
void http_secure_admit(struct http_connection *connection, int fd);
/* Undoes http_secure_start. Does nothing for a server without TLS. */
void http_secure_end(struct http_server *server);
/* Creates the stream of a TLS connection. Returns NULL if out of memory. */
struct bufferevent *http_secure_stream(const struct http_connection *connection);
/* Sends up to one TLS record directly; no other output may be pending. Whatever the socket does not
 * accept is buffered. Returns false if the connection broke. */
#define HTTP_RECORD_BYTES 16384
bool http_secure_send(struct http_connection *connection, const struct iovec *parts,
                      size_t parts_count);
void http_secure_close_notify(struct http_connection *connection);
/* Ends the session or the handshake. Call after freeing the stream. */
void http_secure_close(struct http_connection *connection);

/* http_cors.c: the CORS headers for a response to this request. */
#define HTTP_CORS_HEADERS_MAX 3
size_t http_cors_headers(const struct http_request *request,
                         struct http_header headers[HTTP_CORS_HEADERS_MAX]);

/* Returns the number of received bytes not yet consumed. */
size_t http_input_bytes(const struct http_connection *connection);
/* Discards the current request's bytes. */
void http_input_clear(struct http_connection *connection);

#endif
