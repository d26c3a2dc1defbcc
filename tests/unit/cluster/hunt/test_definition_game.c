/* tests/unit/cluster/hunt/test_definition_game.c -- Validation and encoding of titles, questions,
 * tips, routes, groups and late claims, at and beyond their limits. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/definition.h"
#include "cluster/hunt/route_starts.h"
#include "cluster/values/levels.h"
#include "tests/lib/test.h"

#define FAULTS 8

static struct definition *hunt;
static struct treasure *treasures;

static struct name name_of(const char *text)
{
    struct name name;
    assert_int_equal(name_set(&name, text, strlen(text)), STATUS_OK);
    return name;
}

/* Replaces the hunt with a valid one of treasures t0, t1, ... */
static void begin(uint16_t count)
{
    definition_free(hunt);
    hunt = definition_new(count);
    assert_non_null(hunt);
    hunt->hunt = name_of("harbour");
    treasures = hunt->treasures;
    for (uint16_t i = 0; i < count; i++) {
        (void)snprintf(treasures[i].id.text, sizeof treasures[i].id.text, "t%u", (unsigned)i);
        treasures[i].radius = 10;
    }
}

static int end(void **state)
{
    (void)state;
    definition_free(hunt);
    return 0;
}

TEST_GROUP_FIXTURE(NULL, end);

static const char *filler(size_t bytes)
{
    static char text[HUNT_DISPLAY_BYTES_MAX + 1];
    memset(text, 'x', sizeof text);
    return definition_text(hunt, text, bytes);
}

static void give_answers(uint16_t index, uint16_t count)
{
    struct treasure *treasure = &treasures[index];
    treasure->answers = definition_array(hunt, count, sizeof treasure->answers[0]);
    treasure->answer_count = count;
    for (uint16_t i = 0; i < count; i++) {
        treasure->answers[i].text = "éléphant";
        (void)snprintf(treasure->answers[i].code.text, sizeof(struct code), "A%011uB%011u",
                       (unsigned)index, (unsigned)i);
    }
}

/* The first choice is the text of give_answers(). */
static void give_choices(uint16_t index, uint16_t count)
{
    static const char *choices[CHOICES_MAX + 1] = {"éléphant", "b", "c", "d", "e", "f", "g"};
    treasures[index].choices = (const char **)definition_array(hunt, count, sizeof choices[0]);
    treasures[index].choice_count = count;
    for (uint16_t i = 0; i < count; i++)
        treasures[index].choices[i] = choices[i];
}

static void give_tips(uint16_t index, uint16_t count)
{
    treasures[index].tips = definition_array(hunt, count, sizeof(struct treasure_tip));
    treasures[index].tip_count = count;
    for (uint16_t i = 0; i < count; i++)
        treasures[index].tips[i].text = "Up";
}

static void give_retired(uint16_t count, const char *title)
{
    hunt->retired = definition_array(hunt, count, sizeof hunt->retired[0]);
    hunt->retired_count = count;
    for (uint16_t i = 0; i < count; i++) {
        (void)snprintf(hunt->retired[i].id.text, sizeof(struct name), "r%062u", (unsigned)i);
        hunt->retired[i].title = title;
    }
}

/* The first treasures become the stations. */
static void give_route(uint16_t stations, uint16_t starts)
{
    hunt->route = (struct hunt_route){
        .order = ROUTE_ORDER_ROTATE,
        .ahead = 1,
        .station_count = stations,
        .stations = definition_array(hunt, stations, sizeof(struct name)),
        .start_count = starts,
        .starts = definition_array(hunt, starts, sizeof(struct route_start)),
    };
    for (uint16_t i = 0; i < stations; i++)
        hunt->route.stations[i] = treasures[i].id;
    for (uint16_t i = 0; i < starts; i++)
        hunt->route.starts[i] =
            (struct route_start){{{(uint8_t)(i >> 8), (uint8_t)i}}, treasures[i % stations].id};
}

/* Asserts that the hunt is valid and survives its encoding, and returns the encoding's size. */
static size_t assert_valid(void)
{
    struct hunt_fault list[FAULTS];
    struct definition_faults faults = {.list = list, .capacity = FAULTS};
    definition_check(hunt, &faults);
    if (faults.count > 0)
        fail_msg("%s %s", list[0].field, list[0].detail);
    size_t bytes, again_bytes;
    uint8_t *data = definition_encoded(hunt, &bytes);
    struct definition *copy = NULL;
    assert_int_equal(definition_decode(&copy, data, bytes), STATUS_OK);
    uint8_t *again = definition_encoded(copy, &again_bytes);
    assert_int_equal(again_bytes, bytes);
    assert_memory_equal(again, data, bytes);
    assert_int_equal(definition_level(copy), definition_level(hunt));
    free(again);
    free(data);
    definition_free(copy);
    return bytes;
}

static void assert_fault(const char *field, const char *words)
{
    struct hunt_fault list[FAULTS];
    struct definition_faults faults = {.list = list, .capacity = FAULTS};
    definition_check(hunt, &faults);
    assert_int_equal(faults.count, 1);
    assert_string_equal(list[0].field, field);
    if (strstr(list[0].detail, words) == NULL)
        fail_msg("\"%s\" does not say \"%s\"", list[0].detail, words);
}

static void assert_requires_level_10(void)
{
    assert_valid();
    assert_int_equal(definition_level(hunt), 10);
    hunt->unlisted = true;
    assert_int_equal(definition_level(hunt), 10);
    begin(3);
}

TEST(each_new_key_alone_requires_level_10)
{
    begin(3);
    assert_int_equal(definition_level(hunt), LEVEL_FIRST);
    treasures[2].title = "Un año de café";
    assert_requires_level_10();
    treasures[2].display = "{}";
    assert_requires_level_10();
    give_answers(2, 1);
    assert_requires_level_10();
    treasures[1].one_of = treasures[2].one_of = "trees";
    assert_requires_level_10();
    give_route(2, 0);
    assert_requires_level_10();
    hunt->display = "{}";
    assert_requires_level_10();
    hunt->has_closes_at = true;
    hunt->late_ms = 1;
    assert_requires_level_10();
    hunt->join = (struct join_settings){.code = {"K7"}, .fixed_names = true};
    assert_requires_level_10();
}

TEST(texts_are_limited)
{
    begin(2);
    give_answers(0, 1);
    give_answers(1, 1);
    give_choices(1, 2);
    give_tips(1, 1);
    give_retired(1, "Statue");
    const struct {
        const char **text;
        size_t bytes_max;
        const char *field;
    } cases[] = {
        {&treasures[1].choices[1], ANSWER_BYTES_MAX, "treasures[1].choices[1]"},
        {&treasures[1].tips[0].text, TIP_BYTES_MAX, "treasures[1].tips[0].text"},
        {&treasures[1].after, AFTER_BYTES_MAX, "treasures[1].after"},
        {&hunt->retired[0].title, TITLE_BYTES_MAX, "retired[0].title"},
        {&treasures[0].title, TITLE_BYTES_MAX, "treasures[0].title"},
        {&treasures[0].display, TREASURE_DISPLAY_BYTES_MAX, "treasures[0].question"},
        {&treasures[0].answers[0].text, ANSWER_BYTES_MAX, "treasures[0].answers[0]"},
        {&hunt->display, HUNT_DISPLAY_BYTES_MAX, "look"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        *cases[i].text = filler(cases[i].bytes_max + 1);
        assert_fault(cases[i].field, "at most");
        *cases[i].text = "caf\xe9";
        assert_fault(cases[i].field, "UTF-8");
        *cases[i].text = "";
        assert_fault(cases[i].field, "empty");
        *cases[i].text = filler(cases[i].bytes_max);
        assert_valid();
    }
}

TEST(answers_replace_the_code_and_may_repeat_within_a_treasure_only)
{
    begin(3);
    give_answers(0, ANSWERS_MAX + 1);
    assert_fault("treasures[0].answers", "at most 8");
    give_answers(0, ANSWERS_MAX);
    treasures[0].placeless = true;
    treasures[0].radius = 0;
    treasures[0].answers[7].code = treasures[0].answers[0].code;
    assert_valid();
    treasures[2].code = treasures[0].answers[5].code;
    assert_fault("treasures[2].code", "same as treasures[0].answers");
    treasures[2].code = (struct code){"CARD"};
    give_answers(2, 1);
    assert_fault("treasures[2].answers", "cannot be combined with `code`");
    treasures[2].code = treasures[2].answers[0].code = (struct code){0};
    assert_fault("treasures[2].answers[0]", "no valid code");
}

TEST(late_claims_need_an_end_and_last_at_most_a_day)
{
    begin(1);
    hunt->late_ms = LATE_MS_MAX;
    assert_fault("late_ms", "needs `closes_at`");
    hunt->has_closes_at = true;
    hunt->closes_at_ms = MOMENT_MS_MAX;
    assert_valid();
    hunt->late_ms++;
    assert_fault("late_ms", "from 1 to 86400000");
}

TEST(a_route_is_limited)
{
    begin(STATIONS_MAX + 1);
    give_route(STATIONS_MAX + 1, 0);
    assert_fault("route.stations", "at most 64");
    give_route(1, 0);
    assert_fault("route.stations", "at least 2");
    give_route(STATIONS_MAX, STARTS_MAX + 1);
    assert_fault("route.starts", "at most 256");
    give_route(STATIONS_MAX, STARTS_MAX);
    hunt->route.ahead = STATIONS_MAX;
    assert_valid();
    hunt->route.ahead++;
    assert_fault("route.ahead", "from 1 to 64");
    hunt->route.ahead = 0;
    assert_fault("route.ahead", "from 1 to 64");
}

TEST(stations_must_exist_once_and_be_unconditional)
{
    begin(5);
    treasures[3].one_of = treasures[4].one_of = "trees";
    give_route(2, 0);
    hunt->route.stations[1] = name_of("nowhere");
    assert_fault("route.stations[1]", "names no treasure or group");
    hunt->route.stations[1] = name_of("t0");
    assert_fault("route.stations[1]", "is listed twice");
    hunt->route.stations[1] = name_of("t4");
    assert_fault("route.stations[1]", "list its group trees");
    hunt->route.stations[1] = name_of("trees");
    assert_valid();

    const struct treasure plain = treasures[4];
    treasures[4].requires = (uint16_t[]){0};
    treasures[4].requires_count = 1;
    assert_fault("treasures[4].requires", "a station cannot have");
    treasures[4] = plain;
    treasures[4].unlock_reactions = 1;
    assert_fault("treasures[4].unlock", "a station cannot have");
    treasures[4] = plain;
    treasures[4].has_window = true;
    treasures[4].window_to_ms = 1;
    assert_fault("treasures[4].window", "a station cannot have");
    treasures[4] = plain;
    treasures[0].supply = 1;
    assert_fault("treasures[0].supply", "a station cannot have");
}

TEST(the_last_treasure_is_outside_stations_and_groups)
{
    begin(5);
    treasures[3].one_of = treasures[4].one_of = "trees";
    give_route(2, 0);
    const char *const wrong[] = {"t1", "t3", "trees", "nowhere"};
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        hunt->route.last = name_of(wrong[i]);
        assert_fault("route.last", "outside stations and groups");
    }
    hunt->route.last = name_of("t2");
    treasures[2].supply = 1;
    treasures[2].requires = (uint16_t[]){0};
    treasures[2].requires_count = 1;
    assert_valid();
}

TEST(starts_are_distinct_sorted_and_name_stations)
{
    const char *const second = "route.starts.00010000-0000-0000-0000-000000000000";
    begin(3);
    give_route(2, 2);
    hunt->route.starts[1].station = name_of("t2");
    assert_fault(second, "names none");
    give_route(2, 2);
    hunt->route.starts[0].player.bytes[1] = 1;
    assert_fault(second, "is listed twice");
    hunt->route.starts[0].player.bytes[1] = 2;
    assert_fault(second, "out of order");
    hunt->route.order = ROUTE_ORDER_SHUFFLE;
    assert_fault("route.starts", "needs `order: rotate`");
}

TEST(a_group_has_2_to_16_unlimited_members_that_nothing_requires)
{
    begin(ONE_OF_MAX + 2);
    treasures[1].one_of = "trees";
    assert_fault("treasures[1].one_of", "trees has 1");
    for (uint16_t i = 1; i <= ONE_OF_MAX + 1; i++)
        treasures[i].one_of = "trees";
    assert_fault("treasures[1].one_of", "trees has 17");
    treasures[5].one_of = NULL;
    assert_valid();
    treasures[2].supply = 1;
    assert_fault("treasures[2].supply", "cannot have `supply` or be required");
    treasures[2].supply = 0;
    treasures[0].requires_count = 1;
    treasures[0].requires = (uint16_t[]){2};
    assert_fault("treasures[0].requires[0]", "cannot have `supply` or be required");

    begin(3);
    treasures[1].one_of = "t0";
    assert_fault("treasures[1].one_of", "a group cannot have a treasure's id");
    treasures[1].one_of = "Big trees";
    assert_fault("treasures[1].one_of", "a-z 0-9 -");
}

TEST(the_largest_definition_fits_into_a_log_entry)
{
    begin(TREASURES_MAX);
    const size_t lists_bytes =
        (ANSWERS_MAX + 1) * strlen("éléphant") + CHOICES_MAX - 1 + TIPS_MAX * strlen("Up");
    for (uint16_t i = 0; i < TREASURES_MAX; i++) {
        (void)snprintf(treasures[i].id.text, sizeof treasures[i].id.text, "%063u", (unsigned)i);
        give_answers(i, ANSWERS_MAX);
        give_choices(i, CHOICES_MAX);
        give_tips(i, TIPS_MAX);
        treasures[i].after = "x";
        treasures[i].display = filler(HUNT_FILE_BYTES_MAX / TREASURES_MAX - lists_bytes - 1);
    }
    give_route(STATIONS_MAX, STARTS_MAX);
    give_retired(RETIRED_MAX, filler(TITLE_BYTES_MAX));
    hunt->display = filler(HUNT_DISPLAY_BYTES_MAX);
    assert_in_range(assert_valid(), HUNT_FILE_BYTES_MAX, ENTRY_BYTES_MAX * 4 / 5);
    treasures[0].title = "x";
    assert_fault("treasures", "1048577 bytes in all");
}

static void begin_with_every_key(void)
{
    begin(5);
    give_route(2, 2);
    give_answers(0, 2);
    treasures[0].title = "Le zoo";
    treasures[1].display = hunt->display = "{}";
    treasures[3].one_of = treasures[4].one_of = "trees";
    hunt->route.last = name_of("t2");
    hunt->has_closes_at = true;
    hunt->late_ms = 9;
    hunt->join =
        (struct join_settings){.code = {"K7"}, .max = 5, .fixed_names = true, .open = true};
    hunt->lobby = hunt->keep_answers = true;
    give_retired(1, "Statue");
    give_choices(0, 2);
    give_tips(0, 2);
    treasures[0].tries = 2;
    treasures[0].skip = true;
    treasures[0].points = treasures[0].wrong_cost = treasures[0].tips[1].cost = 3;
    give_answers(2, 1);
    treasures[2].answers[0].text = "3.14";
    treasures[2].match = MATCH_TYPOS;
    treasures[2].tolerance = 10000;
    treasures[2].supply = 1;
    treasures[2].voucher = true;
    treasures[2].after = "At the desk";
}

TEST(decoding_restores_every_key)
{
    begin_with_every_key();
    struct definition *copy = definition_copy(hunt);
    assert_string_equal(copy->display, "{}");
    assert_int_equal(copy->late_ms, 9);
    assert_true(copy->join.fixed_names);
    assert_int_equal(copy->route.order, ROUTE_ORDER_ROTATE);
    assert_int_equal(copy->route.ahead, 1);
    assert_string_equal(copy->route.last.text, "t2");
    assert_memory_equal(copy->route.stations, hunt->route.stations, 2 * sizeof(struct name));
    assert_memory_equal(copy->route.starts, hunt->route.starts, 2 * sizeof(struct route_start));
    assert_string_equal(copy->treasures[0].title, "Le zoo");
    assert_string_equal(copy->treasures[0].answers[1].text, "éléphant");
    assert_string_equal(copy->treasures[0].answers[1].code.text, treasures[0].answers[1].code.text);
    assert_string_equal(copy->treasures[1].display, "{}");
    assert_string_equal(copy->treasures[4].one_of, "trees");
    assert_true(copy->lobby && copy->keep_answers && copy->join.open);
    assert_string_equal(copy->retired[0].id.text, hunt->retired[0].id.text);
    assert_string_equal(copy->retired[0].title, "Statue");
    const struct treasure *quiz = &copy->treasures[0], *prize = &copy->treasures[2];
    assert_string_equal(quiz->choices[1], "b");
    assert_string_equal(quiz->tips[1].text, "Up");
    assert_true(quiz->tips[1].cost == 3 && quiz->wrong_cost == 3 && quiz->tries == 2 && quiz->skip);
    assert_true(prize->match == MATCH_TYPOS && prize->tolerance == 10000 && prize->voucher);
    assert_string_equal(prize->after, "At the desk");
    definition_free(copy);
}

/* Returns true if the bytes decode, in which case they must be the canonical encoding. */
static bool decodes(const uint8_t *data, size_t bytes)
{
    struct definition *decoded = NULL;
    if (definition_decode(&decoded, data, bytes) != STATUS_OK)
        return false;
    size_t again_bytes;
    uint8_t *again = definition_encoded(decoded, &again_bytes);
    assert_int_equal(again_bytes, bytes);
    assert_memory_equal(again, data, bytes);
    free(again);
    definition_free(decoded);
    return true;
}

TEST(hashed_starts_and_bound_tokens_need_level_12_and_are_encoded)
{
    begin(2);
    give_route(2, STARTS_MAX);
    hunt->route.hashed = true;
    size_t bytes;
    uint8_t *data = definition_encoded(hunt, &bytes);
    assert_false(decodes(data, bytes)); /* it has only ids */
    free(data);
    route_starts_hash(&hunt->route, NULL);
    struct definition *copy = definition_copy(hunt);
    assert_int_equal(definition_level(copy), 12);
    for (uint16_t i = 0; i < STARTS_MAX; i++) {
        const struct player_id player = {{0, (uint8_t)i}};
        assert_string_equal(route_starts_find(&copy->route, &player)->station.text,
                            treasures[i % 2].id.text);
    }
    assert_null(route_starts_find(&copy->route, &(struct player_id){{1}}));
    definition_free(copy);

    begin(1);
    hunt->binds_tokens = true;
    copy = definition_copy(hunt);
    assert_true(copy->binds_tokens);
    assert_int_equal(definition_level(copy), 12);
    definition_free(copy);

    hunt->matcher = MATCHER_SECOND;
    copy = definition_copy(hunt);
    assert_int_equal(copy->matcher, MATCHER_SECOND);
    assert_int_equal(definition_level(copy), 13);
    definition_free(copy);

    hunt->matcher = MATCHER_THIRD;
    copy = definition_copy(hunt);
    assert_int_equal(copy->matcher, MATCHER_THIRD);
    assert_int_equal(definition_level(copy), 14);
    definition_free(copy);
}

TEST(a_damaged_encoding_is_rejected_or_canonical)
{
    begin_with_every_key();
    size_t bytes, accepted = 0;
    uint8_t *data = definition_encoded(hunt, &bytes);
    for (size_t at = 0; at < bytes; at++) {
        const uint8_t kept = data[at];
        assert_false(decodes(data, at));
        for (unsigned bit = 0; bit <= 8; bit++) {
            data[at] = (uint8_t)(bit < 8 ? kept ^ 1u << bit : 0);
            accepted += decodes(data, bytes);
        }
        data[at] = kept;
    }
    assert_in_range(accepted, bytes, 8 * bytes);
    free(data);
}

/* Nodes of level 11 must decode it. */
TEST(a_hunt_without_the_keys_of_level_12_keeps_its_bytes)
{
    static const char expected[] =
        "\1\0\0\200\201\20"
        "\7harbour"
        "\0\0"
        "\2K7"
        "\0\0\0\0" /* flags, names and `join` */
        "\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0"
        "\1\0" /* limits, emoji, one treasure */
        "\40"
        "\2t0"
        "\0\0\0\0\0\0\0\0\0\0"
        "\12\0\0\0"                                        /* up to its radius */
        "\0\0\0\0\0\0\0\0\0\0\0"                           /* up to `requires` */
        "\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0" /* taps, unlock, decay */
        "\10\1"
        "\1\0x"
        "\1A"; /* one answer */
    begin(1);
    hunt->join = (struct join_settings){.code = {"K7"}, .fixed_names = true};
    give_answers(0, 1);
    treasures[0].answers[0] = (struct treasure_answer){"x", {"A"}};
    size_t bytes;
    uint8_t *data = definition_encoded(hunt, &bytes);
    assert_int_equal(bytes, sizeof expected - 1);
    assert_memory_equal(data, expected, bytes);
    free(data);
}

/* The parser stops these earlier, but a replica must not rely on it. */
TEST(the_lists_of_level_12_are_bounded)
{
    begin(1);
    give_answers(0, 1);
    give_choices(0, CHOICES_MAX + 1);
    assert_fault("treasures[0].choices", "7 items; at most 6");
    give_choices(0, CHOICES_MAX);
    give_tips(0, TIPS_MAX + 1);
    assert_fault("treasures[0].tips", "4 items; at most 3");
    give_tips(0, TIPS_MAX);
    give_retired(RETIRED_MAX + 1, "Statue");
    assert_fault("retired", "257 items; at most 256");
    give_retired(RETIRED_MAX, "Statue");
    assert_valid();
    give_choices(0, 0);
    treasures[0].match = (enum answer_match)(MATCH_EXACT + 1);
    assert_fault("treasures[0].match", "must be text, auto, typos or exact");
}
