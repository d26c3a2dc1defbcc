#include "node/routes/codec/cursor.h"

#include <stddef.h>
#include <string.h>

#include <sodium.h>

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"
#include "proto/base64.h"

/* A cursor is a version byte and little-endian fields, in base64url:
 *
 *   board   u8 version | u16 hunt | u64 epoch | u32 offset
 *   awards  u8 version | u16 hunt | u64 epoch | u16 treasure | u32 rank | u8 zero
 *   list    u8 version | u16 hunt | u16 treasure | u64 epoch | u64 stamp | u16 range | u8 zero
 *
 * Each length is a multiple of 3 bytes, so no bits are left over and a cursor has one encoding. */
#define CURSOR_VERSION 1
#define FIELDS_MAX     6
#define RAW_BYTES_MAX  24
#define BASE64         sodium_base64_VARIANT_URLSAFE_NO_PADDING
static_assert(RANGES_MAX <= UINT16_MAX, "a range's number fits");

struct cursor_layout {
    size_t text_bytes;          /* including the NUL */
    uint8_t widths[FIELDS_MAX]; /* of the fields after the version, in bytes; 0 if unused */
};

static const struct cursor_layout board = {CURSOR_BYTES, {2, 8, 4}};
static const struct cursor_layout awards = {AWARD_CURSOR_BYTES, {2, 8, 2, 4, 1}};
static const struct cursor_layout list = {LIST_CURSOR_BYTES, {2, 2, 8, 8, 2, 1}};

static void encode(char *text, const struct cursor_layout *layout,
                   const uint64_t fields[FIELDS_MAX])
{
    uint8_t raw[RAW_BYTES_MAX] = {CURSOR_VERSION};
    size_t used = 1;
    for (size_t i = 0; i < FIELDS_MAX; i++) {
        for (unsigned byte = 0; byte < layout->widths[i]; byte++)
            raw[used++] = (uint8_t)(fields[i] >> 8 * byte);
    }
    CHECK(used * 4 == (layout->text_bytes - 1) * 3);
    (void)sodium_bin2base64(text, layout->text_bytes, raw, used, BASE64);
}

/* Returns false if the text has the wrong length, alphabet or version. */
static bool decode(uint64_t fields[FIELDS_MAX], const struct cursor_layout *layout,
                   const char *text)
{
    uint8_t raw[RAW_BYTES_MAX];
    const size_t length = strlen(text);
    size_t bytes = 0, used = 1;
    if (length != layout->text_bytes - 1 ||
        !base64_read(raw, sizeof raw, text, length, BASE64, &bytes) || bytes * 4 != length * 3 ||
        raw[0] != CURSOR_VERSION)
        return false;
    for (size_t i = 0; i < FIELDS_MAX; i++) {
        fields[i] = 0;
        for (unsigned byte = 0; byte < layout->widths[i]; byte++)
            fields[i] |= (uint64_t)raw[used++] << 8 * byte;
    }
    return true;
}

void cursor_format(char text[CURSOR_BYTES], const struct cursor *cursor)
{
    encode(text, &board, (uint64_t[FIELDS_MAX]){cursor->hunt, cursor->epoch, cursor->offset});
}

enum status cursor_parse(struct cursor *ret_cursor, const char *text)
{
    uint64_t at[FIELDS_MAX];
    if (!decode(at, &board, text))
        return STATUS_INVALID;
    *ret_cursor =
        (struct cursor){.hunt = (uint16_t)at[0], .epoch = at[1], .offset = (uint32_t)at[2]};
    const bool valid =
        ret_cursor->hunt < HUNTS_MAX && ret_cursor->offset > 0 && ret_cursor->offset <= BOARD_TOP;
    return valid ? STATUS_OK : STATUS_INVALID;
}

void award_cursor_format(char text[AWARD_CURSOR_BYTES], const struct award_cursor *cursor)
{
    encode(text, &awards,
           (uint64_t[FIELDS_MAX]){cursor->hunt, cursor->epoch, cursor->treasure, cursor->rank});
}

enum status award_cursor_parse(struct award_cursor *ret_cursor, const char *text)
{
    uint64_t at[FIELDS_MAX];
    if (!decode(at, &awards, text) || at[4] != 0)
        return STATUS_INVALID;
    *ret_cursor = (struct award_cursor){.hunt = (uint16_t)at[0],
                                        .epoch = at[1],
                                        .treasure = (uint16_t)at[2],
                                        .rank = (uint32_t)at[3]};
    const bool valid = ret_cursor->hunt < HUNTS_MAX &&
                       ret_cursor->treasure < TREASURE_NUMBERS_MAX && ret_cursor->rank > 0;
    return valid ? STATUS_OK : STATUS_INVALID;
}

void list_cursor_format(char text[LIST_CURSOR_BYTES], const struct list_cursor *cursor)
{
    encode(text, &list,
           (uint64_t[FIELDS_MAX]){cursor->hunt, cursor->treasure, cursor->epoch,
                                  cursor->position.hlc, cursor->position.range});
}

enum status list_cursor_parse(struct list_cursor *ret_cursor, const char *text)
{
    uint64_t at[FIELDS_MAX];
    if (!decode(at, &list, text) || at[5] != 0)
        return STATUS_INVALID;
    *ret_cursor = (struct list_cursor){.hunt = (uint16_t)at[0],
                                       .treasure = (uint16_t)at[1],
                                       .epoch = at[2],
                                       .position = {.hlc = at[3], .range = (uint32_t)at[4]}};
    return ret_cursor->position.range <= RANGES_MAX ? STATUS_OK : STATUS_INVALID;
}
