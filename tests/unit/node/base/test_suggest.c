/* tests/unit/node/base/test_suggest.c -- Spelling suggestions. */
#include <stdio.h>
#include <string.h>

#include "node/base/suggest.h"
#include "tests/lib/test.h"

#define LONGEST "abcdefghijklmnopqrstuvwxyz012345"

/* `expected` is NULL if there must be no suggestion. */
static void assert_suggests(const char *unknown, const char *expected)
{
    static const char *const known[] = {"x",      "taps",  "tabs",          "point",
                                        "points", LONGEST, (LONGEST "6789")};
    struct suggestion nearest = {.unknown = unknown};
    char text[100] = "";
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++)
        suggestion_offer(&nearest, known[i], strlen(known[i]));
    if (expected != NULL)
        (void)snprintf(text, sizeof text, "; did you mean `%s`?", expected);
    assert_string_equal(nearest.text, text);
}

TEST(typos_get_the_nearest_word)
{
    assert_suggests("teams", "taps");
    assert_suggests("tpas", "taps");
    assert_suggests("TABS", "tabs");
    assert_suggests("poimts", "points");
    assert_suggests("pint", "point");
}

TEST(the_first_of_equally_near_words_wins)
{
    assert_suggests("tags", "taps");
}

TEST(distant_words_get_no_suggestion)
{
    assert_suggests("", NULL);
    assert_suggests("y", NULL);
    assert_suggests("type", NULL);
    assert_suggests("___defghijklmnopqrstuvwxyz012345", LONGEST);
    assert_suggests("____efghijklmnopqrstuvwxyz012345", NULL);
}

TEST(words_beyond_the_limit_are_not_compared)
{
    static char huge[100000];
    assert_int_equal(strlen(LONGEST), SUGGEST_LENGTH_MAX);
    assert_suggests(LONGEST "6", NULL);
    memset(huge, 'x', sizeof huge - 1);
    assert_suggests(huge, NULL);
}

TEST(the_input_need_not_be_utf8)
{
    assert_suggests("ta\xffs", "taps");
    assert_suggests("\xff\xfe\xc3\x80", NULL);
}
