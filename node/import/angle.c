#include "node/import/angle.h"

#include <string.h>

#include "cluster/hunt/definition.h"
#include "node/hunts/hunt_file_scalar.h"
#include "node/import/plain.h"
#include "node/import/vocabulary.h"
#include "node/import/words.h"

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
    unsigned decimals;
    bool comma;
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
        number.comma = *at++ == ',';
        for (int64_t unit = BILLION / 10; is_digit(*at); at++, unit /= 10, number.decimals++)
            number.billionths += (*at - '0') * unit;
    }
    *text = at;
    *ret_number = number;
    return true;
}

enum axis angle_axis(char letter)
{
    if (letter == 'N' || letter == 'S')
        return AXIS_LATITUDE;
    return letter == 'E' || letter == 'W' || letter == 'O' ? AXIS_LONGITUDE : AXIS_UNKNOWN;
}

static bool is_letter(char byte)
{
    return (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z') || (byte & 0x80) != 0;
}

/* Returns the next word, or "", and sets *ret_end to the text after it and its full stop. */
static const char *peek_word(const char *text, struct words *words, const char **ret_end)
{
    char word[PLAIN_BYTES];
    size_t length = 0;
    for (; is_letter(text[length]); length++)
        word[length] = text[length];
    word[length] = '\0';
    *ret_end = text + length + (text[length] == '.');
    return words_split(words, word, false) && words->count == 1 ? words->list[0] : "";
}

/* Takes a compass letter or word, and returns it as vocabulary_compass() does. */
static char take_letter(const char **text)
{
    struct words words;
    const char *end;
    const char letter = is_letter(**text) ? vocabulary_compass(peek_word(*text, &words, &end)) : 0;
    if (letter == '\0')
        return '\0';
    *text = end;
    /* German and Russian add the axis: "n. Br.", "w. L.", "с. ш.", "з. д." */
    const char *axis = peek_word(end + strspn(end, " "), &words, &end);
    if (strcmp(axis, "br") == 0 || strcmp(axis, "ш") == 0 || strcmp(axis, "д") == 0 ||
        (strcmp(axis, "l") == 0 && angle_axis(letter) == AXIS_LONGITUDE))
        *text = end;
    return letter;
}

/* Takes a label such as "lat:". */
static enum axis take_label(const char **text)
{
    struct words words;
    const char *end;
    if (!is_letter(**text))
        return AXIS_UNKNOWN;
    const char *word = peek_word(*text, &words, &end);
    const enum term term = vocabulary_find(word).term;
    if ((term != TERM_LATITUDE && term != TERM_LONGITUDE) || vocabulary_compass(word) != '\0')
        return AXIS_UNKNOWN;
    *text = end + strspn(end, " :=");
    return term == TERM_LATITUDE ? AXIS_LATITUDE : AXIS_LONGITUDE;
}

/* The parts of an angle parsed so far. */
struct parts {
    int64_t sum; /* billionths of a second of arc */
    unsigned count;
    bool marked; /* a unit sign identifies a part */
    bool fraction;
    bool suffixed; /* the letter follows the numbers */
    struct angle angle;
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
    parts->angle.decimals = 2 * parts->count + number.decimals;
    parts->angle.comma = number.comma;
    parts->sum += number.billionths * seconds[parts->count++];
    parts->fraction = number.decimals > 0;
    *text = at;
    return true;
}

static bool take_parts(const char **text, struct parts *parts)
{
    struct angle *angle = &parts->angle;
    *parts = (struct parts){0};
    skip_space(text);
    const enum axis label = take_label(text);
    angle->letter = take_letter(text);
    *text += strspn(*text, angle->letter != '\0' ? " :" : " ");
    if (**text == '-' || **text == '+')
        angle->sign = *(*text)++;
    skip_space(text);
    while (parts->count < 3 && !parts->fraction && take_part(text, parts))
        continue;
    skip_space(text);
    if (angle->letter == '\0') {
        angle->letter = take_letter(text);
        parts->suffixed = angle->letter != '\0';
    }
    const enum axis axis = angle_axis(angle->letter);
    angle->axis = axis != AXIS_UNKNOWN ? axis : label;
    return parts->count > 0 && (label == AXIS_UNKNOWN || label == angle->axis);
}

static enum status put_together(const struct parts *parts, struct angle *ret_angle)
{
    /* From billionths of a second to 1e-7 degrees. */
    const int64_t unit = 3600 * (BILLION / 10000000);
    const int64_t value = (parts->sum + unit / 2) / unit;
    if (value > LONGITUDE_MAX)
        return STATUS_TOO_LARGE;
    *ret_angle = parts->angle;
    ret_angle->value = (int32_t)(parts->angle.sign == '-' ? -value : value);
    return STATUS_OK;
}

/* Detects 52.516.300, which results when a spreadsheet reads 52.516300 as an integer. */
static bool is_grouped(const char *plain)
{
    const char *point = strpbrk(plain, ".,");
    return point != NULL && point[strspn(point, "0123456789.,")] == '\0' &&
           strspn(point + 1, "0123456789") == 3 && point[4] != '\0';
}

/* Parses a decimal number, possibly with an exponent. */
static enum status read_decimal(const char *plain, struct angle *ret_angle)
{
    struct angle angle = {.sign = plain[0] == '-' || plain[0] == '+' ? plain[0] : '\0'};
    const char *point = strchr(plain, '.');
    const enum status status = scalar_degrees(plain, LONGITUDE_MAX, &angle.value);
    if (status != STATUS_OK)
        return status;
    if (point != NULL)
        angle.decimals = (unsigned)strspn(point + 1, "0123456789");
    else if (angle.value % 10000000 != 0)
        angle.decimals = 1;
    *ret_angle = angle;
    return STATUS_OK;
}

enum status angle_read(const char *text, struct angle *ret_angle)
{
    char plain[PLAIN_BYTES];
    const char *at = plain;
    struct parts parts;
    if (!plain_text(plain, text))
        return STATUS_INVALID;
    const enum status decimal = read_decimal(plain, ret_angle);
    if (decimal == STATUS_OK)
        return STATUS_OK;
    if (take_parts(&at, &parts) && *at == '\0')
        return put_together(&parts, ret_angle);
    return is_grouped(plain) ? STATUS_TOO_LARGE : decimal;
}

/* Detects "52.5 - 13.4" and "52.5-13.4", where the hyphen may be a separator or a sign. */
static bool is_hyphenated(const char *rest)
{
    return rest[0] == '-' && (rest[-1] != ' ' || rest[1] == ' ');
}

enum status angle_read_pair(const char *text, struct angle ret_angles[2])
{
    char plain[PLAIN_BYTES];
    struct parts parts[2];
    struct angle angles[2];
    if (!plain_text(plain, text))
        return STATUS_INVALID;
    const char *at = plain + (plain[0] == '(' || plain[0] == '[');
    if (!take_parts(&at, &parts[0]) || is_hyphenated(at))
        return STATUS_INVALID;
    const bool separated = strspn(at, " ,;/|") > strspn(at, " ");
    at += strspn(at, " ,;/|");
    if (!take_parts(&at, &parts[1]))
        return STATUS_INVALID;
    at += *at == ')' || *at == ']';
    /* Without letters or unit signs, the two angles must have the same number of parts. */
    const bool delimited = parts[0].angle.letter != '\0' || parts[0].marked;
    /* In "52.5 W 13.4", the letter could belong to either number. */
    const bool shared = parts[0].suffixed && parts[0].angle.axis == AXIS_LONGITUDE && !separated &&
                        parts[1].angle.letter == '\0';
    if (*at != '\0' || shared || (!delimited && parts[0].count != parts[1].count))
        return STATUS_INVALID;
    if (put_together(&parts[0], &angles[0]) != STATUS_OK ||
        put_together(&parts[1], &angles[1]) != STATUS_OK)
        return STATUS_TOO_LARGE;
    memcpy(ret_angles, angles, sizeof angles);
    return STATUS_OK;
}
