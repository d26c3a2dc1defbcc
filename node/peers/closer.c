#include "node/peers/closer.h"

#include <pthread.h>
#include <stdlib.h>
#include <time.h>

#include "cluster/base/check.h"
#include "cluster/base/status.h"
#include "node/base/clock.h"

/* A close normally takes milliseconds, so one that lasts this long counts as stuck. */
#define CLOSE_US UINT64_C(2000000)

struct closer {
    void (*close)(void *thing);
    pthread_mutex_t mutex;
    pthread_cond_t wake, idle;
    pthread_t thread;
    void *waiting[CLOSER_MAX];
    uint32_t count;
    bool busy, ended;
    uint64_t since_us; /* start of the current close */
    uint32_t stuck;    /* replaced threads, each blocked in a close */
    uint64_t generation;
};

/* A blocked thread is replaced by advancing the generation. It exits if its close ever returns. */
struct closer_thread {
    struct closer *closer;
    uint64_t generation;
};

static void *run_closer(void *argument)
{
    const struct closer_thread self = *(struct closer_thread *)argument;
    struct closer *closer = self.closer;
    free(argument);
    (void)pthread_mutex_lock(&closer->mutex);
    while (closer->generation == self.generation) {
        if (closer->count > 0) {
            void *thing = closer->waiting[--closer->count];
            closer->busy = true;
            closer->since_us = clock_monotonic_us();
            (void)pthread_mutex_unlock(&closer->mutex);
            closer->close(thing);
            (void)pthread_mutex_lock(&closer->mutex);
            if (closer->generation == self.generation)
                closer->busy = false;
            else
                closer->stuck--;
        } else if (closer->ended) {
            break;
        } else {
            (void)pthread_cond_signal(&closer->idle);
            (void)pthread_cond_wait(&closer->wake, &closer->mutex);
        }
    }
    (void)pthread_cond_signal(&closer->idle);
    (void)pthread_mutex_unlock(&closer->mutex);
    return NULL;
}

static enum status start_thread(struct closer *closer)
{
    struct closer_thread *self = malloc(sizeof *self);
    if (self == NULL)
        return STATUS_NO_MEMORY;
    *self = (struct closer_thread){.closer = closer, .generation = closer->generation};
    if (pthread_create(&closer->thread, NULL, run_closer, self) != 0) {
        free(self);
        return STATUS_IO;
    }
    return STATUS_OK;
}

struct closer *closer_new(void (*close)(void *thing))
{
    struct closer *closer = calloc(1, sizeof *closer);
    if (closer == NULL)
        return NULL;
    closer->close = close;
    pthread_condattr_t attributes;
    (void)pthread_condattr_init(&attributes);
    (void)pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
    (void)pthread_mutex_init(&closer->mutex, NULL);
    (void)pthread_cond_init(&closer->wake, NULL);
    (void)pthread_cond_init(&closer->idle, &attributes);
    (void)pthread_condattr_destroy(&attributes);
    if (start_thread(closer) == STATUS_OK)
        return closer;
    free(closer);
    return NULL;
}

/* Replaces the thread if its close is overdue. */
static void look_after(struct closer *closer)
{
    if (!closer->busy || clock_monotonic_us() - closer->since_us < CLOSE_US)
        return;
    closer->stuck++;
    closer->busy = false;
    closer->generation++;
    (void)pthread_detach(closer->thread);
    const enum status started = start_thread(closer);
    CHECK(started == STATUS_OK);
}

void closer_enqueue(struct closer *closer, void *thing)
{
    (void)pthread_mutex_lock(&closer->mutex);
    look_after(closer);
    CHECK(closer->count < CLOSER_MAX);
    closer->waiting[closer->count++] = thing;
    (void)pthread_cond_signal(&closer->wake);
    (void)pthread_mutex_unlock(&closer->mutex);
}

uint32_t closer_waiting(struct closer *closer)
{
    (void)pthread_mutex_lock(&closer->mutex);
    const uint32_t count = closer->count;
    (void)pthread_mutex_unlock(&closer->mutex);
    return count;
}

uint32_t closer_stuck(struct closer *closer)
{
    (void)pthread_mutex_lock(&closer->mutex);
    look_after(closer);
    const uint32_t stuck = closer->stuck;
    (void)pthread_mutex_unlock(&closer->mutex);
    return stuck;
}

/* Returns true once everything is closed. */
static bool finish(struct closer *closer)
{
    struct timespec until;
    (void)clock_gettime(CLOCK_MONOTONIC, &until);
    until.tv_sec += (time_t)(CLOSE_US / 1000000);
    (void)pthread_mutex_lock(&closer->mutex);
    int late = 0;
    while ((closer->count > 0 || closer->busy) && late == 0)
        late = pthread_cond_timedwait(&closer->idle, &closer->mutex, &until);
    const bool clean = closer->count == 0 && !closer->busy && closer->stuck == 0;
    closer->ended = true;
    (void)pthread_cond_signal(&closer->wake);
    (void)pthread_mutex_unlock(&closer->mutex);
    if (!clean)
        (void)pthread_detach(closer->thread);
    else
        (void)pthread_join(closer->thread, NULL);
    return clean;
}

bool closer_free(struct closer *closer)
{
    if (closer == NULL)
        return true;
    if (!finish(closer))
        return false;
    (void)pthread_cond_destroy(&closer->wake);
    (void)pthread_cond_destroy(&closer->idle);
    (void)pthread_mutex_destroy(&closer->mutex);
    free(closer);
    return true;
}
