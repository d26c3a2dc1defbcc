/* Background threads have a low priority, and may lose the CPU for long while they hold the mutex.
 * So the log thread and the event loop never wait for it. */
#include "node/store/write_budget.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <time.h>

#include "node/base/clock.h"
#include "node/store/write_rate.h"

/* Writers sleep in steps, to notice the end of the limit. */
#define SLEEP_MAX_US UINT64_C(50000)

/* Unused budget is kept for this long, so that a late wake-up loses none. */
#define CREDIT_US UINT64_C(10000)

struct write_budget {
    uint64_t fixed_bytes_s;
    atomic_uint references;
    atomic_bool enforced;
    atomic_uint_fast64_t bytes_s, bytes, waited_us;

    /* From the log thread. */
    atomic_uint_fast64_t log_began_us;              /* of the write in progress; 0: none */
    atomic_uint_fast64_t log_bytes, log_slowest_us; /* in this period */
    atomic_uint_fast32_t backlog;
    atomic_uint_fast64_t too_slow_until_us;
    uint64_t verdict_began_us, slow_us; /* log thread only */

    pthread_mutex_t mutex; /* guards the fields below */
    struct write_rate rate;
    struct write_period period;
    uint64_t period_began_us;
    uint64_t paid_us, urgent_paid_us; /* until when all bytes, and the urgent ones, use the rate */
};

static uint64_t later(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

struct write_budget *write_budget_new(uint64_t fixed_bytes_s)
{
    struct write_budget *budget = calloc(1, sizeof *budget);
    if (budget == NULL || pthread_mutex_init(&budget->mutex, NULL) != 0) {
        free(budget);
        return NULL;
    }
    write_rate_init(&budget->rate);
    budget->references = 1;
    budget->fixed_bytes_s = fixed_bytes_s;
    budget->bytes_s = fixed_bytes_s != 0 ? fixed_bytes_s : budget->rate.bytes_s;
    budget->period_began_us = budget->verdict_began_us = clock_monotonic_us();
    return budget;
}

struct write_budget *write_budget_share(struct write_budget *budget)
{
    if (budget != NULL)
        budget->references++;
    return budget;
}

void write_budget_free(struct write_budget *budget)
{
    if (budget == NULL || --budget->references > 0)
        return;
    (void)pthread_mutex_destroy(&budget->mutex);
    free(budget);
}

void write_budget_enforce(struct write_budget *budget, bool enforce)
{
    if (budget != NULL)
        budget->enforced = enforce;
}

/* Ends the period if it is over. The caller holds the mutex. */
static void adapt(struct write_budget *budget, uint64_t now_us)
{
    if (budget->fixed_bytes_s != 0 || now_us < budget->period_began_us + WRITE_RATE_PERIOD_US)
        return;
    const uint64_t began_us = budget->log_began_us;
    const uint64_t writing_us = began_us != 0 ? later(now_us, began_us + 1) - began_us : 0;
    budget->period.us = now_us - budget->period_began_us;
    budget->period.log_bytes = atomic_exchange(&budget->log_bytes, 0);
    budget->period.log_slowest_us = later(atomic_exchange(&budget->log_slowest_us, 0), writing_us);
    write_rate_update(&budget->rate, &budget->period);
    budget->bytes_s = write_rate_allowed(&budget->rate, (uint32_t)budget->backlog);
    budget->period = (struct write_period){0};
    budget->period_began_us = now_us;
}

/* Books the bytes, and returns when they may be written. */
static uint64_t book(struct write_budget *budget, uint64_t bytes, bool urgent, uint64_t now_us)
{
    (void)pthread_mutex_lock(&budget->mutex);
    adapt(budget, now_us);
    const uint64_t cost_us = bytes * 1000000 / budget->bytes_s;
    const uint64_t earliest_us = later(now_us, CREDIT_US) - CREDIT_US;
    budget->paid_us = later(budget->paid_us, earliest_us) + cost_us;
    if (urgent)
        budget->urgent_paid_us = later(budget->urgent_paid_us, earliest_us) + cost_us;
    const uint64_t due_us = urgent ? budget->urgent_paid_us : budget->paid_us;
    budget->period.background_bytes += bytes;
    budget->period.limited |= due_us > now_us;
    (void)pthread_mutex_unlock(&budget->mutex);
    return due_us;
}

void write_budget_acquire(struct write_budget *budget, uint64_t bytes, bool urgent)
{
    if (budget == NULL)
        return;
    const uint64_t began_us = clock_monotonic_us();
    const uint64_t due_us = budget->enforced ? book(budget, bytes, urgent, began_us) : 0;
    uint64_t now_us = began_us;
    for (; now_us < due_us && budget->enforced; now_us = clock_monotonic_us()) {
        const uint64_t us = due_us - now_us < SLEEP_MAX_US ? due_us - now_us : SLEEP_MAX_US;
        (void)nanosleep(&(struct timespec){.tv_nsec = (long)us * 1000}, NULL);
    }
    budget->waited_us += now_us - began_us;
    budget->bytes += bytes;
}

void write_budget_log_began(struct write_budget *budget, uint64_t now_us)
{
    if (budget != NULL)
        budget->log_began_us = now_us;
}

static void judge_disk(struct write_budget *budget, uint64_t took_us, uint64_t now_us)
{
    budget->slow_us += took_us > WRITE_BUDGET_SLOW_US ? took_us : 0;
    const uint64_t passed_us = now_us - budget->verdict_began_us;
    if (passed_us < WRITE_BUDGET_VERDICT_US)
        return;
    budget->too_slow_until_us =
        budget->slow_us >= passed_us / 3 ? now_us + 2 * WRITE_BUDGET_VERDICT_US : 0;
    budget->verdict_began_us = now_us;
    budget->slow_us = 0;
}

void write_budget_log_ended(struct write_budget *budget, const struct log_written *written)
{
    if (budget == NULL)
        return;
    const uint64_t took_us = later(written->ended_us - written->began_us, 1);
    budget->log_began_us = 0;
    budget->log_bytes += written->bytes;
    budget->log_slowest_us = later(budget->log_slowest_us, took_us);
    budget->backlog = written->backlog;
    judge_disk(budget, took_us, written->ended_us);
    if (pthread_mutex_trylock(&budget->mutex) != 0)
        return;
    adapt(budget, written->ended_us);
    (void)pthread_mutex_unlock(&budget->mutex);
}

struct write_budget_measures write_budget_measure(const struct write_budget *budget,
                                                  uint64_t now_us)
{
    if (budget == NULL)
        return (struct write_budget_measures){0};
    const uint64_t began_us = budget->log_began_us;
    const bool stuck = began_us != 0 && now_us >= began_us + WRITE_BUDGET_VERDICT_US / 3;
    return (struct write_budget_measures){
        .bytes_s = budget->bytes_s,
        .bytes = budget->bytes,
        .waited_us = budget->waited_us,
        .too_slow = stuck || now_us < budget->too_slow_until_us,
    };
}
