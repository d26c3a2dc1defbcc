/* cluster/hunt/answer_match.h -- The comparison of a typed answer with an accepted one, its key
 * (docs/answers.md). It decides what the log means, so it must never change once it has
 * been released. */
#ifndef CAIRN_CLUSTER_HUNT_ANSWER_MATCH_H
#define CAIRN_CLUSTER_HUNT_ANSWER_MATCH_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/hunt/answer_normal.h"
#include "cluster/hunt/definition.h"

struct answer_rule {
    enum answer_match match; /* not MATCH_TEXT, which compares codes */
    int64_t tolerance;       /* in millionths, up to TOLERANCE_MAX */
};

/* Both texts are whole, valid UTF-8 of at most ANSWER_BYTES_MAX bytes. */
bool answer_matches(const struct answer_rule *rule, const char *key, const char *typed);
/* The same, for an answer that is compared with several keys. */
bool answer_matches_normal(const struct answer_rule *rule, const char *key,
                           const struct normal_answer *typed);

/* Returns true if an answer that is too long to be logged whole matches the key when their codes
 * are equal: the key is compared as words, or is itself too long. */
bool answer_code_decides(const struct answer_rule *rule, const char *key);

/* How `match: auto` reads a key, for the checks and warnings of a hunt file. */
struct answer_key {
    bool number;
    int64_t millionths; /* its value */
    bool has_unit;
    bool ambiguous; /* such as 1,000 or 1.000, which other countries read differently */
};
struct answer_key answer_read_key(const char *key);

#endif
