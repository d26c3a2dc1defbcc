/* Hunt files as people, editors, spreadsheets and programs really write them. Unambiguous forms are
 * accepted with the right values; all others are rejected with a cause and a line. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/hunts/hunt_file.h"
#include "tests/lib/test.h"

/* A hunt with one treasure and one value per line, so that tests can replace a line by its
 * number. */
static const char *const yaml[] = {
    "hunt: walk",
    "title: Été à Nice",
    "plane: geo",
    "opens_at: 2026-06-01T08:00:00Z",
    "treasures:",
    "  - id: port",
    "    at: { lat: 43.6942, lon: 7.2712 }",
    "    radius: 80",
    "    shown: true",
    "    points: 10",
};
#define LINES (sizeof yaml / sizeof yaml[0])

/* Builds the file with line `number` (from 1) replaced. `end` is the line ending. */
static size_t make(char text[2048], unsigned number, const char *line, const char *end)
{
    size_t used = 0;
    for (unsigned i = 0; i < LINES; i++)
        used += (size_t)snprintf(text + used, 2048 - used, "%s%s", i + 1 == number ? line : yaml[i],
                                 end);
    assert_true(used < 2048);
    return used;
}

static void assert_walk(const struct definition *definition)
{
    assert_string_equal(definition->hunt.text, "walk");
    assert_string_equal(definition->title, "Été à Nice");
    assert_true(definition->has_opens_at);
    assert_int_equal(definition->opens_at_ms, INT64_C(1780300800000));
    assert_int_equal(definition->treasure_count, 1);
    const struct treasure *port = &definition->treasures[0];
    assert_string_equal(port->id.text, "port");
    assert_int_equal(port->y, 436942000);
    assert_int_equal(port->x, 72712000);
    assert_int_equal(port->radius, 80);
    assert_int_equal(port->points, 10);
    assert_true(port->shown);
}

/* Uses a buffer of exactly that size, so that a sanitizer detects an overread. */
static enum status read_bytes(const char *text, size_t size, enum hunt_file_format format,
                              struct definition **ret_definition, struct hunt_faults *faults)
{
    char *copy = malloc(size > 0 ? size : 1);
    assert_non_null(copy);
    memcpy(copy, text, size);
    const struct hunt_file file = {.text = copy, .size = size, .format = format};
    const enum status status = hunt_file_read(ret_definition, &file, faults);
    free(copy);
    return status;
}

static void assert_accepted(const char *text, size_t size, enum hunt_file_format format)
{
    struct hunt_faults faults = {0};
    struct definition *definition = NULL;
    const enum status status = read_bytes(text, size, format, &definition, &faults);
    if (status != STATUS_OK)
        fail_msg("%s\n%u %s: %s", text, (unsigned)faults.list[0].line, faults.list[0].field,
                 faults.list[0].detail);
    assert_walk(definition);
    definition_free(definition);
}

static void assert_line_accepted(unsigned number, const char *line)
{
    char text[2048];
    const size_t size = make(text, number, line, "\n");
    assert_accepted(text, size, HUNT_FILE_YAML);
}

/* Expects exactly one error, as "LINE FIELD: detail". */
static void assert_rejected(const char *text, size_t size, enum hunt_file_format format,
                            const char *expected)
{
    char reported[300] = "taken";
    struct hunt_faults faults = {0};
    struct definition *definition = NULL;
    if (read_bytes(text, size, format, &definition, &faults) == STATUS_INVALID)
        (void)snprintf(reported, sizeof reported, "%u %s: %s", (unsigned)faults.list[0].line,
                       faults.list[0].field, faults.list[0].detail);
    assert_string_equal(reported, expected);
    assert_int_equal(faults.count, 1);
    hunt_faults_fini(&faults);
}

static void assert_line_rejected(unsigned number, const char *line, const char *expected)
{
    char text[2048];
    const size_t size = make(text, number, line, "\n");
    assert_rejected(text, size, HUNT_FILE_YAML, expected);
}

TEST(numbers_and_flags_may_be_in_quotes)
{
    assert_line_accepted(7, "    at: { lat: \"43.6942\", lon: '7.2712' }");
    assert_line_accepted(7, "    at: { lat: +43.6942, lon: 7.27120 }");
    assert_line_accepted(8, "    radius: \"80\"");
    assert_line_accepted(8, "    radius: 80.0");
    assert_line_accepted(9, "    shown: TRUE");
    assert_line_accepted(9, "    shown: 'True'");
    assert_line_accepted(9, "    shown: yes");
    assert_line_rejected(
        8, "    radius: 1.000",
        "8 treasures[0].radius: must be a whole number from 1 to 1000000, got '1.000'");
}

TEST(an_unknown_key_suggests_the_nearest)
{
    assert_line_rejected(9, "    teams: 2",
                         "9 treasures[0].teams: unknown key `teams`; did you mean `taps`?");
    assert_line_rejected(9, "    colour: red", "9 treasures[0].colour: unknown key `colour`");
    assert_line_rejected(2, "titel: Nice", "2 titel: unknown key `titel`; did you mean `title`?");
}

TEST(a_decimal_comma_is_rejected_with_advice)
{
    assert_line_rejected(7, "    at: { lat: 43,6942, lon: 7.2712 }",
                         "7 treasures[0].at.lat: needs a decimal point, not a comma: 43.6942");
    assert_line_rejected(
        7, "    at: { lat: \"43,6942\", lon: 7.2712 }",
        "7 treasures[0].at.lat: needs a decimal point, not a comma, got '43,6942'");
    assert_line_rejected(
        7, "    at:\n      lat: 43.6942\n      lon: -7,2712",
        "9 treasures[0].at.lon: needs a decimal point, not a comma, got '-7,2712'");
    static const char json[] = "{\"hunt\": \"walk\",\n\"at\": {\"lat\": 43,6942}}";
    assert_rejected(json, sizeof json - 1, HUNT_FILE_JSON,
                    "2 : a key in quotes is expected; numbers have a decimal point, not a comma");
}

/* Returns all errors of a hunt whose first treasure, on line 4, has these keys inside { }. */
static const char *flow_errors(const char *keys)
{
    static char reported[1024];
    char text[512];
    const int size = snprintf(text, sizeof text,
                              "hunt: h\nplane: geo\ntreasures:\n  - { %s }\n"
                              "  - { id: z, code: ZZ, points: 1 }\n",
                              keys);
    struct hunt_faults faults = {0};
    struct definition *definition = NULL;
    (void)read_bytes(text, (size_t)size, HUNT_FILE_YAML, &definition, &faults);
    reported[0] = '\0';
    for (size_t i = 0, used = 0; i < faults.listed; i++) {
        const struct hunt_fault *fault = &faults.list[i];
        assert_true(strlen(fault->detail) < sizeof fault->detail - 1); /* not truncated */
        used += (size_t)snprintf(reported + used, sizeof reported - used, "%u %s: %s\n",
                                 (unsigned)fault->line, fault->field, fault->detail);
    }
    hunt_faults_fini(&faults);
    definition_free(definition);
    return reported;
}

#define CARD "id: a, code: AA, points: 1, "

TEST(a_comma_in_an_unquoted_text_is_one_error_whatever_follows)
{
#define CUT(rest)                                                                                  \
    "4 treasures[0].hint: ends at the comma before `" rest "`: put the text in quotes\n"
    assert_string_equal(flow_errors(CARD "hint: Par le tunnel, puis à gauche"),
                        CUT("puis à gauche"));
    assert_string_equal(flow_errors(CARD "hint: Left, right, left, up"), CUT("right"));
    assert_string_equal(flow_errors(CARD "hint: Main Street, 20"), CUT("20"));
    assert_string_equal(flow_errors(CARD "hint: 3,5"), CUT("5"));
    assert_string_equal(flow_errors(CARD "hint: Hidden, shown"), CUT("shown"));
    assert_string_equal(flow_errors(CARD "hint: Hint, hint"), CUT("hint"));
    assert_string_equal(flow_errors(CARD "hint: Left,\n      then right"), CUT("then right"));
    assert_string_equal(flow_errors("hint: Luck, points, code, " CARD), CUT("points"));
#undef CUT
    /* `message` is a key whose value is ignored. */
    static const char title[] = "{ hunt: h, plane: geo, title: Bottle, message,\n"
                                "  treasures: [{ " CARD "}] }";
    assert_rejected(title, sizeof title - 1, HUNT_FILE_YAML,
                    "1 title: ends at the comma before `message`: put the text in quotes");
}

TEST(any_punctuation_that_breaks_an_unquoted_text_gets_advice_to_quote)
{
    static const char *const hints[] = {
        "Note: look up",
        "Look:",
        "Left, then: right",
        "Guess, points: many",
        "Room #5",
        "#5 is yours",
        "An [old] oak",
        "[x] marks it",
        "[x]",
        "Use {x} now",
        "Smile :} now",
        "So,, what",
        "\"Hi\" they said",
        "Say, \"hi\" twice",
        "Pick, [a]",
        "*Look* up",
        "Look, *up*",
        "& then",
        "Up, & away",
        "!Important",
        "- up",
        "Up, - down",
        "Où,\xc2\xa0là\xc2\xa0?",
        "@home",
        "> there",
    };
    for (size_t i = 0; i < 2 * (sizeof hints / sizeof hints[0]); i++) {
        char keys[128];
        (void)snprintf(keys, sizeof keys, i % 2 == 0 ? CARD "hint: %s" : "hint: %s, " CARD,
                       hints[i / 2]);
        const char *reported = flow_errors(keys);
        if (reported[0] != '4' ||
            (strstr(reported, "in quotes") == NULL && strstr(reported, "needs quotes") == NULL))
            fail_msg("%s\n%s", keys, reported);
    }
    assert_non_null(strstr(flow_errors("id: a, points: 1, code: AB,CD"), "in quotes"));
}

TEST(quoted_texts_and_missing_values_get_no_advice_on_commas)
{
    assert_string_equal(flow_errors(CARD "hint: \"Left, then: #5 [up]\""), "");
    assert_string_equal(flow_errors(CARD "hint: At 12:30 (why?), supply: 2"), "");
    assert_string_equal(flow_errors(CARD "hint"), "");
    assert_string_equal(flow_errors(CARD "hint: \"Left\", colour"),
                        "4 treasures[0].colour: unknown key `colour`\n");
    assert_string_equal(flow_errors(CARD "hint: Left, supply: "),
                        "4 treasures[0].supply: must be a whole number from 1 to 1000000\n");
}

TEST(a_comma_in_a_number_suggests_a_point_only_for_degrees)
{
#define PLACE "id: a, points: 1, radius: 5, at: "
#define POINT(key, value)                                                                          \
    "4 treasures[0].at." key ": needs a decimal point, not a comma: " value "\n"
    assert_string_equal(flow_errors(PLACE "{ lat: 52,5, lon: -13,4 }"),
                        POINT("lat", "52.5") POINT("lon", "-13.4"));
    assert_non_null(strstr(flow_errors(PLACE "{ lat: 52,5 lon: 13,4 }"), POINT("lat", "52.5")));
    assert_null(strstr(flow_errors(PLACE "{ lat: 52.5, 13.4 }"), "decimal point"));
    assert_string_equal(flow_errors("id: a, code: AA, points: 1,000,000"),
                        "4 treasures[0].points: must not contain a comma, got '1,000'\n");
#undef POINT
#undef PLACE
}

TEST(times_are_accepted_in_common_spellings_but_need_a_zone)
{
    static const char *const good[] = {"2026-06-01 08:00:00Z",     "2026-06-01 08:00 UTC",
                                       "2026-06-01T08:00:00+0000", "2026-06-01 10:00:00 +0200",
                                       "'2026-06-01T10:00+02'",    " 2026-06-01T08:00:00.000Z "};
    char line[128];
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        (void)snprintf(line, sizeof line, "opens_at: %s", good[i]);
        assert_line_accepted(4, line);
    }
    assert_line_rejected(
        4, "opens_at: 2026-06-01 08:00:00",
        "4 opens_at: needs a time zone: Z for UTC, or an offset such as +02:00, got "
        "'2026-06-01 08:00:00'");
}

TEST(invisible_characters_are_trimmed_around_values_and_reported_elsewhere)
{
#define NBSP "\xc2\xa0"
#define ZWSP "\xe2\x80\x8b"
    assert_line_accepted(8, "    radius: " NBSP "80" NBSP);
    assert_line_accepted(8, "    radius: \"80\xe2\x80\xaf\"");
    assert_line_accepted(8, "    " ZWSP "radius: 80");
    assert_line_accepted(8, "    radius" NBSP ": 80");
    assert_line_accepted(6, "  - id: \xef\xbb\xbfport");
    assert_line_rejected(8, "    radius:" NBSP "80",
                         "8 : found a no-break space instead of a space: retype it");
    assert_line_rejected(6, "  - id:" NBSP "port",
                         "6 : found a no-break space instead of a space: retype it");
    assert_line_rejected(8, NBSP NBSP NBSP NBSP "radius: 80",
                         "8 : found a no-break space instead of a space: retype it");
    assert_line_rejected(6, "  - id: po" ZWSP "rt",
                         "6 treasures[0].id: contains a zero-width space: retype it");
    static const char json[] = "{\"hunt\":\n" NBSP "\"walk\"}";
    assert_rejected(json, sizeof json - 1, HUNT_FILE_JSON, "2 : found a no-break space: delete it");
}

TEST(a_title_keeps_its_spaces)
{
    char text[2048];
    struct hunt_faults faults = {0};
    struct definition *definition = NULL;
    const size_t size = make(text, 2, "title: \" Où" NBSP "? \"", "\n");
    assert_int_equal(read_bytes(text, size, HUNT_FILE_YAML, &definition, &faults), STATUS_OK);
    assert_string_equal(definition->title, " Où" NBSP "? ");
    definition_free(definition);
#undef NBSP
#undef ZWSP
}

/* Converts to UTF-16. No character may take more than three bytes of UTF-8. */
static size_t widen(char out[4096], const char *text, bool big)
{
    size_t used = 0;
    for (const unsigned char *at = (const unsigned char *)text; *at != 0;) {
        unsigned unit = *at++;
        if (unit >= 0xe0) {
            unit = (unit & 0xfu) << 12 | (at[0] & 0x3fu) << 6 | (at[1] & 0x3fu);
            at += 2;
        } else if (unit >= 0xc0) {
            unit = (unit & 0x1fu) << 6 | (*at++ & 0x3fu);
        }
        out[used + (big ? 0 : 1)] = (char)(unit >> 8);
        out[used + (big ? 1 : 0)] = (char)(unit & 0xff);
        used += 2;
        assert_true(used < 4096);
    }
    return used;
}

TEST(utf8_and_utf16_with_a_byte_order_mark_are_read)
{
    char text[2048], wide[4096];
    text[0] = '\0';
    /* U+FEFF first: the byte order mark. */
    (void)make(text, 1, "\xef\xbb\xbfhunt: walk", "\r\n");
    assert_accepted(text, strlen(text), HUNT_FILE_YAML);
    assert_accepted(wide, widen(wide, text, false), HUNT_FILE_YAML);
    assert_accepted(wide, widen(wide, text, true), HUNT_FILE_YAML);
    /* A surrogate pair is one character. */
    static const char flame[] = "\xff\xfe{\0\"\0\x3d\xd8\x25\xdd\"\0:\0"
                                "1\0}\0";
    struct hunt_faults faults = {0};
    struct definition *definition = NULL;
    assert_int_equal(read_bytes(flame, sizeof flame - 1, HUNT_FILE_JSON, &definition, &faults),
                     STATUS_INVALID);
    assert_string_equal(faults.list[0].field, "🔥");
    hunt_faults_fini(&faults);
}

TEST(an_encoding_without_a_byte_order_mark_is_not_guessed)
{
    char text[2048], wide[4096];
    size_t size = make(text, 2, "title: \xc9t\xe9", "\r\n");
    assert_rejected(text, size, HUNT_FILE_YAML,
                    "2 : byte C9 is not valid UTF-8 (the file may be Windows-1252): save the "
                    "file as UTF-8");
    (void)make(text, 0, NULL, "\n");
    assert_rejected(wide, widen(wide, text, false), HUNT_FILE_YAML,
                    "1 : the file is UTF-16 without a byte order mark: save it as UTF-8");
    static const char half[] = "\xff\xfe#\0\n\0#\0\x3d\xd8#\0";
    assert_rejected(half, sizeof half - 1, HUNT_FILE_YAML, "2 : the file's UTF-16 is damaged here");
    assert_rejected(half, sizeof half - 2, HUNT_FILE_YAML, "2 : the file's UTF-16 is damaged here");
}

TEST(lf_crlf_and_cr_line_endings_are_accepted)
{
    static const char *const ends[] = {"\n", "\r\n", "\r", "  \n", "\t\r\n", "\n\n"};
    char text[2048];
    for (size_t i = 0; i < sizeof ends / sizeof ends[0]; i++) {
        const size_t size = make(text, 0, NULL, ends[i]);
        assert_accepted(text, size, HUNT_FILE_YAML);
    }
}

TEST(the_response_to_get_is_a_valid_hunt_file)
{
    static const char json[] =
        "{\"hunt\":\"walk\",\"title\":\"Été à Nice\",\"plane\":\"geo\",\"opens_at\":"
        "\"2026-06-01T08:00:00Z\",\"closes_at\":null,\"treasures\":[{\"id\":\"port\",\"at\":{"
        "\"lat\":43.6942,\"lon\":7.2712},\"radius\":80,\"points\":10,\"shown\":true,\"supply\":"
        "null,\"requires\":[]}],\"version\":3,\"active_from_epoch\":\"178030080\"}";
    assert_accepted(json, sizeof json - 1, HUNT_FILE_JSON);
    assert_accepted(json, sizeof json - 1, HUNT_FILE_YAML);
}

TEST(a_required_key_may_not_be_null)
{
    assert_line_rejected(8, "    radius: null", "8 treasures[0].radius: is missing");
    assert_line_rejected(
        8, "    radius:", "8 treasures[0].radius: must be a whole number from 1 to 1000000");
    assert_line_rejected(10, "    points: 1\n    supply:",
                         "11 treasures[0].supply: must be a whole number from 1 to 1000000");
}

TEST(common_copy_and_paste_mistakes_are_explained)
{
    assert_line_rejected(1, "```yaml\nhunt: walk", "1 : ``` is a Markdown code fence: delete it");
    assert_line_rejected(8, "\tradius: 80",
                         "8 : the line begins with a tab: YAML is indented with spaces");
    assert_line_rejected(
        2, "title: Nice: the port",
        "2 : unexpected colon: a text with a colon and a space in it needs quotes, and "
        "the keys of one mapping begin in the same column");
    assert_line_rejected(8, "    radius 80", "8 : a key needs a colon and a space after it");
    static const char json[] = "{\"hunt\": “walk”}";
    assert_rejected(json, sizeof json - 1, HUNT_FILE_JSON, "1 : quotes must be straight, as \"");
}

/* --- Notes ------------------------------------------------------------------------------------ */

/* Compares all warnings of a valid file, each as "LINE FIELD: detail\n". */
static void assert_notes(const char *text, const char *expected)
{
    char reported[1024] = "";
    const struct hunt_file file = {.text = text, .size = strlen(text)};
    struct hunt_faults faults = {0}, notes = {0};
    struct definition *definition = NULL;
    assert_int_equal(hunt_file_read(&definition, &file, &faults), STATUS_OK);
    hunt_file_note(&file, definition, &notes);
    size_t used = 0;
    for (uint32_t i = 0; i < notes.listed; i++)
        used += (size_t)snprintf(reported + used, sizeof reported - used, "%u %s: %s\n",
                                 (unsigned)notes.list[i].line, notes.list[i].field,
                                 notes.list[i].detail);
    assert_string_equal(reported, expected);
    hunt_faults_fini(&notes);
    definition_free(definition);
}

/* Messages go into JSON, where half a character would be invalid. */
TEST(a_fault_quotes_whole_characters)
{
    static const char text[] = "{\"\\ü\": 1}";
    assert_rejected(text, strlen(text), HUNT_FILE_JSON,
                    "1 : invalid escape: a backslash in a string must be doubled, near '\"\\");
}

TEST(a_text_that_ends_at_a_comment_is_noted)
{
#define ENDS "ends at the #, which starts a comment: quote the text if the # is part of it\n"
    assert_notes("hunt: h # one\nplane: flat # two\r\ntitle: Été #1\ntreasures:\n"
                 "- {id: a, at: {x: 0, y: 0}, radius: 1, points: 1, hint: b#c}\n"
                 "- id: b\n  at: {x: 0, y: 0}\n  radius: 1\n  points: 1\n  hint: d\t#e\n",
                 "3 title: " ENDS "10 treasures[1].hint: " ENDS);
    assert_notes("hunt: h\nplane: flat\ntitle: \"Hunt #1\" # as last year\ntreasures:\n"
                 "- {id: a, at: {x: 0, y: 0}, radius: 1, points: 1}\n",
                 "");
#undef ENDS
}

TEST(swapped_or_distant_coordinates_are_noted)
{
#define PLACE(id, lat, lon)                                                                        \
    "- {id: " id ", at: {lat: " lat ", lon: " lon "}, radius: 1, points: 1}\n"
#define OTHERS PLACE("a", "43.69", "7.27") PLACE("b", "43.70", "7.26") PLACE("c", "43.71", "7.25")
    assert_notes(
        "hunt: h\nplane: geo\ntreasures:\n" OTHERS PLACE("d", "7.27", "43.69"),
        "7 treasures[3].at: is far from the other places: are latitude and longitude swapped?\n");
    /* Far away, whichever way it is read. */
    assert_notes("hunt: h\nplane: geo\ntreasures:\n" OTHERS PLACE("d", "0", "0"),
                 "7 treasures[3].at: is far from the other places: check its digits and signs\n");
    assert_notes("hunt: h\nplane: flat\ntreasures:\n"
                 "- {id: a, at: {x: 900000000, y: 0}, radius: 1, points: 1}\n"
                 "- {id: b, at: {x: 900000000, y: 0}, radius: 1, points: 1}\n"
                 "- {id: c, at: {x: 0, y: 900000000}, radius: 1, points: 1}\n",
                 "");
#undef OTHERS
#undef PLACE
}
