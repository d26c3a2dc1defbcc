/* tests/unit/node/store/test_write_rate.c -- Congestion control, against a model of a volume. */
#include "node/store/write_rate.h"
#include "tests/lib/test.h"

#define MIB       (UINT64_C(1) << 20)
#define PER_S     (1000000 / WRITE_RATE_PERIOD_US) /* periods */
#define LOG_S     (3 * MIB / 2)
#define LOG_COSTS 4 /* bytes at the device for each byte of log */

/* A volume with a quota, a log, and a background writer that always has work. */
struct volume {
    struct write_rate rate;
    uint64_t bytes_s, fsync_us, log_bytes_s;
    uint32_t delays; /* periods in which the log was queued */
};

static struct volume volume_of(uint64_t bytes_s)
{
    struct volume volume = {.bytes_s = bytes_s, .fsync_us = 1000, .log_bytes_s = LOG_S};
    write_rate_init(&volume.rate);
    return volume;
}

/* Returns the background writer's bytes per second. */
static uint64_t run(struct volume *volume, uint64_t seconds)
{
    const uint64_t spare_s = volume->bytes_s - LOG_COSTS * volume->log_bytes_s;
    uint64_t bytes = 0;
    volume->delays = 0;
    for (uint64_t i = 0; i < seconds * PER_S; i++) {
        const uint64_t allowed_s = write_rate_allowed(&volume->rate, 0);
        const bool over = allowed_s > spare_s;
        const uint64_t log_us = volume->fsync_us + (over ? 80000 : 0);
        const struct write_period period = {
            .us = WRITE_RATE_PERIOD_US,
            .log_bytes = volume->log_bytes_s / PER_S,
            .log_slowest_us = volume->log_bytes_s > 0 ? log_us : 0,
            .background_bytes = (over ? spare_s : allowed_s) / PER_S,
            .limited = !over,
        };
        write_rate_update(&volume->rate, &period);
        bytes += period.background_bytes;
        volume->delays += over;
    }
    return bytes / seconds;
}

/* The log alone. */
static void rest(struct volume *volume, uint64_t seconds)
{
    const struct write_period period = {.us = WRITE_RATE_PERIOD_US,
                                        .log_bytes = volume->log_bytes_s / PER_S,
                                        .log_slowest_us = volume->fsync_us};
    for (uint64_t i = 0; i < seconds * PER_S; i++)
        write_rate_update(&volume->rate, &period);
}

TEST(most_of_the_spare_bandwidth_is_used_and_the_log_is_seldom_delayed)
{
    for (uint64_t mib = 12; mib <= 500; mib *= 2) {
        struct volume volume = volume_of(mib * MIB);
        const uint64_t spare_s = mib * MIB - LOG_COSTS * LOG_S;
        assert_in_range(run(&volume, 600), spare_s * 2 / 3, spare_s);
        assert_in_range(volume.delays, 1, 600 * PER_S / 90);
    }
}

TEST(a_fast_disk_is_found_within_seconds)
{
    struct volume volume = volume_of(4000 * MIB);
    (void)run(&volume, 2);
    assert_true(write_rate_allowed(&volume.rate, 0) >= 64 * MIB);
    (void)run(&volume, 3);
    assert_int_equal(write_rate_allowed(&volume.rate, WRITE_RATE_BACKLOG_MAX), WRITE_RATE_MAX);
}

TEST(a_volume_that_loses_its_burst_credits_is_followed_at_once)
{
    struct volume volume = volume_of(4000 * MIB);
    (void)run(&volume, 10);
    volume.bytes_s = 16 * MIB;
    (void)run(&volume, 2);
    assert_in_range(volume.delays, 1, 9);
    (void)run(&volume, 2);
    assert_int_equal(volume.delays, 0);
}

TEST(a_volume_that_is_upgraded_is_used)
{
    struct volume volume = volume_of(16 * MIB);
    (void)run(&volume, 60);
    volume.bytes_s = 250 * MIB;
    (void)run(&volume, 30);
    assert_true(run(&volume, 30) >= 150 * MIB);
}

TEST(an_idle_log_allows_the_maximum_rate)
{
    struct volume volume = volume_of(16 * MIB);
    (void)run(&volume, 60);
    volume.bytes_s = 4000 * MIB;
    volume.log_bytes_s = 0;
    (void)run(&volume, 1);
    assert_int_equal(write_rate_allowed(&volume.rate, 0), WRITE_RATE_MAX);
}

TEST(slow_fsyncs_are_not_congestion_if_they_are_usual)
{
    struct volume volume = volume_of(100 * MIB);
    volume.fsync_us = 40000;
    rest(&volume, 10);
    assert_true(run(&volume, 60) >= 60 * MIB);
}

TEST(the_rate_is_kept_while_nothing_waits_for_it)
{
    struct volume volume = volume_of(100 * MIB);
    (void)run(&volume, 5);
    const uint64_t found_s = write_rate_allowed(&volume.rate, 0);
    rest(&volume, 60);
    volume.fsync_us = 500000; /* not the background's doing */
    rest(&volume, 1);
    assert_int_equal(write_rate_allowed(&volume.rate, 0), found_s);
}

TEST(the_floor_follows_the_log_and_doubles_with_the_backlog)
{
    struct volume volume = volume_of(41 * MIB);
    volume.log_bytes_s = 10 * MIB;
    (void)run(&volume, 60);
    const uint64_t floor_s = write_rate_allowed(&volume.rate, 0);
    assert_in_range(floor_s, 19 * MIB, 20 * MIB);
    for (uint32_t backlog = 1; backlog <= WRITE_RATE_BACKLOG_MAX; backlog++)
        assert_int_equal(write_rate_allowed(&volume.rate, backlog), floor_s << backlog);
}

TEST(a_disk_without_any_spare_bandwidth_still_makes_progress)
{
    struct volume volume = volume_of(LOG_COSTS * MIB / 2 + MIB);
    volume.log_bytes_s = MIB / 2;
    (void)run(&volume, 60);
    assert_in_range(write_rate_allowed(&volume.rate, 0), WRITE_RATE_MIN, WRITE_RATE_START);
}
