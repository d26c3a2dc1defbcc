/* cluster/base/digits.h -- Conversions between numbers and ASCII digits. */
#ifndef CAIRN_CLUSTER_BASE_DIGITS_H
#define CAIRN_CLUSTER_BASE_DIGITS_H

#include <stddef.h>
#include <stdint.h>

#define DIGITS_DECIMAL_MAX 20 /* of a uint64_t */

/* Returns -1 for anything but a hex digit of either case. */
static inline int digits_hex_value(char c)
{
    if (c >= '0' && c <= '9')
        return c - '0';
    if (c >= 'a' && c <= 'f')
        return c - 'a' + 10;
    return c >= 'A' && c <= 'F' ? c - 'A' + 10 : -1;
}

/* Writes the number at the end of the buffer, unterminated. Returns its first digit's index. */
static inline size_t digits_decimal(char digits[DIGITS_DECIMAL_MAX], uint64_t number)
{
    size_t at = DIGITS_DECIMAL_MAX;
    do {
        digits[--at] = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    return at;
}

#endif
