/* node/base/suggest.h -- Spelling suggestions: the known word nearest to an unknown one, for error
 * messages.
 *
 * The distance counts byte insertions, deletions, replacements and adjacent swaps, ignoring ASCII
 * case. A word is near if at most a third of it differs, and at most three bytes. */
#ifndef CAIRN_NODE_BASE_SUGGEST_H
#define CAIRN_NODE_BASE_SUGGEST_H

#include <stddef.h>

/* Longer words are never compared. */
#define SUGGEST_LENGTH_MAX 32

/* Set `unknown`, zero the rest, and offer every known word. */
struct suggestion {
    const char *unknown; /* any bytes; borrowed */
    const char *nearest; /* the winning offer; unchanged if nothing is near */
    size_t distance;
    char text[SUGGEST_LENGTH_MAX + 24]; /* "; did you mean `taps`?", or "" if nothing is near */
};

/* Offers the first `length` bytes of `known`. The first of equally near words wins. */
void suggestion_offer(struct suggestion *suggestion, const char *known, size_t length);

#endif
