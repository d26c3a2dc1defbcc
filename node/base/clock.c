#include "node/base/clock.h"

#include <sys/timex.h>
#include <time.h>

#include "cluster/base/hlc.h"

/* How often the kernel is queried for its error. */
#define ERROR_PERIOD_US UINT64_C(1000000)
#define WALL_PERIOD_US  UINT64_C(1000)

static int64_t bounded(int64_t value, int64_t low, int64_t high)
{
    return value < low ? low : value > high ? high : value;
}

/* Clamps a reading, so that sums of a few cannot overflow. */
static int64_t reading_us(int64_t us)
{
    return bounded(us, -(int64_t)HLC_US_MAX, (int64_t)HLC_US_MAX);
}

static int64_t target_us(const struct clock_reading *reading)
{
    return reading_us(reading->wall_us) - reading_us(reading->boot_us);
}

void clock_init(struct clock *clock, const struct clock_reading *reading)
{
    *clock = (struct clock){
        .offset_us = target_us(reading),
        .boot_us = reading_us(reading->boot_us),
        .wall_error_us = reading->wall_error_us,
        .synchronised = reading->synchronised,
        .wall_error_read_us = reading->monotonic_us,
    };
}

/* The remainder of the elapsed time is carried over, or many short steps would never slew. */
static void slew(struct clock *clock, int64_t elapsed_us, int64_t difference_us)
{
    clock->credit_us += bounded(elapsed_us, 0, CLOCK_GAP_MAX_US);
    const int64_t allowed_us = clock->credit_us / CLOCK_SLEW_DIVISOR;
    clock->credit_us %= CLOCK_SLEW_DIVISOR;
    clock->offset_us += bounded(difference_us, -allowed_us, allowed_us);
}

int64_t clock_behind_us(const struct clock *clock, const struct clock_reading *reading)
{
    return target_us(reading) - clock->offset_us;
}

/* The wall clock's error plus our distance from it. */
static uint32_t uncertainty_us(const struct clock *clock, const struct clock_reading *reading)
{
    const int64_t behind_us = clock_behind_us(clock, reading);
    const int64_t distance_us = behind_us < 0 ? -behind_us : behind_us;
    return (uint32_t)bounded(distance_us + reading->wall_error_us, 0, CLOCK_UNCERTAINTY_MAX_US);
}

struct now clock_advance(struct clock *clock, const struct clock_reading *reading)
{
    const int64_t boot_us = reading_us(reading->boot_us);
    if (boot_us > clock->boot_us) {
        slew(clock, boot_us - clock->boot_us, clock_behind_us(clock, reading));
        clock->boot_us = boot_us;
    }
    const int64_t physical_us = clock->boot_us + clock->offset_us;
    return (struct now){
        .monotonic_us = reading->monotonic_us,
        .physical_us = (uint64_t)bounded(physical_us, 0, (int64_t)HLC_US_MAX),
        .uncertainty_us = uncertainty_us(clock, reading),
    };
}

static int64_t read_us(clockid_t id)
{
    struct timespec time = {0};
    (void)clock_gettime(id, &time);
    return (int64_t)time.tv_sec * 1000000 + time.tv_nsec / 1000;
}

/* The kernel's bound excludes the adjustment still to be slewed, which is in `offset`. */
struct clock_error clock_error(int state, const struct timex *timex)
{
    if (state < 0 || state == TIME_ERROR || ((unsigned)timex->status & STA_UNSYNC) != 0)
        return (struct clock_error){.error_us = CLOCK_UNCERTAINTY_MAX_US};
    const int64_t unit = ((unsigned)timex->status & STA_NANO) != 0 ? 1000 : 1;
    const int64_t left_us = reading_us(timex->offset) / unit;
    const int64_t error_us = reading_us(timex->maxerror) + (left_us < 0 ? -left_us : left_us);
    return (struct clock_error){
        .error_us = (uint32_t)bounded(error_us, CLOCK_ERROR_FLOOR_US, CLOCK_UNCERTAINTY_MAX_US),
        .synchronised = true,
    };
}

uint64_t clock_system_us(clockid_t id)
{
    return (uint64_t)read_us(id);
}

uint64_t clock_monotonic_us(void)
{
    return (uint64_t)read_us(CLOCK_MONOTONIC);
}

uint64_t clock_monotonic_ms(void)
{
    return clock_monotonic_us() / 1000;
}

void clock_read(struct clock *clock, struct clock_reading *ret_reading)
{
    ret_reading->monotonic_us = clock_monotonic_us();
    ret_reading->boot_us = read_us(CLOCK_BOOTTIME);
    if (clock->wall_read_us == 0 ||
        ret_reading->monotonic_us - clock->wall_read_us >= WALL_PERIOD_US) {
        clock->ahead_us = read_us(CLOCK_REALTIME) - ret_reading->boot_us;
        clock->wall_read_us = ret_reading->monotonic_us;
    }
    ret_reading->wall_us = ret_reading->boot_us + clock->ahead_us;
    const uint64_t age_us = ret_reading->monotonic_us - clock->wall_error_read_us;
    if (clock->wall_error_read_us == 0 || age_us >= ERROR_PERIOD_US) {
        struct timex timex = {.modes = 0};
        const int state = adjtimex(&timex);
        const struct clock_error error = clock_error(state, &timex);
        clock->wall_error_us = error.error_us;
        clock->synchronised = error.synchronised;
        clock->wall_error_read_us = ret_reading->monotonic_us;
    }
    ret_reading->wall_error_us = clock->wall_error_us;
    ret_reading->synchronised = clock->synchronised;
}
