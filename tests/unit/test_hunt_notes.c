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

#define HEAD           "hunt: h\nplane: flat\n"
#define JOIN(more)     "join: {code: HAFEN-7QXM-2PL, max: 500" more "}\n"
#define RATE           "rate: {claims: 10, per_ms: 60000}\n"
#define LIST           "treasures:\n"
#define AT(id, more)   "- {id: " id ", at: {x: 0, y: 0}, radius: 1, points: 1" more "}\n"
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
    assert_notes(HEAD JOIN("") RATE LIST CARD("a", "4711"), "4 rate;6 treasures[0].code;");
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
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
