#include "node/turn/pace.h"

/* Returns the minimum interval between batches. */
static uint64_t apart_us(const struct pace *pace)
{
    if (pace->alone)
        return pace->last > 1 ? PACE_ALONE_US : 0;
    return pace->in_flight >= PACE_HIGH_LOAD ? PACE_HIGH_LOAD_US : 0;
}

uint64_t pace_wait_us(const struct pace *pace)
{
    if (pace->alone && !pace->disk_idle)
        return PACE_DISK;
    const uint64_t wanted_us = apart_us(pace);
    return pace->since_us < wanted_us ? wanted_us - pace->since_us : 0;
}
