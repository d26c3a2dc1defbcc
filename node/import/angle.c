#include "node/import/angle.h"

#include <string.h>

#include "cluster/hunt/definition.h"
#include "node/hunts/hunt_file_scalar.h"
#include "node/import/plain.h"

/* Numbers are in billionths. WHOLE_MAX degrees, in billionths of an arcsecond, fit in 64 bits. */
#define BILLION   INT64_C(1000000000)
#define WHOLE_MAX INT64_C(999999)

static bool is_digit(char character)
{
    return character >= '0' && character <= '9';
}

static void skip_space(const char **text)
{
    *text += strspn(*text, " ");
}

struct number {
    int64_t billionths;
    bool fraction, comma;
};

/* The whole part saturates at WHOLE_MAX, which is too large for any angle. */
static bool take_number(const char **text, struct number *ret_number)
{
    const char *at = *text;
    struct number number = {0};
    if (!is_digit(*at))
        return false;
    for (; is_digit(*at); at++) {
        number.billionths = number.billionths * 10 + (*at - '0');
        if (number.billionths > WHOLE_MAX)
            number.billionths = WHOLE_MAX;
    }
    number.billionths *= BILLION;
    if ((*at == '.' || *at == ',') && is_digit(at[1])) {
        number.fraction = true;
        number.comma = *at++ == ',';
        for (int64_t unit = BILLION / 10; is_digit(*at); at++, unit /= 10)
            number.billionths += (*at - '0') * unit;
    }
    *text = at;
    *ret_number = number;
    return true;
}

/* Returns N, S, E, W or O, or 0 if there is no such letter. */
static char take_letter(const char **text)
{
    static const char letters[] = "NSEWOnsewo";
    const char *found = **text != '\0' ? strchr(letters, **text) : NULL;
    if (found == NULL)
        return '\0';
    (*text)++;
    return letters[(found - letters) % 5];
}

/* The parts of an angle parsed so far. */
struct parts {
    int64_t sum; /* billionths of a second of arc */
    unsigned count;
    bool marked; /* a unit sign identifies a part */
    bool minus, fraction, comma;
    char letter;
};

/* Parses the next of degrees, minutes and seconds. Returns false if it is missing or belongs to the
 * next angle. */
static bool take_part(const char **text, struct parts *parts)
{
    static const char marks[] = {PLAIN_DEGREE, '\'', '"'};
    static const int64_t seconds[] = {3600, 60, 1};
    const char *at = *text;
    struct number number;
    if (parts->count > 0)
        at += strspn(at, " :");
    if (!take_number(&at, &number))
        return false;
    const char *mark = at + strspn(at, " ");
    if (*mark == marks[parts->count]) {
        at = mark + 1;
        parts->marked = true;
    } else if (*mark == PLAIN_DEGREE) {
        return false;
    }
    if (parts->count > 0 && number.billionths >= 60 * BILLION)
        return false;
    parts->sum += number.billionths * seconds[parts->count++];
    parts->fraction = number.fraction;
    parts->comma = number.comma;
    *text = at;
    return true;
}

static enum status take_parts(const char **text, struct parts *ret_parts)
{
    struct parts parts = {0};
    skip_space(text);
    parts.letter = take_letter(text);
    skip_space(text);
    parts.minus = **text == '-';
    *text += **text == '-' || **text == '+';
    skip_space(text);
    while (parts.count < 3 && !parts.fraction && take_part(text, &parts))
        continue;
    skip_space(text);
    if (parts.letter == '\0')
        parts.letter = take_letter(text);
    if (parts.count == 0 || (parts.minus && parts.letter != '\0'))
        return STATUS_INVALID;
    *ret_parts = parts;
    return parts.letter == 'O' ? STATUS_CONFLICT : STATUS_OK;
}

static enum status put_together(const struct parts *parts, struct angle *ret_angle)
{
    /* From billionths of a second to 1e-7 degrees. */
    const int64_t unit = 3600 * (BILLION / 10000000);
    const int64_t value = (parts->sum + unit / 2) / unit;
    const bool negative = parts->minus || parts->letter == 'S' || parts->letter == 'W';
    if (value > LONGITUDE_MAX)
        return STATUS_TOO_LARGE;
    *ret_angle = (struct angle){
        .value = (int32_t)(negative ? -value : value),
        .axis = parts->letter == '\0'                          ? AXIS_UNKNOWN
                : parts->letter == 'N' || parts->letter == 'S' ? AXIS_LATITUDE
                                                               : AXIS_LONGITUDE,
        .comma = parts->comma,
        .whole = parts->count == 1 && !parts->fraction,
    };
    return STATUS_OK;
}

/* Detects 52.516.300, which results when a spreadsheet reads 52.516300 as an integer. */
static bool is_grouped(const char *plain)
{
    const char *point = plain + strcspn(plain, ".,");
    for (const char *at = point; *at != '\0'; at++) {
        if (!is_digit(*at) && *at != *point)
            return false;
    }
    return *point != '\0' && strchr(point + 1, *point) != NULL;
}

enum status angle_read(const char *text, struct angle *ret_angle)
{
    char plain[PLAIN_BYTES];
    const char *at = plain;
    struct angle angle = {0};
    struct parts parts;
    plain_text(plain, text);
    /* A plain decimal number, possibly with an exponent. */
    if (scalar_degrees(plain, LONGITUDE_MAX, &angle.value) == STATUS_OK) {
        angle.whole = strpbrk(plain, ".eE") == NULL;
        *ret_angle = angle;
        return STATUS_OK;
    }
    const enum status status = take_parts(&at, &parts);
    if (*at != '\0')
        return is_grouped(plain) ? STATUS_TOO_LARGE : STATUS_INVALID;
    return status == STATUS_OK ? put_together(&parts, ret_angle) : status;
}

enum status angle_read_pair(const char *text, struct angle ret_angles[2])
{
    char plain[PLAIN_BYTES];
    struct parts parts[2];
    struct angle angles[2];
    plain_text(plain, text);
    const char *at = plain + (plain[0] == '(');
    for (unsigned i = 0; i < 2; i++) {
        enum status status = take_parts(&at, &parts[i]);
        if (status == STATUS_OK)
            status = put_together(&parts[i], &angles[i]);
        if (status != STATUS_OK)
            return status;
        if (i == 0)
            at += strspn(at, " ,;/");
    }
    at += *at == ')';
    /* Without letters or unit signs, the two angles must have the same number of parts. */
    const bool delimited = parts[0].letter != '\0' || parts[0].marked;
    if (*at != '\0' || (!delimited && parts[0].count != parts[1].count))
        return STATUS_INVALID;
    memcpy(ret_angles, angles, sizeof angles);
    return STATUS_OK;
}
