/* Fuzz target for the comparison of answers. The input is a key, a line feed and a typed answer. */
#include <inttypes.h>
#include <stdio.h>

#include "cluster/base/utf8.h"
#include "cluster/hunt/answer_match.h"
#include "cluster/hunt/answer_normal.h"
#include "tests/fuzz/fuzz.h"

#define MILLION 1000000

static enum matcher_edition edition; /* each input is checked under each */

static bool matches(enum answer_match match, int64_t tolerance, const char *key, const char *typed)
{
    return answer_matches(&(struct answer_rule){match, tolerance, edition}, key, typed);
}

/* A key's value, written plainly, is right, and the tolerance is exact to a millionth. */
static void check_number(const char *key, int64_t millionths)
{
    char plain[40];
    const int64_t size = millionths < 0 ? -millionths : millionths;
    const int64_t nearer_zero = size > 0 ? size - 1 : 1;
    const char *sign = millionths < 0 ? "-" : "";
    CHECK(size <= TOLERANCE_MAX);
    (void)snprintf(plain, sizeof plain, "%s%" PRId64 ",%06" PRId64, sign, size / MILLION,
                   size % MILLION);
    CHECK(matches(MATCH_AUTO, 0, key, plain) && matches(MATCH_AUTO, TOLERANCE_MAX, key, "0"));
    (void)snprintf(plain, sizeof plain, "%s%" PRId64 ".%06" PRId64, sign, nearer_zero / MILLION,
                   nearer_zero % MILLION);
    CHECK(!matches(MATCH_AUTO, 0, key, plain) && matches(MATCH_AUTO, 1, key, plain));
}

static void check_key(const char *key)
{
    struct normal_answer normal;
    answer_normalise(&normal, key);
    CHECK(utf8_prefix(normal.text, normal.bytes) == strlen(normal.text));
    for (enum answer_match match = MATCH_AUTO; match <= MATCH_EXACT; match++) {
        CHECK(matches(match, 0, key, key));
        CHECK(normal.bytes > ANSWER_BYTES_MAX || matches(match, 0, key, normal.text));
    }
    const struct answer_key read = answer_read_key_in(edition, key);
    if (read.number)
        check_number(key, read.millionths);
}

static bool has_digit(const char *text)
{
    struct normal_answer normal;
    answer_normalise(&normal, text);
    return strpbrk(normal.text, NORMAL_DIGITS) != NULL;
}

static void check_pair(const char *key, const char *typed)
{
    const bool exact = matches(MATCH_EXACT, 0, key, typed);
    const bool automatic = matches(MATCH_AUTO, 0, key, typed);
    const bool typos = matches(MATCH_TYPOS, 0, key, typed);
    const bool tolerant = matches(MATCH_AUTO, TOLERANCE_MAX, key, typed);
    CHECK(exact == matches(MATCH_EXACT, 0, typed, key));
    CHECK(!automatic || (typos && tolerant));
    /* Spaces between digits count only outside `exact`, and typos only without digits. */
    CHECK(has_digit(key) ? typos == automatic : !exact || automatic);
    if (answer_read_key_in(edition, key).number)
        return;
    CHECK(tolerant == automatic);
    /* From the second edition on, times, lists and notes are read from the key only. */
    CHECK(edition >= MATCHER_SECOND || answer_read_key(typed).number ||
          automatic == matches(MATCH_AUTO, 0, typed, key));
}

/* An answer that costs nothing must not reveal anything about the key. */
static void check_free_answers(const char *key, const char *typed)
{
    struct normal_answer of_key, of_typed;
    answer_normalise(&of_key, key);
    answer_normalise(&of_typed, typed);
    CHECK(answer_has_form(typed, &of_typed));
    CHECK(answer_has_form(key, &of_typed) == (strcmp(of_key.text, of_typed.text) == 0));
    const struct answer_rule rule = {.match = MATCH_AUTO, .edition = edition};
    const bool no_number = answer_compare(&rule, "7", &of_typed) == COMPARED_NO_NUMBER;
    CHECK((answer_compare(&rule, key, &of_typed) == COMPARED_NO_NUMBER) ==
          (no_number && answer_read_key_in(edition, key).number));
}

static void cut_to_answer(char *text)
{
    text[utf8_prefix(text, strnlen(text, ANSWER_BYTES_MAX))] = '\0';
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *key = fuzz_text(data, size), *typed = key + strcspn(key, "\n");
    if (*typed != '\0')
        *typed++ = '\0';
    cut_to_answer(key);
    cut_to_answer(typed);
    for (edition = MATCHER_FIRST; edition <= MATCHER_THIRD; edition++) {
        check_key(key);
        check_pair(key, typed);
        check_free_answers(key, typed);
    }
    free(key);
    return 0;
}
