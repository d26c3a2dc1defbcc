#include "node/photos/job_pool.h"

#include <stdlib.h>

#include "node/base/clock.h"
#include "node/base/loop.h"
#include "node/base/mailbox.h"
#include "node/base/worker.h"

#define CLOSE_MS 500

struct job_thread {
    struct mail mail; /* first; says that `job` has run */
    struct job_pool *pool;
    struct worker worker;
    struct photo_job *job; /* NULL: idle. Written by the event loop while not `busy` */
    bool busy;             /* guarded by the worker's mutex */
};

struct job_pool {
    struct mailbox *mailbox;
    TAILQ_HEAD(, photo_job) queue;
    bool closing;
    struct job_thread threads[JOB_POOL_THREADS];
};

static void run_jobs(void *context)
{
    struct job_thread *thread = context;
    worker_lower_priority();
    worker_lock(&thread->worker);
    while (!thread->worker.ending) {
        if (!thread->busy) {
            worker_sleep(&thread->worker);
            continue;
        }
        worker_unlock(&thread->worker);
        thread->job->run(thread->job->context);
        worker_lock(&thread->worker);
        thread->busy = false;
        if (!thread->worker.ending)
            mailbox_post(thread->pool->mailbox, &thread->mail);
        worker_notify(&thread->worker);
    }
    worker_unlock(&thread->worker);
}

static bool start_thread(struct job_thread *thread)
{
    return thread->worker.running ||
           worker_start(&thread->worker, "photos", run_jobs, thread) == STATUS_OK;
}

bool job_pool_cancel(struct job_pool *pool, struct photo_job *job)
{
    if (!job->queued)
        return false;
    TAILQ_REMOVE(&pool->queue, job, entry);
    job->queued = false;
    return true;
}

static void dispatch(struct job_pool *pool)
{
    for (size_t i = 0; i < JOB_POOL_THREADS && !pool->closing && !TAILQ_EMPTY(&pool->queue); i++) {
        struct job_thread *thread = &pool->threads[i];
        if (thread->job != NULL || !start_thread(thread))
            continue;
        thread->job = TAILQ_FIRST(&pool->queue);
        (void)job_pool_cancel(pool, thread->job);
        worker_lock(&thread->worker);
        thread->busy = true;
        worker_wake(&thread->worker);
        worker_unlock(&thread->worker);
    }
}

static void on_ran(struct mail *mail)
{
    struct job_thread *thread = (struct job_thread *)mail;
    const struct photo_job *job = thread->job;
    thread->job = NULL;
    dispatch(thread->pool);
    job->done(job->context, true);
}

void job_pool_submit(struct job_pool *pool, struct photo_job *job, bool urgent)
{
    job->queued = true;
    if (urgent)
        TAILQ_INSERT_HEAD(&pool->queue, job, entry);
    else
        TAILQ_INSERT_TAIL(&pool->queue, job, entry);
    dispatch(pool);
}

struct job_pool *job_pool_open(struct event_base *base)
{
    struct job_pool *pool = calloc(1, sizeof *pool);
    if (pool == NULL)
        return NULL;
    TAILQ_INIT(&pool->queue);
    for (size_t i = 0; i < JOB_POOL_THREADS; i++) {
        pool->threads[i] = (struct job_thread){.mail.open = on_ran, .pool = pool};
        worker_init(&pool->threads[i].worker);
    }
    pool->mailbox = mailbox_new(base, LOOP_REQUESTS);
    if (pool->mailbox != NULL && start_thread(&pool->threads[0]))
        return pool;
    (void)job_pool_close(pool);
    return NULL;
}

/* Returns false if the thread was abandoned. */
static bool stop_thread(struct job_thread *thread, uint64_t until_ms)
{
    worker_lock(&thread->worker);
    for (uint64_t now_ms; thread->busy && (now_ms = clock_monotonic_ms()) < until_ms;)
        worker_await_ms(&thread->worker, (uint32_t)(until_ms - now_ms));
    const bool stuck = thread->busy;
    thread->worker.ending = true;
    worker_unlock(&thread->worker);
    if (stuck) {
        worker_abandon(&thread->worker);
        return false;
    }
    worker_stop(&thread->worker);
    worker_fini(&thread->worker);
    return true;
}

bool job_pool_close(struct job_pool *pool)
{
    const uint64_t until_ms = clock_monotonic_ms() + CLOSE_MS;
    bool stopped = true;
    if (pool == NULL)
        return true;
    pool->closing = true;
    for (size_t i = 0; i < JOB_POOL_THREADS; i++)
        stopped &= stop_thread(&pool->threads[i], until_ms);
    if (pool->mailbox != NULL)
        (void)mailbox_open_all(pool->mailbox);
    mailbox_free(pool->mailbox);
    for (struct photo_job *job; (job = TAILQ_FIRST(&pool->queue)) != NULL;) {
        (void)job_pool_cancel(pool, job);
        job->done(job->context, false);
    }
    if (stopped)
        free(pool);
    return stopped;
}
