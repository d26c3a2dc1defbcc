/* node/routes/request/body_reader.h -- Worker thread for request bodies too large to parse on the
 * event loop. It runs at a lower priority, so the event loop wins when cores are scarce.
 *
 *   body_reader_run -> work (worker) -> done (event loop) -> drop (worker)
 *
 * Jobs run in FIFO order, and none starts before the previous one is dropped: a parsed body can be
 * a hundred times as large as its text, so only one may exist at a time.
 *
 * Separate instances write the signed lists of winners (proofs.h) and do organisers' work
 * (hunt_queue.h). All functions are called on the event loop. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_BODY_READER_H
#define CAIRN_NODE_ROUTES_REQUEST_BODY_READER_H

#include <sys/queue.h>

struct event_base;
struct body_reader;

/* A job. `drop` is called exactly once, even if the job is cancelled, and may free it. */
struct body_job {
    void (*work)(void *context); /* first, on the worker */
    void (*done)(void *context); /* then on the event loop, at request priority */
    void (*drop)(void *context); /* last, on the worker */
    void *context;
    STAILQ_ENTRY(body_job) entry; /* private */
};

/* Returns NULL if out of memory, descriptors or threads. `base` must outlive the reader. */
struct body_reader *body_reader_new(struct event_base *base);

/* Drops finished jobs and stops the thread. No job may be pending. Accepts NULL. */
void body_reader_free(struct body_reader *reader);

void body_reader_run(struct body_reader *reader, struct body_job *job);

/* Returns the number of jobs whose `done` has not been called. */
unsigned body_reader_waiting(const struct body_reader *reader);

/* Cancels a job whose `done` has not been called, and waits for its `work` if that is running.
 * Neither runs afterwards. */
void body_reader_cancel(struct body_reader *reader, struct body_job *job);

#endif
