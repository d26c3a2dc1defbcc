/* node/photos/job_pool.h -- The low-priority threads that hash photos and run the photo store's
 * blocking operations.
 *
 * They start on demand. The queue belongs to the event loop, which hands each idle thread one job,
 * so a thread that hangs holds nothing else. Event loop only. */
#ifndef CAIRN_NODE_PHOTOS_JOB_POOL_H
#define CAIRN_NODE_PHOTOS_JOB_POOL_H

#include <sys/queue.h>

#define JOB_POOL_THREADS 4

struct event_base;
struct job_pool;

/* The submitter owns it, and must keep it until `done`. */
struct photo_job {
    void (*run)(void *context); /* on a thread */
    /* Afterwards on the event loop, never during the submission. `ran` is false if the pool was
     * closed first. */
    void (*done)(void *context, bool ran);
    void *context;

    TAILQ_ENTRY(photo_job) entry;
    bool queued;
};

/* Returns NULL if out of memory, descriptors or threads. */
struct job_pool *job_pool_open(struct event_base *base);

/* Ends all jobs, waiting only briefly for running ones. Returns false if one was abandoned: it gets
 * no `done`, and whatever it uses must never be freed. Accepts NULL. */
bool job_pool_close(struct job_pool *pool);

/* An urgent job goes to the front of the queue. */
void job_pool_submit(struct job_pool *pool, struct photo_job *job, bool urgent);
/* Returns true if the job was still queued. It then gets no `done`. */
bool job_pool_cancel(struct job_pool *pool, struct photo_job *job);

#endif
