/* node/base/histogram.h -- A latency histogram with log-linear buckets (as in HdrHistogram, Tene,
 * 2012): exact up to 255 microseconds and within 1/128 above, in a fixed 27 KB. A zeroed one is
 * empty. Not thread-safe. */
#ifndef CAIRN_NODE_BASE_HISTOGRAM_H
#define CAIRN_NODE_BASE_HISTOGRAM_H

#include <stdint.h>

/* Buckets for each of the 24 powers of two from 2^8 to 2^31. Below 2^8 each value has its own. */
#define HISTOGRAM_STEPS 128
/* Longer durations (over 71 minutes) are clamped, but the maximum is exact. */
#define HISTOGRAM_US_MAX  UINT64_C(0xffffffff)
#define HISTOGRAM_BUCKETS (2 * HISTOGRAM_STEPS + 24 * HISTOGRAM_STEPS)

struct histogram {
    uint64_t count;
    uint64_t max_us;
    uint64_t sum_us; /* of the clamped durations */
    uint64_t buckets[HISTOGRAM_BUCKETS];
};

void histogram_add(struct histogram *histogram, uint64_t duration_us, uint64_t times);

/* Returns a quantile (990: p99) as the midpoint of its bucket, capped at the maximum. 1000 gives
 * the maximum; an empty histogram gives 0. */
uint64_t histogram_quantile_us(const struct histogram *histogram, uint32_t per_mille);

/* Counts the samples below each of `count` ascending bounds, which are at most HISTOGRAM_US_MAX. A
 * bound is rounded down to the start of its bucket, so it is exact up to 256 or with at most eight
 * significant bits. */
void histogram_below(const struct histogram *histogram, const uint32_t *bounds_us, uint32_t count,
                     uint64_t *ret_below);

#endif
