#include "node/relay/interrupt_timer.h"

#include <signal.h>

#include "cluster/base/check.h"

static void ignore(int number)
{
    (void)number;
}

/* Linux delivers a process's signal to the main thread, unless that blocks it. */
enum status interrupt_timer_start(timer_t *ret_timer, time_t period_s)
{
    const struct sigaction action = {.sa_handler = ignore}; /* without SA_RESTART */
    struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGRTMIN};
    const struct itimerspec period = {.it_value.tv_sec = period_s, .it_interval.tv_sec = period_s};
    if (sigaction(SIGRTMIN, &action, NULL) != 0 ||
        timer_create(CLOCK_MONOTONIC, &event, ret_timer) != 0)
        return STATUS_IO;
    CHECK(timer_settime(*ret_timer, 0, &period, NULL) == 0);
    return STATUS_OK;
}

void interrupt_timer_stop(timer_t timer)
{
    CHECK(timer_delete(timer) == 0);
}
