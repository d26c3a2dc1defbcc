/* cluster/hunt/answer_number.h -- Numbers in answers, as different countries write them
 * (answer_match.md#numbers). All texts are in the normal form of answer_normal.h. Frozen, like
 * answer_match.h. */
#ifndef CAIRN_CLUSTER_HUNT_ANSWER_NUMBER_H
#define CAIRN_CLUSTER_HUNT_ANSWER_NUMBER_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/hunt/answer_match.h"

struct number_key {
    int64_t millionths;
    const char *unit; /* static; "": none */
    bool ambiguous;   /* it has a second reading, with a decimal comma */
};

/* Returns false if the key is not a number. */
bool answer_number_read_key(struct number_key *ret_key, enum matcher_edition edition,
                            const char *key);

enum answer_comparison answer_number_compare(const struct answer_rule *rule,
                                             const struct number_key *key, const char *typed);

/* Returns true if the text, which begins and ends with a digit, is a whole number in groups, such
 * as 20,000 or 1'250'000. */
bool answer_number_is_grouped(const char *text, size_t bytes);

#endif
