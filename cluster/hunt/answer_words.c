#include "cluster/hunt/answer_words.h"

#include <string.h>

#include "cluster/hunt/answer_normal.h"

#define SINGULAR_LENGTH_MIN 3
#define TYPO_LENGTH_MIN     6
#define IGNORED             " " NORMAL_PUNCTUATION
#define WORD_ENDS           " -,!?\")"

static const char *const articles[] = {"the ", "a ",    "an ",  "le ",  "la ",  "les ",
                                       "l'",   "un ",   "une ", "der ", "die ", "das ",
                                       "ein ", "eine ", "el ",  "los ", "las ", "una "};

/* "A" and "la" are also musical notes, so before these words they are not articles. */
static const char *const note_words[] = {"minor", "major",  "flat",      "sharp", "moll",
                                         "dur",   "mineur", "majeur",    "menor", "mayor",
                                         "bemol", "diese",  "sostenido", NULL};

struct word_forms {
    char whole[NORMAL_BYTES_MAX + 1]; /* without spaces and punctuation */
    const char *bare;                 /* the same, without a leading article */
    const char *words;                /* the text after that article */
};

static bool is_note(const char *article, const char *rest)
{
    return (strcmp(article, "a ") == 0 || strcmp(article, "la ") == 0) &&
           normal_begins_with_any(rest, note_words, true);
}

static void make_forms(struct word_forms *ret_forms, const char *text, bool knows_notes)
{
    normal_copy_without(ret_forms->whole, text, IGNORED);
    ret_forms->bare = ret_forms->whole;
    text = strchr(text, ret_forms->whole[0]); /* past what is ignored */
    ret_forms->words = text;
    for (size_t i = 0; i < sizeof articles / sizeof articles[0]; i++) {
        if (text[0] != articles[i][0])
            continue;
        const size_t letters = strlen(articles[i]) - 1;
        if (strncmp(text, articles[i], letters + 1) != 0 || ret_forms->whole[letters] == '\0' ||
            (knows_notes && is_note(articles[i], text + letters + 1)))
            continue;
        ret_forms->bare = ret_forms->whole + letters;
        ret_forms->words = text + letters + 1;
    }
}

/* Returns the length of the first character, or 0 at the end of the text. */
static size_t first_bytes(const char *text)
{
    return *text == '\0' ? 0 : fold_first_bytes(text);
}

static bool has_characters(const char *text, size_t count)
{
    for (; count > 0 && *text != '\0'; count--)
        text += first_bytes(text);
    return count == 0;
}

/* Folding splits a Hangul syllable, so its vowel and final consonant do not count as letters. */
static bool has_letters(const char *text, size_t count)
{
    for (; count > 0 && *text != '\0'; text += first_bytes(text)) {
        const uint32_t point = fold_first_point(text);
        count -= point < 0x1160 || point > 0x11ff;
    }
    return count == 0;
}

static bool is_plural_of(const char *plural, const char *singular)
{
    const size_t bytes = strlen(singular);
    if (strncmp(plural, singular, bytes) != 0 || !has_characters(singular, SINGULAR_LENGTH_MIN))
        return false;
    const char last = singular[bytes - 1];
    if (strcmp(plural + bytes, "s") == 0)
        return last != 's';
    return strcmp(plural + bytes, "es") == 0 &&
           (normal_is_in(last, "sxzo") || (last == 'h' && normal_is_in(singular[bytes - 2], "cs")));
}

static bool is_same_word(const char *a, const char *b, bool plurals)
{
    return a[0] == b[0] &&
           (strcmp(a, b) == 0 || (plurals && (is_plural_of(a, b) || is_plural_of(b, a))));
}

/* Allows one insertion, deletion, replacement or swap of neighbours, after the first character. */
static bool is_typo_of(const char *typed, const char *key)
{
    size_t same = 0;
    while (key[same] != '\0' && strncmp(key + same, typed + same, first_bytes(key + same)) == 0)
        same += first_bytes(key + same);
    if (same == 0 || !has_characters(key, TYPO_LENGTH_MIN))
        return false;
    const char *a = key + same, *b = typed + same;
    const size_t in_a = first_bytes(a), in_b = first_bytes(b);
    if (strcmp(a, b + in_b) == 0 || strcmp(a + in_a, b) == 0 || strcmp(a + in_a, b + in_b) == 0)
        return true;
    return strncmp(a + in_a, b, in_b) == 0 && strncmp(b + in_b, a, in_a) == 0 &&
           strcmp(a + in_a + in_b, b + in_a + in_b) == 0;
}

/* Returns true for equally many runs of digits that differ in length, as in 1, 23 and 12, 3. */
static bool splits_digits_differently(const char *a, const char *b)
{
    bool differ = false;
    for (;;) {
        a += strcspn(a, NORMAL_DIGITS);
        b += strcspn(b, NORMAL_DIGITS);
        const size_t in_a = strspn(a, NORMAL_DIGITS), in_b = strspn(b, NORMAL_DIGITS);
        if (in_a == 0 || in_b == 0)
            return differ && in_a == in_b;
        differ = differ || in_a != in_b;
        a += in_a;
        b += in_b;
    }
}

/* Moves to the next label, such as the C of Vitamin C or the VIII of Henry VIII. Returns its
 * length, or 0 at the end of the text. */
static size_t find_label(const char **text)
{
    for (;;) {
        *text += strspn(*text, IGNORED);
        const size_t bytes = strcspn(*text, WORD_ENDS);
        if (bytes == first_bytes(*text) || bytes == strspn(*text, "ivx"))
            return bytes;
        *text += bytes;
    }
}

static bool have_same_labels(const char *a, const char *b)
{
    for (size_t bytes; (bytes = find_label(&a)) == find_label(&b); a += bytes, b += bytes) {
        if (bytes == 0 || memcmp(a, b, bytes) != 0)
            return bytes == 0;
    }
    return false;
}

bool answer_words_match(const struct answer_rule *rule, const char *key, const char *typed)
{
    const bool second = rule->edition >= MATCHER_SECOND;
    const bool no_digits =
        strpbrk(key, NORMAL_DIGITS) == NULL && strpbrk(typed, NORMAL_DIGITS) == NULL;
    if (!no_digits && splits_digits_differently(key, typed))
        return false;
    struct word_forms of_key, of_typed;
    make_forms(&of_key, key, second);
    make_forms(&of_typed, typed, false);
    const char *const forms[] = {of_typed.whole, of_typed.bare};
    bool typo = false;
    for (size_t i = 0; i < 2; i++) {
        if (is_same_word(of_key.whole, forms[i], no_digits) ||
            is_same_word(of_key.bare, forms[i], no_digits))
            return true;
        /* An article must not make a short word long enough for a typo: the cat, the car. */
        typo =
            typo || (rule->match == MATCH_TYPOS && no_digits && is_typo_of(forms[i], of_key.bare));
    }
    return typo && (!second || (has_letters(of_key.bare, TYPO_LENGTH_MIN) &&
                                have_same_labels(of_key.words, of_typed.words)));
}
