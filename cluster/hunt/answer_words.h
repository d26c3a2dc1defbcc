/* cluster/hunt/answer_words.h -- The lenient comparison of answers that are words
 * (answer_match.md#words). Frozen, like answer_match.h. */
#ifndef CAIRN_CLUSTER_HUNT_ANSWER_WORDS_H
#define CAIRN_CLUSTER_HUNT_ANSWER_WORDS_H

#include "cluster/hunt/answer_match.h"

/* Both texts are in the normal form of answer_normal.h. */
bool answer_words_match(const struct answer_rule *rule, const char *key, const char *typed);

#endif
