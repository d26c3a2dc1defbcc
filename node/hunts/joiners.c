#include "node/hunts/joiners.h"

#include <stddef.h>
#include <string.h>

#include <utf8proc.h>

#include "cluster/base/check.h"

#define VOWEL_SEPARATOR 0x180e
#define NON_JOINER      0x200c
#define JOINER          0x200d
#define EMOJI_STYLE     0xfe0f
#define BLACK_FLAG      0x1f3f4
#define TAG_OFFSET      0xe0000 /* from the ASCII character that a tag stands for */
#define TAG_FIRST       0xe0020
#define TAG_CANCEL      0xe007f

#define VIRAMA 9 /* a combining class */

/* The length of a region's id, such as "gbsct". */
#define REGION_LENGTH_MIN 3
#define REGION_LENGTH_MAX 7

enum shaping {
    SHAPING_NONE,
    SHAPING_CLUSTERS, /* joiners select conjuncts and ligatures within a word */
    SHAPING_CURSIVE,  /* a joiner also changes a letter at either end of a word */
    SHAPING_MONGOLIAN /* cursive, with a vowel separator */
};

/* Whole blocks, so that letters of later Unicode versions are included. The first match counts. */
static const struct {
    int32_t first, last;
    enum shaping shaping;
} scripts[] = {
    {0x0600, 0x08ff, SHAPING_CURSIVE},    /* Arabic, Syriac, N'Ko, Mandaic */
    {0x1800, 0x18af, SHAPING_MONGOLIAN},  /* with Todo, Sibe and Manchu */
    {0xfb50, 0xfdff, SHAPING_CURSIVE},    /* Arabic presentation forms */
    {0xfe70, 0xfefc, SHAPING_CURSIVE},    /* likewise */
    {0x1e900, 0x1e95f, SHAPING_CURSIVE},  /* Adlam */
    {0x0590, 0x109f, SHAPING_CLUSTERS},   /* Hebrew; Devanagari to Myanmar */
    {0x1700, 0x1c4f, SHAPING_CLUSTERS},   /* Tagalog to Lepcha */
    {0x2d30, 0x2d7f, SHAPING_CLUSTERS},   /* Tifinagh */
    {0xa800, 0xabff, SHAPING_CLUSTERS},   /* Syloti Nagri to Meetei Mayek */
    {0x10a00, 0x11fff, SHAPING_CLUSTERS}, /* Kharoshthi to Kawi */
    {0x16100, 0x1613f, SHAPING_CLUSTERS}, /* Gurung Khema */
};

/* The text that has been kept so far. */
struct joiner_context {
    int32_t last;
    int32_t base; /* the last character that does not extend another */
};

static enum shaping shaping_of(int32_t character)
{
    const utf8proc_category_t category = utf8proc_category(character);
    const bool letter_or_mark =
        category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_ME;
    if (!letter_or_mark && category != UTF8PROC_CATEGORY_CN)
        return SHAPING_NONE;
    for (size_t i = 0; i < sizeof scripts / sizeof scripts[0]; i++) {
        if (character >= scripts[i].first && character <= scripts[i].last)
            return scripts[i].shaping;
    }
    return SHAPING_NONE;
}

/* Includes the code points that Unicode reserves for future emoji, which utf8proc does not know. */
static bool is_pictograph(int32_t character)
{
    const utf8proc_property_t *property = utf8proc_get_property(character);
    return property->boundclass == UTF8PROC_BOUNDCLASS_EXTENDED_PICTOGRAPHIC ||
           (property->category == UTF8PROC_CATEGORY_CN && character >= 0x1f000 &&
            character <= 0x1fffd);
}

/* Returns true for marks, variation selectors and skin tone modifiers. */
static bool extends(int32_t character)
{
    return !joiner_is(character) &&
           utf8proc_get_property(character)->boundclass == UTF8PROC_BOUNDCLASS_EXTEND;
}

static bool is_tag(int32_t character)
{
    return character >= TAG_FIRST && character <= TAG_CANCEL;
}

/* Returns 0 at the end of the text, and stays there. */
static int32_t take_character(const char **text)
{
    utf8proc_int32_t character = 0;
    const utf8proc_ssize_t bytes =
        utf8proc_iterate((const utf8proc_uint8_t *)*text, -1, &character);
    CHECK(bytes > 0);
    if (character != 0)
        *text += bytes;
    return character;
}

/* Returns the text after the tags of a region, or all of it if it does not start with any. */
static const char *skip_region(const char *text)
{
    const char *rest = text;
    for (size_t length = 0; length <= REGION_LENGTH_MAX; length++) {
        const int32_t character = take_character(&rest);
        const int32_t ascii = character - TAG_OFFSET;
        if (character == TAG_CANCEL && length >= REGION_LENGTH_MIN)
            return rest;
        if ((ascii < 'a' || ascii > 'z') && (ascii < '0' || ascii > '9'))
            break;
    }
    return text;
}

/* Of several joiners in a row, only the first that has a purpose is kept. */
static bool has_purpose(const struct joiner_context *context, int32_t joiner, const char *rest)
{
    if (joiner_is(context->last) || is_tag(joiner))
        return false;
    int32_t next = take_character(&rest);
    while (joiner_is(next))
        next = take_character(&rest);
    const enum shaping before = shaping_of(context->base), after = shaping_of(next);
    if (joiner == VOWEL_SEPARATOR)
        return before == SHAPING_MONGOLIAN && after == SHAPING_MONGOLIAN;
    if (before != SHAPING_NONE && after != SHAPING_NONE)
        return true;
    return joiner == JOINER && (before >= SHAPING_CURSIVE || after >= SHAPING_CURSIVE ||
                                utf8proc_get_property(context->last)->combining_class == VIRAMA ||
                                (is_pictograph(context->base) && is_pictograph(next)));
}

bool joiner_is(int32_t character)
{
    return character == NON_JOINER || character == JOINER || character == VOWEL_SEPARATOR ||
           is_tag(character);
}

bool joiners_prune(char *text)
{
    struct joiner_context context = {0};
    const char *rest = text;
    char *end = text;
    while (*rest != '\0') {
        const char *start = rest;
        const int32_t character = take_character(&rest);
        if (joiner_is(character) && !has_purpose(&context, character, rest))
            continue;
        if (character == BLACK_FLAG || (character == EMOJI_STYLE && context.last == BLACK_FLAG))
            rest = skip_region(rest);
        memmove(end, start, (size_t)(rest - start));
        end += rest - start;
        context.last = character;
        if (!extends(character))
            context.base = character;
    }
    *end = '\0';
    return end != rest;
}
