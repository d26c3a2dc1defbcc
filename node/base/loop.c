#include "node/base/loop.h"

#include <pthread.h>
#include <stdlib.h>
#include <sys/queue.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include <event2/event.h>

#include "cluster/base/check.h"
#include "node/base/clock.h"

/* Time slice for requests between polls for urgent events. libevent's clock advances only with the
 * kernel's tick, so the number of callbacks is limited too. */
#define PORTION_US        1000
#define PORTION_CALLBACKS 64
#define PRIORITIES        2

struct loop_event {
    struct event *event;
    loop_fn *fn;
    void *context;
    struct loop *loop; /* NULL unless it is a timer */
    uint64_t at_us;    /* 0: not armed */
    LIST_ENTRY(loop_event) armed;
};

/* A loop's timers share one timerfd, which is set only when the earliest deadline changes.
 * libevent's precise timers would set theirs before every poll. */
struct loop {
    struct event_base *base;
    struct loop_event *expiry;
    int fd;
    uint64_t set_us;               /* 0: not set */
    LIST_HEAD(, loop_event) armed; /* the earliest first */
    LIST_ENTRY(loop) all;
};

/* An event_base has no member for our data, so its loop is looked up in this list. */
static LIST_HEAD(, loop) loops = LIST_HEAD_INITIALIZER(loops);
static pthread_mutex_t loops_mutex = PTHREAD_MUTEX_INITIALIZER;

static struct loop *loop_of(const struct event_base *base)
{
    (void)pthread_mutex_lock(&loops_mutex);
    struct loop *loop = LIST_FIRST(&loops);
    while (loop != NULL && loop->base != base)
        loop = LIST_NEXT(loop, all);
    (void)pthread_mutex_unlock(&loops_mutex);
    CHECK(loop != NULL);
    return loop;
}

/* The time is relative, because libfaketime, which tests use, shifts absolute ones. */
static void set_expiry(struct loop *loop)
{
    struct itimerspec after = {0};
    loop->set_us = LIST_EMPTY(&loop->armed) ? 0 : LIST_FIRST(&loop->armed)->at_us;
    if (loop->set_us != 0) {
        const uint64_t now_us = clock_monotonic_us();
        const uint64_t us = loop->set_us > now_us ? loop->set_us - now_us : 1;
        after.it_value.tv_sec = (time_t)(us / 1000000);
        after.it_value.tv_nsec = (long)(us % 1000000 * 1000);
    }
    const int failed = timerfd_settime(loop->fd, 0, &after, NULL);
    CHECK(failed == 0);
}

static void disarm(struct loop_event *timer)
{
    if (timer->at_us != 0)
        LIST_REMOVE(timer, armed);
    timer->at_us = 0;
}

static void on_expiry(void *context)
{
    struct loop *loop = context;
    const uint64_t now_us = clock_monotonic_us();
    struct loop_event *timer;
    while ((timer = LIST_FIRST(&loop->armed)) != NULL && timer->at_us <= now_us) {
        disarm(timer);
        loop_timer_now(timer);
    }
    set_expiry(loop); /* which also clears the descriptor */
}

static struct event_base *base_new(void)
{
    const struct timeval portion = {.tv_usec = PORTION_US};
    struct event_config *config = event_config_new();
    if (config == NULL)
        return NULL;
    struct event_base *base = NULL;
    if (event_config_set_max_dispatch_interval(config, &portion, PORTION_CALLBACKS,
                                               LOOP_REQUESTS) == 0)
        base = event_base_new_with_config(config);
    event_config_free(config);
    if (base != NULL && event_base_priority_init(base, PRIORITIES) != 0) {
        event_base_free(base);
        return NULL;
    }
    return base;
}

static void destroy(struct loop *loop)
{
    loop_event_free(loop->expiry);
    if (loop->fd >= 0)
        (void)close(loop->fd);
    if (loop->base != NULL)
        event_base_free(loop->base);
    free(loop);
}

struct event_base *loop_new(void)
{
    struct loop *loop = calloc(1, sizeof *loop);
    if (loop == NULL)
        return NULL;
    loop->base = base_new();
    loop->fd = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC);
    if (loop->base != NULL && loop->fd >= 0)
        loop->expiry = loop_reader_new(loop->base, loop->fd, LOOP_URGENT, on_expiry, loop);
    if (loop->expiry == NULL) {
        destroy(loop);
        return NULL;
    }
    (void)pthread_mutex_lock(&loops_mutex);
    LIST_INSERT_HEAD(&loops, loop, all);
    (void)pthread_mutex_unlock(&loops_mutex);
    return loop->base;
}

void loop_free(struct event_base *base)
{
    if (base == NULL)
        return;
    struct loop *loop = loop_of(base);
    (void)pthread_mutex_lock(&loops_mutex);
    LIST_REMOVE(loop, all);
    (void)pthread_mutex_unlock(&loops_mutex);
    destroy(loop);
}

void loop_run(struct event_base *base)
{
    const int result = event_base_dispatch(base);
    CHECK(result >= 0);
}

void loop_stop(struct event_base *base)
{
    (void)event_base_loopbreak(base);
}

static void on_event(evutil_socket_t fd, short what, void *argument)
{
    struct loop_event *event = argument;
    (void)fd;
    (void)what;
    disarm(event);
    event->fn(event->context);
}

static struct loop_event *event_make(struct event_base *base, int number, short what)
{
    struct loop_event *event = calloc(1, sizeof *event);
    if (event == NULL)
        return NULL;
    event->event = event_new(base, number, what, on_event, event);
    if (event->event == NULL) {
        free(event);
        return NULL;
    }
    return event;
}

static struct loop_event *event_begin(struct loop_event *event, int priority)
{
    if (event == NULL || event_priority_set(event->event, priority) != 0 ||
        event_add(event->event, NULL) != 0) {
        loop_event_free(event);
        return NULL;
    }
    return event;
}

static struct loop_event *event_calls(struct loop_event *event, loop_fn *fn, void *context)
{
    if (event != NULL) {
        event->fn = fn;
        event->context = context;
    }
    return event;
}

struct loop_event *loop_timer_new(struct event_base *base, int priority, loop_fn *fn, void *context)
{
    struct loop_event *event = event_calls(event_make(base, -1, 0), fn, context);
    if (event != NULL && event_priority_set(event->event, priority) != 0) {
        loop_event_free(event);
        return NULL;
    }
    if (event != NULL)
        event->loop = loop_of(base);
    return event;
}

struct loop_event *loop_reader_new(struct event_base *base, int fd, int priority, loop_fn *fn,
                                   void *context)
{
    struct loop_event *event = event_make(base, fd, EV_READ | EV_PERSIST);
    return event_begin(event_calls(event, fn, context), priority);
}

struct loop_event *loop_writer_new(struct event_base *base, int fd, loop_fn *fn, void *context)
{
    struct loop_event *event = event_make(base, fd, EV_WRITE);
    return event_begin(event_calls(event, fn, context), LOOP_URGENT);
}

struct loop_event *loop_signal_new(struct event_base *base, int number, loop_fn *fn, void *context)
{
    struct loop_event *event = event_make(base, number, EV_SIGNAL | EV_PERSIST);
    return event_begin(event_calls(event, fn, context), LOOP_URGENT);
}

void loop_event_free(struct loop_event *event)
{
    if (event == NULL)
        return;
    disarm(event);
    event_free(event->event);
    free(event);
}

void loop_event_pause(struct loop_event *reader)
{
    disarm(reader);
    (void)event_del(reader->event);
}

void loop_event_resume(struct loop_event *event)
{
    const int failed = event_add(event->event, NULL);
    CHECK(failed == 0); /* it was added before, so no memory is needed */
}

struct timeval loop_timeval(uint64_t us)
{
    return (struct timeval){.tv_sec = (time_t)(us / 1000000),
                            .tv_usec = (suseconds_t)(us % 1000000)};
}

void loop_timer_after(struct loop_event *timer, uint64_t delay_us)
{
    loop_timer_at(timer, clock_monotonic_us() + delay_us);
}

void loop_timer_at(struct loop_event *timer, uint64_t at_us)
{
    struct loop *loop = timer->loop;
    loop_event_pause(timer);
    timer->at_us = at_us > 0 ? at_us : 1;
    struct loop_event *before = NULL;
    for (struct loop_event *other = LIST_FIRST(&loop->armed);
         other != NULL && other->at_us <= at_us; other = LIST_NEXT(other, armed))
        before = other;
    if (before != NULL)
        LIST_INSERT_AFTER(before, timer, armed);
    else
        LIST_INSERT_HEAD(&loop->armed, timer, armed);
    if (LIST_FIRST(&loop->armed)->at_us != loop->set_us)
        set_expiry(loop);
}

void loop_timer_aligned(struct loop_event *timer, uint64_t period_us)
{
    loop_timer_at(timer, (clock_monotonic_us() / period_us + 1) * period_us);
}

void loop_timer_now(struct loop_event *timer)
{
    event_active(timer->event, EV_TIMEOUT, 1);
}
