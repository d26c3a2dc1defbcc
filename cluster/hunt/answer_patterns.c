#include "cluster/hunt/answer_patterns.h"

#include <string.h>

#include "cluster/hunt/answer_normal.h"
#include "cluster/hunt/answer_number.h"

#define NO_TIME (-1)

/* Takes a run of `least` to two digits. Returns NO_TIME if there is none, or it is above `most`. */
static int take_field(const char **text, size_t least, int most)
{
    const size_t digits = strspn(*text, NORMAL_DIGITS);
    if (digits < least || digits > 2)
        return NO_TIME;
    const int value = digits == 1 ? **text - '0' : (**text - '0') * 10 + (*text)[1] - '0';
    *text += digits;
    return value <= most ? value : NO_TIME;
}

static bool is_clock_word(const char *text)
{
    return strcmp(text, "h") == 0 || strcmp(text, "uhr") == 0;
}

/* Returns 0 for am, 12 for pm, and otherwise NO_TIME. */
static int read_half(const char *text)
{
    if (strcmp(text, "am") == 0 || strcmp(text, "a.m") == 0)
        return 0;
    return strcmp(text, "pm") == 0 || strcmp(text, "p.m") == 0 ? 12 : NO_TIME;
}

/* Returns the minutes since midnight, or NO_TIME. */
static int on_twelve_hour_clock(int hour, int minute, const char *rest)
{
    const int half = read_half(rest);
    return half == NO_TIME || hour < 1 || hour > 12 ? NO_TIME : (hour % 12 + half) * 60 + minute;
}

static int read_key_time(const char *key, bool twelve_hours)
{
    const int hour = take_field(&key, 1, 23);
    if (hour == NO_TIME || *key++ != ':')
        return NO_TIME;
    const int minute = take_field(&key, 2, 59);
    if (minute == NO_TIME)
        return NO_TIME;
    if (*key == '\0')
        return hour * 60 + minute;
    return twelve_hours ? on_twelve_hour_clock(hour, minute, key + (*key == ' ')) : NO_TIME;
}

static int read_typed_time(const char *typed, bool twelve_hours)
{
    char joined[NORMAL_BYTES_MAX + 1];
    normal_copy_without(joined, typed, " ");
    const char *at = joined;
    const int hour = take_field(&at, 1, 23);
    int minute = 0;
    if (hour == NO_TIME || *at == '\0')
        return NO_TIME;
    if (normal_is_in(*at, ":.h") && !is_clock_word(at)) {
        at++;
        minute = take_field(&at, 2, 59);
    }
    if (minute == NO_TIME)
        return NO_TIME;
    if (*at == '\0' || is_clock_word(at))
        return hour * 60 + minute;
    return twelve_hours ? on_twelve_hour_clock(hour, minute, at) : NO_TIME;
}

bool answer_time_matches(const char *key, const char *typed, bool twelve_hours)
{
    const int wanted = read_key_time(key, twelve_hours);
    return wanted != NO_TIME && read_typed_time(typed, twelve_hours) == wanted;
}

/* Skips at most one comma or semicolon, and the spaces around it. */
static const char *skip_separator(const char *text)
{
    text += *text == ' ';
    if (normal_is_in(*text, ",;"))
        text += 1 + (text[1] == ' ');
    return text;
}

bool answer_is_list(const char *key)
{
    size_t runs = 0;
    const char *at = key;
    for (; normal_is_digit(*at); runs++) {
        at += strspn(at, NORMAL_DIGITS);
        const char *next = skip_separator(at);
        if (normal_is_digit(*next) && normal_is_in(at[*at == ' '], ",;"))
            at = next;
    }
    if (*at != '\0' || runs < 2)
        return false;
    /* 3,14159265 and 1,000,000,000,000 are overlong numbers, so they must not count as lists. */
    return strpbrk(key, " ;") != NULL || (runs > 2 && !answer_number_is_grouped(key, strlen(key)));
}

bool answer_list_matches(const char *key, const char *typed)
{
    for (;;) {
        const size_t digits = strspn(key, NORMAL_DIGITS);
        if (strspn(typed, NORMAL_DIGITS) != digits || memcmp(key, typed, digits) != 0)
            return false;
        if (key[digits] == '\0')
            return typed[digits] == '\0';
        key = skip_separator(key + digits);
        typed = skip_separator(typed + digits);
    }
}

bool answer_is_formula(const char *text)
{
    for (const char *at = text; *at != '\0'; at++) {
        if ((signed char)*at < 0 || (normal_is_letter(at[0]) && normal_is_letter(at[1])))
            return false;
    }
    return strpbrk(text, "+*/^=") != NULL || (*text != '\0' && strchr(text + 1, '(') != NULL) ||
           (strchr(text, '-') != NULL && strchr(text, 'x') != NULL);
}

void answer_formula_shorten(char *formula)
{
    char *out = formula, before = '\0';
    for (const char *at = formula; *at != '\0'; at++) {
        /* The normal form of x² is x2, so x^2 must shorten to that too. */
        const bool optional =
            (*at == '*' && (normal_is_letter(at[1]) || at[1] == '(')) ||
            (*at == '^' && normal_is_digit(at[1]) && (normal_is_letter(before) || before == ')'));
        before = *at;
        if (!optional)
            *out++ = *at;
    }
    *out = '\0';
}
