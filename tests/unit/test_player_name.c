/* tests/unit/test_player_name.c -- Valid player names, and the errors for invalid ones. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <string.h>

#include "node/hunts/player_name.h"

static void assert_read(const char *text, const char *expected)
{
    struct player_name name;
    struct name_fault fault;
    assert_int_equal(player_name_read(&name, text, &fault), STATUS_OK);
    assert_string_equal(name.text, expected);
}

static void assert_refused(const char *text, const char *why)
{
    struct player_name name = {"as before"};
    struct name_fault fault;
    assert_int_equal(player_name_read(&name, text, &fault), STATUS_INVALID);
    assert_string_equal(fault.text, why);
    assert_string_equal(name.text, "as before");
}

static void people_are_called_as_they_like(void **state)
{
    (void)state;
    static const char *const names[] = {"Anna",
                                        "X",
                                        "Zo\xc3\xab",
                                        "O'Neil-Smith Jr.",
                                        "\xe5\xbf\x83",
                                        "=1+1",
                                        "\xf0\x9f\x90\xb8",
                                        "7",
                                        "\xd8\xb9\xd9\x84\xd9\x8a",
                                        "<b>Bea</b>",
                                        " Cleo "};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        assert_read(names[i], names[i]);
    assert_read("", "");
}

static void a_name_is_kept_in_one_spelling(void **state)
{
    (void)state;
    assert_read("Zoe\xcc\x88", "Zo\xc3\xab");
    /* Forty characters, each decomposed into two. */
    char spelled[40 * 3 + 1] = "", expected[40 * 2 + 1] = "";
    for (int i = 0; i < 40; i++) {
        memcpy(spelled + (size_t)i * 3, "e\xcc\x81", 4);
        memcpy(expected + (size_t)i * 2, "\xc3\xa9", 3);
    }
    assert_read(spelled, expected);
}

static void what_a_name_may_not_have_is_named(void **state)
{
    (void)state;
    assert_refused("An\nna", "has a control character, U+000A, at position 3");
    assert_refused("\x1b[2J", "has a control character, U+001B, at position 1");
    assert_refused("Anna\xe2\x80\xae",
                   "has an invisible formatting character, U+202E, at position 5");
    assert_refused("\xe2\x80\x8b"
                   "Anna",
                   "has an invisible formatting character, U+200B, at position 1");
    assert_refused("Anna\xe2\x80\xa8", "has a line break, U+2028, at position 5");
    assert_refused("\xcd\xb8", "has an unassigned or private-use character, U+0378, at position 1");
    assert_refused("\xee\x80\x80",
                   "has an unassigned or private-use character, U+E000, at position 1");
    assert_refused("   ", "has no visible characters");
    assert_refused("\xe3\x85\xa4", "has no visible characters"); /* a blank letter */
    assert_refused("\xff", "is not UTF-8");
}

#define JOINER     "\xe2\x80\x8d"
#define NON_JOINER "\xe2\x80\x8c"

/* A family; a woman astronaut with a skin tone; a heart on fire with its variation selector. Then
 * Persian, Sinhala (Sri) and Malayalam, as they are typed. */
static void joiners_that_affect_rendering_are_accepted(void **state)
{
    (void)state;
    static const char *const names[] = {
        "\xf0\x9f\x91\xa9" JOINER "\xf0\x9f\x91\xa7" JOINER "\xf0\x9f\x91\xa6",
        "Mia \xf0\x9f\x91\xa9\xf0\x9f\x8f\xbd" JOINER "\xf0\x9f\x9a\x80",
        "\xe2\x9d\xa4\xef\xb8\x8f" JOINER "\xf0\x9f\x94\xa5",
        "\xd9\x85\xdb\x8c" NON_JOINER "\xd8\xae\xd9\x88\xd8\xa7\xd9\x87\xd9\x85",
        "\xe0\xb7\x81\xe0\xb7\x8a" JOINER "\xe0\xb6\xbb\xe0\xb7\x93",
        "\xe0\xb4\xa8\xe0\xb5\x8d\xe2\x80\x8d",
    };
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        assert_read(names[i], names[i]);
}

/* Otherwise two players could have names that look alike. */
static void other_joiners_are_rejected(void **state)
{
    (void)state;
    assert_refused("An" JOINER "na",
                   "has an invisible formatting character, U+200D, at position 3");
    assert_refused("An" NON_JOINER "na",
                   "has an invisible formatting character, U+200C, at position 3");
    assert_refused("\xf0\x9f\x90\xb8" JOINER,
                   "has an invisible formatting character, U+200D, at position 2");
    assert_refused("\xf0\x9f\x90\xb8" JOINER "Anna",
                   "has an invisible formatting character, U+200D, at position 2");
    /* After a non-joining letter, at the end, and twice. */
    assert_refused("\xd8\xb1" NON_JOINER "\xd9\x85",
                   "has an invisible formatting character, U+200C, at position 2");
    assert_refused("\xd9\x85" NON_JOINER,
                   "has an invisible formatting character, U+200C, at position 2");
    assert_refused("\xd9\x85" NON_JOINER NON_JOINER "\xd9\x85",
                   "has an invisible formatting character, U+200C, at position 2");
}

static void a_name_has_at_most_forty_characters(void **state)
{
    (void)state;
    char text[4001];
    memset(text, 'a', sizeof text);
    text[40] = '\0';
    assert_read(text, text);
    text[40] = 'a';
    text[41] = '\0';
    assert_refused(text, "has 41 characters; the limit is 40");
    text[41] = 'a';
    text[4000] = '\0';
    assert_refused(text, "has more than 40 characters");
    /* The longest name: forty characters of four bytes. */
    for (size_t i = 0; i < 40; i++)
        memcpy(text + 4 * i, "\xf0\x9f\x90\xb8", 5);
    assert_read(text, text);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(people_are_called_as_they_like),
        cmocka_unit_test(a_name_is_kept_in_one_spelling),
        cmocka_unit_test(what_a_name_may_not_have_is_named),
        cmocka_unit_test(joiners_that_affect_rendering_are_accepted),
        cmocka_unit_test(other_joiners_are_rejected),
        cmocka_unit_test(a_name_has_at_most_forty_characters),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
