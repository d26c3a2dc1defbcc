#include "node/import/plain.h"

#include <string.h>

/* A sequence comes before its own prefixes. */
static const struct {
    const char *printed;
    char plain;
} signs[] = {
    {"°", PLAIN_DEGREE},
    {"º", PLAIN_DEGREE},
    {"˚", PLAIN_DEGREE},
    {"度", PLAIN_DEGREE},
    {"分", '\''},
    {"秒", '"'},

    {"、", ','},
    {"،", ','},
    {"′′", '"'},
    {"’’", '"'},
    {"''", '"'},
    {"″", '"'},
    {"“", '"'},
    {"”", '"'},
    {"′", '\''},
    {"‘", '\''},
    {"’", '\''},
    {"´", '\''},
    {"`", '\''},
    {"−", '-'},
    {"–", '-'},
    {"—", '-'},
    {"‐", '-'},

    {"\xe2\x80\x91", '-'}, /* non-breaking hyphen */
    {"\t", ' '},
    {"\n", ' '},
    {"\xc2\xa0", ' '}, /* no-break */
    {"\xe2\x80\x89", ' '},
    {"\xe2\x80\xaf", ' '},
    {"\xe2\x80\x8b", ' '}, /* thin, narrow, zero-width */
    {"\xe2\x80\x8e", ' '},
    {"\xe2\x80\x8f", ' '}, /* direction marks */
    {"\xe2\x80\xaa", ' '},
    {"\xe2\x80\xac", ' '},
    {"\xe3\x80\x80", ' '}, /* ideographic */
    {"\xef\xbb\xbf", ' '},
};

/* Converts the next character or sequence, and returns its length in bytes. */
static size_t take_sign(const char *text, char *ret_plain)
{
    /* The full-width forms U+FF01 to U+FF3F, which include the digits. */
    if (strncmp(text, "\xef\xbc", 2) == 0 && (unsigned char)text[2] > 0x80) {
        *ret_plain = (char)((unsigned char)text[2] - 0x60);
        return 3;
    }
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
        if (*text != signs[i].printed[0])
            continue;
        const size_t length = strlen(signs[i].printed);
        if (strncmp(text, signs[i].printed, length) == 0) {
            *ret_plain = signs[i].plain;
            return length;
        }
    }
    *ret_plain = *text;
    return 1;
}

bool plain_text(char ret_plain[PLAIN_BYTES], const char *text)
{
    size_t used = 0;
    /* Spreadsheets mark a number that is meant as text with an apostrophe. */
    text += *text == '\'';
    while (*text != '\0' && used < PLAIN_BYTES - 1) {
        char plain;
        text += take_sign(text, &plain);
        if (plain != ' ' || (used > 0 && ret_plain[used - 1] != ' '))
            ret_plain[used++] = plain;
    }
    used -= used > 0 && ret_plain[used - 1] == ' ';
    ret_plain[used] = '\0';
    return *text == '\0';
}

bool plain_is_blank(const char *text)
{
    char plain = ' ';
    while (*text != '\0' && plain == ' ')
        text += take_sign(text, &plain);
    return plain == ' ';
}
