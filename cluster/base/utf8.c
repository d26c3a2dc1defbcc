#include "cluster/base/utf8.h"

#include <stdint.h>

#include "cluster/base/check.h"

/* Returns the length of the UTF-8 sequence at `bytes`, or 0 if it is invalid: RFC 3629, table 3-7
 * of the Unicode standard (no surrogates, nothing above U+10FFFF, no overlong forms). */
static size_t utf8_sequence(const uint8_t *bytes, size_t left)
{
    const uint8_t first = bytes[0];
    if (first < 0x80)
        return 1;
    if (first < 0xc2 || first > 0xf4)
        return 0;
    const size_t length = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
    if (length > left)
        return 0;
    for (size_t i = 1; i < length; i++) {
        if ((bytes[i] & 0xc0) != 0x80)
            return 0;
    }
    const uint8_t second = bytes[1];
    if ((first == 0xe0 && second < 0xa0) || (first == 0xed && second > 0x9f) ||
        (first == 0xf0 && second < 0x90) || (first == 0xf4 && second > 0x8f))
        return 0;
    return length;
}

size_t utf8_prefix(const char *text, size_t length)
{
    CHECK(text != NULL || length == 0);
    size_t at = 0;
    while (at < length) {
        const size_t sequence = utf8_sequence((const uint8_t *)text + at, length - at);
        if (sequence == 0)
            break;
        at += sequence;
    }
    return at;
}
