#include "node/import/entities.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include <utf8proc.h>

/* Returns the character of the reference that starts the text, or 0. */
static utf8proc_int32_t read_reference(const char *text)
{
    static const struct {
        const char *name;
        char character;
    } named[] = {{"&amp;", '&'},  {"&lt;", '<'},    {"&gt;", '>'},
                 {"&quot;", '"'}, {"&apos;", '\''}, {"&nbsp;", ' '}};
    for (size_t i = 0; i < sizeof named / sizeof named[0]; i++) {
        if (strncmp(text, named[i].name, strlen(named[i].name)) == 0)
            return named[i].character;
    }
    if (text[1] != '#')
        return 0;
    char *end;
    const bool hex = text[2] == 'x';
    const unsigned long number = strtoul(text + 2 + hex, &end, hex ? 16 : 10);
    const bool valid = isxdigit((unsigned char)text[2 + hex]) && *end == ';' && number >= ' ' &&
                       number <= 0x10ffff && utf8proc_codepoint_valid((utf8proc_int32_t)number);
    return valid ? (utf8proc_int32_t)number : 0;
}

/* A character is never longer than its reference. */
void entities_decode(char *text)
{
    char *out = text;
    while (*text != '\0') {
        const utf8proc_int32_t character = *text == '&' ? read_reference(text) : 0;
        if (character == 0) {
            *out++ = *text++;
            continue;
        }
        text = strchr(text, ';') + 1;
        out += utf8proc_encode_char(character, (utf8proc_uint8_t *)out);
    }
    *out = '\0';
}

bool entities_remain(const char *text)
{
    for (const char *at = strchr(text, '&'); at != NULL; at = strchr(at + 1, '&')) {
        const size_t rest =
            isalpha((unsigned char)at[1]) ? strspn(at + 2, "abcdefghijklmnopqrstuvwxyz") : 0;
        if (rest >= 2 && at[2 + rest] == ';')
            return true;
    }
    return false;
}
