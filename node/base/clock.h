/* node/base/clock.h -- The physical clock behind stamps: CLOCK_BOOTTIME plus an offset. The offset
 * is taken from the wall clock at start and then slewed towards it by at most 1 %, so a wall-clock
 * step never reaches a stamp. The clock includes time suspended, and never runs backwards.
 * Timeouts use monotonic time instead.
 *
 * Readings are arguments, so tests can supply their own. Event-loop thread only. */
#ifndef CAIRN_NODE_BASE_CLOCK_H
#define CAIRN_NODE_BASE_CLOCK_H

#include <stdint.h>
#include <time.h>

#include "cluster/values/now.h"

/* The maximum slew rate is one part in this many: 1 %. */
#define CLOCK_SLEW_DIVISOR 100

/* A longer gap between readings (suspend, a stopped process) counts as this long for slewing: even
 * 1 % of a night would be a jump. */
#define CLOCK_GAP_MAX_US INT64_C(1000000)

/* The kernel's maximum error, reported when it has no estimate. */
#define CLOCK_UNCERTAINTY_MAX_US UINT32_C(16000000)

/* A realistic minimum error for network time. While it slews, systemd-timesyncd leaves the kernel's
 * bound at zero. */
#define CLOCK_ERROR_FLOOR_US 1000

/* The wall clock's accuracy, which clock_error() derives from the results of adjtimex(). */
struct clock_error {
    uint32_t error_us; /* error bound */
    bool synchronised; /* if false, error_us is the maximum */
};
struct timex;
struct clock_error clock_error(int state, const struct timex *timex);

struct clock_reading {
    uint64_t monotonic_us;
    int64_t boot_us;        /* since boot, including suspend */
    int64_t wall_us;        /* since 1970 UTC; negative before */
    uint32_t wall_error_us; /* the kernel's error bound */
    bool synchronised;      /* as in struct clock_error */
};

struct clock {
    int64_t offset_us; /* this clock's time minus boot_us */
    int64_t boot_us;   /* of the last reading */
    int64_t credit_us; /* elapsed time not yet used for slewing; below CLOCK_SLEW_DIVISOR */
    uint32_t wall_error_us;
    bool synchronised;
    uint64_t wall_error_read_us; /* when it was read, which costs a system call */
    int64_t ahead_us;            /* wall clock minus boot_us */
    uint64_t wall_read_us;       /* when it was read */
};

/* Starts at the wall clock's time. */
void clock_init(struct clock *clock, const struct clock_reading *reading);

/* Slews for the time since the last call, and returns the current time, clamped to the range of a
 * stamp (0 before 1970). */
struct now clock_advance(struct clock *clock, const struct clock_reading *reading);

/* Returns the wall clock's lead over this clock, after a step or drift; negative if behind. */
int64_t clock_behind_us(const struct clock *clock, const struct clock_reading *reading);

/* Returns the time of a system clock, such as CLOCK_REALTIME. Any thread. */
uint64_t clock_system_us(clockid_t id);

/* Return the monotonic time, for durations and timeouts. Any thread. */
uint64_t clock_monotonic_us(void);
uint64_t clock_monotonic_ms(void);

/* Reads the system clocks. The error bound is refreshed occasionally and the wall clock once a
 * millisecond, which is enough for slewing. */
void clock_read(struct clock *clock, struct clock_reading *ret_reading);

#endif
