#include "proto/player_token.h"

#include <string.h>

#include <sodium.h>

#include "cluster/base/bytes.h"
#include "cluster/base/check.h"
#include "proto/base64.h"
#include "proto/typed_code.h"

#define CONTEXT "CairnPly"

#define HEAD_BYTES (16 + 2 + 2) /* covered by the MAC, with the hunt's name */

/* The longest data under a MAC: a voucher's instance, player and treasure. */
#define DATA_BYTES_MAX (8 + 16 + NAME_LENGTH_MAX)
static_assert(PLAYER_KEY_MAX <= DATA_BYTES_MAX, "a device's key fits");

static_assert(SECRET_BYTES == crypto_kdf_KEYBYTES, "libsodium's");
static_assert(sizeof CONTEXT - 1 == crypto_kdf_CONTEXTBYTES, "libsodium's");
static_assert(sizeof PLAYER_TOKEN_PREFIX - 1 + (HEAD_BYTES + 16) * 4 / 3 + 1 == PLAYER_TOKEN_BYTES,
              "no bits are left over, so each token has one text");

void player_keys_derive(struct player_keys *ret_keys, const uint8_t secret[SECRET_BYTES])
{
    (void)crypto_kdf_derive_from_key(ret_keys->ids, sizeof ret_keys->ids, 1, CONTEXT, secret);
    (void)crypto_kdf_derive_from_key(ret_keys->tokens, sizeof ret_keys->tokens, 2, CONTEXT, secret);
    (void)crypto_kdf_derive_from_key(ret_keys->masks, sizeof ret_keys->masks, 3, CONTEXT, secret);
    (void)crypto_kdf_derive_from_key(ret_keys->vouchers, sizeof ret_keys->vouchers, 4, CONTEXT,
                                     secret);
    (void)crypto_kdf_derive_from_key(ret_keys->tickets, sizeof ret_keys->tickets, 5, CONTEXT,
                                     secret);
    (void)crypto_kdf_derive_from_key(ret_keys->codes, sizeof ret_keys->codes, 6, CONTEXT, secret);
    (void)crypto_kdf_derive_from_key(ret_keys->desks, sizeof ret_keys->desks, 7, CONTEXT, secret);
}

/* A newline, which no name contains, separates the name from the data. */
void player_keys_mac(uint8_t mac[16], const uint8_t key[32], const struct name *hunt,
                     const void *data, size_t bytes)
{
    uint8_t text[NAME_LENGTH_MAX + 1 + DATA_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, text, sizeof text);
    put_bytes(&writer, hunt->text, strlen(hunt->text));
    put_u8(&writer, '\n');
    put_bytes(&writer, data, bytes);
    CHECK(writer_ok(&writer));
    (void)crypto_generichash(mac, 16, text, writer.used, key, 32);
}

bool player_key_is_valid(const char *key)
{
    static const char known[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    const size_t length = strspn(key, known);
    return key[length] == '\0' && length >= PLAYER_KEY_MIN && length <= PLAYER_KEY_MAX;
}

struct player_id player_of_key(const struct player_keys *keys, const struct name *hunt,
                               const char *key)
{
    struct player_id player;
    CHECK(player_key_is_valid(key));
    player_keys_mac(player.bytes, keys->ids, hunt, key, strlen(key));
    player.bytes[6] = (uint8_t)(0x80 | (player.bytes[6] & 0x0f));
    player.bytes[8] = (uint8_t)(0x80 | (player.bytes[8] & 0x3f));
    return player;
}

static void write_head(struct writer *writer, const struct player_token *token)
{
    put_bytes(writer, token->player.bytes, sizeof token->player.bytes);
    put_u16(writer, token->hunt);
    put_u16(writer, token->generation);
}

/* Returns 8 bytes of the MAC of the token's head and a number. */
static uint64_t short_mac(const uint8_t key[32], const struct name *hunt,
                          const struct player_token *token, uint64_t number)
{
    uint8_t data[HEAD_BYTES + 8], mac[16];
    struct writer writer;
    writer_init(&writer, data, sizeof data);
    write_head(&writer, token);
    put_u64(&writer, number);
    player_keys_mac(mac, key, hunt, data, sizeof data);
    struct reader reader;
    reader_init(&reader, mac, sizeof mac);
    return take_u64(&reader);
}

static void encode(uint8_t bytes[HEAD_BYTES + 16], const struct player_keys *keys,
                   const struct name *hunt, const struct player_token *token)
{
    struct writer writer;
    writer_init(&writer, bytes, HEAD_BYTES + 16);
    write_head(&writer, token);
    if (token->instance == 0) {
        player_keys_mac(bytes + HEAD_BYTES, keys->tokens, hunt, bytes, HEAD_BYTES);
        return;
    }
    const uint64_t tag = short_mac(keys->tokens, hunt, token, token->instance);
    put_u64(&writer, tag);
    put_u64(&writer, token->instance ^ short_mac(keys->masks, hunt, token, tag));
}

void player_token_write(char text[PLAYER_TOKEN_BYTES], const struct player_keys *keys,
                        const struct name *hunt, const struct player_token *token)
{
    uint8_t bytes[HEAD_BYTES + 16];
    const size_t prefix = sizeof PLAYER_TOKEN_PREFIX - 1;
    encode(bytes, keys, hunt, token);
    memcpy(text, PLAYER_TOKEN_PREFIX, prefix);
    (void)sodium_bin2base64(text + prefix, PLAYER_TOKEN_BYTES - prefix, bytes, sizeof bytes,
                            sodium_base64_VARIANT_URLSAFE_NO_PADDING);
}

enum status player_token_read(struct player_token *ret_token, const char *text)
{
    uint8_t bytes[HEAD_BYTES + 16];
    size_t used = 0;
    const size_t prefix = sizeof PLAYER_TOKEN_PREFIX - 1;
    if (strlen(text) != PLAYER_TOKEN_BYTES - 1 || memcmp(text, PLAYER_TOKEN_PREFIX, prefix) != 0 ||
        !base64_read(bytes, sizeof bytes, text + prefix, PLAYER_TOKEN_BYTES - 1 - prefix,
                     sodium_base64_VARIANT_URLSAFE_NO_PADDING, &used) ||
        used != sizeof bytes)
        return STATUS_INVALID;
    struct player_token token = {0};
    struct reader reader;
    reader_init(&reader, bytes, sizeof bytes);
    memcpy(token.player.bytes, take_bytes(&reader, 16), 16);
    token.hunt = take_u16(&reader);
    token.generation = take_u16(&reader);
    memcpy(token.mac, take_bytes(&reader, 16), 16);
    if (token.generation == 0)
        return STATUS_INVALID;
    *ret_token = token;
    return STATUS_OK;
}

bool player_token_verify(const struct player_keys *keys, const struct name *hunt,
                         struct player_token *token)
{
    struct reader reader;
    reader_init(&reader, token->mac, sizeof token->mac);
    const uint64_t tag = take_u64(&reader);
    token->instance = take_u64(&reader) ^ short_mac(keys->masks, hunt, token, tag);
    if (short_mac(keys->tokens, hunt, token, token->instance) == tag)
        return true;
    uint8_t unbound[HEAD_BYTES + 16];
    token->instance = 0;
    encode(unbound, keys, hunt, token);
    return sodium_memcmp(unbound + HEAD_BYTES, token->mac, sizeof token->mac) == 0;
}

void voucher_code(char text[VOUCHER_CODE_BYTES], const struct player_keys *keys,
                  const struct voucher *voucher)
{
    uint8_t data[DATA_BYTES_MAX], mac[16];
    struct writer writer;
    writer_init(&writer, data, sizeof data);
    put_u64(&writer, voucher->instance);
    put_bytes(&writer, voucher->player->bytes, sizeof voucher->player->bytes);
    put_bytes(&writer, voucher->treasure->text, strlen(voucher->treasure->text));
    player_keys_mac(mac, keys->vouchers, voucher->hunt, data, writer.used);
    for (size_t i = 0; i + 1 < VOUCHER_CODE_BYTES; i++)
        text[i] = CROCKFORD_DIGITS[mac[i] % 32];
    text[VOUCHER_CODE_BYTES - 1] = '\0';
}
