#include "node/relay/stall_log.h"

#include <stdio.h>
#include <string.h>

#include "node/base/clock.h"
#include "node/base/log.h"

void stall_log_report(struct stall_log *stall_log, const char *what, const char *why)
{
    const uint64_t now_ms = clock_monotonic_ms();
    const bool known = stall_log->times > 0 && strcmp(stall_log->logged, why) == 0;
    stall_log->times++;
    if (known && now_ms - stall_log->logged_ms < STALL_LOG_REPEAT_MS)
        return;
    (void)snprintf(stall_log->logged, sizeof stall_log->logged, "%s", why);
    stall_log->logged_ms = now_ms;
    log_write(LOG_LEVEL_WARNING, what, LOG_FIELDS(log_text("why", why)));
}

uint64_t stall_log_backoff_ms(uint32_t times, uint64_t longest_ms)
{
    uint64_t pause_ms = STALL_LOG_BACKOFF_MIN_MS;
    for (uint32_t i = 1; i < times && pause_ms < longest_ms; i++)
        pause_ms *= 2;
    return pause_ms < longest_ms ? pause_ms : longest_ms;
}

void stall_log_recovered(struct stall_log *stall_log, const char *what)
{
    if (stall_log->times > 0)
        log_write(LOG_LEVEL_INFO, what, NULL);
    stall_log->times = 0;
}
