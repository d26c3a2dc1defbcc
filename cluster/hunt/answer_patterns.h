/* cluster/hunt/answer_patterns.h -- Times, lists and formulas, which the matcher's second edition
 * recognises (answer_match.md#the-second-edition). All texts are in the normal form of
 * answer_normal.h. Frozen, like answer_match.h. */
#ifndef CAIRN_CLUSTER_HUNT_ANSWER_PATTERNS_H
#define CAIRN_CLUSTER_HUNT_ANSWER_PATTERNS_H

/* Returns true if the key is a time such as 14:30, and the answer is that time. With
 * `twelve_hours`, either may have am or pm. */
bool answer_time_matches(const char *key, const char *typed, bool twelve_hours);

/* The key must not be a number. */
bool answer_is_list(const char *key);
/* The key must be a list. */
bool answer_list_matches(const char *key, const char *typed);

bool answer_is_formula(const char *text);

/* Removes the operators that a formula without spaces may omit: those of 2*x and x^2. */
void answer_formula_shorten(char *formula);

#endif
