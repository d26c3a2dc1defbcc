/* cluster/hunt/answer_normal.h -- The normal form of an answer (answer_match.md#normalising). It is
 * folded (fold.h), but keeps its spaces and punctuation, which numbers need. Frozen, like
 * answer_match.h. */
#ifndef CAIRN_CLUSTER_HUNT_ANSWER_NORMAL_H
#define CAIRN_CLUSTER_HUNT_ANSWER_NORMAL_H

#include <stddef.h>

#include "cluster/base/bounds.h"
#include "cluster/hunt/fold.h"

#define NORMAL_BYTES_MAX (ANSWER_BYTES_MAX * FOLD_GROWTH_MAX)

#define NORMAL_DIGITS "0123456789"
/* The printable ASCII characters that folding drops. The others, $+<=>|~, count as letters. */
#define NORMAL_PUNCTUATION "!\"#%&'()*,-./:;?@[\\]^_`{}"

struct normal_answer {
    size_t bytes;
    size_t plain_bytes; /* without the emoji at its end */
    bool millions;      /* it has a word such as 5M, which lower case would turn into metres */
    char text[NORMAL_BYTES_MAX + 1];
};

/* The text must be valid UTF-8 of at most ANSWER_BYTES_MAX bytes. */
void answer_normalise(struct normal_answer *ret_normal, const char *text);

/* Returns true if the text's normal form is `form`. The work is bounded by that of the form, and
 * one lookup for each character. */
bool answer_has_form(const char *text, const struct normal_answer *form);

/* Returns true if the character is in `set`, which is ASCII. False for the terminating zero. */
bool normal_is_in(char character, const char *set);

static inline bool normal_is_digit(char character)
{
    return character >= '0' && character <= '9';
}

static inline bool normal_is_letter(char character)
{
    return character >= 'a' && character <= 'z';
}

/* `entries` ends with NULL. With `whole_word`, none of a to z may follow the entry. */
bool normal_begins_with_any(const char *text, const char *const *entries, bool whole_word);

/* Copies a normal text, or a part of one, without the ASCII characters of `dropped`. */
void normal_copy_without(char *ret_text, const char *text, const char *dropped);

#endif
