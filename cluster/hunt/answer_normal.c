#include "cluster/hunt/answer_normal.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

#define FULL_WIDTH_FIRST  0xff01u
#define FULL_WIDTH_LAST   0xff5eu
#define MASCULINE_ORDINAL 0xbau

struct replacement {
    uint32_t first, last;
    const char *text;
};

/* The table is tried before folding and, if it has no match, again on the folded characters. It is
 * sorted, for binary search, and has:
 *
 *   - control characters, spaces, dashes, quotation marks, points and commas of all scripts;
 *   - apostrophes, what is typed for them, the okina, and the Arabic thousands separator;
 *   - signs of mathematics and music;
 *   - Latin letters that have no decomposition: eth, thorn, and h and t with a stroke;
 *   - Cyrillic letters of their own, which folding takes for accented ones;
 *   - Arabic: teh marbuta is heh, alef maksura is yeh, and alef wasla is alef;
 *   - Indic scripts: the candrabindu is the anusvara, and the nukta is optional;
 *   - emoji: the keycap around a digit, and skin tones. */
static const struct replacement replacements[] = {
    {0x0001, 0x0020, " "},      {0x0060, 0x0060, "'"},      {0x007f, 0x00a0, " "},
    {0x00ab, 0x00ab, "\""},     {0x00b4, 0x00b4, "'"},      {0x00b7, 0x00b7, "."},
    {0x00bb, 0x00bb, "\""},     {0x00d7, 0x00d7, "x"},      {0x00f0, 0x00f0, "d"},
    {0x00fe, 0x00fe, "th"},     {0x0127, 0x0127, "h"},      {0x0167, 0x0167, "t"},
    {0x02b9, 0x02b9, "'"},      {0x02bb, 0x02bf, "'"},      {0x02da, 0x02da, "°"},
    {0x0407, 0x0407, "ї"},      {0x040e, 0x040e, "ў"},      {0x0419, 0x0419, "й"},
    {0x0439, 0x0439, "й"},      {0x0457, 0x0457, "ї"},      {0x045e, 0x045e, "ў"},
    {0x060c, 0x060c, ","},      {0x0629, 0x0629, "\u0647"}, {0x0649, 0x0649, "\u064a"},
    {0x066a, 0x066a, "%"},      {0x066b, 0x066b, "."},      {0x066c, 0x066c, "'"},
    {0x0671, 0x0671, "\u0627"}, {0x0901, 0x0901, "\u0902"}, {0x093c, 0x093c, ""},
    {0x09bc, 0x09bc, ""},       {0x0a3c, 0x0a3c, ""},       {0x0abc, 0x0abc, ""},
    {0x0b3c, 0x0b3c, ""},       {0x1680, 0x1680, " "},      {0x2000, 0x200a, " "},
    {0x2010, 0x2015, "-"},      {0x2018, 0x201b, "'"},      {0x201c, 0x201f, "\""},
    {0x2028, 0x2029, " "},      {0x202f, 0x202f, " "},      {0x2032, 0x2032, "'"},
    {0x2033, 0x2033, "\""},     {0x2044, 0x2044, "/"},      {0x205f, 0x205f, " "},
    {0x20e3, 0x20e3, ""},       {0x2212, 0x2212, "-"},      {0x2215, 0x2215, "/"},
    {0x2236, 0x2236, ":"},      {0x266d, 0x266d, "b"},      {0x266f, 0x266f, "#"},
    {0x3000, 0x3000, " "},      {0x3001, 0x3001, ","},      {0x3002, 0x3002, "."},
    {0x30fb, 0x30fb, "."},      {0x1f3fb, 0x1f3ff, ""},
};

/* The same Cyrillic letters, typed as a base and a combining mark. */
static const struct {
    const char *base;
    uint32_t mark;
    const char *letter;
} compositions[] = {{"и", 0x306, "й"}, {"і", 0x308, "ї"}, {"у", 0x306, "ў"}};

bool normal_is_in(char character, const char *set)
{
    return (signed char)character > 0 && strchr(set, character) != NULL;
}

bool normal_begins_with_any(const char *text, const char *const *entries, bool whole_word)
{
    for (; *entries != NULL; entries++) {
        if (text[0] != (*entries)[0])
            continue;
        const size_t bytes = strlen(*entries);
        if (strncmp(text, *entries, bytes) == 0 && !(whole_word && normal_is_letter(text[bytes])))
            return true;
    }
    return false;
}

void normal_copy_without(char *ret_text, const char *text, const char *dropped)
{
    bool drops[UINT8_MAX + 1] = {false};
    for (; *dropped != '\0'; dropped++)
        drops[(uint8_t)*dropped] = true;
    for (; *text != '\0'; text++) {
        if (!drops[(uint8_t)*text])
            *ret_text++ = *text;
    }
    *ret_text = '\0';
}

static bool is_between(uint32_t point, uint32_t first, uint32_t last)
{
    return point >= first && point <= last;
}

static bool is_fraction(uint32_t point)
{
    return is_between(point, 0xbc, 0xbe) || is_between(point, 0x2150, 0x215e);
}

static bool is_superscript(uint32_t point)
{
    return point == 0xb2 || point == 0xb3 || point == 0xb9 || point == 0x2070 ||
           is_between(point, 0x2074, 0x207b);
}

/* Chess pieces, suits and notes, from U+2654 to U+266F, are part of an answer such as A♠. */
static bool is_emoji(uint32_t point)
{
    return is_between(point, 0x2600, 0x2653) || is_between(point, 0x2670, 0x27bf) ||
           is_between(point, 0x2b00, 0x2bff) || is_between(point, 0x1f000, 0x1faff) ||
           is_between(point, 0xe0020, 0xe007f);
}

static bool ends_in(const struct normal_answer *normal, const char *set)
{
    return normal->bytes > 0 && normal_is_in(normal->text[normal->bytes - 1], set);
}

static void append(struct normal_answer *normal, const char *text, size_t bytes)
{
    if (text[0] == ' ' && (normal->bytes == 0 || ends_in(normal, " ")))
        return;
    CHECK(bytes < sizeof normal->text - normal->bytes);
    memcpy(normal->text + normal->bytes, text, bytes);
    normal->bytes += bytes;
}

static int compare_with_replacement(const void *point, const void *entry)
{
    const struct replacement *replacement = entry;
    return (*(const uint32_t *)point > replacement->last) -
           (*(const uint32_t *)point < replacement->first);
}

/* Returns false if the character is neither ASCII nor replaced. */
static inline bool append_replaced(struct normal_answer *normal, uint32_t point)
{
    if (is_between(point, FULL_WIDTH_FIRST, FULL_WIDTH_LAST))
        point = point - FULL_WIDTH_FIRST + '!';
    if (is_between(point, '!', '~') && point != '`') {
        CHECK(normal->bytes < NORMAL_BYTES_MAX);
        normal->text[normal->bytes++] =
            (char)(is_between(point, 'A', 'Z') ? point - 'A' + 'a' : point);
        return true;
    }
    const struct replacement *found =
        bsearch(&point, replacements, sizeof replacements / sizeof replacements[0],
                sizeof replacements[0], compare_with_replacement);
    if (found != NULL)
        append(normal, found->text, strlen(found->text));
    return found != NULL;
}

static void append_folded(struct normal_answer *normal, const char *text)
{
    const struct fold_character character = fold_first(text);
    for (size_t at = 0; at < character.folded_bytes;) {
        const char *part = character.folded + at;
        if (!append_replaced(normal, fold_first_point(part)))
            append(normal, part, fold_first_bytes(part));
        at += fold_first_bytes(part);
    }
}

static void compose(struct normal_answer *normal, uint32_t mark)
{
    const size_t bytes = sizeof "и" - 1;
    if (normal->bytes < bytes)
        return;
    char *last = normal->text + normal->bytes - bytes;
    for (size_t i = 0; i < sizeof compositions / sizeof compositions[0]; i++) {
        if (mark == compositions[i].mark && memcmp(last, compositions[i].base, bytes) == 0)
            memcpy(last, compositions[i].letter, bytes);
    }
}

/* Appends the first character of a text, which is not ASCII. */
static void append_character(struct normal_answer *normal, const char *text, uint32_t previous)
{
    const uint32_t point = fold_first_point(text);
    if (ends_in(normal, NORMAL_DIGITS)) {
        if (point == MASCULINE_ORDINAL) { /* Spanish keyboards have it for the degree sign */
            append(normal, "°", strlen("°"));
            return;
        }
        /* Folding alone would make 11/2 of 1½, and 102 of 10², so a separator goes first. */
        if (is_fraction(point))
            append(normal, " ", 1);
        else if (is_superscript(point) && !is_superscript(previous))
            append(normal, "^", 1);
    }
    compose(normal, point);
    if (!append_replaced(normal, point))
        append_folded(normal, text);
}

static size_t count_plain_bytes(const struct normal_answer *normal)
{
    bool decorated = false;
    size_t plain = normal->bytes;
    while (plain > 0) {
        size_t last = plain - 1;
        while (((uint8_t)normal->text[last] & 0xc0) == 0x80)
            last--;
        if (is_emoji(fold_first_point(normal->text + last)))
            decorated = true;
        else if (!normal_is_in(normal->text[last], " .!"))
            break;
        plain = last;
    }
    return decorated ? plain : normal->bytes;
}

/* Returns false as soon as the result is known to exceed `bytes_max`. */
static bool normalise(struct normal_answer *ret_normal, const char *text, size_t bytes_max)
{
    ret_normal->bytes = 0;
    for (uint32_t previous = 0; *text != '\0'; text += fold_first_bytes(text)) {
        const uint32_t point = fold_first_point(text);
        if (point < 0x80)
            (void)append_replaced(ret_normal, point);
        else
            append_character(ret_normal, text, previous);
        if (ret_normal->bytes > bytes_max && !ends_in(ret_normal, " ."))
            return false;
        previous = point;
    }
    while (ends_in(ret_normal, " ."))
        ret_normal->bytes--;
    ret_normal->text[ret_normal->bytes] = '\0';
    return true;
}

static bool has_millions(const char *text)
{
    for (const char *at = strchr(text, 'M'); at != NULL; at = strchr(at + 1, 'M')) {
        if (at > text && normal_is_digit(at[-1]) && (at[1] == '\0' || normal_is_in(at[1], " .!")))
            return true;
    }
    return false;
}

void answer_normalise(struct normal_answer *ret_normal, const char *text)
{
    (void)normalise(ret_normal, text, NORMAL_BYTES_MAX);
    ret_normal->plain_bytes = count_plain_bytes(ret_normal);
    ret_normal->millions = has_millions(text);
}

bool answer_has_form(const char *text, const struct normal_answer *form)
{
    struct normal_answer normal;
    return normalise(&normal, text, form->bytes) && strcmp(normal.text, form->text) == 0;
}
