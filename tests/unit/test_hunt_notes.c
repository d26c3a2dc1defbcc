/* The dry run's warnings about hunts that players join by themselves. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "node/hunts/hunt_file.h"
#include "node/hunts/hunt_file_notes.h"

#define HEAD           "hunt: h\nplane: geo\n"
#define JOIN(more)     "join: {code: HAFEN-7QXM-2PL, max: 500" more "}\n"
#define TIMING         "timing: player\nclaim_ttl_ms: 14400000\n"
#define RATE_ALONE     "rate: {claims: 10, per_ms: 60000}\n"
#define RATE           RATE_ALONE TIMING
#define LIST           "treasures:\n"
#define AT(id, more)   "- {id: " id ", at: {lat: 0, lon: 0}, radius: 1, points: 1" more "}\n"
#define CARD(id, code) "- {id: " id ", code: " code ", points: 1}\n"
#define ONE            LIST AT("a", "")

static char last_detail[sizeof((struct hunt_fault *)0)->detail];

static struct definition *read_hunt(const char *text)
{
    const struct hunt_file file = {.text = text, .size = strlen(text)};
    struct hunt_faults faults = {0};
    struct definition *definition = NULL;
    assert_int_equal(hunt_file_read(&definition, &file, &faults), STATUS_OK);
    return definition;
}

/* Compares the notes, each as "LINE FIELD;", and frees them. */
static void assert_fields(struct hunt_faults *notes, const char *expected)
{
    char fields[256] = "";
    size_t used = 0;
    for (uint32_t i = 0; i < notes->listed; i++) {
        const struct hunt_fault *note = &notes->list[i];
        used += (size_t)snprintf(fields + used, sizeof fields - used, "%u %s;",
                                 (unsigned)note->line, note->field);
        assert_true(strlen(note->detail) < sizeof note->detail - 1); /* not truncated */
        memcpy(last_detail, note->detail, sizeof last_detail);
    }
    assert_string_equal(fields, expected);
    hunt_faults_fini(notes);
}

static void assert_notes(const char *text, const char *expected)
{
    const struct hunt_file file = {.text = text, .size = strlen(text)};
    struct definition *definition = read_hunt(text);
    struct hunt_faults notes = {0};
    hunt_file_note(&file, definition, &notes);
    assert_fields(&notes, expected);
    definition_free(definition);
}

static void assert_change(const char *before, const char *after, const char *expected)
{
    struct definition *old = before != NULL ? read_hunt(before) : NULL, *new = read_hunt(after);
    struct hunt_faults notes = {0};
    hunt_note_change(old, new, &notes);
    assert_fields(&notes, expected);
    definition_free(old);
    definition_free(new);
}

static void a_join_code_needs_twelve_characters_besides_its_hyphens(void **state)
{
    (void)state;
    assert_notes(HEAD JOIN("") ONE, "");
    assert_notes(HEAD "join:\n  max: 500\n  code: HAFEN-7QXM-2P\n" ONE, "5 join.code;");
}

static void joining_without_a_maximum_is_noted(void **state)
{
    (void)state;
    assert_notes(HEAD "join: {code: HAFEN7QXM2PL}\n" ONE, "3 join.max;");
}

static void rate_is_noted_if_joiners_have_something_to_guess(void **state)
{
    (void)state;
    assert_notes(HEAD JOIN("") RATE ONE, "4 rate;");
    assert_notes(HEAD JOIN("") RATE LIST CARD("a", "4711"), "4 rate;8 treasures[0].code;");
    assert_notes(HEAD JOIN("") RATE LIST CARD("a", "K7QXM2PLRA") AT("b", ", shown: true"), "");
    assert_notes(HEAD RATE ONE, "");
}

static void closed_joining_has_none_of_these_risks(void **state)
{
    (void)state;
    assert_notes(HEAD "join: {code: HAFEN, closed: true}\n" RATE ONE, "");
}

static void one_note_covers_all_ids_that_name_hidden_places(void **state)
{
    (void)state;
    assert_notes(HEAD JOIN("") LIST AT("a", "") AT("the-old-mill-by-the-river-bank-2", "")
                     AT("place-3-barn", ""),
                 "6 treasures[1].id;");
    assert_non_null(strstr(last_detail,
                           "`the-old-mill-by-the-river-bank-2` may give the place away (as may 1"));
}

static void ids_that_tell_nothing_new_are_not_noted(void **state)
{
    (void)state;
    assert_notes(HEAD JOIN("") LIST AT("place-1", "") AT("k7qxm2", "") AT("gate", ", shown: true")
                     AT("old-oak", ", hint: Under the Old Oak"),
                 "");
    assert_notes(HEAD LIST AT("old-mill", ""), "");
}

static void removing_join_or_reopening_it_is_noted(void **state)
{
    (void)state;
    assert_change(HEAD JOIN("") ONE, HEAD ONE, "0 join;");
    assert_change(HEAD JOIN(", closed: true") ONE, HEAD ONE, "0 join;");
    assert_change(HEAD JOIN(", closed: true") ONE, HEAD JOIN("") ONE, "0 join.closed;");
    assert_change(HEAD JOIN("") ONE, HEAD JOIN(", closed: true") ONE, "");
    assert_change(HEAD ONE, HEAD ONE, "");
    assert_change(NULL, HEAD ONE, "");
}

static void assert_detail(const char *words)
{
    if (strstr(last_detail, words) == NULL)
        fail_msg("%s", last_detail);
}

#define OPEN LIST AT("a", ", shown: true")

static void limits_on_the_servers_clock_delay_offline_finds(void **state)
{
    (void)state;
    assert_notes(HEAD JOIN("") RATE_ALONE OPEN, "4 timing;");
    assert_detail("`rate` allows: set `timing: player` with `claim_ttl_ms: 14400000`");
    assert_notes(HEAD JOIN(", closed: true") "max_speed: 5\n" OPEN, "4 timing;");
    assert_detail("`max_speed` allows");
    assert_notes(HEAD JOIN("") "max_speed: 5\n" RATE OPEN, "");
    assert_notes(HEAD "max_speed: 5\n" RATE_ALONE OPEN, "");
}

static void a_ttl_shorter_than_an_outing_or_the_hunt_is_noted(void **state)
{
    (void)state;
#define HOUR "opens_at: 2030-06-01T14:00:00Z\ncloses_at: 2030-06-01T15:00:00Z\n"
#define YEAR "opens_at: 2030-06-01T14:00:00Z\ncloses_at: 2031-06-01T14:00:00Z\n"
    assert_notes(HEAD JOIN("") "claim_ttl_ms: 14399999\n" OPEN, "4 claim_ttl_ms;");
    assert_notes(HEAD JOIN("") "claim_ttl_ms: 14400000\n" YEAR OPEN, "");
    assert_notes(HEAD JOIN("") "claim_ttl_ms: 60000\n" HOUR OPEN, "4 claim_ttl_ms;");
    assert_detail("raise it to 3600000 ");
    assert_notes(HEAD JOIN("") "claim_ttl_ms: 3600000\n" HOUR OPEN, "");
    assert_notes(HEAD JOIN("") HOUR OPEN, "");
    assert_notes(HEAD "claim_ttl_ms: 60000\n" OPEN, "");
}

static void the_note_that_asks_for_a_rate_names_what_follows_from_it(void **state)
{
    (void)state;
#define SAFE LIST CARD("a", "K7QXM2PLRA")
    assert_notes(HEAD JOIN("") SAFE, "1 rate;");
    assert_detail("with `timing: player` and `claim_ttl_ms`");
    assert_notes(HEAD JOIN("") RATE SAFE, "");
    assert_notes(HEAD JOIN("") SAFE AT("b", ""), "1 rate;");
    assert_detail("with `timing: player` and `claim_ttl_ms`. It will not stop someone who joins");
    assert_notes(HEAD SAFE, "1 rate;");
    assert_null(strstr(last_detail, "timing"));
}

static void unlock_without_reactions_is_noted(void **state)
{
    (void)state;
    assert_notes(HEAD ONE AT("b", ", unlock: {reactions: 1}"), "5 treasures[1].unlock;");
    assert_notes(HEAD "reactions: [x]\n" ONE AT("b", ", unlock: {reactions: 1}"), "");
}

/* The treasures begin on line 5. */
#define FLAT "hunt: h\nplane: flat\n" JOIN("") LIST
#define XY(id, x, y, more)                                                                         \
    "- {id: " id ", at: {x: " #x ", y: " #y "}, radius: 10, points: 1" more "}\n"
#define SHOWN ", shown: true"

static void a_flat_hunt_without_a_shown_place_has_no_plan(void **state)
{
    (void)state;
    assert_notes(FLAT XY("a", 0, 0, "") XY("b", 5, 5, ""), "5 treasures[0];");
    assert_detail("cannot be found on /play (nor can 1 more): there is no plan");
    assert_notes(FLAT XY("a", 0, 0, "") XY("b", 5, 5, SHOWN), "");
    assert_notes("hunt: h\nplane: flat\n" LIST XY("a", 0, 0, ""), "");
    /* The only shown place opens too late. */
    assert_notes(FLAT XY("a", 0, 0, SHOWN ", requires: [b]") XY("b", 5, 5, ""), "6 treasures[1];");
    assert_notes(FLAT CARD("a", "K7QXM2PLRA") RATE, "");
    assert_notes(FLAT CARD("a", "K7QXM2PLRA") XY("b", 0, 0, ""), "1 rate;6 treasures[1];");
}

/* These two span a plan from -163 to 1163 in x, and from -398 to 398 in y. */
#define SPAN XY("a", 0, 0, SHOWN) XY("b", 1000, 0, SHOWN)

static void a_hidden_place_must_reach_into_the_plan(void **state)
{
    (void)state;
    assert_notes(FLAT SPAN XY("c", 1170, 0, "") XY("d", 500, -405, ""), "");
    assert_notes(FLAT SPAN XY("c", 1175, 0, ""), "7 treasures[2];");
    assert_detail("/play: it is outside the plan");
    assert_notes(FLAT SPAN XY("c", 500, -410, ""), "7 treasures[2];");
    /* A place that opens later widens the plan, unless it waits for the hidden one. */
    assert_notes(FLAT SPAN XY("c", 2000, 0, "") XY("d", 2100, 0, SHOWN ", requires: [b]"), "");
    assert_notes(FLAT SPAN XY("c", 2000, 0, "") XY("d", 2100, 0, SHOWN ", requires: [c]"),
                 "7 treasures[2];");
}

static void a_flat_treasure_with_a_code_and_a_place_cannot_be_claimed(void **state)
{
    (void)state;
    assert_notes(FLAT XY("a", 0, 0, SHOWN ", code: K7QXM2PLRA") RATE, "5 treasures[0];");
    assert_detail("remove `at` or `code`");
    assert_notes(HEAD JOIN("") RATE LIST AT("a", ", code: K7QXM2PLRA"), "");
}

static void the_longest_note_on_unplayable_treasures_is_whole(void **state)
{
    (void)state;
    static char text[TREASURES_MAX * 80] = FLAT XY("a", 0, 0, SHOWN);
    size_t used = strlen(text);
    for (unsigned i = 1; i < TREASURES_MAX; i++)
        used += (size_t)snprintf(text + used, sizeof text - used, XY("t%u", 900, 0, ""), i);
    assert_notes(text, "6 treasures[1];");
    assert_detail("(nor can 1022 more)");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_join_code_needs_twelve_characters_besides_its_hyphens),
        cmocka_unit_test(joining_without_a_maximum_is_noted),
        cmocka_unit_test(rate_is_noted_if_joiners_have_something_to_guess),
        cmocka_unit_test(closed_joining_has_none_of_these_risks),
        cmocka_unit_test(one_note_covers_all_ids_that_name_hidden_places),
        cmocka_unit_test(ids_that_tell_nothing_new_are_not_noted),
        cmocka_unit_test(removing_join_or_reopening_it_is_noted),
        cmocka_unit_test(limits_on_the_servers_clock_delay_offline_finds),
        cmocka_unit_test(a_ttl_shorter_than_an_outing_or_the_hunt_is_noted),
        cmocka_unit_test(the_note_that_asks_for_a_rate_names_what_follows_from_it),
        cmocka_unit_test(unlock_without_reactions_is_noted),
        cmocka_unit_test(a_flat_hunt_without_a_shown_place_has_no_plan),
        cmocka_unit_test(a_hidden_place_must_reach_into_the_plan),
        cmocka_unit_test(a_flat_treasure_with_a_code_and_a_place_cannot_be_claimed),
        cmocka_unit_test(the_longest_note_on_unplayable_treasures_is_whole),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
