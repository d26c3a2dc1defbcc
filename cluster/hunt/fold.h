/* cluster/hunt/fold.h -- Text folding, which makes typed text comparable across keyboards. It
 * ignores case, width, accents, spaces and punctuation, and unifies the digits of all scripts and
 * the two Japanese syllabaries. fold_table.py has the exact rules.
 *
 * The mapping is frozen at Unicode 14.0 and must never change: a request that is retried at another
 * node, of any release, has to fold to the same bytes. That is why it does not use utf8proc, whose
 * Unicode version depends on the machine. Characters above U+FFFF are unchanged. Any thread. */
#ifndef CAIRN_CLUSTER_HUNT_FOLD_H
#define CAIRN_CLUSTER_HUNT_FOLD_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"

/* Folding makes a text at most this many times as long, in bytes. U+FDFA reaches the limit. */
#define FOLD_GROWTH_MAX 10

/* Folds UTF-8 into `ret_text`, without a terminating zero. The result may be empty. Returns
 * STATUS_INVALID if the text is not UTF-8, or STATUS_TOO_LARGE if the result exceeds `capacity`. */
MUST_USE enum status fold(char *ret_text, size_t capacity, size_t *ret_bytes, const char *text,
                          size_t bytes);

struct fold_character {
    uint32_t point; /* before folding */
    size_t bytes;   /* before folding */
    char folded[3 * FOLD_GROWTH_MAX];
    size_t folded_bytes;
};

/* Returns the length of the first character of a text, which must be valid UTF-8. */
static inline size_t fold_first_bytes(const char *text)
{
    const uint8_t lead = (uint8_t)text[0];
    return lead < 0x80 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
}

/* Returns its code point, without folding it. */
static inline uint32_t fold_first_point(const char *text)
{
    const size_t bytes = fold_first_bytes(text);
    uint32_t point = (uint8_t)text[0] & (bytes == 1 ? 0x7fu : 0x7fu >> bytes);
    for (size_t i = 1; i < bytes; i++)
        point = point << 6 | ((uint8_t)text[i] & 0x3fu);
    return point;
}

/* Folds the first character of a text, which must be valid UTF-8 and not empty. Each character
 * folds independently of its neighbours. */
struct fold_character fold_first(const char *text);

#endif
