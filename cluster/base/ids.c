#include "cluster/base/ids.h"

#include <string.h>

#include <sodium.h>

/* A table, because branches on the digits of a random id are mispredicted. 0: not a digit. */
#define HEX_VALID 0x10
static const uint8_t hex_values[256] = {
    ['0'] = 0x10, ['1'] = 0x11, ['2'] = 0x12, ['3'] = 0x13, ['4'] = 0x14, ['5'] = 0x15,
    ['6'] = 0x16, ['7'] = 0x17, ['8'] = 0x18, ['9'] = 0x19, ['a'] = 0x1a, ['b'] = 0x1b,
    ['c'] = 0x1c, ['d'] = 0x1d, ['e'] = 0x1e, ['f'] = 0x1f, ['A'] = 0x1a, ['B'] = 0x1b,
    ['C'] = 0x1c, ['D'] = 0x1d, ['E'] = 0x1e, ['F'] = 0x1f,
};

/* The position of each byte's two digits in the form 8-4-4-4-12. */
static const uint8_t digit_offsets[16] = {0,  2,  4,  6,  9,  11, 14, 16,
                                          19, 21, 24, 26, 28, 30, 32, 34};

enum status player_id_parse(struct player_id *player, const char *text, size_t length)
{
    if (length != PLAYER_TEXT_LENGTH || text[8] != '-' || text[13] != '-' || text[18] != '-' ||
        text[23] != '-')
        return STATUS_INVALID;

    struct player_id parsed;
    unsigned valid = HEX_VALID;
    for (size_t byte = 0; byte < sizeof parsed.bytes; byte++) {
        const unsigned high = hex_values[(uint8_t)text[digit_offsets[byte]]];
        const unsigned low = hex_values[(uint8_t)text[digit_offsets[byte] + 1]];
        valid &= high & low;
        parsed.bytes[byte] = (uint8_t)(high << 4 | (low & 15));
    }
    if (valid == 0)
        return STATUS_INVALID;
    *player = parsed;
    return STATUS_OK;
}

void player_id_format(char text[PLAYER_TEXT_LENGTH + 1], const struct player_id *player)
{
    static const char digits[] = "0123456789abcdef";
    for (size_t byte = 0; byte < sizeof player->bytes; byte++) {
        text[digit_offsets[byte]] = digits[player->bytes[byte] >> 4];
        text[digit_offsets[byte] + 1] = digits[player->bytes[byte] & 15];
    }
    text[8] = text[13] = text[18] = text[23] = '-';
    text[PLAYER_TEXT_LENGTH] = '\0';
}

void player_id_digest(uint8_t digest[PLAYER_DIGEST_BYTES], const struct player_id *player)
{
    char text[PLAYER_TEXT_LENGTH + 1];
    uint8_t hash[crypto_hash_sha256_BYTES];
    player_id_format(text, player);
    (void)crypto_hash_sha256(hash, (const uint8_t *)text, PLAYER_TEXT_LENGTH);
    memcpy(digest, hash, PLAYER_DIGEST_BYTES);
}

int player_id_compare(const struct player_id *a, const struct player_id *b)
{
    return memcmp(a->bytes, b->bytes, sizeof a->bytes);
}

bool player_id_equal(const struct player_id *a, const struct player_id *b)
{
    return player_id_compare(a, b) == 0;
}

static bool is_name_character(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
}

enum status player_name_set(struct player_name *name, const void *text, size_t bytes)
{
    if (bytes > PLAYER_NAME_BYTES_MAX || (bytes > 0 && memchr(text, 0, bytes) != NULL))
        return STATUS_INVALID;
    *name = (struct player_name){{0}};
    if (bytes > 0)
        memcpy(name->text, text, bytes);
    return STATUS_OK;
}

enum status name_set(struct name *name, const char *text, size_t length)
{
    if (length == 0 || length > NAME_LENGTH_MAX)
        return STATUS_INVALID;
    for (size_t at = 0; at < length; at++) {
        if (!is_name_character(text[at]))
            return STATUS_INVALID;
    }
    memset(name->text, 0, sizeof name->text);
    memcpy(name->text, text, length);
    return STATUS_OK;
}

bool name_decode(struct name *name, struct reader *reader)
{
    const uint8_t length = take_u8(reader);
    const uint8_t *text = take_bytes(reader, length);
    return text != NULL && name_set(name, (const char *)text, length) == STATUS_OK;
}

bool name_equal(const struct name *a, const struct name *b)
{
    return strcmp(a->text, b->text) == 0;
}
