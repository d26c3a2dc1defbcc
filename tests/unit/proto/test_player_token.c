#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "proto/desk_token.h"
#include "proto/player_token.h"
#include "proto/team_code.h"
#include "tests/lib/test.h"

#define KEY "kX1vR0uPzq3m8yW2bT6nAg"

static const struct name PARK = {"park"};
static const struct name PARKS = {"parks"};

static struct player_keys keys_of(uint8_t first)
{
    uint8_t secret[SECRET_BYTES];
    struct player_keys keys;
    for (uint8_t i = 0; i < SECRET_BYTES; i++)
        secret[i] = (uint8_t)(first + i);
    player_keys_derive(&keys, secret);
    return keys;
}

static struct player_id player_of(uint8_t secret, const struct name *hunt, const char *key)
{
    const struct player_keys keys = keys_of(secret);
    return player_of_key(&keys, hunt, key);
}

TEST(a_key_derives_one_player_id_for_each_hunt_and_cluster)
{
    const struct player_id anna = player_of(0, &PARK, KEY);
    const struct player_id again = player_of(0, &PARK, KEY);
    const struct player_id elsewhere = player_of(0, &PARKS, KEY);
    const struct player_id later = player_of(1, &PARK, KEY);
    const struct player_id other = player_of(0, &PARK, "kX1vR0uPzq3m8yW2bT6nAh");
    assert_true(player_id_equal(&anna, &again));
    assert_false(player_id_equal(&anna, &elsewhere));
    assert_false(player_id_equal(&anna, &later));
    assert_false(player_id_equal(&anna, &other));
    assert_int_equal(anna.bytes[6] >> 4, 8);
    assert_int_equal(anna.bytes[8] >> 6, 2);
}

TEST(a_key_is_long_enough_and_of_base64url)
{
    char long_one[PLAYER_KEY_MAX + 2];
    memset(long_one, 'a', sizeof long_one);
    long_one[PLAYER_KEY_MAX + 1] = '\0';
    assert_true(player_key_is_valid(KEY));
    assert_false(player_key_is_valid(""));
    assert_false(player_key_is_valid("kX1vR0uPzq3m8yW2bT6nA"));
    assert_false(player_key_is_valid("kX1vR0uPzq3m8yW2bT6nA="));
    assert_false(player_key_is_valid(long_one));
    assert_true(player_key_is_valid(long_one + 1));
}

/* Devices store tokens, so the format must not change between releases. */
TEST(the_format_of_a_token_never_changes)
{
    const struct player_keys keys = keys_of(0);
    const struct player_token token = {
        .player = player_of(0, &PARK, KEY), .hunt = 7, .generation = 2};
    char text[PLAYER_TOKEN_BYTES];
    player_token_write(text, &keys, &PARK, &token);
    assert_string_equal(text, "p1.gRbrA1Xhgw67RvA8NyZzkAcAAgC4_N-RvXgPQxgO3Zwh9Dvd");
    struct player_token read;
    assert_int_equal(player_token_read(&read, text), STATUS_OK);
    assert_true(player_id_equal(&read.player, &token.player));
    assert_int_equal(read.hunt, 7);
    assert_int_equal(read.generation, 2);
    assert_true(player_token_verify(&keys, &PARK, &read));
    assert_int_equal(read.instance, 0);
}

/* To the core, that generation means a caller who may act for any player. */
TEST(a_token_of_generation_zero_is_invalid)
{
    const struct player_keys keys = keys_of(0);
    struct player_token token = {.player = player_of(0, &PARK, KEY)};
    char text[PLAYER_TOKEN_BYTES];
    player_token_write(text, &keys, &PARK, &token);
    assert_int_equal(player_token_read(&token, text), STATUS_INVALID);
}

TEST(the_format_of_a_bound_token_never_changes)
{
    const struct player_keys keys = keys_of(0);
    struct player_token token = {
        .player = player_of(0, &PARK, KEY), .hunt = 7, .generation = 2, .instance = 0xfeed};
    char text[PLAYER_TOKEN_BYTES];
    player_token_write(text, &keys, &PARK, &token);
    assert_string_equal(text, "p1.gRbrA1Xhgw67RvA8NyZzkAcAAgBMpi-rJz_7NcouZHc8snY3");
    assert_int_equal(player_token_read(&token, text), STATUS_OK);
    assert_true(player_token_verify(&keys, &PARK, &token));
    assert_int_equal(token.instance, 0xfeed);

    /* Instances are public, so the holder knows which bits would have to change. */
    token.mac[8] ^= 0xed ^ 0xee;
    assert_false(player_token_verify(&keys, &PARK, &token));
}

static void assert_no_other_text_verifies(uint64_t instance)
{
    const struct player_keys keys = keys_of(0), others = keys_of(1);
    const struct player_token token = {
        .player = {{1, 2, 3}}, .hunt = 1, .generation = 1, .instance = instance};
    char text[PLAYER_TOKEN_BYTES];
    player_token_write(text, &keys, &PARK, &token);
    struct player_token read;
    assert_int_equal(player_token_read(&read, text), STATUS_OK);
    assert_false(player_token_verify(&keys, &PARKS, &read));
    assert_false(player_token_verify(&others, &PARK, &read));
    for (size_t i = 0; i < sizeof text - 1; i++) {
        char changed[PLAYER_TOKEN_BYTES];
        memcpy(changed, text, sizeof text);
        changed[i] = changed[i] == 'A' ? 'B' : 'A';
        assert_true(player_token_read(&read, changed) != STATUS_OK ||
                    !player_token_verify(&keys, &PARK, &read));
        changed[i] = '\0';
        assert_int_equal(player_token_read(&read, changed), STATUS_INVALID);
        changed[i] = '\n';
        assert_int_equal(player_token_read(&read, changed), STATUS_INVALID);
    }
    char longer[PLAYER_TOKEN_BYTES + 1];
    (void)snprintf(longer, sizeof longer, "%sA", text);
    assert_int_equal(player_token_read(&read, longer), STATUS_INVALID);
}

TEST(a_token_verifies_only_unchanged_and_for_its_own_hunt_and_cluster)
{
    assert_no_other_text_verifies(0);
    assert_no_other_text_verifies(UINT64_MAX);
}

int main(void)
{
    return sodium_init() < 0 ? 1 : test_run();
}

/* Winners hold these codes across upgrades. The value was computed with Python's hashlib. */
TEST(a_voucher_code_is_fixed_and_depends_on_every_part_of_the_win)
{
    const struct player_keys keys = keys_of(0), other_keys = keys_of(1);
    const struct player_id anna = {{1}}, ben = {{2}};
    const struct name cup = {"cup"};
    struct name longest = {0};
    memset(longest.text, 'a', NAME_LENGTH_MAX);
    const struct voucher won = {&PARK, 7, &anna, &cup};
    const struct voucher others[] = {{&PARKS, 7, &anna, &cup},
                                     {&PARK, 8, &anna, &cup},
                                     {&PARK, 7, &ben, &cup},
                                     {&PARK, 7, &anna, &longest}};
    char code[VOUCHER_CODE_BYTES], other[VOUCHER_CODE_BYTES];
    voucher_code(code, &keys, &won);
    assert_string_equal(code, "M6GGWP60");
    voucher_code(other, &other_keys, &won);
    assert_string_not_equal(other, code);
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        voucher_code(other, &keys, &others[i]);
        assert_string_not_equal(other, code);
    }
}

/* They are printed, and stored nowhere. The values were computed with Python's hashlib. */
TEST(team_codes_and_desk_tokens_never_change)
{
    const struct player_keys keys = keys_of(0);
    char code[TEAM_CODE_BYTES], token[DESK_TOKEN_BYTES];
    team_code_write(code, team_code(&keys, &PARK, &(struct player_id){{1}}, 2));
    assert_string_equal(code, "523T-QCAT-58GV");
    const struct desk_scope scope = {&PARK, 5, &(struct organiser){.token_hash = {9}}, 0};
    desk_token_write(token, &keys, &scope, UINT64_C(1800000000000));
    assert_string_equal(token, "d1.AFBcGKMBAABN12_K4YCptadef5LxaYPv");
}
