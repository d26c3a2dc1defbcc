/* chaos/load/load_spelling.h -- The ways in which simulated players type an answer. All of them
 * fold to the same text (cluster/hunt/fold.h). */
#ifndef CAIRN_CHAOS_LOAD_LOAD_SPELLING_H
#define CAIRN_CHAOS_LOAD_LOAD_SPELLING_H

#include <stdint.h>

#include "cluster/base/bounds.h"

/* Writes the answer unchanged, in capitals, in full-width characters or with stray punctuation,
 * depending on `variant`. It stays unchanged if it would become too long. `answer` has at most
 * ANSWER_BYTES_MAX bytes. */
void load_spelling(char ret_text[ANSWER_BYTES_MAX + 1], const char *answer, uint32_t variant);

#endif
