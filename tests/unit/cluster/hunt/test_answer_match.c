/* tests/unit/cluster/hunt/test_answer_match.c -- The comparison of typed answers, and that it never
 * changes. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/answer_match.h"
#include "cluster/hunt/answer_normal.h"
#include "cluster/hunt/question.h"
#include "tests/lib/test.h"

#define VECTORS    "tests/unit/cluster/hunt/answers.tsv"
#define LINE_BYTES 1024

enum vector_column {
    MATCH,
    TOLERANCE,
    KEY,
    TYPED,
    VERDICT,
    SECOND_VERDICT,
    THIRD_VERDICT,
    COLUMNS
};

static const struct answer_rule automatic = {.match = MATCH_AUTO};
static const struct answer_rule second = {.match = MATCH_AUTO, .edition = MATCHER_SECOND};

/* Writes UTF-8, and returns its end. */
static char *put_character(char *out, uint32_t point)
{
    static const uint8_t leading[] = {0, 0xc0, 0xe0, 0xf0};
    const int following = (point >= 0x80) + (point >= 0x800) + (point >= 0x10000);
    *out++ = (char)(leading[following] | point >> 6 * following);
    for (int i = following - 1; i >= 0; i--)
        *out++ = (char)(0x80 | (point >> 6 * i & 0x3f));
    return out;
}

static const char *unescape(char *text)
{
    for (char *at = strstr(text, "\\u"); at != NULL; at = strstr(at, "\\u")) {
        const char digits[] = {at[2], at[3], at[4], at[5], '\0'}, *rest = at + 6;
        at = put_character(at, (uint32_t)strtoul(digits, NULL, 16));
        memmove(at, rest, strlen(rest) + 1);
    }
    return text;
}

static int64_t millionths_of(const char *decimal)
{
    char *point;
    int64_t value = strtoll(decimal, &point, 10);
    point += *point == '.';
    for (int i = 0; i < 6; i++)
        value = value * 10 + (*point != '\0' ? *point++ - '0' : 0);
    return value;
}

static const char *verdict_of(const struct answer_rule *rule, const char *key, const char *typed)
{
    const struct treasure treasure = {
        .match = rule->match, .answers = &(struct treasure_answer){.text = key}, .answer_count = 1};
    struct normal_answer normal;
    answer_normalise(&normal, typed);
    const enum answer_comparison compared = answer_compare(rule, key, &normal);
    if (compared == COMPARED_NO_NUMBER && question_is_numeric(rule->edition, &treasure))
        return "no_number";
    return compared == COMPARED_RIGHT ? "right" : "wrong";
}

static bool has_its_verdicts(char *line)
{
    const char *cells[COLUMNS];
    for (int i = 0; i < COLUMNS; i++) {
        assert_true(line != NULL || i == THIRD_VERDICT);
        cells[i] = line != NULL ? unescape(strsep(&line, "\t\n")) : "";
    }
    struct answer_rule rule = {.match = strcmp(cells[MATCH], "auto") == 0    ? MATCH_AUTO
                                        : strcmp(cells[MATCH], "typos") == 0 ? MATCH_TYPOS
                                                                             : MATCH_EXACT,
                               .tolerance = millionths_of(cells[TOLERANCE])};
    bool good = true;
    const char *expected = "";
    for (int column = VERDICT; column <= THIRD_VERDICT; column++) {
        rule.edition = (enum matcher_edition)(column - VERDICT);
        expected = cells[column][0] != '\0' ? cells[column] : expected;
        const char *actual = verdict_of(&rule, cells[KEY], cells[TYPED]);
        if (strcmp(expected, actual) == 0 && answer_matches(&rule, cells[KEY], cells[KEY]))
            continue;
        print_error("edition %d: `%s` is %s for `%s`; expected %s, and the key to match itself\n",
                    (int)rule.edition + 1, cells[TYPED], actual, cells[KEY], expected);
        good = false;
    }
    return good;
}

TEST(every_vector_has_its_verdict)
{
    char line[LINE_BYTES];
    const char *source = getenv("CAIRN_SOURCE");
    (void)snprintf(line, sizeof line, "%s/" VECTORS, source != NULL ? source : ".");
    FILE *file = fopen(line, "re");
    assert_non_null(file);
    unsigned checked = 0, failed = 0;
    while (fgets(line, sizeof line, file) != NULL) {
        if (line[0] == '#' || line[0] == '\n')
            continue;
        checked++;
        failed += !has_its_verdicts(line);
    }
    (void)fclose(file);
    assert_int_equal(failed, 0);
    assert_true(checked > 400);
}

/* Each character follows a digit, where the most rules apply. No later plane has a rule. */
TEST(the_normal_form_of_every_character_is_frozen)
{
    uint64_t digest = 0;
    for (uint32_t point = 1; point < 0x20000; point++) {
        char text[8] = "1";
        struct normal_answer normal;
        if (point >= 0xd800 && point <= 0xdfff)
            continue;
        *put_character(text + 1, point) = 'z';
        answer_normalise(&normal, text);
        for (size_t i = 0; i < normal.bytes; i++)
            digest = digest * 1000003 + (uint8_t)normal.text[i];
    }
    assert_int_equal(digest, UINT64_C(0x11531c48c1339c75));
}

TEST(the_longest_texts_fit)
{
    static const char *const parts[] = {"\ufdfa", "1½", "9", "1.", "a", "&"};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        char text[ANSWER_BYTES_MAX + 1] = "";
        const size_t bytes = strlen(parts[i]);
        for (size_t at = 0; at + bytes <= ANSWER_BYTES_MAX; at += bytes)
            memcpy(text + at, parts[i], bytes);
        assert_true(answer_matches(&automatic, text, text) && answer_matches(&second, text, text));
        assert_false(answer_matches(&automatic, "1", text) || answer_matches(&second, "1", text));
        assert_false(answer_matches(&second, text, "b&"));
    }
}

TEST(a_key_is_parsed_into_its_number_unit_and_ambiguity)
{
    static const struct {
        const char *text;
        struct answer_key key;
    } cases[] = {
        {"-2,5", {.number = true, .millionths = -2500000}},
        {"5 km", {.number = true, .millionths = 5000000, .has_unit = true}},
        {"1,000", {.number = true, .millionths = 1000000000, .ambiguous = true}},
        {"1.000", {.number = true, .millionths = 1000000, .ambiguous = true}},
        {"0,125", {.number = true, .millionths = 125000}},
        {"5 kilometres", {0}},
        {"007", {0}},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct answer_key key = answer_read_key(cases[i].text);
        assert_int_equal(key.number, cases[i].key.number);
        assert_int_equal(key.millionths, cases[i].key.millionths);
        assert_int_equal(key.has_unit, cases[i].key.has_unit);
        assert_int_equal(key.ambiguous, cases[i].key.ambiguous);
    }
}

TEST(a_code_decides_only_for_words_and_for_keys_that_the_log_would_cut)
{
    const struct answer_rule exact = {.match = MATCH_EXACT};
    char key[ANSWER_TEXT_BYTES_MAX + 2] = "";
    assert_true(answer_code_decides(&automatic, "fridge"));
    assert_false(answer_code_decides(&automatic, "50"));
    assert_false(answer_code_decides(&automatic, "C#"));
    assert_true(answer_code_decides(&automatic, "x/2") && answer_code_decides(&automatic, "3, 5"));
    assert_false(answer_code_decides(&second, "x/2") || answer_code_decides(&second, "3, 5"));
    memset(key, 'a', ANSWER_TEXT_BYTES_MAX);
    assert_false(answer_code_decides(&exact, key));
    key[ANSWER_TEXT_BYTES_MAX] = 'a';
    assert_true(answer_code_decides(&exact, key));
}
