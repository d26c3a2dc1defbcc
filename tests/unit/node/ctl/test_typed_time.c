/* Times as users type them on the command line. */
#include <stdlib.h>
#include <string.h>

#include "node/ctl/typed_time.h"
#include "node/hunts/hunt_file_scalar.h"
#include "tests/lib/test.h"

/* 2026-06-01T22:30:00Z, which is half past midnight on 2 June in the local zone. */
#define NOW_MS INT64_C(1780353000000)

static void assert_time(const char *text, const char *expected)
{
    char utc[SCALAR_TIME_BYTES];
    int64_t time_ms = 0;
    const char *fault = typed_time_read(&time_ms, text, NOW_MS);
    if (fault != NULL)
        fail_msg("%s: %s", text, fault);
    scalar_format_time(utc, time_ms);
    assert_string_equal(utc, expected);
}

static void assert_rejected(const char *text, const char *words)
{
    int64_t time_ms = 0;
    const char *fault = typed_time_read(&time_ms, text, NOW_MS);
    if (fault == NULL || strstr(fault, words) == NULL)
        fail_msg("%s: %s", text, fault != NULL ? fault : "accepted");
}

TEST(a_duration_counts_back_from_now)
{
    assert_time("now", "2026-06-01T22:30:00Z");
    assert_time("90s", "2026-06-01T22:28:30Z");
    assert_time("10m", "2026-06-01T22:20:00Z");
    assert_time("10 minutes ago", "2026-06-01T22:20:00Z");
    assert_time("1h30m", "2026-06-01T21:00:00Z");
    assert_time("2d 1 h", "2026-05-30T21:30:00Z");
}

TEST(a_time_without_a_date_is_today_in_its_zone)
{
    assert_time("0:05", "2026-06-01T22:05:00Z");
    assert_time("00:05:30", "2026-06-01T22:05:30Z");
    assert_time("22:05 UTC", "2026-06-01T22:05:00Z");
    assert_time("18:05-04:00", "2026-06-01T22:05:00Z");
    assert_time("7:05+09", "2026-06-01T22:05:00Z");
}

TEST(a_date_without_a_zone_has_the_local_offset_of_that_day)
{
    assert_time("2026-06-01 14:05", "2026-06-01T12:05:00Z");
    assert_time("2026-01-01T14:05", "2026-01-01T13:05:00Z");
    assert_time("2026-06-01", "2026-05-31T22:00:00Z");
    assert_time("2026-06-01T14:05:00Z", "2026-06-01T14:05:00Z");
    assert_time("2026-06-01 14:05:30.924517 UTC", "2026-06-01T14:05:30.924Z");
}

TEST(a_local_time_that_is_skipped_or_repeated_needs_an_offset)
{
    assert_rejected("2026-03-29 02:30", "the clocks change");
    assert_rejected("2026-10-25 02:30", "the clocks change");
    assert_time("2026-10-25 02:30+01:00", "2026-10-25T01:30:00Z");
    assert_time("2026-10-25 01:59", "2026-10-24T23:59:00Z");
    assert_time("2026-10-25 03:00", "2026-10-25T02:00:00Z");
}

TEST(unclear_times_are_rejected)
{
    static const char *const texts[] = {
        "",           "10",      "m",          "10ms",        "10M",           "1h30",
        "1.5h",       "ago",     "14.05",      "24:00",       "14:60",         "2:05pm",
        "14:05 CEST", "UTC",     "1.6.2026",   "2026-02-30",  "99999d",        "9999999999s",
        "1970-01-01", "14:05:3", "14:05:30:1", "10m ago ago", "2026-06-01 14",
    };
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        assert_rejected(texts[i], "expected a time such as");
}

TEST(a_printed_time_can_be_typed)
{
    char text[TYPED_TIME_BYTES];
    typed_time_write(text, NOW_MS);
    assert_string_equal(text, "2026-06-02 00:30:00 +0200");
    assert_time(text, "2026-06-01T22:30:00Z");
}

int main(void)
{
    /* Central European time, as a rule that needs no zone database. */
    if (setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3", 1) != 0)
        return 1;
    return test_run();
}
