#include "proto/team_code.h"

#include <string.h>

#include "cluster/base/bytes.h"
#include "proto/typed_code.h"

#define HUNT_BITS 10
#define TEAM_BITS 50
#define GROUP     4

static_assert(HUNT_BITS + TEAM_BITS == 5 * TEAM_CODE_LENGTH, "a character has five bits");

static uint64_t mac_of(const struct player_keys *keys, const struct name *hunt, const void *data,
                       size_t bytes)
{
    uint8_t mac[16];
    player_keys_mac(mac, keys->codes, hunt, data, bytes);
    struct reader reader;
    reader_init(&reader, mac, sizeof mac);
    return take_u64(&reader);
}

static uint64_t hunt_part(const struct player_keys *keys, const struct name *hunt)
{
    return mac_of(keys, hunt, "", 0) >> (64 - HUNT_BITS);
}

uint64_t team_code(const struct player_keys *keys, const struct name *hunt,
                   const struct player_id *player, uint16_t generation)
{
    uint8_t data[sizeof player->bytes + 2];
    struct writer writer;
    writer_init(&writer, data, sizeof data);
    put_bytes(&writer, player->bytes, sizeof player->bytes);
    put_u16(&writer, generation);
    return hunt_part(keys, hunt) << TEAM_BITS |
           mac_of(keys, hunt, data, sizeof data) >> (64 - TEAM_BITS);
}

bool team_code_fits(const struct player_keys *keys, const struct name *hunt, uint64_t code)
{
    return code >> TEAM_BITS == hunt_part(keys, hunt);
}

void team_code_write(char text[TEAM_CODE_BYTES], uint64_t code)
{
    for (unsigned i = 0; i < TEAM_CODE_LENGTH; i++) {
        if (i > 0 && i % GROUP == 0)
            *text++ = '-';
        *text++ = CROCKFORD_DIGITS[code >> 5 * (TEAM_CODE_LENGTH - 1 - i) & 31];
    }
    *text = '\0';
}

bool team_code_read(uint64_t *ret_code, const struct code *typed)
{
    struct code digits = *typed;
    if (!typed_code_to_crockford(&digits, TEAM_CODE_LENGTH))
        return false;
    *ret_code = 0;
    for (unsigned i = 0; i < TEAM_CODE_LENGTH; i++) {
        const char digit[] = {digits.text[i], '\0'};
        *ret_code = *ret_code << 5 | strcspn(CROCKFORD_DIGITS, digit);
    }
    return true;
}
