/* Fuzzes player tokens, desk tokens and team codes. Only tokens that this cluster issued may
 * verify, and those must round-trip. */
#include <sodium.h>

#include "proto/desk_token.h"
#include "proto/player_token.h"
#include "proto/team_code.h"
#include "proto/typed_code.h"
#include "tests/fuzz/fuzz.h"

static void check_desk_token(const struct player_keys *keys, const struct name *hunt,
                             const char *text)
{
    const struct desk_scope scope = {hunt, 1, &(struct organiser){0}, 0};
    const uint64_t expires_ms = desk_token_expiry_ms(text);
    char again[DESK_TOKEN_BYTES];
    desk_token_write(again, keys, &scope, expires_ms);
    CHECK(desk_token_expiry_ms(again) == expires_ms);
    CHECK(desk_token_verify(keys, &scope, text) == (expires_ms != 0 && strcmp(text, again) == 0));
}

static bool read_team_code(uint64_t *ret_code, const char *text)
{
    struct code typed;
    struct code_fault fault;
    return typed_code_read(&typed, text, strlen(text), &fault) == STATUS_OK &&
           team_code_read(ret_code, &typed);
}

static void check_team_code(const char *text)
{
    uint64_t code = 0, same = 0;
    char written[TEAM_CODE_BYTES];
    if (!read_team_code(&code, text))
        return;
    team_code_write(written, code);
    CHECK(read_team_code(&same, written) && same == code);
}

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
    check_desk_token(&keys, &hunt, text);
    check_team_code(text);
    if (player_key_is_valid(text))
        (void)player_of_key(&keys, &hunt, text);
    if (player_token_read(&token, text) != STATUS_OK)
        return 0;
    const bool issued = player_token_verify(&keys, &hunt, &token);
    player_token_write(again, &keys, &hunt, &token);
    CHECK(issued == (strcmp(text, again) == 0));
    return 0;
}
