#include "cluster/members/ping_times.h"

void ping_times_add(struct ping_times *times, uint64_t now_us, uint64_t trip_us)
{
    if (now_us - times->last_us >= PING_TIMES_AGE_US)
        *times = (struct ping_times){0};
    if (times->count == 0)
        times->first_us = now_us;
    if (times->count == 0 || trip_us < times->shortest_us)
        times->shortest_us = trip_us;
    times->last_us = now_us;
    times->count++;
    if (times->count < PING_TIMES_SAMPLES || now_us - times->first_us < PING_TIMES_WINDOW_US)
        return;
    times->before_us = times->shortest_us;
    times->count = 0;
}

uint64_t ping_times_shortest_us(const struct ping_times *times, uint64_t now_us)
{
    if (now_us - times->last_us >= PING_TIMES_AGE_US)
        return 0;
    return times->shortest_us < times->before_us ? times->shortest_us : times->before_us;
}
