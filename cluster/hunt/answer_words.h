/* cluster/hunt/answer_words.h -- The lenient comparison of answers that are words
 * (docs/answers.md#words). Frozen, like answer_match.h. */
#ifndef CAIRN_CLUSTER_HUNT_ANSWER_WORDS_H
#define CAIRN_CLUSTER_HUNT_ANSWER_WORDS_H

#include <stdbool.h>

/* Both texts are in the normal form of answer_normal.h. `typos` allows one typing error. */
bool answer_words_match(const char *key, const char *typed, bool typos);

#endif
