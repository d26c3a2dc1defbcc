/* cluster/hunt/answer_match.h -- The comparison of a typed answer with an accepted one, its key
 * (answer_match.md). It decides what the log means, so an edition must never change once it has
 * been released, and each run of a hunt keeps its edition. */
#ifndef CAIRN_CLUSTER_HUNT_ANSWER_MATCH_H
#define CAIRN_CLUSTER_HUNT_ANSWER_MATCH_H

#include <stdint.h>

#include "cluster/hunt/answer_normal.h"
#include "cluster/hunt/definition.h"

/* Texts with an ampersand are compared once more for each word that it may stand for. */
#define AMPERSAND_WORDS 4

struct answer_rule {
    enum answer_match match; /* not MATCH_TEXT, which compares codes */
    int64_t tolerance;       /* in millionths, up to TOLERANCE_MAX */
    enum matcher_edition edition;
};

enum answer_comparison {
    COMPARED_RIGHT,
    COMPARED_WRONG,
    COMPARED_NO_NUMBER, /* wrong: the key is a number, and the answer has no reading */
};

/* Both texts are whole, valid UTF-8 of at most ANSWER_BYTES_MAX bytes. */
bool answer_matches(const struct answer_rule *rule, const char *key, const char *typed);
/* The same, for an answer that is compared with several keys. */
enum answer_comparison answer_compare(const struct answer_rule *rule, const char *key,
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
struct answer_key answer_read_key_in(enum matcher_edition edition, const char *key);
/* The same in the first edition, which decides whether a definition is valid. */
struct answer_key answer_read_key(const char *key);

#endif
