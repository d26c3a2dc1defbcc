/* node/store/write_rate.h -- Congestion control for background writes: finds the rate that the disk
 * sustains without delaying the log. It is pure; write_budget.h applies it.
 *
 * A cloud volume is fast up to its quota and then queues everything, so its limit shows only when
 * it is exceeded: as a log write that takes much longer than usual. The rate then drops. While
 * writers wait for it, it grows again, slowly at first and ever faster. So a slow disk is probed
 * about every ten seconds of background work, and a fast one recovers quickly from a stray delay.
 *
 * Whatever the log takes must be flushed and later replaced by a snapshot, so the rate never falls
 * below twice the log's own. That floor doubles with each step of the backlog. */
#ifndef CAIRN_NODE_STORE_WRITE_RATE_H
#define CAIRN_NODE_STORE_WRITE_RATE_H

#include <stdint.h>

/* In bytes per second. */
#define WRITE_RATE_MIN   (UINT64_C(2) << 20)
#define WRITE_RATE_START (UINT64_C(4) << 20)
#define WRITE_RATE_MAX   (UINT64_C(1) << 30)

#define WRITE_RATE_PERIOD_US   UINT64_C(100000)
#define WRITE_RATE_BACKLOG_MAX 4

struct write_rate {
    uint64_t bytes_s;      /* what the disk is thought to sustain */
    uint64_t growth;       /* per period, in ten-thousandths */
    uint64_t log_bytes_s;  /* moving average */
    uint64_t usual_us;     /* moving average of a log write while nothing else is written */
    uint64_t recent_bytes; /* background writes, halved each period */
};

/* What happened during one period. */
struct write_period {
    uint64_t us; /* its length; at least WRITE_RATE_PERIOD_US */
    uint64_t log_bytes;
    uint64_t log_slowest_us; /* the longest log write; 0: there was none */
    uint64_t background_bytes;
    bool limited; /* a background writer waited for the rate */
};

void write_rate_init(struct write_rate *rate);
void write_rate_update(struct write_rate *rate, const struct write_period *period);

/* Returns the bytes per second to allow, with a backlog from 0 to WRITE_RATE_BACKLOG_MAX. */
uint64_t write_rate_allowed(const struct write_rate *rate, uint32_t backlog);

#endif
