/* The hunt file's keys for questions, tips, vouchers, the lobby and open joining. */
#include "cluster/values/levels.h"
#include "tests/unit/node/hunts/hunt_text.h"

/* The treasure's further keys start on line 7. */
#define JOIN     "join: {code: K7, max: 9}\n"
#define TREASURE "hunt: h\nplane: geo\n" JOIN "treasures:\n- id: zoo\n  points: 10\n"
/* And after these, on line 8. */
#define CARD   TREASURE "  code: A\n"
#define NUMBER TREASURE "  answers: 5\n"
#define CHOICE TREASURE "  answers: a\n"
/* The hunt's further keys start on line 4. */
#define HUNT "hunt: h\nplane: geo\ntreasures: [{id: a, code: A, points: 1}]\n"

static void assert_printed(const char *text, const char *expected)
{
    struct definition *definition = read_good(text);
    char *json = print(definition);
    if (strstr(json, expected) == NULL)
        fail_msg("%s\nlacks\n%s", json, expected);
    free(json);
    definition_free(definition);
}

TEST(every_key_is_read_and_printed)
{
    assert_printed(
        NUMBER "  match: typos\n  tolerance: 0.25\n  tries: 3\n  wrong_cost: 2\n  skip: yes\n"
               "  tips:\n  - text: Look up, then left\n  - {text: Higher, cost: 10}\n"
               "  after: |\n    Well done.\n    Go on.\n",
        "\"answers\":[\"5\"],\"match\":\"typos\",\"tolerance\":0.25,\"tries\":3,"
        "\"wrong_cost\":2,\"points\":10,\"tips\":[{\"text\":\"Look up, then left\"},"
        "{\"text\":\"Higher\",\"cost\":10}],\"skip\":true,\"after\":\"Well done.\\nGo on.\"");
    assert_printed(HUNT "retired: [{id: old, title: ' Statue '}]",
                   "\"retired\":[{\"id\":\"old\",\"title\":\"Statue\"}]");
}

TEST(choices_imply_one_try_without_writing_it)
{
    assert_printed(CHOICE "  choices: [a, b]",
                   "\"choices\":[\"a\",\"b\"],\"answers\":[\"a\"],\"points\"");
}

TEST(answers_and_choices_stay_as_they_were_typed)
{
    assert_printed(TREASURE "  match: auto\n  answers: [5.0, 007, '1,000', yes, 1e3, 0x10, 9:05]",
                   "[\"5.0\",\"007\",\"1,000\",\"yes\",\"1e3\",\"0x10\",\"9:05\"]");
    assert_printed(TREASURE "  match: auto\n  answers: 1,000", "\"answers\":[\"1,000\"]");
    assert_printed(TREASURE "  choices: [1.50, no]\n  answers: 1.50", "[\"1.50\",\"no\"]");
    assert_printed("{\"hunt\":\"h\",\"plane\":\"geo\",\"treasures\":[{\"id\":\"a\",\"points\":1,"
                   "\"choices\":[1.50,true],\"answers\":[true]}]}",
                   "[\"1.50\",\"true\"]");
}

TEST(a_number_that_yaml_splits_at_its_comma_is_rejected_with_match)
{
    assert_bad(TREASURE "  match: auto\n  answers: [5.0, 007, 1,000, yes]",
               "8 treasures[0].answers[2]: ends at the comma");
    assert_printed(TREASURE "  match: auto\n  answers: [1, 2]", "[\"1\",\"2\"]");
    assert_printed(TREASURE "  answers: [1,000]", "[\"1\",\"000\"]");
    assert_bad(TREASURE "  match: auto\n  answers: [1,[2]]",
               "8 treasures[0].answers[1]: must be a string");
}

#define AUTO NUMBER "  match: auto\n"

TEST(a_tolerance_is_a_decimal_in_millionths)
{
    static const struct {
        const char *text;
        int64_t millionths;
    } cases[] = {
        {"0", 0},
        {"2", 2000000},
        {"'0.01'", 10000},
        {"1e-6", 1},
        {"0.0000015", 2},
        {"0.10000000000000001", 100000},
        {"999999999.999999", 999999999999999},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct definition *hunt = read_good(repeated(AUTO "  tolerance: ", "", 0, cases[i].text));
        assert_int_equal(hunt->treasures[0].tolerance, cases[i].millionths);
        definition_free(hunt);
    }
    static const char *const bad[] = {"-0.5", "5%", "1000000000.000001", "1e99", "[1]", "''"};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        assert_bad(repeated(AUTO "  tolerance: ", "", 0, bad[i]),
                   "9 treasures[0].tolerance: must be a number from 0 to 1000000000");
    assert_bad(AUTO "  tolerance: 0,5", "9 treasures[0].tolerance: needs a decimal point");
    assert_bad("hunt: h\nplane: geo\ntreasures: [{id: a, answers: 5, match: auto, tolerance: 0,5, "
               "points: 1}]",
               "3 treasures[0].tolerance: needs a decimal point, not a comma: 0.5");
}

TEST(a_tolerance_needs_a_number_and_a_numeric_comparison)
{
    assert_bad(NUMBER "  tolerance: 1", "8 treasures[0].tolerance: needs `match: auto`");
    assert_bad(NUMBER "  match: exact\n  tolerance: 1", "9 treasures[0].tolerance: needs `match");
    assert_bad(CHOICE "  match: auto\n  tolerance: 1",
               "9 treasures[0].tolerance: needs an answer that");
    assert_bad(CARD "  tolerance: 1", "8 treasures[0].tolerance: needs an answer that");
    assert_bad(TREASURE "  answers: '?'\n  match: auto\n  tolerance: 1",
               "7 treasures[0].answers[0]: has only");
    definition_free(read_good(TREASURE "  answers: [five, 5 km]\n  match: auto\n  tolerance: 1"));
}

TEST(the_keys_of_a_question_need_answers)
{
    assert_bad(CARD "  match: auto", "8 treasures[0].match: needs `answers`");
    assert_bad(CARD "  tries: 1", "8 treasures[0].tries: needs `answers`");
    assert_bad(CARD "  wrong_cost: 1", "8 treasures[0].wrong_cost: needs `answers`");
    assert_bad(TREASURE "  choices: [a, b]", "5 treasures[0].answers: must contain at least one");
    assert_bad(TREASURE "  choices: [a, b]\n  answers: []",
               "8 treasures[0].answers: must contain at least one");
    assert_bad(NUMBER "  match: fuzzy",
               "8 treasures[0].match: must be text, auto, typos or exact, got 'fuzzy'");
}

TEST(a_prize_cannot_be_failed_or_skipped)
{
    assert_bad(CHOICE "  choices: [a, b]\n  supply: 1",
               "8 treasures[0].choices: cannot be combined with `supply`");
    assert_bad(NUMBER "  tries: 8\n  supply: 1",
               "8 treasures[0].tries: cannot be combined with `supply`");
    assert_bad(CARD "  skip: true\n  supply: 1",
               "8 treasures[0].skip: cannot be combined with `supply`");
    definition_free(read_good(AUTO "  wrong_cost: 1\n  tips: [{text: Up}]\n  supply: 1"));
}

TEST(choices_are_2_to_6_valid_answers_and_include_the_right_ones)
{
    assert_bad(CHOICE "  choices: [a]", "8 treasures[0].choices: must list at least 2");
    definition_free(read_good(CHOICE "  choices: [a, b, c, d, e, A]"));
    assert_bad(CHOICE "  choices: [a, b, c, d, e, f, g]",
               "8 treasures[0].choices: has 7 items; at most 6");
    assert_bad(CHOICE "  choices: [a,\n    '?']", "9 treasures[0].choices[1]: has only spaces or");
    assert_bad(CHOICE "  choices: [a, null]", "8 treasures[0].choices[1]: must be a string");
    assert_bad(repeated(CHOICE "  choices: [a, ", "x", ANSWER_BYTES_MAX + 1, "]"),
               "8 treasures[0].choices[1]: has 201 bytes");
    assert_bad(CHOICE "  choices: [A, b]", "7 treasures[0].answers[0]: must be one of `choices`");
    assert_bad(CHOICE "  choices: [a, b]\n  match: auto",
               "9 treasures[0].match: cannot be combined with `choices`");
}

#define X59 "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"

TEST(choices_differ_in_what_the_log_holds_of_them)
{
    static const char error[] =
        "8 treasures[0].choices[2]: must differ from choices[1] within its first 60 bytes";
    assert_bad(CHOICE "  choices: [a, b, ' b']", error);
    assert_bad(CHOICE "  choices: [a, b c, \"b\\nc\"]", error);
    assert_bad(CHOICE "  choices: [a, " X59 "x1, " X59 "x2]", error);
    definition_free(read_good(CHOICE "  choices: [a, " X59 "1, " X59 "2]"));
}

TEST(tip_errors_have_their_line_and_are_reported_once)
{
    assert_bad(CARD "  tips: Up", "8 treasures[0].tips: must be a list");
    assert_bad(CARD "  tips:\n  - {text: a}\n  - Up", "10 treasures[0].tips[1]: must be a mapping");
    assert_bad(CARD "  tips:\n  - {cost: 1}", "9 treasures[0].tips[0].text: is missing");
    assert_bad(CARD "  tips:\n  - {text: ' '}", "9 treasures[0].tips[0].text: must not be empty");
    assert_bad(CARD "  tips:\n  - {text: Up, then left}",
               "9 treasures[0].tips[0].text: ends at the comma");
    assert_bad(CARD "  tips:\n  - {text: a, costs: 1}",
               "9 treasures[0].tips[0].costs: unknown key `costs`; did you mean `cost`?");
    assert_bad(CARD "  tips:\n  - text: a\n    cost: 11",
               "10 treasures[0].tips[0].cost: must not be above points");
    assert_bad(CARD "  tips: [{text: a, cost: -1}]",
               "8 treasures[0].tips[0].cost: must be a whole number");
    assert_bad(repeated(CARD "  tips: [", "{text: a}, ", TIPS_MAX + 1, "]"),
               "8 treasures[0].tips: has 4 items; at most 3");
    assert_bad(repeated(CARD "  tips: [{text: ", "x", TIP_BYTES_MAX + 1, "}]"),
               "8 treasures[0].tips[0].text: has 501 bytes");
    assert_bad(repeated(CARD "  after: ", "x", AFTER_BYTES_MAX + 1, ""),
               "8 treasures[0].after: has 501 bytes");
    assert_bad(
        "hunt: h\nplane: geo\ntreasures: [{id: a, code: A, points: x, tips: [{text: a, cost: 1}]}]",
        "3 treasures[0].points: must be");
}

TEST(a_voucher_needs_a_prize_players_who_join_and_a_short_id)
{
    static const char *const head =
        "hunt: h\nplane: geo\n" JOIN
        "treasures: [{code: A, points: 1, supply: 1, voucher: true, id: ";
    assert_bad(CARD "  voucher: true", "8 treasures[0].voucher: needs `supply`");
    assert_bad(
        "hunt: h\nplane: geo\ntreasures: [{id: a, code: A, points: 1, supply: 1, voucher: true}]",
        "3 treasures[0].voucher: needs `join`");
    definition_free(read_good(repeated(head, "x", VOUCHER_ID_LENGTH_MAX, "}]")));
    assert_bad(repeated(head, "x", VOUCHER_ID_LENGTH_MAX + 1, "}]"),
               "4 treasures[0].voucher: needs an id of at most 55");
}

TEST(a_lobby_has_no_opening_time_and_open_joining_has_a_maximum)
{
    assert_bad(HUNT "lobby: true\nopens_at: 2030-01-01T00:00:00Z",
               "4 lobby: cannot be combined with `opens_at`");
    assert_bad(HUNT "join: {code: K7, open: true}", "4 join.max: is required with `open: true`");
    assert_bad(HUNT "join: {code: K7, open: true, max: 0}", "4 join.max: must be a whole number");
}

TEST(retired_treasures_have_an_id_and_a_title_and_are_bounded)
{
    definition_free(
        read_good(repeated(HUNT "retired: [", "{id: @, title: a}, ", RETIRED_MAX, "]")));
    assert_bad(repeated(HUNT "retired: [", "{id: @, title: a}, ", RETIRED_MAX + 1, "]"),
               "4 retired: has 257 items; at most 256");
    assert_bad(HUNT "retired:\n- {id: b}", "5 retired[0].title: is missing");
    assert_bad(HUNT "retired:\n- {title: b}", "5 retired[0].id: is missing");
    assert_bad(HUNT "retired:\n- {id: B, title: b}", "5 retired[0].id: must be 1 to 63");
    assert_bad(HUNT "retired: [b]", "4 retired[0]: must be a mapping");
}

TEST(each_key_alone_needs_level_12_and_is_named_in_the_error)
{
    static const char *const cases[][2] = {
        {AUTO, "`match`"},
        {CHOICE "  choices: [a, b]", "`choices`"},
        {NUMBER "  tries: 1", "`tries`"},
        {NUMBER "  wrong_cost: 1", "`wrong_cost`"},
        {CARD "  tips: [{text: a}]", "`tips`"},
        {CARD "  skip: true", "`skip`"},
        {CARD "  after: a", "`after`"},
        {CARD "  voucher: true\n  supply: 1", "`voucher`"},
        {HUNT "keep_answers: true", "`keep_answers`"},
        {HUNT "lobby: true", "`lobby`"},
        {HUNT "join: {code: K7, max: 1, open: true}", "`join.open`"},
        {HUNT "retired: [{id: b, title: b}]", "`retired`"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct definition *hunt = read_good(cases[i][0]);
        assert_int_equal(definition_level(hunt), 12);
        assert_string_equal(definition_feature(hunt).what, cases[i][1]);
        definition_free(hunt);
    }
}

TEST(defaults_that_are_spelled_out_need_no_newer_level)
{
    struct definition *hunt =
        read_good(NUMBER "  match: text\n  tolerance: 0\n  choices: []\n  tips: []\n"
                         "  skip: false\n  after: ''\n  voucher: false\nlobby: "
                         "false\nkeep_answers: false\nretired: []");
    assert_int_equal(definition_level(hunt), LEVEL_ANSWERS);
    definition_free(hunt);
}
