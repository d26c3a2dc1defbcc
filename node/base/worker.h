/* node/base/worker.h -- A background thread with a mutex and two condition variables.
 *
 * The owner embeds it next to the shared state, which the mutex guards. The thread sleeps until
 * woken, and the owner may wait for its results:
 *
 *    owner:   lock, put work, wake, unlock             lock, while (not done) await, unlock
 *    thread:  lock, while (no work) sleep, pop work, unlock, do it, lock, notify, ...
 *
 * Workers block all signals, which go to the main thread. */
#ifndef CAIRN_NODE_BASE_WORKER_H
#define CAIRN_NODE_BASE_WORKER_H

#include <pthread.h>
#include <signal.h>
#include <stdint.h>

#include "cluster/base/status.h"

struct worker {
    pthread_mutex_t mutex;
    pthread_cond_t wake;     /* for the thread */
    pthread_cond_t notified; /* for the owner */
    bool ending;             /* the thread should return; guarded by the mutex */

    /* Used by the owner only. */
    bool running;
    pthread_t thread;
    void (*run)(void *context);
    void *context;
};

void worker_init(struct worker *worker);
/* Call after worker_stop, or if the thread was never started. */
void worker_fini(struct worker *worker);

/* Starts a thread that calls `run`. `name` is its system name, of at most 15 characters. STATUS_IO:
 * cannot create the thread; see errno. */
MUST_USE enum status worker_start(struct worker *worker, const char *name,
                                  void (*run)(void *context), void *context);
/* Sets `ending`, wakes the thread and joins it. Does nothing if it is not running. */
void worker_stop(struct worker *worker);
/* Abandons a blocked thread. `worker` must then never be freed. */
void worker_abandon(struct worker *worker);

void worker_lock(struct worker *worker);
void worker_unlock(struct worker *worker);

/* The owner wakes and awaits; the thread sleeps and notifies. All require the mutex, which is
 * released while waiting. Wake-ups may be spurious. */
void worker_wake(struct worker *worker);
void worker_sleep(struct worker *worker);
/* Returns false on timeout. */
bool worker_sleep_ms(struct worker *worker, uint32_t ms);
void worker_notify(struct worker *worker);
void worker_await(struct worker *worker);
void worker_await_ms(struct worker *worker, uint32_t ms);

/* Lowers the calling thread's priority, in favour of the event loop. */
void worker_lower_priority(void);

/* Threads started between these two calls, including a library's, have all signals blocked. */
void worker_block_signals(sigset_t *ret_before);
void worker_restore_signals(const sigset_t *before);

#endif
