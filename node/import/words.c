#include "node/import/words.h"

#include <string.h>

#include <utf8proc.h>

enum character_class {
    CLASS_GAP,
    CLASS_SILENT, /* neither part of a word nor a gap */
    CLASS_DIGIT,
    CLASS_UPPER,
    CLASS_LOWER,
};

static enum character_class classify(utf8proc_int32_t character)
{
    const utf8proc_category_t category = utf8proc_category(character);
    if (character == '\'' || character == 0x2019 || (character >= 0x300 && character < 0x370))
        return CLASS_SILENT;
    if (category == UTF8PROC_CATEGORY_ND)
        return CLASS_DIGIT;
    if (category == UTF8PROC_CATEGORY_LU)
        return CLASS_UPPER;
    return category >= UTF8PROC_CATEGORY_LL && category <= UTF8PROC_CATEGORY_MC ? CLASS_LOWER
                                                                                : CLASS_GAP;
}

/* Returns the next character and advances past it. An invalid byte counts as a space. */
static utf8proc_int32_t next_character(const char **text)
{
    utf8proc_int32_t character;
    const utf8proc_ssize_t bytes =
        utf8proc_iterate((const utf8proc_uint8_t *)*text, -1, &character);
    *text += bytes > 0 ? bytes : 1;
    return bytes > 0 ? character : ' ';
}

/* In other scripts a mark is part of the letter, so only case is folded there. */
static bool append(char word[WORD_BYTES], utf8proc_int32_t character)
{
    utf8proc_int32_t parts[4] = {utf8proc_tolower(character)};
    utf8proc_ssize_t count = 1;
    int last = 0;
    if ((character >= 0x80 && character < 0x400) || (character >= 0x1e00 && character < 0x2000) ||
        (character >= 0xff00 && character < 0xff60))
        count = utf8proc_decompose_char(
            character, parts, 4,
            UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD | UTF8PROC_STRIPMARK, &last);
    size_t used = strlen(word);
    for (utf8proc_ssize_t i = 0; i < count && i < 4; i++) {
        if (used + 4 >= WORD_BYTES)
            return false;
        used += (size_t)utf8proc_encode_char(parts[i], (utf8proc_uint8_t *)word + used);
        word[used] = '\0';
    }
    return true;
}

static bool begins_word(enum character_class before, enum character_class current, const char *rest,
                        bool camel_case)
{
    if (before == CLASS_GAP || (before == CLASS_DIGIT) != (current == CLASS_DIGIT))
        return true;
    return camel_case && current == CLASS_UPPER &&
           (before == CLASS_LOWER || (*rest >= 'a' && *rest <= 'z'));
}

bool words_split(struct words *ret_words, const char *text, bool camel_case)
{
    enum character_class before = CLASS_GAP;
    ret_words->count = 0;
    while (*text != '\0') {
        const utf8proc_int32_t character = next_character(&text);
        const enum character_class current = classify(character);
        if (current == CLASS_SILENT)
            continue;
        if (current != CLASS_GAP && begins_word(before, current, text, camel_case)) {
            if (ret_words->count == WORDS_MAX)
                return false;
            ret_words->list[ret_words->count++][0] = '\0';
        }
        if (current != CLASS_GAP && !append(ret_words->list[ret_words->count - 1], character))
            return false;
        before = current;
    }
    return true;
}

bool words_lists(const char *list, const char *word)
{
    const size_t length = strlen(word);
    for (const char *at = list + 1; *at != '\0'; at += strcspn(at, " ") + 1) {
        if (strcspn(at, " ") == length && memcmp(at, word, length) == 0)
            return true;
    }
    return false;
}

bool words_have_symbol(const char *text)
{
    while (*text != '\0') {
        const utf8proc_category_t category = utf8proc_category(next_character(&text));
        if (category == UTF8PROC_CATEGORY_NO ||
            (category >= UTF8PROC_CATEGORY_SM && category <= UTF8PROC_CATEGORY_SO))
            return true;
    }
    return false;
}

/* Format characters above U+FFFF are parts of flags. */
static bool is_visible(utf8proc_int32_t character)
{
    const utf8proc_category_t category = utf8proc_category(character);
    return character > 0xffff || category < UTF8PROC_CATEGORY_ZS || category > UTF8PROC_CATEGORY_CF;
}

const char *words_visible(const char *text, size_t *ret_length)
{
    const char *first = text, *end = text;
    while (*text != '\0') {
        if (is_visible(next_character(&text)))
            end = text;
        else if (first == end)
            first = end = text;
    }
    *ret_length = (size_t)(end - first);
    return first;
}
