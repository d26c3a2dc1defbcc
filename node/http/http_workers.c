/* Lifecycle of the HTTP worker threads, and their counters. */
#include "node/http/http_workers.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/base/loop.h"

/* Interval at which a stopping worker counts its unfinished requests. */
#define REPORT_US 5000
/* More workers than this would mostly wait for the handler's one thread. */
#define AUTO_THREADS_MAX 8

static struct http_worker *worker_of(struct mail *mail)
{
    return ((struct http_notice *)mail)->worker;
}

/* --- On a worker ------------------------------------------------------------------------------ */

static void run(void *context)
{
    const struct http_worker *worker = context;
    loop_run(worker->base);
}

static void on_report(void *context)
{
    struct http_worker *worker = context;
    mail_sender_flush(worker->to_front);
    if (worker->server->slots.ready == 0)
        worker->unread = false;
    worker->busy = http_server_busy(worker->server);
    loop_timer_after(worker->report, REPORT_US);
}

static void on_stop(struct mail *mail)
{
    struct http_worker *worker = worker_of(mail);
    http_server_stop(worker->server);
    on_report(worker);
}

static void on_quit(struct mail *mail)
{
    loop_stop(worker_of(mail)->base);
}

static void on_enforce(struct mail *mail)
{
    struct http_worker *worker = worker_of(mail);
    worker->enforce_posted = false;
    /* Passing it on without progress would make the workers wake each other in a loop. */
    if (http_limits_enforce_here(worker->server) > 0)
        http_limits_enforce(worker->server);
}

void http_workers_enforce(const struct http_worker *sender)
{
    struct http_workers *workers = sender->all;
    for (unsigned i = 0; i < workers->count && !workers->joined; i++) {
        struct http_worker *worker = &workers->list[i];
        if (worker != sender && !atomic_exchange(&worker->enforce_posted, true))
            mailbox_post(worker->mailbox, &worker->enforce.mail);
    }
}

/* --- Starting and stopping -------------------------------------------------------------------- */

uint32_t http_threads_for(uint32_t cpus)
{
    if (cpus < 4)
        return 0;
    return cpus - 2 < AUTO_THREADS_MAX ? cpus - 2 : AUTO_THREADS_MAX;
}

static bool worker_make(struct http_worker *worker)
{
    struct http_workers *workers = worker->all;
    worker->base = loop_new();
    if (worker->base == NULL)
        return false;
    worker->mailbox = mailbox_new(worker->base, LOOP_REQUESTS);
    worker->to_front = mail_sender_new(worker->base, LOOP_REQUESTS, workers->mailbox);
    /* A response must not wait behind the requests that the front has yet to handle. */
    worker->from_front = mail_sender_new(workers->front->base, LOOP_URGENT, worker->mailbox);
    worker->admit = loop_timer_new(worker->base, LOOP_REQUESTS, http_sockets_admit, worker);
    worker->report = loop_timer_new(worker->base, LOOP_REQUESTS, on_report, worker);
    worker->server = http_server_new_worker(workers->front, worker, worker->base);
    return worker->mailbox != NULL && worker->to_front != NULL && worker->from_front != NULL &&
           worker->admit != NULL && worker->report != NULL && worker->server != NULL;
}

static struct http_worker *worker_add(struct http_workers *workers)
{
    struct http_worker *worker = &workers->list[workers->count];
    worker->all = workers;
    worker->index = workers->count++;
    worker_init(&worker->thread);
    STAILQ_INIT(&worker->sockets);
    worker->stop = (struct http_notice){{.open = on_stop}, worker};
    worker->quit = (struct http_notice){{.open = on_quit}, worker};
    worker->enforce = (struct http_notice){{.open = on_enforce}, worker};
    return worker;
}

enum status http_workers_start(struct http_server *front)
{
    const unsigned count = front->settings.threads;
    struct http_workers *workers = calloc(1, sizeof *workers + count * sizeof workers->list[0]);
    if (workers == NULL)
        return STATUS_NO_MEMORY;
    front->workers = workers;
    workers->front = front;
    workers->mailbox = mailbox_new(front->base, LOOP_REQUESTS);
    workers->serve = loop_timer_new(front->base, LOOP_REQUESTS, http_handoff_serve, workers);
    if (workers->mailbox == NULL || workers->serve == NULL)
        return STATUS_IO;
    while (workers->count < count) {
        if (!worker_make(worker_add(workers)))
            return STATUS_IO;
    }
    for (unsigned i = 0; i < count; i++) {
        char name[24];
        (void)snprintf(name, sizeof name, "cairn-http-%u", i);
        if (worker_start(&workers->list[i].thread, name, run, &workers->list[i]) != STATUS_OK)
            return STATUS_IO;
    }
    return STATUS_OK;
}

void http_workers_stop(struct http_workers *workers)
{
    for (unsigned i = 0; i < workers->count; i++) {
        struct http_worker *worker = &workers->list[i];
        if (!worker->thread.running)
            continue;
        worker->busy = 1;
        worker->unread = true;
        mail_send(worker->from_front, &worker->stop.mail);
    }
}

static void join_all(struct http_workers *workers)
{
    for (unsigned i = 0; i < workers->count; i++) {
        struct http_worker *worker = &workers->list[i];
        if (!worker->thread.running)
            continue;
        mail_send(worker->from_front, &worker->quit.mail);
        mail_sender_flush(worker->from_front);
    }
    for (unsigned i = 0; i < workers->count; i++)
        worker_stop(&workers->list[i].thread);
    http_server_update_time(workers->front);
    workers->joined = true;
}

/* Returns false if no message was under way. */
static bool deliver_once(struct http_workers *workers)
{
    bool any = false;
    for (unsigned i = 0; i < workers->count; i++) {
        struct http_worker *worker = &workers->list[i];
        if (worker->from_front == NULL || worker->to_front == NULL || worker->mailbox == NULL)
            continue;
        mail_sender_flush(worker->from_front);
        any = mailbox_open_all(worker->mailbox) || any;
        mail_sender_flush(worker->to_front);
    }
    return (workers->mailbox != NULL && mailbox_open_all(workers->mailbox)) || any;
}

/* Afterwards no request is away or queued, so a reply from a release function takes effect
 * immediately, as it does without workers. */
static void reclaim_requests(struct http_workers *workers)
{
    while (deliver_once(workers))
        continue;
    while (http_slots_next(&workers->front->slots) != NULL)
        continue;
    for (unsigned i = 0; i < workers->count && workers->list[i].server != NULL; i++) {
        struct http_connection *connection;
        http_sockets_admit(&workers->list[i]); /* closes them, because the server has stopped */
        TAILQ_FOREACH(connection, &workers->list[i].server->connections, all)
        {
            connection->away = false;
        }
    }
}

static void worker_dismantle(struct http_worker *worker)
{
    loop_event_free(worker->admit);
    loop_event_free(worker->report);
    mail_sender_free(worker->to_front);
    mail_sender_free(worker->from_front);
    mailbox_free(worker->mailbox);
    /* libevent frees a closed TLS stream only after its deferred callbacks have run. */
    if (worker->base != NULL)
        (void)event_base_loop(worker->base, EVLOOP_NONBLOCK);
    loop_free(worker->base);
    worker_fini(&worker->thread);
}

void http_workers_close(struct http_workers *workers)
{
    if (workers == NULL)
        return;
    join_all(workers);
    reclaim_requests(workers);
    for (unsigned i = 0; i < workers->count; i++)
        http_server_close(workers->list[i].server);
    for (unsigned i = 0; i < workers->count; i++)
        worker_dismantle(&workers->list[i]);
    loop_event_free(workers->serve);
    mailbox_free(workers->mailbox);
    workers->front->workers = NULL;
    free(workers);
}

/* --- State ------------------------------------------------------------------------------------ */

size_t http_workers_busy(const struct http_workers *workers)
{
    size_t busy = 0;
    for (unsigned i = 0; i < workers->count; i++)
        busy += workers->list[i].busy;
    return busy;
}

bool http_server_has_queued(struct http_server *server)
{
    struct http_workers *workers = server->workers;
    if (workers == NULL)
        return false;
    for (unsigned i = 0; i < workers->count; i++) {
        if (workers->list[i].unread)
            return true;
    }
    (void)mailbox_open_all(workers->mailbox);
    return server->slots.ready > 0;
}

static void add_counters(struct http_counters *total, const struct http_counters *part)
{
    total->connections_open += part->connections_open;
    total->connections_total += part->connections_total;
    total->connections_refused += part->connections_refused;
    total->evicted_connections += part->evicted_connections;
    total->evicted_buffers += part->evicted_buffers;
    total->buffer_bytes += part->buffer_bytes;
    total->accept_failures += part->accept_failures;
    total->handshakes += part->handshakes;
    total->handshakes_failed += part->handshakes_failed;
    total->requests += part->requests;
    for (size_t i = 0; i < sizeof total->replies / sizeof total->replies[0]; i++)
        total->replies[i] += part->replies[i];
    total->malformed += part->malformed;
    total->timeouts += part->timeouts;
    total->bytes_in += part->bytes_in;
    total->bytes_out += part->bytes_out;
}

/* The front alone records `answer_time`. */
const struct http_counters *http_workers_counters(struct http_workers *workers)
{
    workers->total = workers->front->counters;
    workers->total.handoffs = mailbox_batches(workers->mailbox);
    for (unsigned i = 0; i < workers->count; i++)
        add_counters(&workers->total, &workers->list[i].server->counters);
    return &workers->total;
}

unsigned http_server_threads(const struct http_server *server)
{
    return server->settings.threads;
}

uint64_t http_server_thread_cpu_us(const struct http_server *server, unsigned thread)
{
    clockid_t clock;
    CHECK(thread < server->settings.threads);
    if (pthread_getcpuclockid(server->workers->list[thread].thread.thread, &clock) != 0)
        return 0;
    return clock_system_us(clock);
}
