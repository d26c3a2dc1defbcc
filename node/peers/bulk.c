#include "node/peers/bulk.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>

#include <nng/nng.h>
#include <nng/protocol/pipeline0/push.h>

#include "cluster/base/check.h"
#include "node/peers/closer.h"

/* Reconnect backoff. */
#define REDIAL_MS_MIN 20
#define REDIAL_MS_MAX 200

/* No new socket is opened while this many are waiting to be closed. */
#define CLOSING_MAX 64

struct bulk_conn {
    struct bulk *bulk;
    nng_socket socket;
    nng_aio *aio;
    atomic_bool sending;   /* the aio's callback is pending */
    atomic_bool wanted;    /* polled during the send: call `wake` */
    pthread_mutex_t mutex; /* held while nng takes a message */
    atomic_bool over;      /* the connection has ended; send nothing more */
};

struct bulk {
    void (*wake)(void *context);
    void *context;
    struct closer *closer;
};

/* --- Messages --------------------------------------------------------------------------------- */

enum status bulk_message_new(struct bulk_message *ret_message, size_t bytes)
{
    nng_msg *message;
    if (nng_msg_alloc(&message, bytes) != 0)
        return STATUS_NO_MEMORY;
    *ret_message =
        (struct bulk_message){.message = message, .data = nng_msg_body(message), .bytes = bytes};
    return STATUS_OK;
}

/* Runs on an nng thread. */
static void on_sent(void *context)
{
    struct bulk_conn *conn = context;
    if (nng_aio_result(conn->aio) != 0) {
        /* A send fails only on close, and the message is then still ours. */
        nng_msg_free(nng_aio_get_msg(conn->aio));
        nng_aio_set_msg(conn->aio, NULL);
        return;
    }
    atomic_store(&conn->sending, false);
    if (atomic_exchange(&conn->wanted, false))
        conn->bulk->wake(conn->bulk->context);
}

enum bulk_state bulk_state(struct bulk_conn *conn)
{
    if (atomic_load(&conn->over))
        return BULK_OVER;
    if (!atomic_load(&conn->sending))
        return BULK_IDLE;
    atomic_store(&conn->wanted, true);
    /* The callback may have run before `wanted` was set. */
    return atomic_load(&conn->sending) ? BULK_BUSY : BULK_IDLE;
}

void bulk_send(struct bulk_conn *conn, struct bulk_message *message, size_t bytes)
{
    CHECK(!atomic_load(&conn->sending));
    CHECK(bytes <= message->bytes);
    (void)nng_msg_chop(message->message, message->bytes - bytes);
    (void)pthread_mutex_lock(&conn->mutex);
    const bool over = atomic_load(&conn->over);
    if (!over) {
        atomic_store(&conn->sending, true);
        nng_aio_set_msg(conn->aio, message->message);
        nng_send_aio(conn->socket, conn->aio);
    }
    (void)pthread_mutex_unlock(&conn->mutex);
    if (over)
        nng_msg_free(message->message); /* lost, like those in flight */
    *message = (struct bulk_message){0};
}

/* --- Connections ------------------------------------------------------------------------------ */

/* Runs on an nng thread. Rejects the connections that nng makes by redialling. */
static void on_connecting(nng_pipe pipe, nng_pipe_ev event, void *context)
{
    struct bulk_conn *conn = context;
    (void)event;
    if (atomic_load(&conn->over))
        (void)nng_pipe_close(pipe);
}

/* Runs on an nng thread, which frees the connection afterwards. */
static void on_ended(nng_pipe pipe, nng_pipe_ev event, void *context)
{
    struct bulk_conn *conn = context;
    (void)pipe;
    (void)event;
    (void)pthread_mutex_lock(&conn->mutex);
    const bool first = !atomic_exchange(&conn->over, true);
    (void)pthread_mutex_unlock(&conn->mutex);
    if (first)
        conn->bulk->wake(conn->bulk->context);
}

/* Runs on the closer's thread, since it may block. Callbacks can fire until it returns. */
static void conn_free(void *thing)
{
    struct bulk_conn *conn = thing;
    (void)nng_close(conn->socket);
    if (conn->aio != NULL) {
        nng_aio_stop(conn->aio);
        nng_aio_free(conn->aio);
    }
    (void)pthread_mutex_destroy(&conn->mutex);
    free(conn);
}

static int set_up(struct bulk_conn *conn, const char *endpoint)
{
    int failed = nng_socket_set_ms(conn->socket, NNG_OPT_RECONNMINT, REDIAL_MS_MIN);
    if (failed == 0)
        failed = nng_socket_set_ms(conn->socket, NNG_OPT_RECONNMAXT, REDIAL_MS_MAX);
    if (failed == 0)
        failed = nng_pipe_notify(conn->socket, NNG_PIPE_EV_ADD_PRE, on_connecting, conn);
    if (failed == 0)
        failed = nng_pipe_notify(conn->socket, NNG_PIPE_EV_REM_POST, on_ended, conn);
    if (failed == 0)
        failed = nng_aio_alloc(&conn->aio, on_sent, conn);
    if (failed == 0) {
        nng_aio_set_timeout(conn->aio, NNG_DURATION_INFINITE);
        failed = nng_dial(conn->socket, endpoint, NULL, NNG_FLAG_NONBLOCK);
    }
    return failed;
}

struct bulk_conn *bulk_dial(struct bulk *bulk, const char *endpoint)
{
    if (closer_waiting(bulk->closer) >= CLOSING_MAX)
        return NULL;
    struct bulk_conn *conn = calloc(1, sizeof *conn);
    if (conn == NULL)
        return NULL;
    conn->bulk = bulk;
    if (nng_push0_open(&conn->socket) != 0) {
        free(conn);
        return NULL;
    }
    (void)pthread_mutex_init(&conn->mutex, NULL);
    if (set_up(conn, endpoint) == 0)
        return conn;
    conn_free(conn);
    return NULL;
}

void bulk_hang_up(struct bulk_conn *conn)
{
    if (conn != NULL)
        closer_enqueue(conn->bulk->closer, conn);
}

/* --- Lifecycle -------------------------------------------------------------------------------- */

enum status bulk_open(struct bulk **ret_bulk, void (*wake)(void *context), void *context)
{
    struct bulk *bulk = calloc(1, sizeof *bulk);
    if (bulk == NULL)
        return STATUS_NO_MEMORY;
    *bulk = (struct bulk){.wake = wake, .context = context, .closer = closer_new(conn_free)};
    if (bulk->closer == NULL) {
        free(bulk);
        return STATUS_NO_MEMORY;
    }
    *ret_bulk = bulk;
    return STATUS_OK;
}

bool bulk_close(struct bulk *bulk)
{
    if (bulk == NULL)
        return true;
    /* Open sockets may still call `wake`, so the memory is leaked if a close blocks. */
    if (!closer_free(bulk->closer))
        return false;
    free(bulk);
    return true;
}

uint32_t bulk_stuck(struct bulk *bulk)
{
    return closer_stuck(bulk->closer);
}
