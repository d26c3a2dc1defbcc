#include "proto/organiser_token.h"

#include <string.h>

#include <sodium.h>

#define PREFIX_LENGTH (sizeof ORGANISER_TOKEN_PREFIX - 1)
#define VARIANT       sodium_base64_VARIANT_URLSAFE_NO_PADDING

static_assert(crypto_hash_sha256_BYTES == ORGANISER_HASH_BYTES, "the hash is a SHA-256");

void organiser_token_write(char ret_text[ORGANISER_TOKEN_BYTES],
                           const uint8_t random[ORGANISER_TOKEN_RANDOM_BYTES])
{
    memcpy(ret_text, ORGANISER_TOKEN_PREFIX, sizeof ORGANISER_TOKEN_PREFIX);
    (void)sodium_bin2base64(ret_text + PREFIX_LENGTH, ORGANISER_TOKEN_BYTES - PREFIX_LENGTH, random,
                            ORGANISER_TOKEN_RANDOM_BYTES, VARIANT);
}

void organiser_token_hash(uint8_t ret_hash[ORGANISER_HASH_BYTES], const char *text)
{
    (void)crypto_hash_sha256(ret_hash, (const uint8_t *)text, strlen(text));
}
