#include "node/peers/peer_conn.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "node/peers/endpoint.h"
#include "node/peers/peer_listener.h"
#include "node/peers/sp.h"

/* A larger send buffer is freed after use. */
#define CAPACITY_KEPT ((size_t)64 << 10)

/* The peer sends only its greeting and notices on this connection. */
#define HEARD_BYTES_MAX 256

struct peer_conn {
    struct event_base *base;
    loop_fn *changed;
    void *context;
    enum peer_conn_state state;
    int fd;
    int error;
    struct peer_listener_notices notices;
    struct sp_stream heard;
    struct loop_event *readable; /* NULL until connected */
    struct loop_event *writable;
    struct loop_event *soon; /* defers the call of `changed` */
    uint8_t *buffer;
    size_t capacity;
    size_t sent, bytes; /* in `buffer`; equal when idle */
};

static void end(struct peer_conn *conn, int error)
{
    conn->state = PEER_CONN_ENDED;
    conn->error = error != 0 ? error : ECONNRESET;
    loop_event_free(conn->readable);
    loop_event_free(conn->writable);
    conn->readable = NULL;
    conn->writable = NULL;
}

/* --- Out -------------------------------------------------------------------------------------- */

/* Writes as much as the kernel accepts; on_writable continues. */
static void write_on(struct peer_conn *conn)
{
    while (conn->sent < conn->bytes) {
        const ssize_t sent =
            send(conn->fd, conn->buffer + conn->sent, conn->bytes - conn->sent, MSG_NOSIGNAL);
        if (sent < 0 && errno == EINTR)
            continue;
        if (sent < 0 && (errno == EAGAIN || errno == EWOULDBLOCK)) {
            loop_event_resume(conn->writable);
            return;
        }
        if (sent < 0) {
            end(conn, errno);
            return;
        }
        conn->sent += (size_t)sent;
    }
    conn->sent = 0;
    conn->bytes = 0;
    if (conn->capacity <= CAPACITY_KEPT)
        return;
    free(conn->buffer);
    conn->buffer = NULL;
    conn->capacity = 0;
}

bool peer_conn_idle(const struct peer_conn *conn)
{
    return conn->state == PEER_CONN_UP && conn->bytes == 0;
}

uint8_t *peer_conn_reserve(struct peer_conn *conn, size_t bytes)
{
    CHECK(peer_conn_idle(conn));
    const size_t wanted = SP_LENGTH_BYTES + bytes;
    if (wanted > conn->capacity) {
        free(conn->buffer);
        conn->buffer = malloc(wanted);
        conn->capacity = conn->buffer != NULL ? wanted : 0;
        if (conn->buffer == NULL)
            return NULL;
    }
    return conn->buffer + SP_LENGTH_BYTES;
}

void peer_conn_send(struct peer_conn *conn, size_t bytes)
{
    CHECK(peer_conn_idle(conn));
    CHECK(conn->capacity >= SP_LENGTH_BYTES + bytes);
    sp_write_length(conn->buffer, bytes);
    conn->bytes = SP_LENGTH_BYTES + bytes;
    write_on(conn);
    if (conn->state == PEER_CONN_ENDED)
        loop_timer_now(conn->soon);
}

/* --- In --------------------------------------------------------------------------------------- */

static void hear(struct peer_conn *conn, struct sp_bytes read)
{
    struct sp_bytes message;
    while (true) {
        switch (sp_next(&conn->heard, &read, &message)) {
        case SP_WAITS:
            return;
        case SP_GREETED:
            conn->state = PEER_CONN_UP;
            break;
        case SP_MESSAGE:
            peer_listener_read_notice(&conn->notices, message.data, message.bytes);
            break;
        case SP_BROKEN:
            end(conn, EPROTO);
            return;
        case SP_NO_MEMORY:
            end(conn, ENOMEM);
            return;
        }
    }
}

static void on_readable(void *context)
{
    struct peer_conn *conn = context;
    uint8_t read[HEARD_BYTES_MAX];
    const enum peer_conn_state before = conn->state;
    const ssize_t bytes = recv(conn->fd, read, sizeof read, 0);
    if (bytes < 0 && (errno == EINTR || errno == EAGAIN || errno == EWOULDBLOCK))
        return;
    if (bytes <= 0)
        end(conn, bytes < 0 ? errno : 0);
    else
        hear(conn, (struct sp_bytes){read, (size_t)bytes});
    if (conn->state != before)
        conn->changed(conn->context);
}

/* --- Lifecycle -------------------------------------------------------------------------------- */

static int socket_error(int fd)
{
    int error = 0;
    socklen_t bytes = sizeof error;
    return getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &bytes) == 0 ? error : errno;
}

static void greet(struct peer_conn *conn)
{
    uint8_t greeting[SP_GREETING_BYTES];
    conn->readable = loop_reader_new(conn->base, conn->fd, LOOP_URGENT, on_readable, conn);
    if (conn->readable == NULL) {
        end(conn, ENOMEM);
        return;
    }
    sp_write_greeting(greeting, SP_PUSH);
    /* Eight bytes always fit into a new connection's send buffer. */
    if (send(conn->fd, greeting, sizeof greeting, MSG_NOSIGNAL) == (ssize_t)sizeof greeting)
        conn->state = PEER_CONN_GREETING;
    else
        end(conn, errno);
}

static void on_writable(void *context)
{
    struct peer_conn *conn = context;
    if (conn->state == PEER_CONN_CONNECTING) {
        const int error = socket_error(conn->fd);
        if (error == 0)
            greet(conn);
        else
            end(conn, error);
    } else {
        write_on(conn);
    }
    if (conn->state == PEER_CONN_ENDED || peer_conn_idle(conn))
        conn->changed(conn->context);
}

static void on_soon(void *context)
{
    struct peer_conn *conn = context;
    conn->changed(conn->context);
}

static void begin(struct peer_conn *conn, const char *endpoint)
{
    struct sockaddr_storage address;
    const socklen_t bytes = endpoint_read(endpoint, &address);
    conn->fd = bytes > 0 ? endpoint_socket(&address) : -1;
    if (conn->fd < 0) {
        end(conn, bytes > 0 ? errno : ENOMEM);
        return;
    }
    if (connect(conn->fd, (const struct sockaddr *)&address, bytes) != 0 && errno != EINPROGRESS) {
        end(conn, errno);
        return;
    }
    conn->writable = loop_writer_new(conn->base, conn->fd, on_writable, conn);
    if (conn->writable == NULL)
        end(conn, ENOMEM);
}

struct peer_conn *peer_conn_dial(struct event_base *base, const char *endpoint, loop_fn *changed,
                                 void *context)
{
    struct peer_conn *conn = calloc(1, sizeof *conn);
    if (conn == NULL)
        return NULL;
    *conn = (struct peer_conn){.base = base, .changed = changed, .context = context, .fd = -1};
    conn->heard = (struct sp_stream){.socket = SP_PULL, .message_bytes_max = HEARD_BYTES_MAX};
    conn->soon = loop_timer_new(base, LOOP_URGENT, on_soon, conn);
    if (conn->soon == NULL) {
        free(conn);
        return NULL;
    }
    begin(conn, endpoint);
    if (conn->state == PEER_CONN_ENDED)
        loop_timer_now(conn->soon);
    return conn;
}

void peer_conn_close(struct peer_conn *conn)
{
    if (conn == NULL)
        return;
    loop_event_free(conn->readable);
    loop_event_free(conn->writable);
    loop_event_free(conn->soon);
    if (conn->fd >= 0)
        (void)close(conn->fd);
    sp_stream_fini(&conn->heard);
    free(conn->buffer);
    free(conn);
}

enum peer_conn_state peer_conn_state(const struct peer_conn *conn)
{
    return conn->state;
}

int peer_conn_error(const struct peer_conn *conn)
{
    return conn->error;
}

uint64_t peer_conn_node(const struct peer_conn *conn)
{
    return conn->notices.node;
}

uint64_t peer_conn_boot(const struct peer_conn *conn)
{
    return conn->notices.boot;
}
