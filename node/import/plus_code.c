/* Open Location Code. Five pairs of base-20 digits give the latitude and the longitude to 1/8000
 * of a degree. Each further digit picks one of 5 rows and 4 columns. */
#include <ctype.h>
#include <string.h>

#include "node/hunts/hunt_file_section.h"
#include "node/import/notation.h"

#define DIGITS   "23456789CFGHJMPQRVWX"
#define ANY_CASE DIGITS "cfghjmpqrvwx"

#define PREFIX_DIGITS 8 /* before the plus sign */
#define PAIR_DIGITS   10
#define DIGITS_MAX    15 /* further digits carry no information */

static int64_t digit_at(const char *code, size_t index)
{
    static const char digits[] = DIGITS;
    const char digit = code[index + (index >= PREFIX_DIGITS)];
    return strchr(digits, toupper((unsigned char)digit)) - digits;
}

/* Returns the centre of a cell in 1e-7 degrees. There are `cells` of them in a degree. */
static int32_t centre(int64_t cell, int64_t cells, int64_t origin)
{
    return (int32_t)(((2 * cell + 1) * 10000000 + cells) / (2 * cells) + origin * 10000000);
}

static struct position decode_full(const char *code, size_t count)
{
    int64_t row = 0, column = 0, rows = 8000, columns = 8000;
    for (size_t i = 0; i < PAIR_DIGITS; i += 2) {
        row = row * 20 + digit_at(code, i);
        column = column * 20 + digit_at(code, i + 1);
    }
    for (size_t i = PAIR_DIGITS; i < count && i < DIGITS_MAX; i++) {
        row = row * 5 + digit_at(code, i) / 4;
        column = column * 4 + digit_at(code, i) % 4;
        rows *= 5;
        columns *= 4;
    }
    if (row >= 180 * rows || column >= 360 * columns)
        return position_invalid(fault_invalid_plus_code());
    return (struct position){.state = POSITION_FOUND,
                             .latitude = centre(row, rows, -90),
                             .longitude = centre(column, columns, -180),
                             .decimals = 4,
                             .recognised = true};
}

struct position plus_code_read(const char *text)
{
    char shown[QUOTED_BYTES];
    const size_t prefix = strspn(text, ANY_CASE);
    const size_t padded = prefix + strspn(text + prefix, "0");
    if (prefix < 2 || padded > PREFIX_DIGITS || padded % 2 != 0 || text[padded] != '+')
        return (struct position){0};
    const size_t suffix = strspn(text + padded + 1, ANY_CASE);
    const char next = text[padded + 1 + suffix];
    if (isalnum((unsigned char)next) || next == '.' || (padded < PREFIX_DIGITS && suffix < 2))
        return (struct position){0};
    if (padded < PREFIX_DIGITS)
        return position_invalid(fault_short_plus_code(quoted(shown, text)));
    if (prefix < PREFIX_DIGITS || suffix < 2)
        return position_invalid(fault_invalid_plus_code__coarse(quoted(shown, text)));
    return decode_full(text, prefix + suffix);
}
