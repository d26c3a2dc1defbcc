#include "node/import/slug.h"

#include <stdlib.h>
#include <string.h>

#include <utf8proc.h>

#include "cluster/hunt/definition.h"

/* Letters that Unicode does not decompose, or not as their language transliterates them. */
static const struct {
    utf8proc_int32_t letter;
    const char *latin;
} letters[] = {
    {0xe4, "ae"}, {0xf6, "oe"}, {0xfc, "ue"}, {0xe6, "ae"}, {0xf8, "oe"}, {0x153, "oe"},
    {0x142, "l"}, {0x111, "d"}, {0xf0, "d"},  {0xfe, "th"}, {0x131, "i"},
};

/* The longest decomposition of one character. */
#define PARTS_MAX 32

/* Normalisation takes quadratic time in a run of combining marks, so the rest is not read. */
#define TEXT_BYTES_MAX 512

/* Fewer Latin letters than this among others, as in "Пётр III", do not identify a place. */
#define WORD_LETTERS_MIN 4

struct slug {
    struct name name;
    size_t length;
    bool gap;         /* a separator has followed the last letter */
    unsigned letters; /* kept */
    unsigned lost;    /* letters and digits without a Latin form */
    bool symbols;     /* it has some, such as emoji */
    bool truncated;
};

static void put(struct slug *slug, char character)
{
    const bool hyphen = slug->gap && slug->length > 0;
    if (slug->length + hyphen >= NAME_LENGTH_MAX) {
        slug->truncated = true;
        return;
    }
    slug->letters += character >= 'a';
    if (hyphen)
        slug->name.text[slug->length++] = '-';
    slug->name.text[slug->length++] = character;
    slug->gap = false;
}

static void drop(struct slug *slug, utf8proc_int32_t character)
{
    const utf8proc_category_t category = utf8proc_category(character);
    slug->gap = true;
    slug->symbols |= category == UTF8PROC_CATEGORY_SO && character > 0xff;
    slug->lost += category == UTF8PROC_CATEGORY_LU || category == UTF8PROC_CATEGORY_LL ||
                  category == UTF8PROC_CATEGORY_LO || category == UTF8PROC_CATEGORY_ND;
}

static void put_parts(struct slug *slug, utf8proc_int32_t character)
{
    utf8proc_int32_t parts[PARTS_MAX];
    int last = 0;
    const utf8proc_ssize_t count = utf8proc_decompose_char(
        character, parts, PARTS_MAX,
        UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD | UTF8PROC_STRIPMARK, &last);
    for (utf8proc_ssize_t i = 0; i < count && i < PARTS_MAX; i++) {
        const utf8proc_int32_t part = parts[i];
        if ((part >= 'a' && part <= 'z') || (part >= '0' && part <= '9'))
            put(slug, (char)part);
        else
            drop(slug, part);
    }
}

static void put_character(struct slug *slug, utf8proc_int32_t character)
{
    const utf8proc_int32_t lower = utf8proc_tolower(character);
    /* "Anna's" becomes annas. */
    if (character == '\'' || character == 0x2019)
        return;
    for (size_t i = 0; i < sizeof letters / sizeof letters[0]; i++) {
        if (letters[i].letter != lower)
            continue;
        for (const char *at = letters[i].latin; *at != '\0'; at++)
            put(slug, *at);
        return;
    }
    put_parts(slug, character);
}

static struct slug convert(const char *whole)
{
    char text[TEXT_BYTES_MAX + 1];
    size_t length = strnlen(whole, TEXT_BYTES_MAX + 1);
    struct slug slug = {.truncated = length > TEXT_BYTES_MAX};
    if (slug.truncated)
        length = utf8_prefix(whole, TEXT_BYTES_MAX);
    memcpy(text, whole, length);
    text[length] = '\0';
    /* Some systems write an umlaut as two characters. If normalisation fails (out of memory, or
     * invalid UTF-8), the text is used as it is. */
    utf8proc_uint8_t *composed = utf8proc_NFC((const utf8proc_uint8_t *)text);
    const utf8proc_uint8_t *at = composed != NULL ? composed : (const utf8proc_uint8_t *)text;
    while (*at != '\0') {
        utf8proc_int32_t character;
        const utf8proc_ssize_t bytes = utf8proc_iterate(at, -1, &character);
        if (bytes > 0)
            put_character(&slug, character);
        at += bytes > 0 ? bytes : 1;
    }
    free(composed);
    const bool stray = slug.letters < WORD_LETTERS_MIN && slug.letters <= slug.lost;
    if ((slug.lost > 0 && stray) || (slug.symbols && slug.letters == 0))
        return (struct slug){0};
    return slug;
}

size_t slug_write(struct name *ret_name, const char *text)
{
    const struct slug slug = convert(text);
    *ret_name = slug.name;
    return slug.length;
}

bool slug_is_complete(const char *text)
{
    const struct slug slug = convert(text);
    return slug.length > 0 && slug.lost == 0 && !slug.truncated;
}
