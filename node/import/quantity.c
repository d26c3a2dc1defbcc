#include "node/import/quantity.h"

#include <math.h>
#include <string.h>

#include "node/import/plain.h"
#include "node/import/vocabulary.h"
#include "node/import/words.h"

#define DIGITS       "0123456789"
#define METRE_UM     1000000
#define QUANTITY_MAX 1e12 /* above every limit, and exact in a double */

struct numeral {
    double value; /* if `mark` is set, with it read as a decimal mark */
    char mark;    /* a lone point or comma before three digits, which may be either kind; or 0 */
    bool round;   /* with `mark`: the last digit is 0 */
    char unit[WORD_BYTES];
};

static void append_digits(double *value, const char **text)
{
    for (; **text >= '0' && **text <= '9'; (*text)++)
        *value = *value * 10 + (**text - '0');
}

/* Takes the groups after the first, and returns their number. India groups by two digits, except
 * at the end. */
static unsigned take_groups(double *value, const char **text)
{
    const char mark = **text;
    unsigned count = 0;
    while (mark != '\0' && strchr(".,' ", mark) != NULL && **text == mark) {
        const size_t length = strspn(*text + 1, DIGITS);
        if (length != 3 && !(length == 2 && mark == ',' && (*text)[3] == mark))
            break;
        (*text)++;
        append_digits(value, text);
        count++;
    }
    return count;
}

/* Takes the fraction and the exponent. */
static void take_fraction(double *value, const char **text)
{
    double exponent = 0;
    if ((**text == '.' || **text == ',') && strspn(*text + 1, DIGITS) > 0) {
        const char *start = ++*text;
        append_digits(value, text);
        *value /= pow(10, (double)(*text - start));
    }
    if (**text != 'e' && **text != 'E')
        return;
    const char sign = (*text)[1];
    const char *digits = *text + 1 + (sign == '+' || sign == '-');
    if (strspn(digits, DIGITS) == 0)
        return;
    append_digits(&exponent, &digits);
    *value *= pow(10, sign == '-' ? -exponent : exponent);
    *text = digits;
}

static bool read_numeral(const char *text, bool literal, struct numeral *numeral)
{
    char plain[PLAIN_BYTES];
    struct words words;
    *numeral = (struct numeral){0};
    if (!plain_text(plain, text))
        return false;
    const char *start = plain + (plain[0] == '+');
    const char *at = start;
    append_digits(&numeral->value, &at);
    if (at == start && (*at != '.' || strspn(at + 1, DIGITS) == 0))
        return false;
    const char mark = *at;
    const char *end = at + strspn(at, DIGITS ".,");
    const bool scientific = *end == 'e' || *end == 'E';
    const bool groupable =
        !literal && !scientific && at > start && at - start <= 3 && *start != '0';
    const unsigned groups = groupable ? take_groups(&numeral->value, &at) : 0;
    const char *whole_end = at;
    if (groups > 0 && *at == mark && mark != ' ')
        return false;
    take_fraction(&numeral->value, &at);
    if (groups == 1 && at == whole_end && (mark == '.' || mark == ',')) {
        numeral->value /= 1000;
        numeral->mark = mark;
        numeral->round = at[-1] == '0';
    }
    at += *at == ' ';
    if (*at != '\0') {
        if (strchr("%-+/.,'\"", *at) != NULL || !words_split(&words, at, false) || words.count != 1)
            return false;
        memcpy(numeral->unit, words.list[0], WORD_BYTES);
    }
    return numeral->value < QUANTITY_MAX;
}

enum status quantity_read_count(const char *text, const struct quantity_style *style,
                                struct quantity *ret_quantity)
{
    struct numeral numeral;
    if (!read_numeral(text, style->literal, &numeral) ||
        (numeral.unit[0] != '\0' && vocabulary_find(numeral.unit).term != TERM_POINTS))
        return STATUS_INVALID;
    const bool whole = fabs(numeral.value - round(numeral.value)) < 1e-6;
    if (numeral.mark == '\0' && !whole)
        return STATUS_INVALID;
    /* 1.500 cannot be a fraction here, but 10.000 may be a padded 10. */
    *ret_quantity = (struct quantity){
        .value = llround(numeral.mark != '\0' ? numeral.value * 1000 : numeral.value),
        .uncertain = numeral.mark != '\0' && whole && numeral.mark == style->decimal_mark};
    return STATUS_OK;
}

enum status quantity_read_length(const char *text, const struct quantity_style *style,
                                 struct quantity *ret_quantity)
{
    struct numeral numeral;
    if (!read_numeral(text, style->literal, &numeral))
        return STATUS_INVALID;
    uint32_t unit_um = style->unit_um > 0 ? style->unit_um : METRE_UM;
    if (numeral.unit[0] != '\0')
        unit_um = vocabulary_unit_um(numeral.unit);
    if (unit_um == 0)
        return STATUS_INVALID;
    /* Thousands of kilometres or miles exceed every radius. In smaller units, two signs must agree:
     * the mark that the coordinates use, and whether the number is round. */
    const bool open = numeral.mark != '\0' && unit_um <= METRE_UM;
    const bool grouped = open && numeral.mark != style->decimal_mark;
    if (open && grouped != numeral.round)
        return STATUS_CONFLICT;
    *ret_quantity = (struct quantity){
        .value = llround(numeral.value * (grouped ? 1000 : 1) * unit_um / METRE_UM),
        .uncertain = grouped};
    return STATUS_OK;
}
