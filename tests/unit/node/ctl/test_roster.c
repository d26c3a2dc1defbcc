/* tests/unit/node/ctl/test_roster.c -- Lists of teams, as people type, paste and save them. */
#include <stdlib.h>
#include <string.h>

#include "node/ctl/print.h"
#include "node/ctl/roster.h"
#include "tests/lib/test.h"

#define VECTORS "tests/unit/node/ctl/rosters.json"

static void check_vector(const json_t *vector)
{
    const char *text = print_text(vector, "text"), *refused = print_text(vector, "refused");
    struct roster roster;
    const enum status status = roster_read(&roster, text, strlen(text),
                                           json_string_value(json_object_get(vector, "column")));
    const char *note = roster.repeated > 0       ? "repeated"
                       : roster.heading_line > 0 ? "heading"
                       : roster.joined           ? "joined"
                                                 : "";
    const bool expected = refused[0] != '\0'
                              ? status == STATUS_INVALID && strstr(roster.refusal, refused) != NULL
                              : status == STATUS_OK && !roster.guessed_encoding &&
                                    json_equal(roster.names, json_object_get(vector, "names")) &&
                                    strcmp(note, print_text(vector, "note")) == 0;
    if (!expected)
        fail_msg("%s: %s %s%s", print_text(vector, "about"), json_dumps(roster.names, 0), note,
                 roster.refusal);
    json_decref(roster.names);
}

TEST(every_vector_gives_its_names_or_its_refusal)
{
    char path[1024];
    const char *source = getenv("CAIRN_SOURCE");
    (void)snprintf(path, sizeof path, "%s/" VECTORS, source != NULL ? source : ".");
    json_t *vectors = json_load_file(path, 0, NULL);
    assert_true(json_array_size(vectors) > 0);
    for (size_t i = 0; i < json_array_size(vectors); i++)
        check_vector(json_array_get(vectors, i));
    json_decref(vectors);
}

static void assert_column(const char *text, const char *column, const char *expected)
{
    struct roster roster;
    const enum status status = roster_read(&roster, text, strlen(text), column);
    char *names = json_dumps(roster.names, 0);
    const char *got = status == STATUS_OK ? names : roster.refusal;
    if (strstr(got, expected) == NULL)
        fail_msg("%s of %s gives %s", column, text, got);
    free(names);
    json_decref(roster.names);
}

TEST(a_column_is_chosen_by_its_heading)
{
    assert_column("Rajd;;\nKlasa;Drużyna;\n5a;Orły;\n5b;Orły;\n", "DRUŻYNA", "[\"Orły\"]");
    assert_column("Team #,Team\n1,Hawks\n", "team", "[\"Hawks\"]");
    assert_column("Team,Team #\nHawks,1\n", "Team #", "[\"1\"]");
    assert_column("House\nRed\nRed\n", "House", "[\"Red\"]");
    assert_column("Foxes, 5a\nOwls, 5b\n", "a", "[\"Foxes\", \"Owls\"]");
}

TEST(a_missing_column_is_refused)
{
    static const char *const columns[] = {"House", "C", "", "?", "\xff"};
    for (size_t i = 0; i < sizeof columns / sizeof columns[0]; i++)
        assert_column("Team,,,Class\nFoxes,x,,5a\n", columns[i], "is missing or empty");
}

static enum status read_legacy(const char *text)
{
    struct roster roster;
    const enum status status = roster_read(&roster, text, strlen(text), NULL);
    assert_true(status != STATUS_OK || roster.guessed_encoding);
    json_decref(roster.names);
    return status;
}

TEST(a_guessed_encoding_is_reported_and_one_that_is_clearly_wrong_is_refused)
{
    assert_int_equal(read_legacy("F\374chse\n\2435 Club\n"), STATUS_OK); /* Füchse, £5 Club */
    assert_int_equal(read_legacy("\257ubry\n"), STATUS_INVALID);         /* Żubry */
    assert_int_equal(read_legacy("Or\263y\n"), STATUS_INVALID);          /* Orły */
    assert_int_equal(read_legacy("\243\363d\237\n"), STATUS_INVALID);    /* Łódź */
    assert_int_equal(read_legacy("\313\350\361\373\n"), STATUS_INVALID); /* Лисы */
}
