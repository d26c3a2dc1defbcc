#include "node/routes/request/body_reader.h"

#include <stdlib.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "node/base/loop.h"
#include "node/base/worker.h"

STAILQ_HEAD(queue, body_job);

struct body_reader {
    struct worker worker; /* signals finished work; its mutex guards the next fields */
    struct queue due, dropped;
    const struct body_job *begun; /* the job in progress, until it is dropped */
    struct body_job *worked;      /* the same job, between `work` and `done` */
    int news;                     /* eventfd: `worked` was set */
    /* Owned by the event loop. */
    struct loop_event *reports; /* watches `news` */
    unsigned waiting;
};

/* --- On the worker thread */

/* Removes the first job, with the mutex held. */
static struct body_job *pop(struct queue *queue)
{
    struct body_job *job = STAILQ_FIRST(queue);
    STAILQ_REMOVE_HEAD(queue, entry);
    return job;
}

/* Called with the mutex held, which it releases during the work. */
static void work_on(struct body_reader *reader, struct body_job *job)
{
    reader->begun = job;
    worker_unlock(&reader->worker);
    job->work(job->context);
    worker_lock(&reader->worker);
    reader->worked = job;
    worker_notify(&reader->worker);
    (void)eventfd_write(reader->news, 1);
}

/* Locks like work_on(). The job may have been freed afterwards. */
static void drop(struct body_reader *reader, struct body_job *job)
{
    if (reader->begun == job)
        reader->begun = NULL;
    worker_unlock(&reader->worker);
    job->drop(job->context);
    worker_lock(&reader->worker);
}

static void run(void *context)
{
    struct body_reader *reader = context;
    worker_lower_priority();
    worker_lock(&reader->worker);
    for (;;) {
        if (!STAILQ_EMPTY(&reader->dropped))
            drop(reader, pop(&reader->dropped));
        else if (!STAILQ_EMPTY(&reader->due) && reader->begun == NULL)
            work_on(reader, pop(&reader->due));
        else if (reader->worker.ending)
            break;
        else
            worker_sleep(&reader->worker);
    }
    worker_unlock(&reader->worker);
}

/* --- On the event loop */

static void put_and_wake(struct body_reader *reader, struct queue *queue, struct body_job *job)
{
    worker_lock(&reader->worker);
    STAILQ_INSERT_TAIL(queue, job, entry);
    worker_wake(&reader->worker);
    worker_unlock(&reader->worker);
}

static struct body_job *pop_worked(struct body_reader *reader)
{
    worker_lock(&reader->worker);
    struct body_job *job = reader->worked;
    reader->worked = NULL;
    worker_unlock(&reader->worker);
    return job;
}

/* Completes the finished job. There is none if it was cancelled meanwhile. */
static void read_news(void *context)
{
    struct body_reader *reader = context;
    eventfd_t count;
    (void)eventfd_read(reader->news, &count);
    struct body_job *job = pop_worked(reader);
    if (job == NULL)
        return;
    reader->waiting--;
    job->done(job->context);
    put_and_wake(reader, &reader->dropped, job);
}

/* Frees everything. The thread must not be running. */
static void dismantle(struct body_reader *reader)
{
    loop_event_free(reader->reports);
    if (reader->news >= 0)
        (void)close(reader->news);
    worker_fini(&reader->worker);
    free(reader);
}

struct body_reader *body_reader_new(struct event_base *base)
{
    struct body_reader *reader = calloc(1, sizeof *reader);
    if (reader == NULL)
        return NULL;
    worker_init(&reader->worker);
    STAILQ_INIT(&reader->due);
    STAILQ_INIT(&reader->dropped);
    reader->news = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    if (reader->news >= 0)
        reader->reports = loop_reader_new(base, reader->news, LOOP_REQUESTS, read_news, reader);
    if (reader->reports != NULL &&
        worker_start(&reader->worker, "cairn-reader", run, reader) == STATUS_OK)
        return reader;
    dismantle(reader);
    return NULL;
}

void body_reader_free(struct body_reader *reader)
{
    if (reader == NULL)
        return;
    CHECK(reader->waiting == 0);
    worker_stop(&reader->worker);
    dismantle(reader);
}

void body_reader_run(struct body_reader *reader, struct body_job *job)
{
    CHECK(job->done != NULL);
    CHECK(job->drop != NULL);
    reader->waiting++;
    put_and_wake(reader, &reader->due, job);
}

unsigned body_reader_waiting(const struct body_reader *reader)
{
    return reader->waiting;
}

void body_reader_cancel(struct body_reader *reader, struct body_job *job)
{
    worker_lock(&reader->worker);
    while (reader->begun == job && reader->worked != job)
        worker_await(&reader->worker);
    const struct body_job *due = STAILQ_FIRST(&reader->due);
    while (due != NULL && due != job)
        due = STAILQ_NEXT(due, entry);
    CHECK(reader->worked == job || due == job);
    if (reader->worked == job)
        reader->worked = NULL;
    else
        STAILQ_REMOVE(&reader->due, job, body_job, entry);
    worker_unlock(&reader->worker);
    reader->waiting--;
    put_and_wake(reader, &reader->dropped, job);
}
