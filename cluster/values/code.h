/* cluster/values/code.h -- Treasure codes: the text on a card at a treasure, which shows that the
 * player was there.
 *
 * A code is a secret that only the organiser can read back. Codes are compared by hash, so timing
 * does not reveal how much of a guess was right. */
#ifndef CAIRN_CLUSTER_VALUES_CODE_H
#define CAIRN_CLUSTER_VALUES_CODE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"

struct reader;
struct writer;

/* A-Z and 0-9, zero-padded. All zeros means no code. */
struct code {
    char text[CODE_LENGTH_MAX + 1];
};

/* Returns STATUS_INVALID unless the text is 1 to CODE_LENGTH_MAX of A-Z and 0-9. Read what people
 * type with proto/typed_code.h. */
MUST_USE enum status code_set(struct code *ret_code, const char *text, size_t length);

static inline bool code_given(const struct code *code)
{
    return code->text[0] != '\0';
}

uint64_t code_hash(const struct code *code);

/* The encoding is a u8 length followed by the characters. */
size_t code_bytes(const struct code *code);
void code_encode(const struct code *code, struct writer *writer);

/* Returns false and fails the reader if the code is invalid. */
bool code_decode(struct code *ret_code, struct reader *reader);

#endif
