#include "node/peers/bulk.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <nng/nng.h>

#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/peers/closer.h"
#include "node/peers/sp.h"

/* No new connection is opened while this many are waiting to be closed. */
#define CLOSING_MAX 64

/* A pending dial is not closed before this age. nng 1.10 can use a dialer after it is freed if
 * its dial completes at that very moment. */
#define DIAL_GRACE_MS 100

enum bulk_phase { PHASE_DIAL, PHASE_WRITE_GREETING, PHASE_READ_GREETING, PHASE_SEND };

struct bulk_conn {
    struct bulk *bulk;
    uint64_t began_ms;
    nng_stream_dialer *dialer;
    nng_stream *stream; /* NULL until connected */
    nng_aio *aio;       /* runs the phases */
    nng_aio *drain_aio; /* reads after the greeting, to notice the connection's end */
    uint8_t drained[64];
    pthread_mutex_t mutex; /* held by callbacks, so that none starts I/O on a closed stream */
    atomic_bool dialled;   /* the dial has succeeded or failed */
    atomic_bool busy;      /* `aio` and the fields from `phase` on belong to nng's threads */
    atomic_bool wanted;    /* polled while busy: call `wake` */
    atomic_bool over;      /* the connection has ended or is closing: start no more I/O */
    enum bulk_phase phase;
    nng_iov rest; /* what remains to be transferred */
    uint8_t greeting[SP_GREETING_BYTES];
    void *message; /* in flight, or NULL */
};

struct bulk {
    void (*wake)(void *context);
    void *context;
    struct closer *closer;
};

/* --- I/O: the callbacks run on nng's threads -------------------------------------------------- */

static void end(struct bulk_conn *conn)
{
    if (!atomic_exchange(&conn->over, true))
        conn->bulk->wake(conn->bulk->context);
}

static void become_idle(struct bulk_conn *conn)
{
    atomic_store(&conn->busy, false);
    if (atomic_exchange(&conn->wanted, false))
        conn->bulk->wake(conn->bulk->context);
}

static void set_buffer(nng_aio *aio, nng_iov buffer)
{
    const int failed = nng_aio_set_iov(aio, 1, &buffer);
    CHECK(failed == 0);
}

static void drain(struct bulk_conn *conn)
{
    if (atomic_load(&conn->over))
        return;
    set_buffer(conn->drain_aio, (nng_iov){conn->drained, sizeof conn->drained});
    nng_stream_recv(conn->stream, conn->drain_aio);
}

static void on_drained(void *context)
{
    struct bulk_conn *conn = context;
    (void)pthread_mutex_lock(&conn->mutex);
    if (nng_aio_result(conn->drain_aio) == 0)
        drain(conn);
    else
        end(conn);
    (void)pthread_mutex_unlock(&conn->mutex);
}

static void transfer(struct bulk_conn *conn, enum bulk_phase phase, void *data, size_t bytes)
{
    if (atomic_load(&conn->over))
        return;
    conn->phase = phase;
    conn->rest = (nng_iov){data, bytes};
    set_buffer(conn->aio, conn->rest);
    if (phase == PHASE_READ_GREETING)
        nng_stream_recv(conn->stream, conn->aio);
    else
        nng_stream_send(conn->stream, conn->aio);
}

static void check_greeting(struct bulk_conn *conn)
{
    uint8_t expected[SP_GREETING_BYTES];
    sp_write_greeting(expected, SP_PULL);
    if (memcmp(conn->greeting, expected, sizeof expected) != 0) {
        end(conn);
        return;
    }
    drain(conn);
    become_idle(conn);
}

static void finish_phase(struct bulk_conn *conn)
{
    switch (conn->phase) {
    case PHASE_DIAL:
        conn->stream = nng_aio_get_output(conn->aio, 0);
        sp_write_greeting(conn->greeting, SP_PUSH);
        transfer(conn, PHASE_WRITE_GREETING, conn->greeting, sizeof conn->greeting);
        return;
    case PHASE_WRITE_GREETING:
        transfer(conn, PHASE_READ_GREETING, conn->greeting, sizeof conn->greeting);
        return;
    case PHASE_READ_GREETING:
        check_greeting(conn);
        return;
    case PHASE_SEND:
        free(conn->message);
        conn->message = NULL;
        become_idle(conn);
        return;
    }
}

static void on_progress(void *context)
{
    struct bulk_conn *conn = context;
    (void)pthread_mutex_lock(&conn->mutex);
    atomic_store(&conn->dialled, true);
    const size_t bytes = nng_aio_count(conn->aio);
    const nng_iov rest = conn->rest;
    if (nng_aio_result(conn->aio) != 0)
        end(conn);
    else if (bytes < rest.iov_len)
        transfer(conn, conn->phase, (uint8_t *)rest.iov_buf + bytes, rest.iov_len - bytes);
    else
        finish_phase(conn);
    (void)pthread_mutex_unlock(&conn->mutex);
}

/* --- Messages --------------------------------------------------------------------------------- */

enum status bulk_message_new(struct bulk_message *ret_message, size_t bytes)
{
    uint8_t *message = malloc(SP_LENGTH_BYTES + bytes);
    if (message == NULL)
        return STATUS_NO_MEMORY;
    *ret_message = (struct bulk_message){
        .message = message, .data = message + SP_LENGTH_BYTES, .bytes = bytes};
    return STATUS_OK;
}

enum bulk_state bulk_state(struct bulk_conn *conn)
{
    if (atomic_load(&conn->over))
        return BULK_OVER;
    if (!atomic_load(&conn->busy))
        return BULK_IDLE;
    atomic_store(&conn->wanted, true);
    /* The callback may have run before `wanted` was set. */
    return atomic_load(&conn->busy) ? BULK_BUSY : BULK_IDLE;
}

void bulk_send(struct bulk_conn *conn, struct bulk_message *message, size_t bytes)
{
    CHECK(!atomic_load(&conn->busy));
    CHECK(bytes <= message->bytes);
    conn->message = message->message;
    *message = (struct bulk_message){0};
    sp_write_length(conn->message, bytes);
    atomic_store(&conn->busy, true);
    transfer(conn, PHASE_SEND, conn->message, SP_LENGTH_BYTES + bytes);
}

/* --- Connections ------------------------------------------------------------------------------ */

/* No I/O may be pending. */
static void conn_free(struct bulk_conn *conn)
{
    if (conn->aio != NULL)
        nng_aio_free(conn->aio);
    if (conn->drain_aio != NULL)
        nng_aio_free(conn->drain_aio);
    if (conn->stream != NULL)
        nng_stream_free(conn->stream);
    if (conn->dialer != NULL)
        nng_stream_dialer_free(conn->dialer);
    (void)pthread_mutex_destroy(&conn->mutex);
    free(conn->message);
    free(conn);
}

/* Runs on the closer's thread. Pending I/O is ended by closing, never by cancelling: in nng 1.10,
 * nng_aio_stop can return while an operation is still completing. */
static void conn_close(void *thing)
{
    struct bulk_conn *conn = thing;
    while (!atomic_load(&conn->dialled) && clock_monotonic_ms() - conn->began_ms < DIAL_GRACE_MS)
        (void)usleep(1000);
    (void)pthread_mutex_lock(&conn->mutex);
    atomic_store(&conn->over, true);
    nng_stream *stream = conn->stream;
    (void)pthread_mutex_unlock(&conn->mutex);
    nng_stream_dialer_close(conn->dialer);
    if (stream != NULL)
        nng_stream_close(stream);
    nng_aio_wait(conn->aio);
    nng_aio_wait(conn->drain_aio);
    conn_free(conn);
}

struct bulk_conn *bulk_dial(struct bulk *bulk, const char *endpoint)
{
    if (closer_waiting(bulk->closer) >= CLOSING_MAX)
        return NULL;
    struct bulk_conn *conn = malloc(sizeof *conn);
    if (conn == NULL)
        return NULL;
    *conn = (struct bulk_conn){
        .bulk = bulk, .began_ms = clock_monotonic_ms(), .busy = true, .phase = PHASE_DIAL};
    (void)pthread_mutex_init(&conn->mutex, NULL);
    if (nng_aio_alloc(&conn->aio, on_progress, conn) != 0 ||
        nng_aio_alloc(&conn->drain_aio, on_drained, conn) != 0 ||
        nng_stream_dialer_alloc(&conn->dialer, endpoint) != 0 ||
        nng_stream_dialer_set_bool(conn->dialer, NNG_OPT_TCP_NODELAY, true) != 0) {
        conn_free(conn);
        return NULL;
    }
    nng_aio_set_timeout(conn->aio, NNG_DURATION_INFINITE);
    nng_aio_set_timeout(conn->drain_aio, NNG_DURATION_INFINITE);
    nng_stream_dialer_dial(conn->dialer, conn->aio);
    return conn;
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
    *bulk = (struct bulk){.wake = wake, .context = context, .closer = closer_new(conn_close)};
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
