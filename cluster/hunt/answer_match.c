#include "cluster/hunt/answer_match.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/answer_number.h"
#include "cluster/hunt/answer_patterns.h"
#include "cluster/hunt/answer_words.h"
#include "cluster/values/answer_text.h"

/* Runs of digits that single punctuation characters join, such as 9:05 or 14.7.1789. */
struct digit_chain {
    size_t bytes;
    size_t runs;
    bool date;
};

/* The text begins with a digit. */
static struct digit_chain read_chain(const char *text)
{
    struct digit_chain chain = {.bytes = strspn(text, NORMAL_DIGITS), .runs = 1, .date = true};
    while (normal_is_in(text[chain.bytes], NORMAL_PUNCTUATION) &&
           normal_is_digit(text[chain.bytes + 1])) {
        const size_t digits = strspn(text + chain.bytes + 1, NORMAL_DIGITS);
        chain.runs++;
        if (!normal_is_in(text[chain.bytes], ".,/-") || (chain.runs == 2 && digits > 2))
            chain.date = false;
        chain.bytes += 1 + digits;
    }
    chain.date = chain.date && chain.runs == 3;
    return chain;
}

/* Returns true if the first bytes of the text have more than spaces and punctuation. */
static bool has_words(const char *text, size_t bytes)
{
    size_t at = 0;
    while (normal_is_in(text[at], " " NORMAL_PUNCTUATION))
        at++;
    return at < bytes;
}

/* Returns true if the punctuation of the text has a meaning, which words would lose. */
static bool needs_exact(const char *text)
{
    if (!has_words(text, strlen(text)))
        return true;
    for (size_t at = 0; text[at] != '\0';) {
        if (normal_is_digit(text[at])) {
            const struct digit_chain chain = read_chain(text + at);
            if (chain.runs > 1 && !answer_number_is_grouped(text + at, chain.bytes))
                return true;
            at += chain.bytes;
            continue;
        }
        const char character = text[at++];
        if ((text[at] == '#' && normal_is_letter(character)) ||
            (text[at] == '\0' && normal_is_in(character, "-*")) ||
            (normal_is_digit(text[at]) && normal_is_in(character, "-.") &&
             (at == 1 || normal_is_in(text[at - 2], " (="))))
            return true;
    }
    return false;
}

/* Writes a chain with uniform separators and without leading zeros. Returns the end of the copy,
 * which is never longer. */
static char *copy_chain(char *out, const char *text, struct digit_chain chain)
{
    bool in_padding = chain.runs > 1;
    for (size_t at = 0; at < chain.bytes; at++) {
        if (!normal_is_digit(text[at])) {
            const bool point = normal_is_in(text[at], ".,");
            *out++ = (char)(point || chain.date ? '.' : text[at]);
            in_padding = chain.date || !point; /* decimals keep their zeros */
        } else if (!in_padding || text[at] != '0' || !normal_is_digit(text[at + 1])) {
            *out++ = text[at];
            in_padding = false;
        }
    }
    return out;
}

static void make_exact_form(char ret_form[NORMAL_BYTES_MAX + 1], const char *text)
{
    char joined[NORMAL_BYTES_MAX + 1];
    normal_copy_without(joined, text, " ");
    for (const char *at = joined; *at != '\0';) {
        if (normal_is_digit(*at)) {
            const struct digit_chain chain = read_chain(at);
            ret_form = copy_chain(ret_form, at, chain);
            at += chain.bytes;
        } else {
            *ret_form++ = *at++;
        }
    }
    *ret_form = '\0';
}

static bool matches_exactly(const char *key, const char *typed, bool as_formulas)
{
    char of_key[NORMAL_BYTES_MAX + 1], of_typed[NORMAL_BYTES_MAX + 1];
    make_exact_form(of_key, key);
    make_exact_form(of_typed, typed);
    if (as_formulas) {
        answer_formula_shorten(of_key);
        answer_formula_shorten(of_typed);
    }
    return strcmp(of_key, of_typed) == 0;
}

static bool matches_as_text(const struct answer_rule *rule, const char *key, const char *typed)
{
    if (rule->edition >= MATCHER_SECOND && (answer_is_formula(key) || answer_is_formula(typed)))
        return matches_exactly(key, typed, true);
    if (needs_exact(key) || needs_exact(typed))
        return matches_exactly(key, typed, false);
    return answer_words_match(rule, key, typed);
}

/* The result fits, because a word is shorter than what folding can make of one byte. */
static void spell_ampersands(char ret_text[NORMAL_BYTES_MAX + 1], const char *text,
                             const char *word)
{
    size_t bytes = 0;
    for (; *text != '\0'; text++) {
        const size_t added = *text == '&' ? strlen(word) : 1;
        CHECK(bytes + added <= NORMAL_BYTES_MAX);
        memcpy(ret_text + bytes, *text == '&' ? word : text, added);
        bytes += added;
    }
    ret_text[bytes] = '\0';
}

static bool matches_spelt_out(const struct answer_rule *rule, const char *key, const char *typed)
{
    static const char *const words[AMPERSAND_WORDS] = {"and", "und", "et", "y"};
    if (strchr(key, '&') == NULL && strchr(typed, '&') == NULL)
        return false;
    for (size_t i = 0; i < AMPERSAND_WORDS; i++) {
        char of_key[NORMAL_BYTES_MAX + 1], of_typed[NORMAL_BYTES_MAX + 1];
        spell_ampersands(of_key, key, words[i]);
        spell_ampersands(of_typed, typed, words[i]);
        if (matches_as_text(rule, of_key, of_typed))
            return true;
    }
    return false;
}

/* Compares with a key that is not a number. */
static bool matches_other(const struct answer_rule *rule, const char *key, const char *typed)
{
    if (rule->match == MATCH_EXACT)
        return matches_exactly(key, typed, false);
    if (rule->edition == MATCHER_FIRST)
        return matches_as_text(rule, key, typed);
    if (answer_is_list(key))
        return answer_list_matches(key, typed);
    return matches_as_text(rule, key, typed) ||
           answer_time_matches(key, typed, rule->edition >= MATCHER_THIRD) ||
           matches_spelt_out(rule, key, typed);
}

/* Emoji at the end count if both texts have some, or if they are all that there is to compare. */
static void drop_decoration(struct normal_answer *a, struct normal_answer *b)
{
    if ((a->plain_bytes < a->bytes && b->plain_bytes < b->bytes) ||
        !has_words(a->text, a->plain_bytes) || !has_words(b->text, b->plain_bytes))
        return;
    a->text[a->bytes = a->plain_bytes] = '\0';
    b->text[b->bytes = b->plain_bytes] = '\0';
}

static bool may_be_number(enum matcher_edition edition, const struct normal_answer *normal)
{
    return edition < MATCHER_THIRD || !normal->millions;
}

static bool read_key(struct number_key *ret_key, enum matcher_edition edition,
                     const struct normal_answer *key)
{
    return may_be_number(edition, key) && answer_number_read_key(ret_key, edition, key->text);
}

enum answer_comparison answer_compare(const struct answer_rule *rule, const char *key,
                                      const struct normal_answer *typed)
{
    struct normal_answer of_key, of_typed;
    answer_normalise(&of_key, key);
    memcpy(&of_typed, typed, offsetof(struct normal_answer, text) + typed->bytes + 1);
    struct number_key number;
    const bool numeric = rule->match != MATCH_EXACT && read_key(&number, rule->edition, &of_key);
    drop_decoration(&of_key, &of_typed);
    if (numeric)
        return may_be_number(rule->edition, typed)
                   ? answer_number_compare(rule, &number, of_typed.text)
                   : COMPARED_NO_NUMBER;
    return matches_other(rule, of_key.text, of_typed.text) ? COMPARED_RIGHT : COMPARED_WRONG;
}

bool answer_matches(const struct answer_rule *rule, const char *key, const char *typed)
{
    struct normal_answer normal;
    answer_normalise(&normal, typed);
    return answer_compare(rule, key, &normal) == COMPARED_RIGHT;
}

bool answer_code_decides(const struct answer_rule *rule, const char *key)
{
    struct answer_text logged;
    answer_text_set(&logged, key, strlen(key));
    if (logged.cut)
        return true;
    struct normal_answer normal;
    struct number_key number;
    answer_normalise(&normal, key);
    if (rule->edition >= MATCHER_SECOND &&
        (answer_is_list(normal.text) || answer_is_formula(normal.text)))
        return false;
    return rule->match != MATCH_EXACT && !read_key(&number, rule->edition, &normal) &&
           !needs_exact(normal.text);
}

struct answer_key answer_read_key_in(enum matcher_edition edition, const char *key)
{
    struct normal_answer normal;
    struct number_key number;
    answer_normalise(&normal, key);
    if (!read_key(&number, edition, &normal))
        return (struct answer_key){0};
    return (struct answer_key){.number = true,
                               .millionths = number.millionths,
                               .has_unit = number.unit[0] != '\0',
                               .ambiguous = number.ambiguous};
}

struct answer_key answer_read_key(const char *key)
{
    return answer_read_key_in(MATCHER_FIRST, key);
}
