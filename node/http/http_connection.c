#include "node/http/http_connection.h"

#include <errno.h>
#include <linux/tcp.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <event2/buffer.h>
#include <event2/bufferevent.h>

#include "cluster/base/check.h"
#include "node/http/http_stream.h"

/* Responses to pipelined requests are buffered up to this size; then the client must read. */
#define OUTPUT_BYTES_MAX 65536
#define CHUNK_BYTES      2048
/* Requests handled on one connection before yielding. */
#define REQUESTS_PER_TURN 64
/* Reading this much of a long response within write_ms extends the deadline. */
#define PROGRESS_BYTES (UINT64_C(1) << 20)

static const struct http_fault cut_short = {400, "incomplete_request",
                                            "the request ended before it was complete"};
static const struct http_fault late = {408, "request_timeout", "timed out reading the request"};
static const struct http_fault slow = {408, "request_timeout",
                                       "the upload has stalled, or is slower than 4 KiB a second"};

#define BIT(state) (1u << (state))

void http_connection_move(struct http_connection *connection, enum http_state next)
{
    static const unsigned allowed[] = {
        [HTTP_HEAD_STATE] = BIT(HTTP_BODY_STATE) | BIT(HTTP_CHUNKS_STATE) |
                            BIT(HTTP_HANDLING_STATE) | BIT(HTTP_FLUSHING_STATE) |
                            BIT(HTTP_CLOSED_STATE),
        [HTTP_BODY_STATE] = BIT(HTTP_HANDLING_STATE) | BIT(HTTP_CLOSED_STATE),
        [HTTP_CHUNKS_STATE] = BIT(HTTP_HANDLING_STATE) | BIT(HTTP_CLOSED_STATE),
        [HTTP_HANDLING_STATE] = BIT(HTTP_HEAD_STATE) | BIT(HTTP_BODY_STATE) |
                                BIT(HTTP_CHUNKS_STATE) | BIT(HTTP_FLUSHING_STATE) |
                                BIT(HTTP_LINGERING_STATE) | BIT(HTTP_CLOSED_STATE),
        [HTTP_FLUSHING_STATE] =
            BIT(HTTP_HEAD_STATE) | BIT(HTTP_LINGERING_STATE) | BIT(HTTP_CLOSED_STATE),
        [HTTP_LINGERING_STATE] = BIT(HTTP_CLOSED_STATE),
        [HTTP_CLOSED_STATE] = 0,
    };
    /* Each state's timeout. A body shares the deadline of its head. */
    static const enum http_wait waits[] = {
        [HTTP_HEAD_STATE] = HTTP_WAIT_IDLE,      [HTTP_HANDLING_STATE] = HTTP_WAIT_NOTHING,
        [HTTP_FLUSHING_STATE] = HTTP_WAIT_WRITE, [HTTP_LINGERING_STATE] = HTTP_WAIT_LINGER,
        [HTTP_CLOSED_STATE] = HTTP_WAIT_NOTHING,
    };
    CHECK((allowed[connection->state] & BIT(next)) != 0);
    CHECK(connection->request.release == NULL || connection->state == HTTP_HANDLING_STATE);
    connection->state = next;
    if (next == HTTP_HEAD_STATE && connection->begun)
        http_server_await(connection, HTTP_WAIT_REQUEST);
    else if (next != HTTP_BODY_STATE && next != HTTP_CHUNKS_STATE)
        http_server_await(connection, waits[next]);
    http_limits_count(connection);
}

/* Closing. */

/* Call once the output is sent or discarded. */
static void output_release(struct http_connection *connection)
{
    if (connection->lent.context != NULL)
        connection->lent.release(connection->lent.context);
    connection->lent = (struct http_shared){0};
    connection->copied_bytes = 0;
}

/* libevent frees a stream later, and keeps watching its socket while a callback is pending. But the
 * descriptor may be reused at once, and the memory of an evicted connection is needed now. */
static void stream_free(struct http_connection *connection)
{
    struct bufferevent *stream = connection->stream;
    http_socket_close(connection);
    if (stream == NULL)
        return;
    struct evbuffer *output = bufferevent_get_output(stream);
    connection->stream = NULL;
    (void)evbuffer_unfreeze(output, 1); /* otherwise only libevent may drain it */
    (void)evbuffer_drain(output, evbuffer_get_length(output));
    (void)bufferevent_disable(stream, EV_READ | EV_WRITE);
    bufferevent_free(stream);
}

/* Releases all but the request. Idempotent. */
static void stream_close(struct http_connection *connection)
{
    struct http_server *server = connection->server;
    if (connection->seat.list != NULL)
        server->counters.connections_open--;
    stream_free(connection);
    http_secure_close(connection);
    /* In this order, for http_request_is_overdue on another thread. */
    const int fd = atomic_exchange(&connection->fd, -1);
    if (fd >= 0)
        (void)close(fd);
    http_slots_leave(&server->slots, &connection->seat);
    http_received_fini(&connection->received);
    output_release(connection);
    if (connection->state != HTTP_HANDLING_STATE)
        http_input_clear(connection);
    http_limits_count(connection);
}

static void request_release(struct http_request *request)
{
    http_request_release(request);
    if (request->prepared != NULL)
        request->prepared->free(request->prepared);
    request->prepared = NULL;
}

void http_connection_free(struct http_connection *connection)
{
    struct http_server *server = connection->server;
    stream_close(connection);
    http_server_await(connection, HTTP_WAIT_NOTHING);
    http_slots_unqueue(&server->slots, &connection->seat);
    TAILQ_REMOVE(&server->connections, connection, all);
    request_release(&connection->request);
    http_input_clear(connection);
    http_limits_count(connection);
    free(connection->message);
    free(connection);
}

/* Frees the connection, unless http_connection_run is on the stack and will do so. */
static void reap(struct http_connection *connection)
{
    if (connection->state == HTTP_CLOSED_STATE && !connection->running)
        http_connection_free(connection);
}

static void close_now(struct http_connection *connection)
{
    stream_close(connection);
    http_connection_move(connection, HTTP_CLOSED_STATE);
}

void http_connection_abandon(struct http_connection *connection)
{
    if (connection->state == HTTP_HANDLING_STATE)
        stream_close(connection);
    else
        close_now(connection);
}

void http_connection_close(struct http_connection *connection)
{
    http_connection_abandon(connection);
    reap(connection);
}

void http_connection_reap_broken(struct http_connection *connection)
{
    if (connection->state != HTTP_CLOSED_STATE)
        close_now(connection);
    reap(connection);
}

/* Output. */

static size_t unsent_bytes(const struct http_connection *connection)
{
    return connection->queues ? evbuffer_get_length(bufferevent_get_output(connection->stream)) : 0;
}

size_t http_connection_unsent(const struct http_connection *connection)
{
    return connection->stream != NULL ? unsent_bytes(connection) : 0;
}

/* Small responses are copied into one buffer, which the kernel sends faster than two. */
static ssize_t send_parts(int fd, struct iovec *parts, size_t parts_count)
{
    const int flags = MSG_NOSIGNAL | MSG_DONTWAIT;
    char chunk[CHUNK_BYTES];
    size_t bytes = 0;
    for (size_t i = 0; i < parts_count; i++) {
        if (parts[i].iov_len > sizeof chunk - bytes) {
            const struct msghdr message = {.msg_iov = parts, .msg_iovlen = parts_count};
            return sendmsg(fd, &message, flags);
        }
        if (parts[i].iov_len > 0)
            memcpy(chunk + bytes, parts[i].iov_base, parts[i].iov_len);
        bytes += parts[i].iov_len;
    }
    return send(fd, chunk, bytes, flags);
}

/* Writes directly to the socket, leaving the remainder in `parts`. Saves a loop iteration and two
 * epoll_ctl calls per response. Returns false if the connection broke. */
static bool send_direct(struct http_connection *connection, struct iovec *parts, size_t parts_count)
{
    const ssize_t sent = send_parts(connection->fd, parts, parts_count);
    if (sent < 0)
        return errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR;
    size_t left = (size_t)sent;
    for (size_t i = 0; i < parts_count; i++) {
        const size_t consumed = left < parts[i].iov_len ? left : parts[i].iov_len;
        parts[i].iov_base = (char *)parts[i].iov_base + consumed;
        parts[i].iov_len -= consumed;
        left -= consumed;
    }
    return true;
}

/* The same for TLS, where the remainder is already buffered. */
static bool send_record(struct http_connection *connection, struct iovec *parts, size_t parts_count)
{
    size_t bytes = 0;
    for (size_t i = 0; i < parts_count; i++)
        bytes += parts[i].iov_len;
    if (bytes > HTTP_RECORD_BYTES)
        return true;
    const bool sent = http_secure_send(connection, parts, parts_count);
    for (size_t i = 0; i < parts_count; i++)
        parts[i].iov_len = 0;
    return sent;
}

/* Hands the remainder to libevent. */
static bool send_later(struct http_connection *connection, const struct iovec *part,
                       const struct http_shared *shared)
{
    if (part->iov_len == 0)
        return true;
    connection->queues = true;
    if (shared == NULL) {
        connection->copied_bytes += part->iov_len;
        return bufferevent_write(connection->stream, part->iov_base, part->iov_len) == 0;
    }
    CHECK(connection->lent.context == NULL);
    shared->share(shared->context);
    connection->lent = *shared;
    http_limits_recount_later(connection->server);
    return evbuffer_add_reference(bufferevent_get_output(connection->stream), part->iov_base,
                                  part->iov_len, NULL, NULL) == 0;
}

/* While more requests are pending, responses are batched into one write. */
bool http_connection_send(struct http_connection *connection, const struct iovec *parts,
                          size_t parts_count)
{
    struct iovec rest[2];
    const struct http_shared *shared = connection->shared; /* follows the head */
    connection->shared = NULL;
    CHECK(parts_count <= sizeof rest / sizeof rest[0]);
    for (size_t i = 0; i < parts_count; i++) {
        rest[i] = parts[i];
        connection->server->counters.bytes_out += parts[i].iov_len;
    }
    const size_t unsent = unsent_bytes(connection);
    if (connection->copied_bytes > unsent)
        connection->copied_bytes = unsent;
    const bool at_once = unsent == 0 && http_input_bytes(connection) == 0;
    if (at_once && !(connection->ssl != NULL ? send_record(connection, rest, parts_count)
                                             : send_direct(connection, rest, parts_count)))
        return false;
    bool added = true;
    for (size_t i = 0; i < parts_count; i++)
        added = added && send_later(connection, &rest[i], i > 0 ? shared : NULL);
    return added;
}

static void linger(struct http_connection *connection)
{
    if (connection->ssl != NULL)
        http_secure_close_notify(connection);
    if (connection->ended || shutdown(connection->fd, SHUT_WR) != 0)
        close_now(connection);
    else
        http_connection_move(connection, HTTP_LINGERING_STATE);
}

/* Called once the response is sent or buffered. */
static void answered(struct http_connection *connection)
{
    if (connection->closing)
        linger(connection);
    else
        http_connection_move(connection, HTTP_HEAD_STATE);
}

static void request_end(struct http_connection *connection)
{
    request_release(&connection->request);
    http_head_init(&connection->request.head);
    connection->request.received_us = 0;
    connection->request.again_us = 0;
    connection->request.awaits_body = false;
    connection->request.omits_cors = false;
    connection->request.terms = (struct http_terms){0};
    connection->scan = (struct http_scan){0};
    connection->chunks = (struct http_chunks){0};
    connection->begun = false;
    http_input_clear(connection);
}

bool http_connection_will_close(struct http_connection *connection)
{
    const struct http_server *server = connection->server;
    const uint32_t served_max = server->settings.requests_per_connection_max;
    if (!connection->request.head.keeps_alive || server->front->draining ||
        (served_max > 0 && connection->served >= served_max))
        connection->closing = true;
    return connection->closing;
}

/* Chooses the connection's next state after a response. */
static void settle(struct http_connection *connection, bool sent)
{
    /* It may have been evicted by a reply in the request's release function. */
    if (!sent || connection->stream == NULL) {
        close_now(connection);
        return;
    }
    const size_t unsent = unsent_bytes(connection);
    const bool gathering = connection->running && !connection->closing &&
                           unsent <= OUTPUT_BYTES_MAX && connection->lent.context == NULL;
    if (unsent == 0 || gathering)
        answered(connection);
    else
        http_connection_move(connection, HTTP_FLUSHING_STATE);
}

void http_connection_answer(struct http_connection *connection, const struct iovec *parts,
                            size_t parts_count)
{
    CHECK(connection->state == HTTP_HANDLING_STATE);
    CHECK(parts_count > 0);
    struct http_server *server = connection->server;
    http_server_update_time(server);
    if (connection->inside != NULL)
        http_inside_answer(connection, parts, parts_count);
    const bool sent =
        connection->stream != NULL && http_connection_send(connection, parts, parts_count);
    http_request_count_answer(&connection->request);
    request_end(connection);
    settle(connection, sent);
    if (connection->running)
        return;
    if (connection->state == HTTP_CLOSED_STATE)
        reap(connection);
    else if (http_input_bytes(connection) > 0 || connection->ended)
        http_server_resume(connection);
    http_limits_enforce(server);
}

void http_connection_detach(struct http_connection *connection, struct http_stream *ret_stream)
{
    CHECK(connection->state == HTTP_HANDLING_STATE);
    CHECK(connection->stream != NULL);
    struct http_server *server = connection->server;
    const size_t unsent = unsent_bytes(connection);
    struct evbuffer *output = bufferevent_get_output(connection->stream);
    (void)evbuffer_unfreeze(output, 1); /* otherwise only libevent may drain it */
    const int removed = evbuffer_remove(output, ret_stream->first, unsent);
    CHECK(removed == (int)unsent);
    http_server_update_time(server);
    http_request_count_answer(&connection->request);
    stream_free(connection);
    ret_stream->fd = connection->fd;
    ret_stream->ssl = connection->ssl;
    connection->ssl = NULL;
    connection->fd = -1;
    stream_close(connection);
    request_end(connection);
    http_connection_move(connection, HTTP_CLOSED_STATE);
    reap(connection);
}

/* Handles the end of the input. */
static void finish(struct http_connection *connection)
{
    switch (connection->state) {
    case HTTP_HEAD_STATE:
        if (!connection->begun) {
            http_connection_abandon(connection);
            return;
        }
        (void)http_input_refuse(connection, &cut_short);
        return;
    case HTTP_BODY_STATE:
    case HTTP_CHUNKS_STATE:
        (void)http_input_refuse(connection, &cut_short);
        return;
    case HTTP_LINGERING_STATE:
        http_connection_abandon(connection);
        return;
    case HTTP_HANDLING_STATE:
    case HTTP_FLUSHING_STATE:
    case HTTP_CLOSED_STATE:
        return;
    }
    UNREACHABLE();
}

static enum http_step run_step(struct http_connection *connection)
{
    switch (connection->state) {
    case HTTP_HEAD_STATE:
        return http_input_head(connection);
    case HTTP_BODY_STATE:
        return http_input_body(connection);
    case HTTP_CHUNKS_STATE:
        return http_input_chunks(connection);
    case HTTP_FLUSHING_STATE:
        return connection->closing ? http_input_drop(connection) : HTTP_STEP_WAIT;
    case HTTP_LINGERING_STATE:
        return http_input_drop(connection);
    case HTTP_HANDLING_STATE:
    case HTTP_CLOSED_STATE:
        return HTTP_STEP_WAIT;
    }
    UNREACHABLE();
}

/* Called when the state machine has to wait. */
static void pause_run(struct http_connection *connection)
{
    /* Flush the responses to this batch of pipelined requests before the next batch, so that a
     * deadline applies to them. */
    if (connection->state == HTTP_HEAD_STATE && unsent_bytes(connection) > 0)
        http_connection_move(connection, HTTP_FLUSHING_STATE);
    if (connection->ended)
        finish(connection);
    if (connection->state == HTTP_HEAD_STATE && !connection->begun && connection->server->stopping)
        http_connection_abandon(connection);
}

static bool listen_to(const struct http_connection *connection, bool on)
{
    if (connection->ssl == NULL)
        return http_socket_set_reading(connection, on);
    return (on ? bufferevent_enable(connection->stream, EV_READ)
               : bufferevent_disable(connection->stream, EV_READ)) == 0;
}

static void set_reading(struct http_connection *connection, bool on)
{
    if (connection->stream != NULL && !connection->ended && on != connection->reading &&
        listen_to(connection, on))
        connection->reading = on;
}

/* Backpressure: pipelined input beyond the limit stays in the kernel. An incomplete head is always
 * shorter, so it can still complete. A read watermark is not used, because libevent 2.1 then calls
 * the read callback repeatedly while the input is full. */
static void regulate_input(struct http_connection *connection)
{
    set_reading(connection,
                http_input_bytes(connection) < connection->server->settings.header_bytes_max);
}

void http_connection_run(struct http_connection *connection)
{
    CHECK(!connection->running);
    if (connection->stream == NULL)
        return;
    struct http_server *server = connection->server;
    const uint32_t served_max = connection->served + REQUESTS_PER_TURN;
    const uint64_t until_us = server->now_us + HTTP_PORTION_US;
    connection->running = true;
    enum http_step step = HTTP_STEP_MORE;
    while (step == HTTP_STEP_MORE && connection->served < served_max && server->now_us < until_us)
        step = run_step(connection);
    if (step == HTTP_STEP_MORE)
        http_server_resume(connection);
    else
        pause_run(connection);
    regulate_input(connection);
    connection->running = false;
    http_limits_count(connection);
    reap(connection);
    http_limits_enforce(server);
}

/* Events of the socket or the stream. */

/* Parsing is deferred until all readable sockets have been read. Otherwise each unread socket would
 * be reported again whenever the loop polls for urgent events between time slices, which with
 * thousands of connections takes nearly all the CPU. For the same reason, a connection that gets
 * more input while it waits for its turn is not read again before that. */
void http_connection_on_input(struct http_connection *connection)
{
    struct http_server *server = connection->server;
    if (!server->reads)
        http_server_update_time(server);
    /* Input that is not buffered cannot get the connection evicted before the client has read its
     * response. */
    if (connection->state == HTTP_LINGERING_STATE)
        (void)http_input_drop(connection);
    if (connection->state == HTTP_CLOSED_STATE) {
        reap(connection);
        return;
    }
    /* A busy connection may stay in the ready queue indefinitely, so this applies to it too. */
    connection->arrived_us = server->now_us;
    if (connection->seat.ready) {
        set_reading(connection, false);
    } else {
        server->reads = true;
        http_server_resume(connection);
    }
    http_limits_count(connection);
    http_limits_enforce(server);
}

/* Continues after an event other than input. Buffered requests must wait for the client's turn. */
static void proceed(struct http_connection *connection)
{
    if (http_input_bytes(connection) > 0 || connection->seat.ready)
        http_server_resume(connection);
    else
        http_connection_run(connection);
}

void http_connection_end(struct http_connection *connection)
{
    http_server_update_time(connection->server);
    connection->ended = true;
    proceed(connection);
}

void http_connection_break(struct http_connection *connection)
{
    http_server_update_time(connection->server);
    http_connection_close(connection);
}

/* With TLS. */
static void on_input(struct bufferevent *stream, void *context)
{
    struct http_connection *connection = context;
    struct evbuffer *input = bufferevent_get_input(stream);
    const size_t bytes = evbuffer_get_length(input);
    if (bytes == 0)
        return;
    const unsigned char *data = evbuffer_pullup(input, -1);
    const bool added = data != NULL && http_received_add(&connection->received, data, bytes);
    (void)evbuffer_drain(input, bytes);
    if (added)
        http_connection_on_input(connection);
    else
        http_connection_break(connection);
}

/* Called when the output is drained. */
static void on_output(struct bufferevent *stream, void *context)
{
    (void)stream;
    struct http_connection *connection = context;
    http_server_update_time(connection->server);
    /* With TLS this callback is deferred, and more output may have been added since. */
    if (unsent_bytes(connection) > 0)
        return;
    output_release(connection);
    http_limits_count(connection);
    if (connection->state == HTTP_FLUSHING_STATE)
        answered(connection);
    if (connection->state == HTTP_CLOSED_STATE)
        reap(connection);
    else
        proceed(connection);
}

/* With TLS, libevent stops writing at the end of the input, although the client may still read.
 * From then on, a failed write is also reported as an end. */
static void on_event(struct bufferevent *stream, short what, void *context)
{
    if (what == (BEV_EVENT_READING | BEV_EVENT_EOF) && bufferevent_enable(stream, EV_WRITE) == 0)
        http_connection_end(context);
    else
        http_connection_break(context);
}

/* The kernel is queried because, with TLS, a body stays in the output buffer until all is sent. */
static bool made_progress(struct http_connection *connection)
{
    struct tcp_info info = {0};
    socklen_t size = sizeof info;
    if (getsockopt(connection->fd, IPPROTO_TCP, TCP_INFO, &info, &size) != 0)
        return false;
    const uint64_t before = connection->acked_bytes;
    connection->acked_bytes = info.tcpi_bytes_acked;
    return connection->acked_bytes >= before + PROGRESS_BYTES;
}

static bool upload_goes_on(const struct http_connection *connection)
{
    const struct http_server *server = connection->server;
    const uint64_t bytes = connection->body_bytes + connection->dropped_bytes;
    const uint64_t earned_us = bytes * 1000000 / HTTP_UPLOAD_BYTES_PER_S;
    return connection->upload_us != 0 &&
           (bytes <= server->settings.body_bytes_max ||
            bytes <= connection->request.terms.body_bytes_max) &&
           connection->upload_us + earned_us >= server->now_us &&
           connection->arrived_us + server->waits[HTTP_WAIT_REQUEST].after_us > server->now_us;
}

void http_connection_expire(struct http_connection *connection)
{
    /* Input has arrived and is waiting to be parsed. */
    if (connection->seat.ready && connection->wait == HTTP_WAIT_IDLE) {
        http_server_await(connection, HTTP_WAIT_IDLE);
        return;
    }
    if (connection->state == HTTP_FLUSHING_STATE && made_progress(connection)) {
        http_server_await(connection, HTTP_WAIT_WRITE);
        return;
    }
    if (upload_goes_on(connection)) {
        http_server_await(connection, HTTP_WAIT_REQUEST);
        return;
    }
    if (connection->begun && http_connection_is_receiving(connection)) {
        (void)http_input_refuse(connection, connection->upload_us != 0 ? &slow : &late);
        return;
    }
    http_connection_close(connection);
}

bool http_connection_is_idle(const struct http_connection *connection)
{
    return connection->state == HTTP_HEAD_STATE && !connection->begun && !connection->running &&
           !connection->seat.ready;
}

bool http_connection_is_receiving(const struct http_connection *connection)
{
    if (connection->state == HTTP_HEAD_STATE)
        return connection->begun || http_input_bytes(connection) > 0;
    return connection->state == HTTP_BODY_STATE || connection->state == HTTP_CHUNKS_STATE;
}

static bool stream_open(struct http_connection *connection)
{
    struct http_server *server = connection->server;
    const int priority = server->settings.priority;
    connection->stream =
        connection->ssl != NULL ? http_secure_stream(connection) : http_socket_stream(connection);
    if (connection->stream == NULL)
        return false;
    if (priority >= 0 && bufferevent_priority_set(connection->stream, priority) != 0)
        return false;
    bufferevent_setcb(connection->stream, on_input, on_output, on_event, connection);
    connection->reading =
        bufferevent_enable(connection->stream, EV_WRITE) == 0 && listen_to(connection, true);
    return connection->reading;
}

struct http_connection *http_connection_new(struct http_server *server)
{
    struct http_connection *connection = calloc(1, sizeof *connection);
    if (connection == NULL)
        return NULL;
    connection->server = server;
    connection->front = server->front;
    connection->worker = server->worker;
    connection->fd = -1;
    connection->request.connection = connection;
    http_head_init(&connection->request.head);
    TAILQ_INSERT_TAIL(&server->connections, connection, all);
    return connection;
}

void http_connection_open(struct http_connection *connection, const struct http_arrival *arrival)
{
    CHECK(arrival->fd >= 0);
    connection->fd = arrival->fd;
    connection->ssl = arrival->ssl;
    connection->secure = arrival->ssl != NULL;
    connection->queues = connection->secure;
    connection->misplaced = arrival->misplaced;
    http_server_await(connection, HTTP_WAIT_REQUEST);
    if (stream_open(connection))
        return;
    connection->server->counters.accept_failures++;
    http_connection_free(connection);
}
