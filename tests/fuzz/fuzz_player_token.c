/* Fuzzes player tokens. Only tokens that this cluster issued may verify, and those must
 * round-trip. */
#include <sodium.h>

#include "proto/player_token.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct name hunt = {"park"};
    static const uint8_t secret[SECRET_BYTES] = {7};
    struct player_keys keys;
    char text[100], again[PLAYER_TOKEN_BYTES];
    struct player_token token;
    const size_t length = size < sizeof text - 1 ? size : sizeof text - 1;
    memcpy(text, data, length);
    text[length] = '\0';
    CHECK(sodium_init() >= 0);
    player_keys_derive(&keys, secret);
    if (player_key_is_valid(text))
        (void)player_of_key(&keys, &hunt, text);
    if (player_token_read(&token, text) != STATUS_OK)
        return 0;
    const bool issued = player_token_verify(&keys, &hunt, &token);
    player_token_write(again, &keys, &hunt, &token);
    CHECK(issued == (strcmp(text, again) == 0));
    return 0;
}
