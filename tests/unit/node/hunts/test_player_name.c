/* tests/unit/node/hunts/test_player_name.c -- Valid player names, and the errors for invalid ones.
 */
#include <stdio.h>
#include <string.h>

#include "node/hunts/player_name.h"
#include "tests/lib/test.h"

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

TEST(names_in_any_script_or_with_symbols_are_kept_unchanged)
{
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

TEST(a_name_is_normalised_to_composed_characters)
{
    assert_read("Zoe\xcc\x88", "Zo\xc3\xab");
    /* Forty characters, each decomposed into two. */
    char spelled[40 * 3 + 1] = "", expected[40 * 2 + 1] = "";
    for (int i = 0; i < 40; i++) {
        memcpy(spelled + (size_t)i * 3, "e\xcc\x81", 4);
        memcpy(expected + (size_t)i * 2, "\xc3\xa9", 3);
    }
    assert_read(spelled, expected);
}

#define JOINER     "\u200d"
#define NON_JOINER "\u200c"
#define BLACK_FLAG "\U0001f3f4"
#define TAGS_GB    "\U000e0067\U000e0062"
#define TAGS_SCT   "\U000e0073\U000e0063\U000e0074"
#define TAG_CANCEL "\U000e007f"
#define SCOTLAND   BLACK_FLAG TAGS_GB TAGS_SCT TAG_CANCEL

/* As bytes, because compilers warn of them in a literal. */
#define LEFT_TO_RIGHT_EMBEDDING "\xe2\x80\xaa"
#define POP_FORMATTING          "\xe2\x80\xac"
#define LEFT_TO_RIGHT_OVERRIDE  "\xe2\x80\xad"
#define RIGHT_TO_LEFT_OVERRIDE  "\xe2\x80\xae"
#define FIRST_STRONG_ISOLATE    "\xe2\x81\xa8"
#define POP_ISOLATE             "\xe2\x81\xa9"

static void assert_kept(const char *text)
{
    assert_read(text, text);
}

TEST(a_forbidden_character_is_named)
{
    assert_refused("An\nna", "has a control character, U+000A, at position 3");
    assert_refused("\x1b[2J", "has a control character, U+001B, at position 1");
    assert_refused("Anna" RIGHT_TO_LEFT_OVERRIDE POP_FORMATTING,
                   "has a right-to-left override, U+202E, at position 5");
    assert_refused("Anna\u2028", "has a line break, U+2028, at position 5");
    assert_refused("\ue000", "has a private-use character, U+E000, at position 1");
    assert_refused("A\ufdd0", "has a noncharacter, U+FDD0, at position 2");
    assert_refused("A\U0001ffff", "has a noncharacter, U+1FFFF, at position 2");
    assert_refused("\xff", "is not UTF-8");
}

/* That includes text of which nothing remains, which would otherwise remove the player's name. */
TEST(a_name_that_shows_nothing_is_rejected)
{
    static const char *const names[] = {
        "   ",          "\u3000\u00a0", "\u2800", "\u2800 \u2800", "\u3164",     "\uffa0",
        "\u115f\u1160", "\u0301\u20dd", "\ufe0f", "\U000e0100",    "\u034f",     "\u17b4",
        "\u180e",       "\u200b",       JOINER,   "\ufffc",        "\U0001d159", "\U00013441",
        "\U00013442",   "\U00013430",   "\u2065", "\U000e0fff",    TAG_CANCEL,
    };
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        assert_refused(names[i], "has no visible characters");
}

TEST(characters_newer_than_the_library_are_accepted)
{
    assert_kept("Jo \U0001fae9");                  /* an emoji of Unicode 16 */
    assert_kept("\U00010d50\U00010d71");           /* Garay, Unicode 16 */
    assert_kept("\U0002ebf0\U000323b0");           /* CJK extensions I and J */
    assert_kept("\U0001fc00" JOINER "\U0001fffd"); /* reserved for emoji */
}

TEST(emoji_sequences_are_kept)
{
    assert_kept("👩" JOINER "👧" JOINER "👦");
    assert_kept("Mia 👩🏽" JOINER "🚀");
    assert_kept("❤\ufe0f" JOINER "🔥");
    assert_kept("👨🏻" JOINER "\U0001faef" JOINER "👨🏿"); /* wrestlers, Unicode 17 */
    assert_kept("#\ufe0f\u20e3");
    assert_kept("🇺🇦");
    assert_kept("Jo " SCOTLAND SCOTLAND);
    assert_kept(BLACK_FLAG "\ufe0f" TAGS_GB TAGS_SCT TAG_CANCEL);
    assert_kept(BLACK_FLAG JOINER "☠\ufe0f");
}

TEST(joiners_in_a_spelling_are_kept)
{
    assert_kept("\u0639\u0644\u06cc" NON_JOINER "\u0631\u0636\u0627"); /* Persian */
    assert_kept("\u0647" JOINER ".");                                  /* a Persian initial */
    assert_kept("\u0710\u0712" NON_JOINER "\u0712");                   /* Syriac */
    assert_kept("\u09b0" JOINER "\u09cd\u09af");                       /* Bengali */
    assert_kept("\u0915\u094d" NON_JOINER "\u0937");                   /* Devanagari */
    assert_kept("\u0dc1\u0dca" JOINER "\u0dbb\u0dd3");                 /* Sinhala */
    assert_kept("\u0daf" JOINER "\u0dca\u0db0");     /* Sinhala touching letters */
    assert_kept("\u0d28\u0d4d" JOINER);              /* a Malayalam chillu */
    assert_kept("\u1798" NON_JOINER "\u17c9\u17b8"); /* Khmer */
    assert_kept("\u1828\u1820\u1837\u180e\u1820");   /* Mongolian */
    assert_kept(JOINER "\u1820\u180b" JOINER);       /* its medial form */
}

TEST(invisible_characters_are_removed)
{
    assert_read("\u0e01\u200b\u0e02", "\u0e01\u0e02");
    assert_read("\u200f\u05d3\u05df\u200e", "\u05d3\u05df");
    assert_read(LEFT_TO_RIGHT_EMBEDDING "Jo" POP_FORMATTING, "Jo");
    assert_read(LEFT_TO_RIGHT_OVERRIDE "Jo" POP_FORMATTING, "Jo");
    assert_read(FIRST_STRONG_ISOLATE "Jo" POP_ISOLATE, "Jo");
    assert_read("\ufeffJ\u00ado\u2060\u061c\ufffc", "Jo");
    assert_read("Zoe\u200b\u0308", "Zoë");
}

TEST(stray_joiners_are_removed)
{
    assert_read("A" JOINER "n" NON_JOINER "n\u180ea", "Anna");
    assert_read("🐸" JOINER, "🐸");
    assert_read("🐸" JOINER "Anna", "🐸Anna");
    assert_read("\u0646\u0633" NON_JOINER, "\u0646\u0633");
    assert_read("\u0633" NON_JOINER " \u0645", "\u0633 \u0645");
    assert_read("\u0645" NON_JOINER NON_JOINER "\u0645", "\u0645" NON_JOINER "\u0645");
    assert_read("\u0915" JOINER, "\u0915");
    assert_read("Zoe" JOINER "\u0308", "Zoë");
}

/* Tags could otherwise hide text in a name. */
TEST(tags_are_kept_only_as_the_flag_of_a_region)
{
    assert_read("Jo" TAGS_GB TAGS_SCT TAG_CANCEL, "Jo");
    assert_read(BLACK_FLAG TAGS_GB TAGS_SCT, BLACK_FLAG);
    assert_read(BLACK_FLAG TAGS_GB TAG_CANCEL, BLACK_FLAG);
    assert_kept(BLACK_FLAG TAGS_GB TAGS_GB TAGS_SCT TAG_CANCEL);
    assert_read(BLACK_FLAG TAGS_GB TAGS_SCT TAGS_SCT TAG_CANCEL, BLACK_FLAG);
    assert_read(SCOTLAND TAGS_GB TAGS_SCT TAG_CANCEL, SCOTLAND);
}

TEST(a_name_has_at_most_forty_characters)
{
    char text[4001];
    memset(text, 'a', sizeof text);
    text[40] = '\0';
    assert_read(text, text);
    char padded[64];
    (void)snprintf(padded, sizeof padded, "\u200b%.40s" JOINER, text);
    assert_read(padded, text);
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
