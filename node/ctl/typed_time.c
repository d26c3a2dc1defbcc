#include "node/ctl/typed_time.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "cluster/hunt/definition.h"
#include "node/hunts/hunt_file_scalar.h"

#define DIGITS  "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyz"

#define DAY_MS      INT64_C(86400000)
#define DATE_LENGTH 10 /* 2026-06-01 */

static const char malformed[] =
    "expected a time such as 10m (ago), 14:05, \"14:05 UTC\" or 2026-06-01T14:05+02:00";

/* --- Durations -------------------------------------------------------------------------------- */

/* Reads a unit, and returns its milliseconds, or 0 if it is unknown. */
static int64_t take_unit(const char **text)
{
    static const struct {
        const char *names; /* each between spaces */
        int64_t ms;
    } units[] = {
        {" s sec secs second seconds ", 1000},
        {" m min mins minute minutes ", 60000},
        {" h hr hrs hour hours ", 3600000},
        {" d day days ", DAY_MS},
    };
    char name[16];
    const size_t length = strspn(*text, LETTERS);
    if (length + 3 > sizeof name)
        return 0;
    (void)snprintf(name, sizeof name, " %.*s ", (int)length, *text);
    *text += length;
    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
        if (strstr(units[i].names, name) != NULL)
            return units[i].ms;
    }
    return 0;
}

/* Fails if the duration exceeds `limit_ms`. */
static bool read_duration(int64_t *ret_ms, const char *text, int64_t limit_ms)
{
    int64_t total_ms = 0;
    do {
        const size_t digits = strspn(text, DIGITS);
        if (digits == 0 || digits > 9)
            return false;
        const int64_t count = strtoll(text, NULL, 10);
        text += digits + strspn(text + digits, " ");
        const int64_t unit_ms = take_unit(&text);
        total_ms += count * unit_ms;
        if (unit_ms == 0 || total_ms > limit_ms)
            return false;
        text += strspn(text, " ");
    } while (*text != '\0' && strcmp(text, "ago") != 0);
    *ret_ms = total_ms;
    return true;
}

/* --- Dates and times -------------------------------------------------------------------------- */

/* Returns how far the local zone is ahead of UTC at that time. */
static int64_t local_offset_ms(int64_t time_ms)
{
    const time_t seconds = (time_t)(time_ms / 1000);
    struct tm parts;
    return localtime_r(&seconds, &parts) != NULL ? (int64_t)parts.tm_gmtoff * 1000 : 0;
}

static bool read_offset(int64_t *ret_offset_ms, const char *zone)
{
    char text[64];
    int64_t time_ms;
    const int used = snprintf(text, sizeof text, "1970-01-02T00:00 %s", zone);
    if (used < 0 || (size_t)used >= sizeof text || scalar_time(text, &time_ms) != STATUS_OK)
        return false;
    *ret_offset_ms = DAY_MS - time_ms;
    return true;
}

/* Reads what a calendar and a clock show, as if they were in UTC. */
static bool read_wall(int64_t *ret_wall_ms, const char *date, const char *clock, size_t length)
{
    char text[64];
    const bool padded = length > 1 && clock[1] == ':';
    const size_t kept = strlen("14:05:30.123") - padded;
    (void)snprintf(text, sizeof text, "%.*sT%s%.*sZ", DATE_LENGTH, date,
                   length == 0 ? "00:00"
                   : padded    ? "0"
                               : "",
                   (int)(length < kept ? length : kept), clock);
    return (length <= kept ||
            (clock[kept - 4] == '.' && strspn(clock + kept, DIGITS) == length - kept)) &&
           scalar_time(text, ret_wall_ms) == STATUS_OK;
}

/* When the clocks change, a local time may occur twice, or not at all. */
static const char *resolve_local(int64_t *ret_time_ms, int64_t wall_ms)
{
    const int64_t before_ms = local_offset_ms(wall_ms - DAY_MS);
    const int64_t after_ms = local_offset_ms(wall_ms + DAY_MS);
    const bool fits_before = local_offset_ms(wall_ms - before_ms) == before_ms;
    const bool fits_after = local_offset_ms(wall_ms - after_ms) == after_ms;
    if (before_ms != after_ms && fits_before == fits_after)
        return "the clocks change at this local time: add its offset, such as +02:00";
    *ret_time_ms = wall_ms - (fits_before ? before_ms : after_ms);
    return NULL;
}

static const char *read_absolute(int64_t *ret_time_ms, const char *text, int64_t now_ms)
{
    const bool dated = strspn(text, DIGITS "-") >= DATE_LENGTH;
    const char *clock = dated ? text + DATE_LENGTH + strspn(text + DATE_LENGTH, "Tt ") : text;
    const size_t length = strspn(clock, DIGITS ":.");
    const char *zone = clock + length + strspn(clock + length, " ");
    int64_t offset_ms = local_offset_ms(now_ms), wall_ms;
    char today[SCALAR_TIME_BYTES];
    if ((!dated && length == 0) || (*zone != '\0' && !read_offset(&offset_ms, zone)) ||
        now_ms + offset_ms < 0 || now_ms + offset_ms > MOMENT_MS_MAX)
        return malformed;
    scalar_format_time(today, now_ms + offset_ms);
    if (!read_wall(&wall_ms, dated ? text : today, clock, length))
        return malformed;
    *ret_time_ms = wall_ms - offset_ms;
    return *zone != '\0' ? NULL : resolve_local(ret_time_ms, wall_ms);
}

const char *typed_time_read(int64_t *ret_time_ms, const char *text, int64_t now_ms)
{
    int64_t ago_ms = 0;
    tzset();
    if (strcasecmp(text, "now") == 0 || read_duration(&ago_ms, text, now_ms)) {
        *ret_time_ms = now_ms - ago_ms;
        return NULL;
    }
    const char *fault = read_absolute(ret_time_ms, text, now_ms);
    return fault == NULL && (*ret_time_ms < 0 || *ret_time_ms > MOMENT_MS_MAX) ? malformed : fault;
}

void typed_time_write(char ret_text[TYPED_TIME_BYTES], int64_t time_ms)
{
    const time_t seconds = (time_t)(time_ms / 1000);
    struct tm parts;
    tzset();
    if (localtime_r(&seconds, &parts) == NULL ||
        strftime(ret_text, TYPED_TIME_BYTES, "%Y-%m-%d %H:%M:%S %z", &parts) == 0)
        ret_text[0] = '\0';
}
