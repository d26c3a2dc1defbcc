/* proto/organiser_token.h -- The token of a hunt's organiser: "o1." and 32 random bytes in unpadded
 * base64url. The cluster stores only the SHA-256 of that text. */
#ifndef CAIRN_PROTO_ORGANISER_TOKEN_H
#define CAIRN_PROTO_ORGANISER_TOKEN_H

#include <stdint.h>

#include "cluster/values/organiser.h"

#define ORGANISER_TOKEN_PREFIX       "o1."
#define ORGANISER_TOKEN_RANDOM_BYTES 32
#define ORGANISER_TOKEN_BYTES        47 /* including the zero */

void organiser_token_write(char ret_text[ORGANISER_TOKEN_BYTES],
                           const uint8_t random[ORGANISER_TOKEN_RANDOM_BYTES]);
/* Accepts any text. Tokens are never decoded. */
void organiser_token_hash(uint8_t ret_hash[ORGANISER_HASH_BYTES], const char *text);

#endif
