/* node/hunts/joiners.h -- Rules for the two invisible characters that player names may contain.
 * U+200D (zero-width joiner) combines emoji, and joins letters in the scripts of India and Sri
 * Lanka. U+200C (zero-width non-joiner) separates letters there and in Persian. They are allowed
 * only where they affect rendering (Unicode Standard Annex 31, 2.3; Technical Standard 51, 1.4.4).
 * Elsewhere they would permit different names that look alike. */
#ifndef CAIRN_NODE_HUNTS_JOINERS_H
#define CAIRN_NODE_HUNTS_JOINERS_H

#include <stdbool.h>
#include <stdint.h>

/* The context before the next character. Zero it at the start of a text. */
struct joiner_context {
    int32_t base; /* the last character that is not a mark */
    bool virama;  /* the last character is a virama */
};

void joiner_advance(struct joiner_context *context, int32_t character);

bool joiner_is(int32_t character);

/* Returns true if the joiner affects rendering. `rest` is the valid UTF-8 that follows it. */
bool joiner_shows(const struct joiner_context *context, int32_t joiner, const char *rest);

#endif
