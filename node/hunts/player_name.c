#include "node/hunts/player_name.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <utf8proc.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "node/hunts/joiners.h"

#define RIGHT_TO_LEFT_OVERRIDE 0x202e

PRINTF_LIKE(3, 4)
static enum status reject(struct name_fault *fault, const char *why, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    fault->why = why;
    (void)vsnprintf(fault->text, sizeof fault->text, format, arguments);
    va_end(arguments);
    return STATUS_INVALID;
}

/* Describes a forbidden character. Returns NULL if it is allowed. */
static const char *describe_forbidden(utf8proc_int32_t character)
{
    /* Removing it would store the reverse of what the player sees. */
    if (character == RIGHT_TO_LEFT_OVERRIDE)
        return "a right-to-left override";
    if ((character >= 0xfdd0 && character <= 0xfdef) || (character & 0xfffe) == 0xfffe)
        return "a noncharacter";
    switch (utf8proc_category(character)) {
    case UTF8PROC_CATEGORY_CC:
        return "a control character";
    case UTF8PROC_CATEGORY_ZL:
    case UTF8PROC_CATEGORY_ZP:
        return "a line break";
    case UTF8PROC_CATEGORY_CO:
        return "a private-use character";
    default:
        return NULL;
    }
}

/* Returns true for the invisible characters that are removed wherever they are. */
static bool is_removed(utf8proc_int32_t character)
{
    const utf8proc_property_t *property = utf8proc_get_property(character);
    /* Annotation controls, and the placeholder that dictation and pasted pictures leave behind. */
    if (character >= 0xfff0 && character <= 0xfffc)
        return true;
    /* Unicode reserves these for future invisible characters. */
    if (property->category == UTF8PROC_CATEGORY_CN)
        return character == 0x2065 || (character >= 0xe0000 && character <= 0xe0fff);
    return property->category == UTF8PROC_CATEGORY_CF && property->ignorable &&
           !joiner_is(character);
}

/* Returns false for spaces, combining marks, formatting characters and blank glyphs. */
static bool is_visible(utf8proc_int32_t character)
{
    switch (character) {
    case 0x2800:  /* Braille pattern blank */
    case 0x13441: /* Egyptian hieroglyph full blank */
    case 0x13442: /* Egyptian hieroglyph half blank */
    case 0x1d159: /* musical symbol null notehead */
        return false;
    default:
        break;
    }
    const utf8proc_category_t category = utf8proc_category(character);
    return category != UTF8PROC_CATEGORY_ZS && category != UTF8PROC_CATEGORY_MN &&
           category != UTF8PROC_CATEGORY_ME && category != UTF8PROC_CATEGORY_CF &&
           !utf8proc_get_property(character)->ignorable;
}

/* Copies the text without the removed characters, unless it has a forbidden one. */
static enum status filter(char *ret_text, const char *text, struct name_fault *ret_fault)
{
    for (unsigned position = 1; *text != '\0'; position++) {
        utf8proc_int32_t character;
        const utf8proc_ssize_t bytes =
            utf8proc_iterate((const utf8proc_uint8_t *)text, -1, &character);
        if (bytes <= 0)
            return reject(ret_fault, "forbidden_character", "is not UTF-8");
        const char *forbidden = describe_forbidden(character);
        if (forbidden != NULL)
            return reject(ret_fault, "forbidden_character", "has %s, U+%04X, at position %u",
                          forbidden, (unsigned)character, position);
        if (!is_removed(character)) {
            memcpy(ret_text, text, (size_t)bytes);
            ret_text += bytes;
        }
        text += bytes;
    }
    *ret_text = '\0';
    return STATUS_OK;
}

/* Returns the text in NFC without stray joiners, or NULL if out of memory. The caller frees it.
 * Removing a joiner can let its neighbours compose, so both steps repeat until nothing changes. */
static utf8proc_uint8_t *normalise(const char *text)
{
    utf8proc_uint8_t *composed = utf8proc_NFC((const utf8proc_uint8_t *)text);
    while (composed != NULL && joiners_prune((char *)composed)) {
        utf8proc_uint8_t *pruned = composed;
        composed = utf8proc_NFC(pruned);
        free(pruned);
    }
    return composed;
}

static enum status set_if_valid(struct player_name *ret_name, const utf8proc_uint8_t *text,
                                struct name_fault *ret_fault)
{
    size_t at = 0;
    unsigned count = 0;
    bool visible = false;
    for (; text[at] != 0; count++) {
        utf8proc_int32_t character;
        const utf8proc_ssize_t bytes = utf8proc_iterate(text + at, -1, &character);
        CHECK(bytes > 0);
        visible = visible || is_visible(character);
        at += (size_t)bytes;
    }
    if (!visible)
        return reject(ret_fault, "nothing_visible", "has no visible characters");
    if (count > PLAYER_NAME_CHARACTERS_MAX)
        return reject(ret_fault, "too_long", "has %u characters; the limit is %d", count,
                      PLAYER_NAME_CHARACTERS_MAX);
    return player_name_set(ret_name, text, at);
}

enum status player_name_read(struct player_name *ret_name, const char *text,
                             struct name_fault *ret_fault)
{
    char filtered[PLAYER_NAME_INPUT_BYTES_MAX + 1];
    if (text[0] == '\0')
        return player_name_set(ret_name, NULL, 0);
    if (strlen(text) > PLAYER_NAME_INPUT_BYTES_MAX)
        return reject(ret_fault, "too_long", "has more than %d characters",
                      PLAYER_NAME_CHARACTERS_MAX);
    if (filter(filtered, text, ret_fault) != STATUS_OK)
        return STATUS_INVALID;
    utf8proc_uint8_t *normalised = normalise(filtered);
    if (normalised == NULL)
        return STATUS_NO_MEMORY;
    const enum status status = set_if_valid(ret_name, normalised, ret_fault);
    free(normalised);
    return status;
}

uint64_t player_name_hash(const struct player_name *name)
{
    /* No character expands to more than six code points for each of its bytes, as U+FDFA does. */
    utf8proc_int32_t points[6 * PLAYER_NAME_BYTES_MAX];
    const utf8proc_ssize_t capacity = sizeof points / sizeof points[0];
    const utf8proc_ssize_t count =
        utf8proc_decompose((const utf8proc_uint8_t *)name->text, 0, points, capacity,
                           UTF8PROC_NULLTERM | UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT |
                               UTF8PROC_CASEFOLD | UTF8PROC_IGNORE);
    size_t kept = 0;
    for (utf8proc_ssize_t i = 0; i < count && i < capacity; i++) {
        if (points[i] != ' ')
            points[kept++] = points[i];
    }
    return kept > 0 ? hash_bytes(points, kept * sizeof points[0]) : 0;
}
