#include "node/base/escape.h"

#include <stdio.h>
#include <string.h>

#include <utf8proc.h>

#include "cluster/base/check.h"

#define REPLACEMENT_CHARACTER 0xfffd

static bool needs_escape(utf8proc_int32_t character)
{
    return character < 0x20 || (character >= 0x7f && character <= 0x9f) ||
           (character >= 0x2028 && character <= 0x202e) ||
           (character >= 0x2066 && character <= 0x2069);
}

struct escaped_character escape_next(const char **text)
{
    CHECK(**text != '\0');
    utf8proc_int32_t character;
    const utf8proc_ssize_t bytes = utf8proc_iterate(
        (const utf8proc_uint8_t *)*text, (utf8proc_ssize_t)strnlen(*text, 4), &character);
    struct escaped_character next = {.escaped = bytes <= 0 || needs_escape(character)};
    if (next.escaped)
        (void)snprintf(next.text, sizeof next.text, "\\u%04x",
                       (uint16_t)(bytes > 0 ? character : REPLACEMENT_CHARACTER));
    else
        memcpy(next.text, *text, (size_t)bytes);
    *text += bytes > 0 ? bytes : 1;
    return next;
}
