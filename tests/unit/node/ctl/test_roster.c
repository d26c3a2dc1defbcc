/* tests/unit/node/ctl/test_roster.c -- Lists of teams, as people type, paste and save them. */
#include <stdlib.h>
#include <string.h>

#include "node/ctl/divisions.h"
#include "node/ctl/print.h"
#include "node/ctl/roster.h"
#include "tests/lib/test.h"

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
    roster_fini(&roster);
}

static void check_vectors(const char *name, void (*check)(const json_t *vector))
{
    char path[1024];
    const char *source = getenv("CAIRN_SOURCE");
    (void)snprintf(path, sizeof path, "%s/tests/unit/node/ctl/%s", source != NULL ? source : ".",
                   name);
    json_t *vectors = json_load_file(path, 0, NULL);
    assert_true(json_array_size(vectors) > 0);
    for (size_t i = 0; i < json_array_size(vectors); i++)
        check(json_array_get(vectors, i));
    json_decref(vectors);
}

TEST(every_vector_gives_its_names_or_its_refusal)
{
    check_vectors("rosters.json", check_vector);
}

static void check_divisions(const json_t *vector)
{
    const char *text = print_text(vector, "text"), *refused = print_text(vector, "refused");
    json_t *divisions =
        json_pack("[{s:s, s:s}, {s:s, s:s}, {s:s, s:s}]", "id", "sales", "title", "Sales", "id",
                  "u18", "title", "U18", "id", "over", "title", "Ü18");
    json_t *by_team = json_object(), *got = json_array();
    struct roster roster;
    assert_int_equal(roster_read(&roster, text, strlen(text), NULL), STATUS_OK);
    assert_true(division_assign(by_team, NULL, roster.divisions).ok);
    assert_int_equal(json_object_size(by_team), 0);
    const struct ctl_answer answer = division_assign(by_team, divisions, roster.divisions);
    for (size_t i = 0; i < json_array_size(roster.names); i++) {
        const char *name = json_string_value(json_array_get(roster.names, i));
        (void)json_array_append_new(got, json_string(print_text(by_team, name)));
    }
    const char *detail = print_text(answer.json, "detail");
    if (refused[0] != '\0' ? strstr(detail, refused) == NULL
                           : !answer.ok || !json_equal(got, json_object_get(vector, "divisions")))
        fail_msg("%s: %s %s", print_text(vector, "about"), json_dumps(got, 0), detail);
    json_decref(answer.json);
    json_decref(got);
    json_decref(by_team);
    json_decref(divisions);
    roster_fini(&roster);
}

TEST(a_division_column_counts_only_in_a_hunt_with_divisions)
{
    check_vectors("roster_divisions.json", check_divisions);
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
    roster_fini(&roster);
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
    roster_fini(&roster);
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
