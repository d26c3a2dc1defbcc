/* node/base/loop.h -- The event loop: a libevent wrapper with two priorities.
 *
 * Timers, disk completions and signals are urgent. Client requests, including bodies parsed on
 * another thread, run in time slices with a poll for urgent events in between, so load never delays
 * a heartbeat. The timers here are monotonic and precise, and need a loop from loop_new();
 * libevent's own may be off by a kernel tick. Its `struct event` is hidden, because the core has a
 * type of that name. */
#ifndef CAIRN_NODE_BASE_LOOP_H
#define CAIRN_NODE_BASE_LOOP_H

#include <stdint.h>
#include <sys/time.h>

#define LOOP_URGENT   0 /* priorities of libevent */
#define LOOP_REQUESTS 1

struct event_base;
struct loop_event;

typedef void loop_fn(void *context);

/* Returns NULL if out of memory or descriptors. */
struct event_base *loop_new(void);
void loop_free(struct event_base *base);

/* Runs until loop_stop. */
void loop_run(struct event_base *base);
void loop_stop(struct event_base *base);

/* Create a timer (also used to defer work), a level-triggered read event, or a signal event. Return
 * NULL if out of memory. */
struct loop_event *loop_timer_new(struct event_base *base, int priority, loop_fn *fn,
                                  void *context);
struct loop_event *loop_reader_new(struct event_base *base, int fd, int priority, loop_fn *fn,
                                   void *context);
/* A one-shot event for when `fd` is writable or has failed. */
struct loop_event *loop_writer_new(struct event_base *base, int fd, loop_fn *fn, void *context);
struct loop_event *loop_signal_new(struct event_base *base, int number, loop_fn *fn, void *context);
void loop_event_free(struct loop_event *event);

/* A paused reader reports nothing until it is resumed. Resuming a writer rearms it. */
void loop_event_pause(struct loop_event *reader);
void loop_event_resume(struct loop_event *event);

/* Converts for direct libevent calls. */
struct timeval loop_timeval(uint64_t us);

/* Arms the timer to fire once after the delay, replacing any earlier setting. */
void loop_timer_after(struct loop_event *timer, uint64_t delay_us);

/* The same for a time of clock_monotonic_us. It never fires early. */
void loop_timer_at(struct loop_event *timer, uint64_t at_us);

/* Arms it for the next multiple of the period, so periodic tasks wake an idle node together. */
void loop_timer_aligned(struct loop_event *timer, uint64_t period_us);

/* Fires it after the events of its priority that are already pending. */
void loop_timer_now(struct loop_event *timer);

#endif
