#include "proto/desk_token.h"

#include <string.h>

#include <sodium.h>

#include "cluster/base/bytes.h"
#include "proto/base64.h"

#define PREFIX_LENGTH (sizeof DESK_TOKEN_PREFIX - 1)
#define RAW_BYTES     (8 + 16)
#define VARIANT       sodium_base64_VARIANT_URLSAFE_NO_PADDING

static_assert(PREFIX_LENGTH + RAW_BYTES * 4 / 3 + 1 == DESK_TOKEN_BYTES,
              "no bits are left over, so each token has one text");

void desk_token_write(char text[DESK_TOKEN_BYTES], const struct player_keys *keys,
                      const struct desk_scope *scope, uint64_t expires_ms)
{
    uint8_t data[8 + 8 + ORGANISER_HASH_BYTES + 8], raw[RAW_BYTES];
    struct writer writer;
    writer_init(&writer, data, sizeof data);
    put_u64(&writer, expires_ms);
    put_u64(&writer, scope->instance);
    put_bytes(&writer, scope->organiser->token_hash, ORGANISER_HASH_BYTES);
    if (scope->ended != 0)
        put_u64(&writer, scope->ended);
    memcpy(raw, data, 8);
    player_keys_mac(raw + 8, keys->desks, scope->hunt, data, writer.used);
    memcpy(text, DESK_TOKEN_PREFIX, PREFIX_LENGTH);
    (void)sodium_bin2base64(text + PREFIX_LENGTH, DESK_TOKEN_BYTES - PREFIX_LENGTH, raw, sizeof raw,
                            VARIANT);
}

uint64_t desk_token_expiry_ms(const char *text)
{
    uint8_t raw[RAW_BYTES];
    size_t used = 0;
    if (strlen(text) != DESK_TOKEN_BYTES - 1 ||
        memcmp(text, DESK_TOKEN_PREFIX, PREFIX_LENGTH) != 0 ||
        !base64_read(raw, sizeof raw, text + PREFIX_LENGTH, DESK_TOKEN_BYTES - 1 - PREFIX_LENGTH,
                     VARIANT, &used))
        return 0;
    struct reader reader;
    reader_init(&reader, raw, used);
    return take_u64(&reader);
}

bool desk_token_verify(const struct player_keys *keys, const struct desk_scope *scope,
                       const char *text)
{
    char issued[DESK_TOKEN_BYTES];
    const uint64_t expires_ms = desk_token_expiry_ms(text);
    desk_token_write(issued, keys, scope, expires_ms);
    return expires_ms != 0 && sodium_memcmp(issued, text, sizeof issued) == 0;
}
