/* node/base/log_limit.h -- A rate limit for one log message. The message is logged when its cause
 * first occurs and then at most once per period, with the number of occurrences since its last
 * line. One thread. */
#ifndef CAIRN_NODE_BASE_LOG_LIMIT_H
#define CAIRN_NODE_BASE_LOG_LIMIT_H

#include <stdint.h>

/* All zeros: nothing was logged yet. */
struct log_limit {
    uint64_t due_ms;   /* no line is written before */
    uint64_t unlogged; /* occurrences since the last line */
};

/* Records `count` occurrences. Returns the number to log now, or 0 if no line is due. */
uint64_t log_limit_note(struct log_limit *limit, uint64_t count, uint64_t period_ms,
                        uint64_t now_ms);

#endif
