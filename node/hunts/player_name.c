#include "node/hunts/player_name.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <utf8proc.h>

#include "node/hunts/joiners.h"

/* Describes a forbidden character. Returns NULL if it is allowed. */
static const char *describe_forbidden(utf8proc_int32_t character)
{
    switch (utf8proc_category(character)) {
    case UTF8PROC_CATEGORY_CC:
        return "a control character";
    case UTF8PROC_CATEGORY_CF:
        return "an invisible formatting character";
    case UTF8PROC_CATEGORY_ZL:
    case UTF8PROC_CATEGORY_ZP:
        return "a line break";
    case UTF8PROC_CATEGORY_CN:
    case UTF8PROC_CATEGORY_CO:
    case UTF8PROC_CATEGORY_CS:
        return "an unassigned or private-use character";
    default:
        return NULL;
    }
}

/* Returns false for spaces, combining marks and blank letters. */
static bool is_visible(utf8proc_int32_t character)
{
    const utf8proc_category_t category = utf8proc_category(character);
    return category != UTF8PROC_CATEGORY_ZS && category != UTF8PROC_CATEGORY_MN &&
           category != UTF8PROC_CATEGORY_ME && !utf8proc_get_property(character)->ignorable;
}

static bool check(const utf8proc_uint8_t *text, struct name_fault *ret_fault)
{
    struct joiner_context context = {0};
    unsigned count = 0;
    bool seen = false;
    while (*text != 0) {
        utf8proc_int32_t character;
        const utf8proc_ssize_t bytes = utf8proc_iterate(text, -1, &character);
        if (bytes <= 0) {
            (void)snprintf(ret_fault->text, sizeof ret_fault->text, "is not UTF-8");
            return false;
        }
        count++;
        const char *forbidden = describe_forbidden(character);
        if (joiner_is(character) && joiner_shows(&context, character, (const char *)(text + bytes)))
            forbidden = NULL;
        if (forbidden != NULL) {
            (void)snprintf(ret_fault->text, sizeof ret_fault->text,
                           "has %s, U+%04X, at position %u", forbidden, (unsigned)character, count);
            return false;
        }
        seen = seen || is_visible(character);
        joiner_advance(&context, character);
        text += bytes;
    }
    if (count > PLAYER_NAME_CHARACTERS_MAX)
        (void)snprintf(ret_fault->text, sizeof ret_fault->text,
                       "has %u characters; the limit is %d", count, PLAYER_NAME_CHARACTERS_MAX);
    else if (!seen)
        (void)snprintf(ret_fault->text, sizeof ret_fault->text, "has no visible characters");
    return count <= PLAYER_NAME_CHARACTERS_MAX && seen;
}

enum status player_name_read(struct player_name *ret_name, const char *text,
                             struct name_fault *ret_fault)
{
    utf8proc_uint8_t *composed = NULL;
    if (text[0] == '\0')
        return player_name_set(ret_name, NULL, 0);
    if (strlen(text) > PLAYER_NAME_INPUT_BYTES_MAX) {
        (void)snprintf(ret_fault->text, sizeof ret_fault->text, "has more than %d characters",
                       PLAYER_NAME_CHARACTERS_MAX);
        return STATUS_INVALID;
    }
    const utf8proc_ssize_t bytes =
        utf8proc_map((const utf8proc_uint8_t *)text, 0, &composed,
                     UTF8PROC_NULLTERM | UTF8PROC_STABLE | UTF8PROC_COMPOSE);
    if (bytes == UTF8PROC_ERROR_NOMEM)
        return STATUS_NO_MEMORY;
    if (bytes < 0) {
        (void)snprintf(ret_fault->text, sizeof ret_fault->text, "is not UTF-8");
        return STATUS_INVALID;
    }
    const enum status status = check(composed, ret_fault)
                                   ? player_name_set(ret_name, composed, (size_t)bytes)
                                   : STATUS_INVALID;
    free(composed);
    return status;
}
