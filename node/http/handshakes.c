#include "node/http/handshakes.h"

#include <poll.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/queue.h>
#include <sys/socket.h>
#include <unistd.h>

#include <event2/event.h>
#include <event2/event_struct.h>
#include <openssl/err.h>
#include <openssl/ssl.h>

#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/base/loop.h"
#include "node/base/worker.h"
#include "node/http/http_slots.h"

/* The first byte of every handshake (RFC 8446 5.1), and of no HTTP request. */
#define HANDSHAKE_RECORD 0x16

/* Time slice for delivering finished handshakes, as for requests. */
#define PORTION_US 1000

enum handshake_stage {
    HANDSHAKE_DUE,
    HANDSHAKE_RUNNING, /* only the thread may touch its socket */
    HANDSHAKE_FINISHED,
};

struct handshake {
    struct http_seat seat;        /* first; only for taking turns */
    TAILQ_ENTRY(handshake) entry; /* in the list of its stage */
    struct handshakes *all;
    struct certificate certificate;
    struct http_arrival arrival;
    struct event ready;
    /* Guarded by the mutex. */
    enum handshake_stage stage;
    void *owner;                   /* NULL: cancelled */
    TAILQ_ENTRY(handshake) cancel; /* in `cancelled`, if that happened while it was running */
};

TAILQ_HEAD(handshake_list, handshake);

struct handshakes {
    struct handshakes_settings settings;
    struct worker worker; /* its mutex guards what follows */
    struct handshake_list due, done, cancelled;
    size_t cancelled_count;
    bool ending;
    /* Owned by the thread while it runs. */
    struct event_base *base;
    struct event *calls; /* watches `called` */
    struct event *turn;  /* a timer, set while any is ready */
    struct handshake_list running;
    struct http_slots slots;
    int called; /* signals new work or shutdown */
    int news;   /* signals finished handshakes */
    /* Owned by the event loop. */
    struct event *reports; /* watches `news` */
    struct handshake_list collected;
};

/* --- Handshake thread ------------------------------------------------------------------------- */

static void hang_up(struct http_arrival *arrival)
{
    SSL_free(arrival->ssl);
    if (arrival->fd >= 0)
        (void)close(arrival->fd);
    arrival->ssl = NULL;
    arrival->fd = -1;
}

static void finish(struct handshake *handshake)
{
    struct handshakes *all = handshake->all;
    certificate_fini(&handshake->certificate);
    TAILQ_REMOVE(&all->running, handshake, entry);
    worker_lock(&all->worker);
    const bool cancelled = handshake->owner == NULL;
    if (cancelled) {
        hang_up(&handshake->arrival);
        TAILQ_REMOVE(&all->cancelled, handshake, cancel);
        all->cancelled_count--;
    } else {
        handshake->stage = HANDSHAKE_FINISHED;
        TAILQ_INSERT_TAIL(&all->done, handshake, entry);
    }
    worker_unlock(&all->worker);
    if (cancelled)
        free(handshake);
    else
        (void)eventfd_write(all->news, 1);
}

static void abort_running(struct handshake *handshake)
{
    (void)event_del(&handshake->ready);
    http_slots_unqueue(&handshake->all->slots, &handshake->seat);
    hang_up(&handshake->arrival);
    finish(handshake);
}

static void fail(struct handshake *handshake, const char *why)
{
    log_write(LOG_LEVEL_DEBUG, "a TLS handshake failed", LOG_FIELDS(log_text("why", why)));
    hang_up(&handshake->arrival);
    finish(handshake);
}

static void on_ready(evutil_socket_t fd, short what, void *context);

static void await(struct handshake *handshake, short what)
{
    if (event_assign(&handshake->ready, handshake->all->base, handshake->arrival.fd, what, on_ready,
                     handshake) != 0 ||
        event_add(&handshake->ready, NULL) != 0)
        fail(handshake, "out of memory");
}

static void go_on(struct handshake *handshake)
{
    SSL *ssl = handshake->arrival.ssl;
    ERR_clear_error();
    const int result = SSL_accept(ssl);
    const int error = result == 1 ? SSL_ERROR_NONE : SSL_get_error(ssl, result);
    const char *reason = ERR_reason_error_string(ERR_peek_error());
    if (error == SSL_ERROR_NONE)
        finish(handshake);
    else if (error == SSL_ERROR_WANT_READ)
        await(handshake, EV_READ);
    else if (error == SSL_ERROR_WANT_WRITE)
        await(handshake, EV_WRITE);
    else
        fail(handshake, reason != NULL ? reason : "connection lost");
    ERR_clear_error();
}

/* Returns true if the client has disconnected. Under overload, most queued clients have already
 * timed out and reconnected. */
static bool has_left(int fd)
{
    struct pollfd poller = {.fd = fd, .events = POLLRDHUP};
    return poll(&poller, 1, 0) > 0;
}

/* Peeks at the first bytes and starts the handshake. */
static void begin(struct handshake *handshake)
{
    struct http_arrival *arrival = &handshake->arrival;
    unsigned char first = 0;
    if (recv(arrival->fd, &first, 1, MSG_PEEK) != 1) {
        fail(handshake, "connection lost");
        return;
    }
    if (first != HANDSHAKE_RECORD) {
        arrival->misplaced = true;
        finish(handshake);
        return;
    }
    if (has_left(arrival->fd)) {
        fail(handshake, "the client disconnected");
        return;
    }
    arrival->ssl = SSL_new(handshake->certificate.context);
    if (arrival->ssl == NULL || SSL_set_fd(arrival->ssl, arrival->fd) != 1) {
        fail(handshake, "out of memory");
        return;
    }
    handshake->all->settings.prepare(arrival->ssl);
    go_on(handshake);
}

/* A timer, unlike an activation, lets the loop poll for other clients first. */
static void schedule_turn(struct handshakes *all)
{
    const struct timeval now = {0};
    if (evtimer_pending(all->turn, NULL) == 0 && event_add(all->turn, &now) != 0)
        event_active(all->turn, EV_TIMEOUT, 0);
}

static void on_ready(evutil_socket_t fd, short what, void *context)
{
    struct handshake *handshake = context;
    (void)fd;
    (void)what;
    http_slots_queue(&handshake->all->slots, &handshake->seat);
    schedule_turn(handshake->all);
}

/* Runs one step of one handshake. */
static void on_turn(evutil_socket_t fd, short what, void *context)
{
    struct handshakes *all = context;
    struct handshake *handshake = (struct handshake *)http_slots_next(&all->slots);
    (void)fd;
    (void)what;
    if (handshake == NULL)
        return;
    if (handshake->arrival.ssl == NULL)
        begin(handshake);
    else
        go_on(handshake);
    if (all->slots.ready > 0)
        schedule_turn(all);
}

static struct handshake *first_cancelled(struct handshakes *all)
{
    worker_lock(&all->worker);
    struct handshake *first = TAILQ_FIRST(&all->cancelled);
    worker_unlock(&all->worker);
    return first;
}

static void on_call(evutil_socket_t fd, short what, void *context)
{
    struct handshakes *all = context;
    eventfd_t count;
    (void)what;
    (void)eventfd_read(fd, &count);
    worker_lock(&all->worker);
    struct handshake_list due = TAILQ_HEAD_INITIALIZER(due);
    TAILQ_CONCAT(&due, &all->due, entry);
    struct handshake *handshake;
    TAILQ_FOREACH(handshake, &due, entry)
    {
        handshake->stage = HANDSHAKE_RUNNING;
    }
    const bool ending = all->ending;
    worker_unlock(&all->worker);
    while (!TAILQ_EMPTY(&due)) {
        struct handshake *first = TAILQ_FIRST(&due);
        TAILQ_REMOVE(&due, first, entry);
        TAILQ_INSERT_TAIL(&all->running, first, entry);
        await(first, EV_READ);
    }
    while ((handshake = first_cancelled(all)) != NULL)
        abort_running(handshake);
    if (ending)
        (void)event_base_loopbreak(all->base);
}

static void run(void *context)
{
    struct handshakes *all = context;
    worker_lower_priority();
    const int result = event_base_dispatch(all->base);
    CHECK(result >= 0);
    struct handshake *handshake = TAILQ_FIRST(&all->running);
    while (handshake != NULL) {
        struct handshake *next = TAILQ_NEXT(handshake, entry);
        abort_running(handshake);
        handshake = next;
    }
}

/* --- Event loop ------------------------------------------------------------------------------- */

static void on_news(evutil_socket_t fd, short what, void *context)
{
    struct handshakes *all = context;
    eventfd_t count;
    (void)what;
    (void)eventfd_read(fd, &count);
    worker_lock(&all->worker);
    TAILQ_CONCAT(&all->collected, &all->done, entry);
    worker_unlock(&all->worker);
    const uint64_t until_us = clock_monotonic_us() + PORTION_US;
    while (!TAILQ_EMPTY(&all->collected) && clock_monotonic_us() < until_us) {
        struct handshake *first = TAILQ_FIRST(&all->collected);
        TAILQ_REMOVE(&all->collected, first, entry);
        if (first->owner != NULL)
            all->settings.done(first->owner, &first->arrival);
        free(first);
    }
    if (!TAILQ_EMPTY(&all->collected))
        event_active(all->reports, EV_READ, 0);
}

static void discard(struct handshake *handshake)
{
    hang_up(&handshake->arrival);
    certificate_fini(&handshake->certificate);
    free(handshake);
}

static void drop(struct handshake_list *list)
{
    while (!TAILQ_EMPTY(list)) {
        struct handshake *first = TAILQ_FIRST(list);
        TAILQ_REMOVE(list, first, entry);
        discard(first);
    }
}

static void call(struct handshakes *all)
{
    (void)eventfd_write(all->called, 1);
}

/* The thread must not be running. */
static void dismantle(struct handshakes *all)
{
    drop(&all->due);
    drop(&all->done);
    drop(&all->collected);
    if (all->calls != NULL)
        event_free(all->calls);
    if (all->turn != NULL)
        event_free(all->turn);
    if (all->reports != NULL)
        event_free(all->reports);
    if (all->base != NULL)
        loop_free(all->base);
    if (all->called >= 0)
        (void)close(all->called);
    if (all->news >= 0)
        (void)close(all->news);
    worker_fini(&all->worker);
    free(all);
}

/* Calls are urgent, so that a backlog of handshakes does not keep cancelled sockets open. */
static bool make_events(struct handshakes *all)
{
    const int priority = all->settings.priority;
    all->base = loop_new();
    if (all->base == NULL || all->called < 0 || all->news < 0)
        return false;
    all->calls = event_new(all->base, all->called, EV_READ | EV_PERSIST, on_call, all);
    all->reports = event_new(all->settings.base, all->news, EV_READ | EV_PERSIST, on_news, all);
    all->turn = event_new(all->base, -1, 0, on_turn, all);
    return all->calls != NULL && all->turn != NULL && all->reports != NULL &&
           event_priority_set(all->calls, LOOP_URGENT) == 0 &&
           (priority < 0 || event_priority_set(all->reports, priority) == 0) &&
           event_add(all->calls, NULL) == 0 && event_add(all->reports, NULL) == 0;
}

struct handshakes *handshakes_new(const struct handshakes_settings *settings)
{
    struct handshakes *all = calloc(1, sizeof *all);
    if (all == NULL)
        return NULL;
    all->settings = *settings;
    worker_init(&all->worker);
    TAILQ_INIT(&all->due);
    TAILQ_INIT(&all->done);
    TAILQ_INIT(&all->cancelled);
    TAILQ_INIT(&all->running);
    TAILQ_INIT(&all->collected);
    http_slots_init(&all->slots, NULL);
    all->called = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    all->news = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    if (make_events(all) && worker_start(&all->worker, "cairn-tls", run, all) == STATUS_OK)
        return all;
    dismantle(all);
    return NULL;
}

void handshakes_free(struct handshakes *handshakes)
{
    if (handshakes == NULL)
        return;
    worker_lock(&handshakes->worker);
    handshakes->ending = true;
    worker_unlock(&handshakes->worker);
    call(handshakes);
    worker_stop(&handshakes->worker);
    dismantle(handshakes);
}

struct handshake *handshakes_begin(struct handshakes *handshakes,
                                   const struct certificate *certificate, int fd, uint16_t slot,
                                   void *owner)
{
    CHECK(owner != NULL);
    struct handshake *handshake = calloc(1, sizeof *handshake);
    if (handshake == NULL) {
        (void)close(fd);
        return NULL;
    }
    handshake->all = handshakes;
    handshake->certificate = certificate_share(certificate);
    handshake->arrival.fd = fd;
    handshake->seat.slot = slot;
    handshake->owner = owner;
    worker_lock(&handshakes->worker);
    TAILQ_INSERT_TAIL(&handshakes->due, handshake, entry);
    worker_unlock(&handshakes->worker);
    call(handshakes);
    return handshake;
}

void handshakes_cancel(struct handshake *handshake)
{
    struct handshakes *all = handshake->all;
    worker_lock(&all->worker);
    const enum handshake_stage stage = handshake->stage;
    handshake->owner = NULL;
    if (stage == HANDSHAKE_DUE)
        TAILQ_REMOVE(&all->due, handshake, entry);
    if (stage == HANDSHAKE_RUNNING) {
        TAILQ_INSERT_TAIL(&all->cancelled, handshake, cancel);
        all->cancelled_count++;
    }
    worker_unlock(&all->worker);
    if (stage == HANDSHAKE_DUE)
        discard(handshake);
    else if (stage == HANDSHAKE_RUNNING)
        call(all);
    else
        hang_up(&handshake->arrival); /* on_news frees it */
}

size_t handshakes_closing(struct handshakes *handshakes)
{
    worker_lock(&handshakes->worker);
    const size_t count = handshakes->cancelled_count;
    worker_unlock(&handshakes->worker);
    return count;
}
