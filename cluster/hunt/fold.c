#include "cluster/hunt/fold.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/utf8.h"
#include "cluster/hunt/fold_table.h"

/* Hangul syllable decomposition: section 3.12 of the Unicode standard. */
#define SYLLABLE_FIRST 0xac00u
#define SYLLABLE_LAST  0xd7a3u
#define LEADING_BASE   0x1100u
#define VOWEL_BASE     0x1161u
#define TRAILING_BASE  0x11a7u
#define VOWEL_COUNT    21u
#define TRAILING_COUNT 28u

static void append(struct fold_character *character, const void *text, size_t bytes)
{
    CHECK(bytes <= sizeof character->folded - character->folded_bytes);
    memcpy(character->folded + character->folded_bytes, text, bytes);
    character->folded_bytes += bytes;
}

static void append_jamo(struct fold_character *character, uint32_t jamo)
{
    const uint8_t text[] = {(uint8_t)(0xe0 | jamo >> 12), (uint8_t)(0x80 | (jamo >> 6 & 0x3f)),
                            (uint8_t)(0x80 | (jamo & 0x3f))};
    append(character, text, sizeof text);
}

static void decompose_syllable(struct fold_character *character)
{
    const uint32_t index = character->point - SYLLABLE_FIRST;
    append_jamo(character, LEADING_BASE + index / (VOWEL_COUNT * TRAILING_COUNT));
    append_jamo(character, VOWEL_BASE + index / TRAILING_COUNT % VOWEL_COUNT);
    if (index % TRAILING_COUNT != 0)
        append_jamo(character, TRAILING_BASE + index % TRAILING_COUNT);
}

static int compare_with_entry(const void *point, const void *entry)
{
    return (int)*(const uint32_t *)point - *(const uint16_t *)entry;
}

struct fold_character fold_first(const char *text)
{
    struct fold_character character = {.point = fold_first_point(text),
                                       .bytes = fold_first_bytes(text)};
    const uint16_t *entry = bsearch(&character.point, fold_characters,
                                    sizeof fold_characters / sizeof fold_characters[0],
                                    sizeof fold_characters[0], compare_with_entry);
    if (entry != NULL) {
        const uint16_t *offsets = &fold_offsets[entry - fold_characters];
        append(&character, fold_bytes + offsets[0], (size_t)(offsets[1] - offsets[0]));
    } else if (character.point >= SYLLABLE_FIRST && character.point <= SYLLABLE_LAST) {
        decompose_syllable(&character);
    } else {
        append(&character, text, character.bytes);
    }
    return character;
}

enum status fold(char *ret_text, size_t capacity, size_t *ret_bytes, const char *text, size_t bytes)
{
    if (utf8_prefix(text, bytes) != bytes)
        return STATUS_INVALID;
    size_t used = 0;
    for (size_t at = 0; at < bytes;) {
        const struct fold_character character = fold_first(text + at);
        if (character.folded_bytes > capacity - used)
            return STATUS_TOO_LARGE;
        memcpy(ret_text + used, character.folded, character.folded_bytes);
        used += character.folded_bytes;
        at += character.bytes;
    }
    *ret_bytes = used;
    return STATUS_OK;
}
