/* node/relay/interrupt_timer.h -- Timer that makes the main thread's blocking system calls fail
 * with EINTR, for a library call that has no timeout. Main thread only. */
#ifndef CAIRN_NODE_RELAY_INTERRUPT_TIMER_H
#define CAIRN_NODE_RELAY_INTERRUPT_TIMER_H

#include <time.h>

#include "cluster/base/status.h"

/* Interrupts every `period_s` until it is stopped. Returns STATUS_IO with errno set. */
MUST_USE enum status interrupt_timer_start(timer_t *ret_timer, time_t period_s);
void interrupt_timer_stop(timer_t timer);

#endif
