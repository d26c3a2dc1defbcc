#include "node/hunts/hunt_file_scalar.h"

#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/definition.h"

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

static size_t digits(const char *text)
{
    size_t count = 0;
    while (is_digit(text[count]))
        count++;
    return count;
}

/* Counts the digits before the point. Returns 0 if a leading zero is not alone, as in JSON. */
static size_t whole_digits(const char *text)
{
    const size_t count = digits(text);
    return count > 1 && text[0] == '0' ? 0 : count;
}

/* Skips an optional sign. Returns true for a minus. */
static bool take_sign(const char **text)
{
    const bool negative = **text == '-';
    *text += negative || **text == '+';
    return negative;
}

enum status scalar_whole(const char *text, int64_t *ret_value)
{
    const bool negative = take_sign(&text);
    const size_t count = whole_digits(text);
    if (count == 0)
        return STATUS_INVALID;
    const char *rest = text + count;
    /* Reject 1.000, which means a thousand in many countries. */
    if (strcmp(rest, "") != 0 && strcmp(rest, ".0") != 0 && strcmp(rest, ".00") != 0)
        return STATUS_INVALID;
    if (count > 18)
        return STATUS_TOO_LARGE;
    int64_t value = 0;
    for (size_t i = 0; i < count; i++)
        value = value * 10 + (text[i] - '0');
    *ret_value = negative ? -value : value;
    return STATUS_OK;
}

/* The parts of a decimal number, pointing into its text. */
struct decimal {
    bool negative;
    const char *whole;
    size_t whole_count;
    const char *fraction;
    size_t fraction_count;
    int exponent;
};

/* Exponents are clamped to this. A hunt file cannot hold enough digits to offset a larger one. */
#define EXPONENT_MAX 10000000

static bool split_exponent(const char *text, int *ret_exponent)
{
    *ret_exponent = 0;
    if (text[0] == '\0')
        return true;
    if (text[0] != 'e' && text[0] != 'E')
        return false;
    text++;
    const bool negative = text[0] == '-';
    text += text[0] == '-' || text[0] == '+';
    const size_t count = digits(text);
    if (count == 0 || text[count] != '\0')
        return false;
    int value = 0;
    for (size_t i = 0; i < count && value < EXPONENT_MAX; i++)
        value = value * 10 + (text[i] - '0');
    value = value < EXPONENT_MAX ? value : EXPONENT_MAX;
    *ret_exponent = negative ? -value : value;
    return true;
}

static bool split_decimal(const char *text, struct decimal *ret_decimal)
{
    struct decimal decimal = {.negative = take_sign(&text)};
    decimal.whole = text;
    decimal.whole_count = whole_digits(text);
    if (decimal.whole_count == 0)
        return false;
    text += decimal.whole_count;
    if (text[0] == '.') {
        decimal.fraction = ++text;
        decimal.fraction_count = digits(text);
        if (decimal.fraction_count == 0)
            return false;
        text += decimal.fraction_count;
    }
    if (!split_exponent(text, &decimal.exponent))
        return false;
    *ret_decimal = decimal;
    return true;
}

/* Parses a number into units of 10^-decimals. The limit must be below 10^17. */
static enum status parse_fixed(const char *text, int decimals, int64_t limit, int64_t *ret_value)
{
    struct decimal decimal;
    if (!split_decimal(text, &decimal))
        return STATUS_INVALID;

    int64_t value = 0; /* truncated */
    bool up = false;   /* the remainder is at least half a unit */
    bool rest = false; /* the remainder is not zero */
    const size_t count = decimal.whole_count + decimal.fraction_count;
    for (size_t i = 0; i < count; i++) {
        const char digit =
            i < decimal.whole_count ? decimal.whole[i] : decimal.fraction[i - decimal.whole_count];
        /* The digit's value is digit x 10^power units. */
        const int64_t power =
            (int64_t)decimal.whole_count - 1 - (int64_t)i + decimal.exponent + decimals;
        if (digit == '0')
            continue;
        if (power > 16)
            return STATUS_TOO_LARGE;
        int64_t part = digit - '0';
        for (int64_t j = 0; j < power; j++)
            part *= 10;
        value += power >= 0 ? part : 0;
        up = up || (power == -1 && digit >= '5');
        rest = rest || power < 0;
    }
    if (value > limit || (value == limit && rest))
        return STATUS_TOO_LARGE;
    value += up;
    *ret_value = decimal.negative ? -value : value;
    return STATUS_OK;
}

enum status scalar_degrees(const char *text, int32_t limit, int32_t *ret_value)
{
    int64_t value = 0;
    const enum status status = parse_fixed(text, 7, limit, &value);
    if (status == STATUS_OK)
        *ret_value = (int32_t)value;
    return status;
}

enum status scalar_millionths(const char *text, int64_t limit, int64_t *ret_value)
{
    return parse_fixed(text, 6, limit, ret_value);
}

/* Converts between days since 1970-01-01 and the proleptic Gregorian calendar. From H. Hinnant,
 * "chrono-Compatible Low-Level Date Algorithms": years start in March, so the leap day is last. */
static int64_t days_of_date(int64_t year, int64_t month, int64_t day)
{
    year -= month <= 2;
    const int64_t era = year / 400;
    const int64_t year_of_era = year - era * 400;
    const int64_t day_of_year = (153 * (month + (month > 2 ? -3 : 9)) + 2) / 5 + day - 1;
    const int64_t day_of_era =
        year_of_era * 365 + year_of_era / 4 - year_of_era / 100 + day_of_year;
    return era * 146097 + day_of_era - 719468;
}

static void date_of_days(int64_t days, int64_t *ret_year, int64_t *ret_month, int64_t *ret_day)
{
    days += 719468;
    const int64_t era = days / 146097;
    const int64_t day_of_era = days - era * 146097;
    const int64_t year_of_era =
        (day_of_era - day_of_era / 1460 + day_of_era / 36524 - day_of_era / 146096) / 365;
    const int64_t day_of_year =
        day_of_era - (365 * year_of_era + year_of_era / 4 - year_of_era / 100);
    const int64_t month_from_march = (5 * day_of_year + 2) / 153;
    *ret_day = day_of_year - (153 * month_from_march + 2) / 5 + 1;
    *ret_month = month_from_march + (month_from_march < 10 ? 3 : -9);
    *ret_year = year_of_era + era * 400 + (*ret_month <= 2);
}

static int64_t days_in_month(int64_t year, int64_t month)
{
    static const int64_t days[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    const bool leap = (year % 4 == 0 && year % 100 != 0) || year % 400 == 0;
    return month == 2 && leap ? 29 : days[month - 1];
}

/* Returns true if the text begins with the pattern `form`, in which a digit matches any digit. */
static bool follows(const char *text, const char *form)
{
    for (; *form != '\0'; form++, text++) {
        if (is_digit(*form) ? !is_digit(*text) : *text != *form)
            return false;
    }
    return true;
}

static int64_t number(const char *text, size_t length)
{
    int64_t value = 0;
    for (size_t i = 0; i < length; i++)
        value = value * 10 + (text[i] - '0');
    return value;
}

/* Parses the optional fraction of a second, with its point. */
static bool take_fraction(const char **text, int64_t *ret_ms)
{
    *ret_ms = 0;
    if (**text != '.')
        return true;
    (*text)++;
    const size_t count = digits(*text);
    int64_t unit = 100;
    for (size_t i = 0; i < count; i++, unit /= 10) {
        if (i >= 3 && (*text)[i] != '0')
            return false;
        *ret_ms += ((*text)[i] - '0') * unit;
    }
    *text += count;
    return count > 0;
}

/* Parses Z, UTC or an offset, which must end the text. Returns STATUS_TRUNCATED if missing. */
static enum status take_offset(const char *text, int64_t *ret_minutes)
{
    text += strspn(text, " ");
    *ret_minutes = 0;
    if (text[0] == '\0')
        return STATUS_TRUNCATED;
    if (strcmp(text, "Z") == 0 || strcmp(text, "z") == 0 || strcmp(text, "UTC") == 0)
        return STATUS_OK;
    if ((text[0] != '+' && text[0] != '-') || !follows(text + 1, "00"))
        return STATUS_INVALID;
    const char *after = text + 3 + (text[3] == ':');
    const bool has_minutes = follows(after, "00");
    const int64_t hours = number(text + 1, 2);
    const int64_t minutes = has_minutes ? number(after, 2) : 0;
    if (hours > 23 || minutes > 59 || (has_minutes ? after : text + 1)[2] != '\0')
        return STATUS_INVALID;
    *ret_minutes = (hours * 60 + minutes) * (text[0] == '-' ? -1 : 1);
    return STATUS_OK;
}

/* Parses a date into days since 1970, and skips the separator after it. */
static bool take_date(const char **text, int64_t *ret_days)
{
    const char *at = *text;
    if (!follows(at, "0000-00-00"))
        return false;
    const int64_t year = number(at, 4);
    const int64_t month = number(at + 5, 2);
    const int64_t day = number(at + 8, 2);
    if (month < 1 || month > 12 || day < 1 || day > days_in_month(year, month))
        return false;
    at += strlen("0000-00-00");
    const size_t spaces = strspn(at, " ");
    if (spaces == 0 && *at != 'T' && *at != 't')
        return false;
    *text = at + (spaces > 0 ? spaces : 1);
    *ret_days = days_of_date(year, month, day);
    return true;
}

/* Parses the time of day into milliseconds. Seconds are optional. */
static bool take_clock(const char **text, int64_t *ret_ms)
{
    const char *at = *text;
    int64_t fraction_ms = 0;
    if (!follows(at, "00:00"))
        return false;
    const int64_t hour = number(at, 2);
    const int64_t minute = number(at + 3, 2);
    at += strlen("00:00");
    const bool has_seconds = follows(at, ":00");
    const int64_t second = has_seconds ? number(at + 1, 2) : 0;
    at += has_seconds ? strlen(":00") : 0;
    if (hour > 23 || minute > 59 || second > 59 ||
        (has_seconds && !take_fraction(&at, &fraction_ms)))
        return false;
    *text = at;
    *ret_ms = ((hour * 60 + minute) * 60 + second) * 1000 + fraction_ms;
    return true;
}

enum status scalar_time(const char *text, int64_t *ret_time_ms)
{
    int64_t days, clock_ms, offset_minutes;
    if (!take_date(&text, &days) || !take_clock(&text, &clock_ms))
        return STATUS_INVALID;
    const enum status zone = take_offset(text, &offset_minutes);
    if (zone != STATUS_OK)
        return zone;
    const int64_t time_ms = days * 86400000 + clock_ms - offset_minutes * 60000;
    if (time_ms < 0 || time_ms > MOMENT_MS_MAX)
        return STATUS_TOO_LARGE;
    *ret_time_ms = time_ms;
    return STATUS_OK;
}

void scalar_format_time(char text[SCALAR_TIME_BYTES], int64_t time_ms)
{
    CHECK(time_ms >= 0);
    CHECK(time_ms <= MOMENT_MS_MAX);
    int64_t year, month, day;
    const int64_t ms = time_ms % 1000;
    const int64_t seconds = time_ms / 1000;
    date_of_days(seconds / 86400, &year, &month, &day);
    const unsigned of_day = (unsigned)(seconds % 86400);
    const int written = snprintf(
        text, SCALAR_TIME_BYTES, "%04u-%02u-%02uT%02u:%02u:%02u", (unsigned)year % 10000u,
        (unsigned)month % 100u, (unsigned)day % 100u, of_day / 3600, of_day / 60 % 60, of_day % 60);
    CHECK(written > 0 && written < SCALAR_TIME_BYTES);
    (void)snprintf(text + written, SCALAR_TIME_BYTES - (size_t)written, ms > 0 ? ".%03uZ" : "Z",
                   (unsigned)ms);
}
