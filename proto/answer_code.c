#include "proto/answer_code.h"

#include <sodium.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/fold.h"

#define BASE32_BITS 5
#define CODE_DIGITS 24
static_assert(CODE_DIGITS <= CODE_LENGTH_MAX, "an answer's code is an ordinary code");

/* RFC 4648, section 6. */
static struct code base32(const uint8_t digest[crypto_hash_sha256_BYTES])
{
    static const char alphabet[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    struct code code = {0};
    for (unsigned i = 0; i < CODE_DIGITS; i++) {
        const unsigned bit = i * BASE32_BITS;
        const unsigned pair = (unsigned)digest[bit / 8] << 8 | digest[bit / 8 + 1];
        code.text[i] = alphabet[pair >> (16 - BASE32_BITS - bit % 8) & 31];
    }
    return code;
}

enum status answer_code(struct code *ret_code, const struct name *treasure, const char *text,
                        size_t bytes)
{
    if (bytes > ANSWER_BYTES_MAX)
        return STATUS_TOO_LARGE;
    char input[NAME_LENGTH_MAX + 1 + ANSWER_BYTES_MAX * FOLD_GROWTH_MAX];
    size_t start = strlen(treasure->text);
    CHECK(start <= NAME_LENGTH_MAX);
    memcpy(input, treasure->text, start);
    input[start++] = '\n';
    size_t folded = 0;
    const enum status status = fold(input + start, sizeof input - start, &folded, text, bytes);
    if (status != STATUS_OK)
        return status;
    if (folded == 0)
        return STATUS_TRUNCATED;
    uint8_t digest[crypto_hash_sha256_BYTES];
    (void)crypto_hash_sha256(digest, (const uint8_t *)input, start + folded);
    *ret_code = base32(digest);
    return STATUS_OK;
}
