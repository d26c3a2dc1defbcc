#include "node/base/log_limit.h"

uint64_t log_limit_note(struct log_limit *limit, uint64_t count, uint64_t period_ms,
                        uint64_t now_ms)
{
    limit->unlogged += count;
    if (count == 0 || now_ms < limit->due_ms)
        return 0;
    const uint64_t total = limit->unlogged;
    *limit = (struct log_limit){.due_ms = now_ms + period_ms};
    return total;
}
