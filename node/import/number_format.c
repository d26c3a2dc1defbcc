#include "node/import/number_format.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define SIGNIFICANT_DIGITS 15
#define DIGITS_BYTES       64

/* Excel's dialog offers up to three digits. */
#define DENOMINATOR_DIGITS_MAX 3

/* One of the parts between a code's semicolons, without its quotes and brackets. `kinds` classifies
 * each byte of `bytes`: 0 for any digit placeholder, @ for the whole value, L for a literal, or one
 * of . , % and /. */
struct format_section {
    char bytes[NUMBER_FORMAT_CODE_MAX + 1], kinds[NUMBER_FORMAT_CODE_MAX + 1];
    size_t length;
    bool for_text;
};

struct format_output {
    const struct format_section *section;
    const char *whole; /* the value in the format General */
    char *text;
    size_t length; /* may exceed the buffer */
};

/* --- Codes ------------------------------------------------------------------------------------ */

/* Returns the length of a code's next part: a literal text, a colour, a locale, or else one
 * character. The brackets of a duration, as in [h]:mm, do not hide their letters. */
static size_t part_length(const char *code)
{
    const char *end = code;
    if (*code == '"')
        end = strchrnul(code + 1, '"');
    else if (*code == '[' && code[1 + strspn(code + 1, "hmsHMS")] != ']')
        end = strchrnul(code, ']');
    else if (*code == '\\' || *code == '_' || *code == '*')
        end = code + 1;
    else if (strncasecmp(code, "General", strlen("General")) == 0)
        return strlen("General");
    while (*end != '\0' && ((unsigned char)end[1] & 0xc0) == 0x80)
        end++;
    return (size_t)(end - code) + (*end != '\0');
}

struct number_format number_format_read(const char *code)
{
    struct number_format format = {.code = code};
    for (; *code != '\0'; code += part_length(code)) {
        format.date |= strchr("dmyhsDMYHS", *code) != NULL;
        format.percent |= *code == '%';
    }
    return format;
}

static void add(struct format_section *section, char kind, const char *bytes, size_t length)
{
    memcpy(section->bytes + section->length, bytes, length);
    memset(section->kinds + section->length, kind, length);
    section->length += length;
}

static bool is_colour(const char *name)
{
    static const char *const colours[] = {"black]",   "blue]", "cyan]",  "green]", "color",
                                          "magenta]", "red]",  "white]", "yellow]"};
    for (size_t i = 0; i < sizeof colours / sizeof colours[0]; i++) {
        if (strncasecmp(name, colours[i], strlen(colours[i])) == 0)
            return true;
    }
    return false;
}

/* Returns false for a part that is not supported. */
static bool add_part(struct format_section *section, const char *part, size_t length)
{
    section->for_text |= *part == '@';
    if (*part == '"')
        add(section, 'L', part + 1, strcspn(part + 1, "\""));
    else if (*part == '\\')
        add(section, 'L', part + 1, length - 1);
    else if (*part == '_')
        add(section, 'L', " ", 1);
    else if (strncmp(part, "[$", 2) == 0) /* a currency and a locale: [$€-407] */
        add(section, 'L', part + 2, strcspn(part + 2, "-]"));
    else if (*part == '[')
        return is_colour(part + 1);
    else if (*part == '@' || (length > 1 && isalpha((unsigned char)*part)))
        add(section, '@', "@", 1);
    else if (strchr("0#?", *part) != NULL)
        add(section, '0', part, 1);
    else if (strchr(".,%/", *part) != NULL)
        add(section, *part, part, 1);
    else if (*part != '*')
        add(section, 'L', part, length);
    return length > 1 || !isalpha((unsigned char)*part);
}

/* The sections are for positive numbers, negative ones, zero and text. Returns their number, or 0
 * if the code is not supported. */
static unsigned read_sections(struct format_section ret_sections[4], const char *code)
{
    unsigned count = 1;
    memset(ret_sections, 0, 4 * sizeof *ret_sections);
    if (strnlen(code, NUMBER_FORMAT_CODE_MAX + 1) > NUMBER_FORMAT_CODE_MAX)
        return 0;
    for (; *code != '\0'; code += part_length(code)) {
        if (*code == ';' ? ++count > 4
                         : !add_part(&ret_sections[count - 1], code, part_length(code)))
            return 0;
    }
    return count;
}

static size_t count_kind(const struct format_section *section, char kind, size_t from, size_t to)
{
    size_t count = 0;
    for (; from < to; from++)
        count += section->kinds[from] == kind;
    return count;
}

/* --- Numbers ---------------------------------------------------------------------------------- */

/* Avoids an exponent, except for extremes that nobody types as digits. */
void number_write(char ret_text[NUMBER_SHOWN_BYTES], double value)
{
    const double magnitude = fabs(value);
    if (magnitude == 0 || (value == floor(value) && magnitude < 1e20)) {
        (void)snprintf(ret_text, NUMBER_SHOWN_BYTES, "%s%.0f", value < 0 ? "-" : "", magnitude);
    } else if (magnitude >= 1e-4 || magnitude < 1e-20) {
        (void)snprintf(ret_text, NUMBER_SHOWN_BYTES, "%.*g", SIGNIFICANT_DIGITS, value);
    } else {
        const int decimals = SIGNIFICANT_DIGITS - 1 - (int)floor(log10(magnitude));
        int end = snprintf(ret_text, NUMBER_SHOWN_BYTES, "%.*f", decimals, value);
        for (; ret_text[end - 1] == '0'; end--)
            ret_text[end - 1] = '\0';
    }
}

/* Writes a magnitude as a whole number, and zero as "". Like a spreadsheet, it rounds halves up,
 * and from 15 digits, so that 1.005 * 100 is 101. Returns false if it does not fit. */
static bool write_digits(char ret_digits[DIGITS_BYTES], double magnitude)
{
    char text[32];
    if (!(magnitude < 1e60))
        return false;
    (void)snprintf(text, sizeof text, "%.*e", SIGNIFICANT_DIGITS - 1, magnitude);
    const double rounded = round(strtod(text, NULL));
    (void)snprintf(text, sizeof text, "%.*e", SIGNIFICANT_DIGITS - 1, rounded);
    const size_t count = rounded > 0 ? strtoul(strchr(text, 'e') + 1, NULL, 10) + 1 : 0;
    text[1] = text[0];
    memset(ret_digits, '0', DIGITS_BYTES);
    memcpy(ret_digits, text + 1, SIGNIFICANT_DIGITS);
    ret_digits[count] = '\0';
    return true;
}

/* Returns the digit that has `offset` others to its right. */
static char digit_at(const char *digits, size_t offset)
{
    const size_t length = strlen(digits);
    return (char)(offset < length ? digits[length - 1 - offset] : '0');
}

/* --- Output ----------------------------------------------------------------------------------- */

static void put(struct format_output *output, char byte)
{
    if (++output->length >= NUMBER_SHOWN_BYTES)
        return;
    output->text[output->length - 1] = byte;
    output->text[output->length] = '\0';
}

static void put_text(struct format_output *output, const char *text)
{
    for (; *text != '\0' && output->length < NUMBER_SHOWN_BYTES; text++)
        put(output, *text);
}

/* For a number that is rounded to zero. Nothing else has been written yet. */
static void remove_sign(struct format_output *output)
{
    output->text[0] = '\0';
    output->length = 0;
}

/* A comma after a placeholder separates groups, or divides by 1000. */
static bool is_digit_comma(const struct format_section *section, size_t at)
{
    if (section->kinds[at] != ',')
        return false;
    while (at > 0 && section->kinds[at] == ',')
        at--;
    return section->kinds[at] == '0';
}

static bool is_group_comma(const struct format_section *section, size_t at)
{
    return is_digit_comma(section, at) &&
           section->kinds[at + strspn(section->kinds + at, ",")] == '0';
}

static void put_literal(struct format_output *output, size_t at)
{
    if (output->section->kinds[at] == '@')
        put_text(output, output->whole);
    else if (!is_digit_comma(output->section, at))
        put(output, output->section->bytes[at]);
}

/* Writes a part of the section, with `digits` aligned to its last placeholder. The first one takes
 * all that have none. */
static void put_integer(struct format_output *output, size_t from, size_t to, const char *digits)
{
    const struct format_section *section = output->section;
    const size_t length = strlen(digits);
    size_t placeholders = count_kind(section, '0', from, to),
           next = placeholders > length ? placeholders : length;
    bool grouped = false;
    for (size_t at = from; at < to; at++)
        grouped |= is_group_comma(section, at);
    for (size_t at = from; at < to; at++) {
        if (section->kinds[at] != '0') {
            put_literal(output, at);
            continue;
        }
        for (placeholders--; next > placeholders; next--) {
            if (next > length && section->bytes[at] != '0')
                continue;
            put(output, digit_at(digits, next - 1));
            if (grouped && next > 1 && next % 3 == 1)
                put(output, ',');
        }
    }
}

/* Writes the section from its decimal point on. Only the placeholder 0 shows a trailing zero. */
static void put_decimals(struct format_output *output, size_t point, const char *digits)
{
    const struct format_section *section = output->section;
    size_t last = point, offset = 0;
    for (size_t at = section->length; at > point && last == point; at--) {
        if (section->kinds[at] == '0' &&
            (digit_at(digits, offset++) != '0' || section->bytes[at] == '0'))
            last = at;
    }
    offset = count_kind(section, '0', point, section->length);
    for (size_t at = last > point ? point : point + 1; at < section->length; at++) {
        if (section->kinds[at] != '0')
            put_literal(output, at);
        else if (at <= last)
            put(output, digit_at(digits, --offset));
    }
}

static bool put_decimal_number(struct format_output *output, double magnitude)
{
    const struct format_section *section = output->section;
    const size_t point = strcspn(section->kinds, ".");
    const size_t decimals = count_kind(section, '0', point, section->length);
    char digits[DIGITS_BYTES], whole[DIGITS_BYTES] = "";
    for (size_t at = 0; at < section->length; at++)
        magnitude /= is_digit_comma(section, at) && !is_group_comma(section, at) ? 1000 : 1;
    if (!write_digits(digits, magnitude * pow(10, (double)decimals)))
        return false;
    if (digits[0] == '\0')
        remove_sign(output);
    if (strlen(digits) > decimals)
        (void)snprintf(whole, sizeof whole, "%.*s", (int)(strlen(digits) - decimals), digits);
    put_integer(output, 0, point, whole);
    if (decimals > 0 && count_kind(section, '0', 0, point) == 0)
        put_text(output, whole);
    put_decimals(output, point, digits);
    return true;
}

/* Returns the smallest denominator with at most this many digits that comes closest. */
static double best_denominator(double magnitude, size_t digits)
{
    const unsigned limit = (unsigned)pow(10, (double)digits);
    double best = 1, least = 1;
    for (unsigned tried = 1; tried < limit; tried++) {
        const double error = fabs(magnitude - round(magnitude * tried) / tried);
        if (error < least - 1e-12) {
            least = error;
            best = tried;
        }
    }
    return best;
}

/* The codes are like `?/?`, `# ??/??` and `# ?/8`. */
static bool put_fraction(struct format_output *output, size_t slash, double magnitude)
{
    const struct format_section *section = output->section;
    const char *below = section->bytes + slash + 1;
    const bool fixed = *below >= '1' && *below <= '9';
    const size_t width = strspn(below, fixed ? "0123456789" : "0#?"), end = slash + 1 + width;
    size_t numerator = slash;
    while (numerator > 0 && section->kinds[numerator - 1] == '0')
        numerator--;
    const char *unit = memrchr(section->kinds, '0', numerator);
    const size_t whole_end = unit != NULL ? (size_t)(unit - section->kinds) + 1 : 0;
    if (width == 0 || width - fixed > DENOMINATOR_DIGITS_MAX || magnitude >= 1e9 ||
        strchr(section->kinds, '.') != NULL || strchr(section->kinds + end, '0') != NULL)
        return false;

    char whole[DIGITS_BYTES] = "", above[DIGITS_BYTES] = "", denominator_digits[DIGITS_BYTES] = "";
    const double denominator =
        fixed ? (double)strtoul(below, NULL, 10) : best_denominator(magnitude, width);
    const double parts = round(magnitude * denominator);
    const double rest = unit != NULL ? fmod(parts, denominator) : parts;
    (void)write_digits(whole, (parts - rest) / denominator);
    (void)write_digits(above, rest);
    (void)write_digits(denominator_digits, denominator);
    if (parts == 0)
        remove_sign(output);
    put_integer(output, 0, whole_end, parts > 0 ? whole : "0");
    if (unit == NULL || rest > 0) {
        const bool bare = unit != NULL && whole[0] == '\0' && section->bytes[whole_end - 1] != '0';
        put_integer(output, bare ? numerator : whole_end, slash + 1, rest > 0 ? above : "0");
        if (fixed)
            put_text(output, denominator_digits);
        else
            put_integer(output, slash + 1, end, denominator_digits);
    }
    put_integer(output, end, section->length, "");
    return true;
}

bool number_format_show(char ret_text[NUMBER_SHOWN_BYTES], const char *code, double value)
{
    struct format_section sections[4];
    char whole[NUMBER_SHOWN_BYTES];
    unsigned count = read_sections(sections, code);
    if (count == 0)
        return false;
    count -= sections[count - 1].for_text;
    const unsigned chosen = value < 0 && count > 1 ? 1 : value == 0 && count > 2 ? 2 : 0;
    const struct format_section *section = &sections[chosen];
    struct format_output output = {.section = section, .whole = whole, .text = ret_text};
    const double magnitude = fabs(value) * (strchr(section->kinds, '%') != NULL ? 100 : 1);
    const char *fraction = strstr(section->kinds, "0/");
    if (!isfinite(magnitude))
        return false;
    ret_text[0] = '\0';
    number_write(whole, magnitude);
    if (value < 0 && chosen == 0 && section->length > 0)
        put(&output, '-');
    if (count == 0)
        put_text(&output, whole);
    else if (strchr(section->kinds, '0') == NULL)
        put_integer(&output, 0, section->length, "");
    else if (fraction != NULL
                 ? !put_fraction(&output, (size_t)(fraction - section->kinds) + 1, magnitude)
                 : !put_decimal_number(&output, magnitude))
        return false;
    return output.length < NUMBER_SHOWN_BYTES;
}

bool number_format_show_text(char ret_text[NUMBER_SHOWN_BYTES], const char *code, const char *text)
{
    struct format_section sections[4];
    const unsigned count = read_sections(sections, code);
    const struct format_section *section = &sections[count > 0 ? count - 1 : 0];
    struct format_output output = {.section = section, .whole = text, .text = ret_text};
    if (count == 0 || !section->for_text || strspn(section->bytes, "@ ") == section->length ||
        strnlen(text, NUMBER_SHOWN_BYTES) == NUMBER_SHOWN_BYTES)
        return false;
    ret_text[0] = '\0';
    put_integer(&output, 0, section->length, "");
    return output.length < NUMBER_SHOWN_BYTES;
}
