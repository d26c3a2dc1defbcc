/* cluster/values/answer_text.h -- A typed answer as the log stores it: trimmed, and cut between
 * characters to at most ANSWER_TEXT_BYTES_MAX bytes. It is valid UTF-8 without control characters.
 * It is personal data: it must not reach a node's log lines or an event. */
#ifndef CAIRN_CLUSTER_VALUES_ANSWER_TEXT_H
#define CAIRN_CLUSTER_VALUES_ANSWER_TEXT_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"

struct reader;
struct writer;

struct answer_text {
    uint8_t length;
    bool cut;                             /* the answer was longer */
    char text[ANSWER_TEXT_BYTES_MAX + 1]; /* zero-padded */
};

/* The text must be valid UTF-8. Control characters become spaces. */
void answer_text_set(struct answer_text *ret_answer, const char *text, size_t bytes);

bool answer_text_equal(const struct answer_text *a, const struct answer_text *b);

/* The encoding is a u8, the length plus 128 if it was cut, followed by the bytes. */
void answer_text_encode(const struct answer_text *answer, struct writer *writer);

/* Returns false if the text is too long, is not UTF-8 or has a control character. */
bool answer_text_decode(struct answer_text *ret_answer, struct reader *reader);

#endif
