#include "node/import/shown_number.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "node/import/plain.h"

#define DIGITS "0123456789"

static size_t space_at(const char *text)
{
    static const char *const spaces[] = {" ", "\u00a0", "\u2007", "\u2009", "\u202f"};
    for (size_t i = 0; i < sizeof spaces / sizeof spaces[0]; i++) {
        if (strncmp(text, spaces[i], strlen(spaces[i])) == 0)
            return strlen(spaces[i]);
    }
    return 0;
}

/* A fraction without a whole part is padded after its sign too. */
static void remove_padding(char *text)
{
    char *out = text;
    for (const char *at = text; *at != '\0';) {
        const size_t space = space_at(at);
        const bool leading = out == text || (out == text + 1 && text[0] == '-');
        if (space == 0)
            *out++ = *at;
        at += space > 0 ? space : 1;
        if (space > 0 && !leading && *at != '\0' && space_at(at) == 0)
            *out++ = ' ';
    }
    *out = '\0';
}

/* Reads the digits before `end`, with the decimal mark at `mark`, or none if that is `end`. Returns
 * true if they are the magnitude, rounded. */
static bool read_rounded(const char *text, const char *mark, const char *end, double magnitude,
                         double *ret_rounded)
{
    char digits[PLAIN_BYTES];
    size_t used = 0, group = 0;
    if (text[0] == '0' && text + 1 < mark)
        return false; /* 007 */
    for (; text < mark; text++) {
        if (isdigit((unsigned char)*text))
            digits[used++] = *text;
        group = isdigit((unsigned char)*text) ? group + 1 : 0;
    }
    if (group != used && group != 3)
        return false; /* 12 34 56 */
    memcpy(digits + used, mark, (size_t)(end - mark));
    digits[used] = '.';
    digits[used + (size_t)(end - mark)] = '\0';
    *ret_rounded = strtod(digits, NULL);
    const double step = mark < end ? pow(10, (double)(mark + 1 - end)) : 1;
    return fabs(*ret_rounded - magnitude) <= step / 2 + magnitude * 1e-14;
}

/* Only the value tells whether 1,500 has a decimal mark. */
static void simplify_plain(char shown[NUMBER_SHOWN_BYTES], const char *plain, double value)
{
    const char *text = plain + (plain[0] == '-');
    const char *end = text + strspn(text, DIGITS ".,' ");
    const bool percent = strcmp(end, "%") == 0;
    double rounded;
    if ((*end != '\0' && !percent) || (text > plain && value > 0))
        return;
    while (end > text && end[-1] == ' ')
        end--;
    const char *mark = end;
    while (mark > text && isdigit((unsigned char)mark[-1]))
        mark--;
    const bool marked = mark > text && (mark[-1] == '.' || mark[-1] == ',');
    if (!(marked && read_rounded(text, mark - 1, end, fabs(value), &rounded)) &&
        !read_rounded(text, end, end, fabs(value), &rounded))
        return;
    number_write(shown, copysign(rounded, value));
    if (percent)
        memcpy(shown + strlen(shown), "%", sizeof "%");
}

static bool has_exponent(const char *text)
{
    const char *letter = text + strspn(text, DIGITS "-.,");
    return letter > text && toupper((unsigned char)letter[0]) == 'E' &&
           isdigit((unsigned char)letter[1 + strspn(letter + 1, "+-")]);
}

bool shown_number_simplify(char shown[NUMBER_SHOWN_BYTES], double value)
{
    char plain[PLAIN_BYTES];
    remove_padding(shown);
    if (!plain_text(plain, shown))
        return false;
    const bool minus = strchr(plain, '-') != NULL, digits = strpbrk(shown, DIGITS) != NULL;
    if (has_exponent(plain) || (value < 0 && !minus && strpbrk(shown, "123456789") != NULL))
        return false;
    if (digits)
        simplify_plain(shown, plain, value);
    else if (minus && value == 0) /* an accountant's zero */
        shown[0] = '\0';
    return true;
}
