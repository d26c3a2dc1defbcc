#include "node/store/write_rate.h"

#include "cluster/base/check.h"

/* A log write is delayed if it takes this much longer than twice the usual time. Less may be the
 * scheduler's doing. */
#define DELAYED_US 20000

/* Fewer recent bytes cannot have delayed the log. */
#define BLAMED_BYTES (UINT64_C(256) << 10)

#define KEPT_PERCENT 60
#define GROWTH_UNIT  10000
#define GROWTH_MAX   1500

/* The moving averages cover about this long. */
#define AVERAGE_US UINT64_C(2000000)

static uint64_t clamp(uint64_t bytes_s)
{
    return bytes_s < WRITE_RATE_MIN   ? WRITE_RATE_MIN
           : bytes_s > WRITE_RATE_MAX ? WRITE_RATE_MAX
                                      : bytes_s;
}

static uint64_t average(uint64_t before, uint64_t now, uint64_t passed_us)
{
    return passed_us >= AVERAGE_US
               ? now
               : (before * (AVERAGE_US - passed_us) + now * passed_us) / AVERAGE_US;
}

void write_rate_init(struct write_rate *rate)
{
    *rate = (struct write_rate){.bytes_s = WRITE_RATE_START, .growth = GROWTH_MAX};
}

/* A rate that was learnt on a faster disk may be far above what has just been written. */
static void back_off(struct write_rate *rate)
{
    const uint64_t written_s = rate->recent_bytes * 1000000 / WRITE_RATE_PERIOD_US;
    rate->bytes_s =
        clamp((written_s < rate->bytes_s ? written_s : rate->bytes_s) * KEPT_PERCENT / 100);
    rate->growth = 0;
}

/* There is no need for caution while the log is idle. */
static void grow(struct write_rate *rate, bool log_idle)
{
    rate->growth += rate->growth < GROWTH_MAX;
    const uint64_t growth = log_idle ? GROWTH_UNIT : rate->growth;
    rate->bytes_s = clamp(rate->bytes_s + rate->bytes_s * growth / GROWTH_UNIT);
}

void write_rate_update(struct write_rate *rate, const struct write_period *period)
{
    CHECK(period->us >= WRITE_RATE_PERIOD_US);
    const uint64_t periods = period->us / WRITE_RATE_PERIOD_US;
    rate->recent_bytes =
        (periods < 64 ? rate->recent_bytes >> periods : 0) + period->background_bytes;
    rate->log_bytes_s =
        average(rate->log_bytes_s, period->log_bytes * 1000000 / period->us, period->us);
    const bool writing = rate->recent_bytes >= BLAMED_BYTES;
    if (writing && period->log_slowest_us > 2 * rate->usual_us + DELAYED_US)
        back_off(rate);
    else if (period->limited)
        grow(rate, period->log_slowest_us == 0);
    if (!writing && period->log_slowest_us > 0)
        rate->usual_us = average(rate->usual_us, period->log_slowest_us, WRITE_RATE_PERIOD_US);
}

uint64_t write_rate_allowed(const struct write_rate *rate, uint32_t backlog)
{
    CHECK(backlog <= WRITE_RATE_BACKLOG_MAX);
    const uint64_t floor = clamp(clamp(2 * rate->log_bytes_s) << backlog);
    return floor > rate->bytes_s ? floor : rate->bytes_s;
}
