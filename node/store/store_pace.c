#include "node/store/store_pace.h"

uint64_t store_pace_wait_us(const struct store_pace *last, uint64_t not_before_us, uint64_t now_us)
{
    if (not_before_us > last->began_us)
        return not_before_us > now_us ? not_before_us - now_us : 0;
    if (last->turns <= 1)
        return 0;
    const uint64_t since_us = now_us - last->began_us;
    const uint64_t wanted_us = last->took_us < STORE_PACE_MAX_US / STORE_PACE_FACTOR
                                   ? last->took_us * STORE_PACE_FACTOR
                                   : STORE_PACE_MAX_US;
    return since_us < wanted_us ? wanted_us - since_us : 0;
}
