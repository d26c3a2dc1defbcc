/* cluster/base/rate.h -- A token bucket, stored as the time at which it will be full again. So zero
 * is a full bucket, and nothing has to refill it.
 *
 * It admits a request while it has one unit, whatever the request costs, and may go into debt.
 * Times are monotonic. */
#ifndef CAIRN_CLUSTER_BASE_RATE_H
#define CAIRN_CLUSTER_BASE_RATE_H

#include <stdint.h>

#define RATE_SECOND_US UINT64_C(1000000)

struct rate {
    uint64_t burst; /* units in a full bucket; 1 to 2^40 */
    uint64_t per_s; /* units added each second; at least 1 */
};

/* Returns the time until the bucket has a unit; 0 if it has one now. */
static inline uint64_t rate_wait_us(const struct rate *rate, uint64_t full_us, uint64_t now_us)
{
    const uint64_t limit_us = now_us + (rate->burst - 1) * RATE_SECOND_US / rate->per_s;
    return full_us > limit_us ? full_us - limit_us : 0;
}

static inline void rate_charge(const struct rate *rate, uint64_t *full_us, uint64_t units,
                               uint64_t now_us)
{
    *full_us = (*full_us > now_us ? *full_us : now_us) + units * RATE_SECOND_US / rate->per_s;
}

#endif
