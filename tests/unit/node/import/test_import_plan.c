/* The plan of a table: its proposal, the organiser's changes, and the questions about it. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/import/import_json.h"
#include "tests/lib/test.h"
#include "tests/unit/node/import/import_checks.h"

#define COUNT(list) (sizeof(list) / sizeof((list)[0]))
#define PROPOSED    ((struct plan_request){0})
#define WITH(...)   ((struct plan_request){__VA_ARGS__})

static json_t *report_bytes(const char *bytes, size_t size, struct plan_request request)
{
    struct import_places places = {.radius = 30, .points = 10, .request = request};
    assert_null(plan_check_columns(request.columns));
    assert_null(plan_check_key(request.key));
    assert_int_equal(import_read(&places, bytes, size), STATUS_OK);
    if (places.count > 0 && places.count <= TREASURES_MAX)
        assert_hunt(&places);
    json_t *report = import_json(&places, NULL);
    assert_non_null(report);
    places_fini(&places);
    return report;
}

static json_t *report_of(const char *text, struct plan_request request)
{
    return report_bytes(text, strlen(text), request);
}

/* Writes the texts of a member, which is one text or a list, or nothing. */
static void write_member(FILE *file, const json_t *object, const char *key, const char *before,
                         const char *after)
{
    const json_t *value = json_object_get(object, key);
    if (json_is_string(value))
        (void)fprintf(file, "%s%s%s", before, json_string_value(value), after);
    for (size_t i = 0; i < json_array_size(value); i++)
        (void)fprintf(file, "%s%s%s", before, json_string_value(json_array_get(value, i)), after);
}

static void write_row(FILE *file, const json_t *row)
{
    (void)fprintf(file, "%d%s", (int)json_integer_value(json_object_get(row, "line")),
                  json_is_true(json_object_get(row, "imported")) ? "" : "!");
    write_member(file, row, "name", " ", ":");
    write_member(file, row, "question", " ", "");
    write_member(file, row, "choices", " [", "]");
    write_member(file, row, "answers", " <", ">");
    if (json_object_get(row, "lat") != NULL)
        (void)fprintf(file, " at %g %g", json_real_value(json_object_get(row, "lat")),
                      json_real_value(json_object_get(row, "lon")));
    (void)fputc('\n', file);
}

/* Compares a line for each table's roles and key, each row ("3!" is left out), each error and
 * warning, and each option with its example. Frees the report. */
static void assert_report(json_t *report, const char *expected)
{
    char *text = NULL;
    size_t size, i, j;
    const json_t *item, *column;
    FILE *file = open_memstream(&text, &size);
    assert_non_null(file);
    json_array_foreach(json_object_get(report, "tables"), i, item)
    {
        json_array_foreach(json_object_get(item, "columns"), j, column)
            write_member(file, column, "role", j > 0 ? " " : "", "");
        write_member(file, item, "key", " (", ")");
        (void)fputc('\n', file);
    }
    json_array_foreach(json_object_get(report, "rows"), i, item) write_row(file, item);
    json_array_foreach(json_object_get(report, "errors"), i, item)
        write_member(file, item, "code", "", "\n");
    json_array_foreach(json_object_get(report, "notes"), i, item)
        write_member(file, item, "code", "", "?\n");
    json_array_foreach(
        json_object_get(json_array_get(json_object_get(report, "asks"), 0), "options"), i, item)
    {
        write_member(file, json_object_get(item, "parameters"), "columns", "", " ");
        write_member(file, json_object_get(item, "parameters"), "key", "", " ");
        write_row(file, json_object_get(item, "example"));
    }
    assert_int_equal(fclose(file), 0);
    if (strcmp(text, expected) != 0)
        fail_msg("the import gives\n%s\nnot\n%s", text, expected);
    free(text);
    json_decref(report);
}

static void assert_plan(const char *text, struct plan_request request, const char *expected)
{
    assert_report(report_of(text, request), expected);
}

/* --- Roles ------------------------------------------------------------------------------------ */

TEST(a_column_of_question_numbers_is_not_the_question)
{
    static const char *const headings[] = {"Question #;Question Text", "Frage#;Frage",
                                           "Question # (optional);Question", "#;Pregunta",
                                           "# Pregunta;Acertijo"};
    char text[200];
    for (size_t i = 0; i < COUNT(headings); i++) {
        (void)snprintf(text, sizeof text,
                       "%s;Answer #1;Answer #2;Correct answer #\n7;Tree?;oak;elm;2", headings[i]);
        assert_plan(text, PROPOSED,
                    "ignore question choice choice answer (any)\n2 Tree? [oak] [elm] <elm>\n");
    }
    assert_plan("Station #,Station name,Answer #,Answer\n1,Mill,1,oak", PROPOSED,
                "ignore name ignore answer\n2 Mill: <oak>\n");
    assert_at("#name,lat,lon\nGate,52.5163,13.3777", "52.5163 13.3777");
}

TEST(a_second_column_has_a_role_only_if_a_row_needs_it)
{
    assert_plan("Name,Ort,Answer,Solution\nMill,Bonn,oak,See the sign", PROPOSED,
                "name ignore answer ignore\n2 Mill: <oak>\n");
    assert_plan("Name,Ort,Answer,Solution\nMill,Bonn,oak,See the sign\n,Ulm,,elm", PROPOSED,
                "name name answer answer\n2 Mill: <oak>\n3 Ulm: <elm>\n");
}

TEST(a_heading_with_two_meanings_is_settled_for_the_whole_table)
{
    assert_plan("Nom;Indice;Puntos;Réponse\nA;1;Plaza;x\nB;2;Calle;y\nC;3;4 caminos;z", PROPOSED,
                "name ignore ignore answer\n2 A: <x>\n3 B: <y>\n4 C: <z>\n");
    assert_read("Nom;Indice;Puntos;Réponse\nA;En haut;5;x\nB;42;-;y",
                "a 0.0000 0.0000 30 m 5 x0 \"En haut\" <x>\nb 0.0000 0.0000 \"42\" <y>\n"
                "(semicolons)\n");
}

TEST(two_columns_that_claim_one_role_raise_a_question_if_they_differ)
{
    static const char text[] = "Frage;Frage;Antwort\nWer?;Wer?;Kafka\nWo?;Where?;Prag";
    assert_plan(text, PROPOSED,
                "question ignore answer\nunclear_columns\nA:question,B:ignore 3 Wo? <Prag>\n"
                "B:question,A:ignore 3 Where? <Prag>\n");
    assert_plan(text, WITH(.columns = "B:question"),
                "ignore question answer\n2 Wer? <Kafka>\n3 Where? <Prag>\n");
    assert_plan("Frage;Frage;Antwort\nWer?;Wer?;Kafka", PROPOSED,
                "question ignore answer\n2 Wer? <Kafka>\n");
}

/* --- Changes ---------------------------------------------------------------------------------- */

#define UNKNOWN "Our walk\nHalte;Opgave;Eerste;Tweede;Klopt\nMolen;Boom, of struik?;eik;iep;B\n"

TEST(unknown_headings_are_listed_and_can_be_assigned)
{
    json_t *report = report_of(UNKNOWN, PROPOSED);
    const json_t *table = json_array_get(json_object_get(report, "tables"), 0);
    char *column = json_dumps(json_array_get(json_object_get(table, "columns"), 1), JSON_COMPACT);
    char *line = json_dumps(json_array_get(json_object_get(table, "lines"), 1), JSON_COMPACT);
    assert_string_equal(column, "{\"letter\":\"B\",\"heading\":\"Opgave\",\"role\":\"ignore\","
                                "\"sample\":\"Boom, of struik?\"}");
    assert_string_equal(line, "{\"line\":2,\"text\":\"Halte, Opgave, Eerste\"}");
    free(column);
    free(line);
    assert_report(report, "ignore ignore ignore ignore ignore\ncolumns_missing\n");
    assert_plan(UNKNOWN, WITH(.columns = "B:question"),
                "ignore question ignore ignore ignore\ncolumns_missing\n");
    assert_plan(UNKNOWN, WITH(.columns = "a:name,B:question,C:choice,D:choice,E:hint,E:answer"),
                "name question choice choice answer (any)\n"
                "3 Molen: Boom, of struik? [eik] [iep] <iep>\n");
}

TEST(the_header_can_be_named_or_absent)
{
    static const char text[] = "Question;name\nWho?;Kafka\n\nWhere?;Prague";
    assert_plan(text, WITH(.columns = "A:question,B:answer", .has_header = true),
                "question answer\n1 Question <name>\n2 Who? <Kafka>\n4 Where? <Prague>\n");
    assert_plan(text, WITH(.columns = "A:question,B:answer", .has_header = true, .header = 2),
                "question answer\n4 Where? <Prague>\nabove_header?\n");
    assert_plan(text, WITH(.has_header = true, .header = 3), "columns_missing\n");
    assert_plan(text, WITH(.has_header = true, .header = PLAN_HEADER_MAX), "columns_missing\n");
    char *late = repeating("", "title\n", 60, "question,answer\nWho?,Kafka");
    assert_plan(late, WITH(.has_header = true, .header = 61),
                "question answer\n62 Who? <Kafka>\nabove_header?\n");
    free(late);
}

TEST(positions_can_be_assigned_and_ignored)
{
    assert_plan("Hoch,Quer\n52.5163,13.3777", WITH(.columns = "A:lat,B:lon"),
                "lat lon\n2 at 52.5163 13.3777\n");
    assert_plan("lat,lon\n13.3777,52.5163", WITH(.columns = "A:lon,B:lat"),
                "lon lat\n2 at 52.5163 13.3777\n");
    assert_plan("Lat,N/S,Lon (W)\n52.5163,S,13.3777", WITH(.columns = "A:lat,B:lat,C:lon"),
                "lat lat lon\n2 at -52.5163 -13.3777\n");
    assert_plan("Name;Note\nGate;52.5163, 13.3777", WITH(.columns = "B:position"),
                "name position\n2 Gate: at 52.5163 13.3777\n");
    assert_plan("GPS;Answer\n52.5163, 13.3777;oak", WITH(.columns = "A:ignore"),
                "ignore answer\n2 <oak>\n");
}

TEST(the_other_columns_follow_an_assigned_one)
{
    assert_plan("Answer 1,Answer 2,Pick\noak,elm,2", WITH(.columns = "C:answer"),
                "choice choice answer (any)\n2 [oak] [elm] <elm>\n");
    assert_plan("Answer,Synonyms\noak;tree,Quercus", WITH(.columns = "B:answer"),
                "answer answer\n2 <oak> <tree> <Quercus>\n");
    assert_plan("A,B,C,Answer\noak,elm,ash,C", WITH(.columns = "B:ignore"),
                "choice ignore choice answer (any)\n2 [oak] [ash] <ash>\n");
}

TEST(a_change_applies_to_every_table_unless_it_names_one)
{
    static const char text[] = "Frage,Frage,Antwort\nA?,A?,x\nFrage,Frage,Antwort\nB?,C?,y";
    assert_plan(text, PROPOSED,
                "question ignore answer\nquestion ignore answer\nunclear_columns\n"
                "2.A:question,2.B:ignore 4 B? <y>\n2.B:question,2.A:ignore 4 C? <y>\n");
    assert_plan(text, WITH(.columns = "A:name,1.A:ignore"),
                "ignore question answer\nname question answer\n2 A? <x>\n4 B?: C? <y>\n");
}

TEST(malformed_changes_are_rejected)
{
    static const char *const columns[] = {
        "",        "A",        "A:",      "A:names",         ":name",        "A:name,",
        "IW:name", "0.A:name", "2A:name", "AAAAAAAAAA:name", "A:name B:hint"};
    static const char *const keys[] = {"", "number", "text,", "2.", "A:text"};
    for (size_t i = 0; i < COUNT(columns); i++)
        assert_non_null(plan_check_columns(columns[i]));
    for (size_t i = 0; i < COUNT(keys); i++)
        assert_non_null(plan_check_key(keys[i]));
    assert_null(plan_check_columns("IV:tip_cost,99999999999999999999.A:name"));
    assert_string_equal(plan_letter(WORKSHEET_COLUMNS_MAX - 1).text, "IV");
}

#define ODS_CELL(text) "<table:table-cell><text:p>" text "</text:p></table:table-cell>"
#define ODS_ROW(a, b)  "<table:table-row>" ODS_CELL(a) ODS_CELL(b) "</table:table-row>"

TEST(a_sheet_can_be_chosen)
{
    const struct archived files[] = {
        file_of("mimetype", "application/vnd.oasis.opendocument.spreadsheet"),
        file_of("content.xml",
                "<office:document-content xmlns:office='o' xmlns:table='t' xmlns:text='x'>"
                "<office:body><office:spreadsheet><table:table>" ODS_ROW("Read", "this") ODS_ROW(
                    "Bring", "boots") "</table:table><table:table>" ODS_ROW("Frage", "Antwort")
                    ODS_ROW("Wer?", "Kafka") "</table:table></office:spreadsheet>"
                                             "</office:body></office:document-content>")};
    size_t size;
    char *bytes = write_zip(files, COUNT(files), &size);
    json_t *report = report_bytes(bytes, size, PROPOSED);
    assert_int_equal(json_integer_value(json_object_get(report, "sheet")), 2);
    json_decref(report);
    assert_report(report_bytes(bytes, size, WITH(.columns = "A:answer,B:name", .sheet = 2)),
                  "answer name\n2 Kafka: <Wer?>\nseveral_sheets?\n");
    assert_report(report_bytes(bytes, size, WITH(.sheet = 1)),
                  "ignore ignore\ncolumns_missing\nseveral_sheets?\n");
    assert_report(report_bytes(bytes, size, WITH(.sheet = 3)), "no_places\n");
    free(bytes);
}

/* --- Keys ------------------------------------------------------------------------------------- */

#define NUMBERED "Answer 1;Answer 2;Answer 3;Correct answer\n"
#define ROLES    "choice choice choice answer "

TEST(the_other_rows_decide_between_text_and_label)
{
    assert_plan(NUMBERED "3;6;9;3\noak;elm;ash;1", PROPOSED,
                ROLES "(number1)\n2 [3] [6] [9] <9>\n3 [oak] [elm] [ash] <oak>\n");
    assert_plan(NUMBERED "3;6;9;3\noak;elm;ash;elm", PROPOSED,
                ROLES "(text)\n2 [3] [6] [9] <3>\n3 [oak] [elm] [ash] <elm>\n");
    assert_plan("A;B;C;Lösung\nC;D;E;C\nja;nein;;A\nja;nein;;jein", PROPOSED,
                ROLES "(letter)\n2 [C] [D] [E] <E>\n3 [ja] [nein] <ja>\n4!\nnot_a_choice\n");
    assert_plan("Opción A;Opción B;Opción C;Respuesta\n3;6;9;3\nsí;no;;2", PROPOSED,
                ROLES "(number1)\n2 [3] [6] [9] <9>\n3 [sí] [no] <no>\n");
}

TEST(a_key_that_fits_several_styles_or_none_raises_a_question)
{
    assert_plan(NUMBERED "3;6;9;3", PROPOSED,
                ROLES "(any)\nunclear_choice\ntext 2 [3] [6] [9] <3>\nnumber1 2 [3] [6] [9] <9>\n");
    assert_plan(NUMBERED "3;6;9;3\noak;elm;ash;elm\noak;elm;ash;1", WITH(.columns = "D:answer"),
                ROLES "(any)\nunclear_choice\nD:answer text 2 [3] [6] [9] <3>\n"
                      "D:answer number1 2 [3] [6] [9] <9>\nD:answer any 2 [3] [6] [9] <3>\n");
    assert_plan(NUMBERED "3;6;9;3\n3;6;9;6", WITH(.key = "number1"),
                ROLES "(number1)\n2 [3] [6] [9] <9>\n3!\nnot_a_choice\n");
}

TEST(a_key_of_zero_raises_a_question_unless_it_is_a_choice)
{
    static const char text[] = NUMBERED "oak;elm;ash;1\noak;elm;ash;0,2";
    assert_plan(text, PROPOSED,
                ROLES "(any)\nunclear_key\nnumber0 3 [oak] [elm] [ash] <oak> <ash>\nany 3!\n");
    assert_plan(text, WITH(.key = "number0"),
                ROLES "(number0)\n2 [oak] [elm] [ash] <elm>\n3 [oak] [elm] [ash] <oak> <ash>\n");
    assert_plan(NUMBERED "5;0;7;0", PROPOSED, ROLES "(any)\n2 [5] [0] [7] <0>\n");
}

#define FEATURE(properties)                                                                        \
    "{\"type\":\"Feature\",\"geometry\":{\"type\":\"Point\",\"coordinates\":[1.51234,2.51234]},"   \
    "\"properties\":{" properties "}}"

TEST(each_feature_of_a_map_is_a_table_of_one_row)
{
    static const char text[] = "{\"type\":\"FeatureCollection\",\"features\":[" FEATURE(
        "\"answer_1\":\"oak\",\"correct_1\":false,\"answer_2\":\"elm\",\"correct_2\":"
        "true") "," FEATURE("\"option_1\":2,\"option_2\":1,\"answer\":2") "]}";
    assert_plan(text, PROPOSED,
                "unclear_choice\ntext 1 [2] [1] <2> at 2.51234 1.51234\n"
                "number1 1 [2] [1] <1> at 2.51234 1.51234\n");
    assert_plan(text, WITH(.key = "number1"),
                "1 [oak] [elm] <elm> at 2.51234 1.51234\n1 [2] [1] <1> at 2.51234 1.51234\n");
}

TEST(a_key_with_a_separator_names_one_choice_unless_keys_are_labels)
{
    static const char text[] = NUMBERED "1;2;1|2;1|2";
    assert_plan(text, WITH(.key = "text"), ROLES "(text)\n2 [1] [2] [1|2] <1|2>\n");
    assert_plan(text, WITH(.key = "any"), ROLES "(any)\n2 [1] [2] [1|2] <1|2>\n");
    assert_plan(text, WITH(.key = "number1"), ROLES "(number1)\n2 [1] [2] [1|2] <1> <2>\n");
}

TEST(a_list_of_labels_loses_none)
{
    static const char *const lists[] = {
        "A or C", "a and c", "A & C",   "A und C", "A oder C",          "A et C", "A ou C", "A y C",
        "A o C",  "A C",     "1 and 3", "a), c)",  "Option A, Option C"};
    static const char *const others[] = {"A or D", "A/C",     "1.3",     "1:3",    "2²",
                                         "2 €",    "A but C", "1 or 31", "1 or 33"};
    char text[200];
    for (size_t i = 0; i < COUNT(lists); i++) {
        (void)snprintf(text, sizeof text, NUMBERED "fir;oak;yew;%s", lists[i]);
        assert_plan(text, PROPOSED, ROLES "(any)\n2 [fir] [oak] [yew] <fir> <yew>\n");
    }
    for (size_t i = 0; i < COUNT(others); i++) {
        (void)snprintf(text, sizeof text, NUMBERED "fir;oak;yew;%s", others[i]);
        assert_plan(text, PROPOSED, ROLES "(any)\n2!\nnot_a_choice\n");
    }
}

TEST(choices_without_labels_count_by_their_columns)
{
    assert_plan("Option;Option;Option;Answer\noak;;ash;3", PROPOSED,
                ROLES "(any)\n2 [oak] [ash] <ash>\n");
    assert_plan("Options;Option A;Option B;Answer\n;oak;elm;B\nfir|yew;;;B", PROPOSED,
                ROLES "(any)\n2 [oak] [elm] <elm>\n3 [fir] [yew] <yew>\n");
}

TEST(a_key_without_choices_is_no_typed_answer)
{
    assert_plan("Option A;Option B;Option C;Correct\noak;elm;ash;B\n;;;A", PROPOSED,
                ROLES "(any)\n2 [oak] [elm] [ash] <elm>\n3!\nno_position\n");
}

TEST(compass_points_as_choices_are_no_header)
{
    assert_plan(NUMBERED "Nord;Süd;Ost;B\nNorth;East;West;3", PROPOSED,
                ROLES "(any)\n2 [Nord] [Süd] [Ost] <Süd>\n3 [North] [East] [West] <West>\n");
}

/* --- Marks ------------------------------------------------------------------------------------ */

#define MARKED "choice mark choice mark (marks)\n"

TEST(a_mark_beside_each_answer_makes_them_choices)
{
    static const char *const headings[] = {
        "answer 1;correct 1;answer 2;correct 2", "Antwort A;Richtig A;Antwort B;Richtig B",
        "Option 1;Option 1 correct;Option 2;Option 2 correct", "Réponse;Juste;Réponse;Juste"};
    static const char *const marks[][2] = {{"no", "yes"},      {"", "X"},        {"0", "1"},
                                           {"FALSCH", "WAHR"}, {"non", "Oui"},   {"-", "✓"},
                                           {"falso", "Sí"},    {"false", "TRUE"}};
    char text[200];
    for (size_t i = 0; i < COUNT(headings) * COUNT(marks); i++) {
        const char *const *pair = marks[i % COUNT(marks)];
        (void)snprintf(text, sizeof text, "%s\noak;%s;elm;%s", headings[i / COUNT(marks)], pair[0],
                       pair[1]);
        assert_plan(text, PROPOSED, MARKED "2 [oak] [elm] <elm>\n");
    }
}

TEST(the_columns_of_choices_may_have_any_order)
{
    assert_plan("Correct;Answer 2;Correct;Answer 1\nx;elm;;oak\n;fir;x;yew", PROPOSED,
                "mark choice mark choice (marks)\n2 [oak] [elm] <elm>\n3 [yew] [fir] <yew>\n");
    assert_plan("Answer;C;B;A\nA;ash;elm;oak", PROPOSED,
                "answer choice choice choice (any)\n2 [oak] [elm] [ash] <oak>\n");
}

TEST(a_mark_that_does_not_fit_is_the_error_of_its_row)
{
    assert_plan("answer 1,correct 1,answer 2,correct 2\noak,maybe,elm,x\noak,,elm,\n"
                "oak,x,elm,✓\noak,x,elm,x\noak,-1,elm,",
                PROPOSED,
                MARKED "2!\n3!\n4!\n5 [oak] [elm] <oak> <elm>\n6!\n"
                       "invalid_mark\nno_answers\ninvalid_mark\ninvalid_mark\n");
    assert_rejected("answer 1,answer 2,answer 3,correct 3\noak,elm,,x", "the mark 'x' under");
    assert_plan("answer 1,answer 2,ok\noak,elm,x", WITH(.columns = "C:mark"),
                "choice choice mark (marks)\nmark_count\n");
}

TEST(unused_columns_of_marks_beside_answers_raise_a_question)
{
    static const char text[] = "Antwort 1;Stimmt;Antwort 2;Stimmt\nEiche;;Ulme;ja";
    assert_plan(text, PROPOSED,
                "answer ignore answer ignore\nunclear_marks\n"
                "A:choice,B:mark,C:choice,D:mark 2 [Eiche] [Ulme] <Ulme>\n"
                "B:ignore,D:ignore 2 <Eiche> <Ulme>\n");
    assert_plan(text, WITH(.columns = "B:ignore,D:ignore"),
                "answer ignore answer ignore\n2 <Eiche> <Ulme>\n");
    assert_plan("Answer 1,Answer 2,Truth\nyes,no,no", PROPOSED,
                "answer answer ignore\nunclear_marks\n"
                "A:choice,B:choice,C:answer 2 [yes] [no] <no>\nC:ignore 2 <yes> <no>\n");
    assert_plan("Answer,Other answers,Printed\noak,tree,x", PROPOSED,
                "answer answer ignore\n2 <oak> <tree>\n");
}

TEST(rows_that_repeat_or_omit_the_question_can_be_its_choices)
{
    static const char text[] = "Pregunta;Respuesta;Visto;Correcta;Pista 1\n"
                               "¿Árbol?;roble;no;;Mira\n¿Árbol?;olmo;no;x;Mira\n;pino;no;;\n"
                               "¿Ave?;mirlo;no;x;\n;gato;no;;";
    assert_plan(text, PROPOSED,
                "question answer ignore ignore tip\nunclear_marks\n"
                "B:choice,D:mark 2 ¿Árbol? [roble] [olmo] [pino] <olmo>\n"
                "D:ignore 2 ¿Árbol? <roble>\n");
    struct import_places places = {.radius = 30, .points = 10, .request.columns = "D:mark"};
    assert_int_equal(import_read(&places, text, strlen(text)), STATUS_OK);
    assert_int_equal(places.list[0].tip_count, 1);
    assert_report(import_json(&places, NULL),
                  "question choice ignore mark tip (marks)\n"
                  "2 ¿Árbol? [roble] [olmo] [pino] <olmo>\n5 ¿Ave? [mirlo] [gato] <mirlo>\n");
    places_fini(&places);
    assert_plan("Question,Option 2,Ok\nTree?,oak,\n,elm,x", WITH(.columns = "C:mark"),
                "question choice mark (marks)\n2 Tree? [oak] [elm] <elm>\n");
    assert_plan("name,question,answer,done\nMill,Year?,1850,x\nBarn,Year?,1900,", PROPOSED,
                "name question answer ignore\n2 Mill: Year? <1850>\n3 Barn: Year? <1900>\n");
}

/* --- Nothing is dropped silently -------------------------------------------------------------- */

TEST(a_dash_before_a_filled_choice_is_pointed_out)
{
    assert_plan(NUMBERED "+;–;x;1\noak;elm;-;1", PROPOSED,
                ROLES "(any)\n2 [+] [x] <+>\n3 [oak] [elm] <oak>\ndash_choice?\n");
    assert_says("answer,wrong 1,wrong 2\n+,-,x", "2? the dash under 'wrong 1'");
}

TEST(a_last_dash_among_signs_is_pointed_out)
{
    assert_plan(NUMBERED "+;x;-;1\n×;÷;–;2\n3;4;-;4", PROPOSED,
                ROLES "(any)\n2 [+] [x] <+>\n3 [×] [÷] <÷>\n4 [3] [4] <4>\n"
                      "dash_choice?\ndash_choice?\n");
    assert_says("answer,wrong 1,wrong 2\n+,x,-", "2? the dash under 'wrong 2'");
    assert_says("answer,wrong answer\n+,-", "2? the dash under 'wrong answer'");
}

#define PLACES "name,lat,lon\nGate,52.5163,13.3777\n"
#define GATE   " Gate: at 52.5163 13.3777\n"

TEST(lines_above_the_header_are_pointed_out_unless_they_are_a_title)
{
    static const char text[] = "\nname,code\nMill,K7QX\n\n" PLACES;
    assert_says(text, "2? everything from here to line 3 is above the header");
    assert_plan(text, WITH(.has_header = true, .header = 2),
                "name code\nname lat lon\n3 Mill:\n6" GATE);
    assert_says("Who?,Kafka\n" PLACES, "1? everything from here to line 1 ");
    assert_says("name;code\nMill;K7QX\n" PLACES, "1? everything from here to line 2 ");
    assert_says("52.5 13.4\n" PLACES, "1? everything from here to line 1 ");
    assert_plan("Our walk,,\n,,\n" PLACES, PROPOSED, "name lat lon\n4" GATE);
}

TEST(a_table_of_questions_or_codes_may_follow_another)
{
    assert_plan(PLACES "\nquestion,answer,photo\nWho?,Kafka,", PROPOSED,
                "name lat lon\nquestion answer ignore\n2" GATE "5 Who? <Kafka>\n");
    assert_plan("question,answer\nWho?,Kafka\nAntwort,Frage\nPrag,Wo?\nname,code\nMill,K7QX",
                PROPOSED,
                "question answer\nanswer question\nname code\n"
                "2 Who? <Kafka>\n4 Wo? <Prag>\n6 Mill:\n");
    assert_plan("name,question,answer\nName,What is on the door?,Code\nName 2,,Answer\n"
                ",Question 3,Answer 3",
                PROPOSED,
                "name question answer\n2 Name: What is on the door? <Code>\n3 Name 2: <Answer>\n"
                "4 Question 3 <Answer 3>\n");
}

TEST(a_first_row_without_coordinates_is_no_row_of_units)
{
    assert_says("name,lat,lon\nMill,?,?", "2 \"Mill\": ");
    assert_says("name,lat,lon\nMill,-,-", "2 \"Mill\": ");
    assert_says("name,lat,lon\nMill,n/a,n/a", "2 \"Mill\": ");
    assert_says("name,lat,lon,answer\nMill,GPS,GPS,oak", "2 \"Mill\": ");
}

TEST(a_line_that_cannot_be_split_is_listed_as_left_out)
{
    assert_plan("question,answer\nWho, then?,Kafka\n\"Where?,Prague\nWhen?,1883", PROPOSED,
                "question answer\n2!\n3!\n4 When? <1883>\ninvalid_row\ninvalid_row\n");
}

TEST(numbered_answers_with_a_key_are_the_choices_of_rows_without_a_list)
{
    static const char *const keys[] = {"Correct", "Solution", "Correct answer", "Answer"};
    char text[200];
    for (size_t i = 0; i < COUNT(keys); i++) {
        (void)snprintf(text, sizeof text, "Options,Answer 1,Answer 2,%s\nred|blue,,,2\n,oak,elm,2",
                       keys[i]);
        assert_says(text, "[oak] [elm] <elm>\n");
        assert_plan(text, PROPOSED,
                    "choice choice choice answer (any)\n"
                    "2 [red] [blue] <blue>\n3 [oak] [elm] <elm>\n");
    }
    assert_plan(text, WITH(.columns = "A:choice"),
                "choice choice choice answer (any)\n2 [red] [blue] <blue>\n3 [oak] [elm] <elm>\n");
    assert_plan("Options,Answer 1,Answer 2,Solution\nred|blue|green,red,blue,See the sign",
                PROPOSED,
                "choice answer answer ignore (any)\n2 [red] [blue] [green] <red> <blue>\n");
}

TEST(several_right_answers_beside_wrong_ones_are_pointed_out)
{
    assert_says("Antwort,Falsche Antwort\nGoethe|J. W. Goethe,Schiller", "2? has 2 right answers");
}

TEST(an_answer_with_two_readings_is_pointed_out)
{
    assert_says("Frage;Antwort\nWie hoch?;2.962",
                "2? the answer '2.962' is read as 2.962, because");
    assert_says("question;answer\nHow high?;1,345 m", "2? the answer '1,345 m' is read as 1345,");
    assert_plan("answer\n2962\n2.96", PROPOSED, "answer\n2 <2962>\n3 <2.96>\n");
}

TEST(only_the_errors_of_spreadsheets_are_missing_values)
{
    assert_plan("answer\n#Trail\n#FFFFFF\n#N/A\n#WERT!\n#¡VALOR!", PROPOSED,
                "answer\n2 <#Trail>\n3 <#FFFFFF>\n4!\n5!\n6!\n"
                "missing_value\nmissing_value\nmissing_value\n");
}

TEST(a_question_about_a_total_is_no_row_of_totals)
{
    assert_plan("question;name;answer\nSum of the digits?;;9\nWie viele Stufen insgesamt?;Turm;80\n"
                "Combien au total ?;;4\nWhich year?;Total eclipse;1999\nTotal;;2092",
                PROPOSED,
                "question name answer\n2 Sum of the digits? <9>\n"
                "3 Turm: Wie viele Stufen insgesamt? <80>\n4 Combien au total ? <4>\n"
                "5 Total eclipse: Which year? <1999>\n6!\nrow_of_totals\n");
}

TEST(a_row_that_a_later_check_removes_is_listed_as_left_out)
{
    assert_plan("name,code\nA,K7QX\nB,K7QX", PROPOSED, "name code\n2 A:\n3! B:\nrepeated_code\n");
}

/* --- Limits ----------------------------------------------------------------------------------- */

static size_t count_of(const json_t *object, const char *key)
{
    return json_array_size(json_object_get(object, key));
}

TEST(the_listed_tables_lines_and_rows_have_limits)
{
    char *text = repeating("", "question,answer\nWho?,Kafka\n", 17, "");
    json_t *report = report_of(text, PROPOSED);
    assert_int_equal(count_of(report, "tables"), 16);
    assert_int_equal(count_of(json_array_get(json_object_get(report, "tables"), 0), "lines"), 10);
    assert_int_equal(count_of(report, "rows"), 17);
    json_decref(report);
    free(text);
    text = repeating("question,answer\n", "Who?,\n", PLACES_ROWS_MAX + 1, "Who?,Kafka");
    report = report_of(text, PROPOSED);
    const json_t *last = json_array_get(json_object_get(report, "rows"), PLACES_ROWS_MAX);
    assert_int_equal(count_of(report, "rows"), PLACES_ROWS_MAX + 1);
    assert_true(json_is_true(json_object_get(last, "imported")));
    json_decref(report);
    free(text);
}

/* --- Rows that look like headings ------------------------------------------------------------- */

#define QUIZ  "Question,A,B,C,Answer\n"
#define PLAIN "Tree?,elm,oak,ash,B\n"

static void assert_all_read(const char *text, struct plan_request request, size_t rows)
{
    json_t *report = report_of(text, request);
    if (json_array_size(json_object_get(report, "tables")) != 1 ||
        json_array_size(json_object_get(report, "rows")) != rows ||
        json_array_size(json_object_get(report, "errors")) != 0)
        fail_msg("%.200s\ngives %.1500s", text, json_dumps(report, 0));
    json_decref(report);
}

TEST(no_row_of_a_quiz_is_mistaken_for_headings)
{
    static const char *const rows[] = {"Floor?,1st,2nd,3rd,C\n",
                                       "Flag?,Danish,Swiss,Irish,B\n",
                                       "Lesson?,Music,Geometry,Art,B\n",
                                       "Letter?,X,Y,Z,B\n",
                                       "Name the way,North,East,Up,A\n",
                                       "Parallels give the,Latitude,Longitude,Height,A\n",
                                       "\nLetter?,X,Y,Z,B\n",
                                       "What is a Frage?,question,answer,word,A\n",
                                       "Order?,W;X;Y;Z,Z;Y;X;W,none,A\n"};
    for (size_t i = 0; i < COUNT(rows); i++) {
        char *early = repeating(QUIZ, rows[i], 1, PLAIN);
        char *late = repeating(QUIZ, PLAIN, 59, rows[i]);
        assert_all_read(early, PROPOSED, 2);
        assert_all_read(early, WITH(.has_header = true, .header = 1), 2);
        assert_all_read(late, PROPOSED, 60);
        free(early);
        free(late);
    }
}

TEST(a_table_after_a_quiz_starts_with_a_heading_or_after_an_empty_line)
{
    assert_plan("question,answer\nWho?,Kafka\n" PLACES, PROPOSED,
                "question answer\nname lat lon\n2 Who? <Kafka>\n4" GATE);
    assert_plan("question,answer\nWho?,Kafka\n\nStop,lat,lon\nGate,52.5163,13.3777", PROPOSED,
                "question answer\nignore lat lon\n2 Who? <Kafka>\n5 at 52.5163 13.3777\n");
}

/* --- A key beside a list of answers ----------------------------------------------------------- */

TEST(a_column_that_names_one_of_the_answers_raises_a_question)
{
    static const char *const headings[] = {"answers,correct", "answers,solution",
                                           "answers,right",   "answers,key",
                                           "answers,answer",  "Antworten,Lösung"};
    static const char *const keys[] = {"Oak", "oak", "2", "B"};
    char text[200];
    for (size_t i = 0; i < COUNT(headings) * COUNT(keys); i++) {
        const char *heading = headings[i / COUNT(keys)];
        (void)snprintf(text, sizeof text, "%s\nElm| Oak|Ash,%s", heading, keys[i % COUNT(keys)]);
        assert_rejected(text, "may mark which of the answers is right");
        assert_plan(text, WITH(.columns = "A:choice,B:answer"),
                    "choice answer (any)\n2 [Elm] [Oak] [Ash] <Oak>\n");
    }
    assert_plan("Antwort;Antwort;Lösung\nEiche;Ulme;2", PROPOSED,
                "answer answer ignore\nunclear_marks\n"
                "A:choice,B:choice,C:answer 2 [Eiche] [Ulme] <Ulme>\nC:ignore 2 <Eiche> <Ulme>\n");
    assert_plan(
        "Answers,Which\nElm|Oak,2", WITH(.columns = "B:answer"),
        "answer answer\nunclear_marks\n"
        "B:answer,A:choice,B:answer 2 [Elm] [Oak] <Oak>\nB:answer,B:ignore 2 <Elm> <Oak>\n");
}

TEST(a_column_that_explains_the_answers_is_no_key)
{
    assert_plan("Answer,Solution\noak|tree,oak\nelm|tree,See the sign\nash|tree,3", PROPOSED,
                "answer ignore\n2 <oak> <tree>\n3 <elm> <tree>\n4 <ash> <tree>\n");
    assert_plan("Answer,Answer,Answer\n2,two,zwei", PROPOSED,
                "answer answer answer\n2 <2> <two> <zwei>\n");
}

/* --- Questions that do not stop the import ---------------------------------------------------- */

/* Compares each question's code, with its column or else its line. */
static void assert_questions(const char *text, struct plan_request request, const char *expected)
{
    char listed[400] = "";
    size_t i, used = 0;
    const json_t *one;
    json_t *report = report_of(text, request);
    json_array_foreach(json_object_get(report, "questions"), i, one)
    {
        const char *letter = json_string_value(json_object_get(one, "letter"));
        used += (size_t)snprintf(
            listed + used, sizeof listed - used, "%s %d%s;",
            json_string_value(json_object_get(one, "code")),
            (int)json_integer_value(json_object_get(one, letter != NULL ? "table" : "line")),
            letter != NULL ? letter : "");
    }
    assert_string_equal(listed, expected);
    json_decref(report);
}

TEST(a_filled_column_that_is_not_used_raises_a_question_until_it_has_a_role)
{
    static const char text[] = "#,Question,Answer,Room,Done,,Solution\n"
                               "1,Who?,Kafka,A1,-,x,See the sign\n2,When?,,B2,,,1850";
    assert_questions(text, PROPOSED, "unused_column 1D;unused_column 1F;unused_column 1G;");
    assert_questions(text, WITH(.columns = "D:name,F:ignore,G:answer"), "");
    assert_questions("Worth,Question,Answer\n1,Who?,Kafka\n5,When?,1850", PROPOSED,
                     "unused_column 1A;");
    assert_questions("Question,Answer,Tip 1,Tip 2 cost\nWho?,Kafka,Prague,3", PROPOSED,
                     "unused_column 1D;");
    assert_questions(PLACES "\nQuestion,Answer,Room\nWho?,Kafka,A1", PROPOSED, "unused_column 2C;");
    assert_questions("Halte,Opgave\nMolen,Boom?", PROPOSED, "unused_column 1A;unused_column 1B;");
    assert_questions("Frage,Frage,Antwort,Raum\nWer?,Wo?,x,A1", PROPOSED, "");
    assert_questions("Frage,Lösungswort\nWer?,Kafka", PROPOSED, "code_or_answer 1B;");
}

TEST(the_questions_about_columns_have_a_limit)
{
    char *head = repeating("Answer", ",Room", 65, "\noak");
    char *text = repeating(head, ",hall", 65, "");
    json_t *report = report_of(text, PROPOSED);
    const json_t *questions = json_object_get(report, "questions");
    assert_int_equal(json_array_size(questions), 64 + 1);
    assert_string_equal(json_string_value(json_object_get(json_array_get(questions, 64), "code")),
                        "answer_without_question");
    json_decref(report);
    free(text);
    free(head);
}

TEST(the_first_unplayable_station_of_each_kind_raises_a_question)
{
    assert_questions("Name,Clue,Answer\nMill,Look up,oak\nGate,,elm\nBarn,,ash", PROPOSED,
                     "answer_without_question 3;");
    assert_questions("Lat,Lon,Task\n52.5163,13.3777,Sing\n52.5173,13.3777,Dance", PROPOSED,
                     "question_without_answers 2;");
    assert_questions(
        "Question,Answer 1,Answer 2,Answer 3\nTree?,oak,elm,ash\nPose,Photo\nHow?,so or so",
        PROPOSED, "answers_merged 2;several_answers 4;photo_answer 3;");
}

TEST(a_row_shows_everything_that_a_player_gets)
{
    json_t *report =
        report_of("Name;Lat;Lon;Clue;Task;Answer;Tolerance;Hint;Hint cost;Score;Tries;After;Photo\n"
                  "Mill;52.5163;13.3777;Go north;Height?;12;0.5;Count;3;20;2;Bravo;\n"
                  "Barn;;;;Pose;;;;;;;;x\nGate;;;;Old?;true",
                  PROPOSED);
    char *rows = json_dumps(json_object_get(report, "rows"), JSON_COMPACT | JSON_REAL_PRECISION(8));
    for (char *quote = strchr(rows, '"'); quote != NULL; quote = strchr(quote, '"'))
        *quote = '\'';
    assert_string_equal(
        rows,
        "[{'line':2,'imported':true,'name':'Mill','hint':'Go north','question':'Height?',"
        "'answers':['12'],'tolerance':0.5,'tries':2,'tips':[{'text':'Count','cost':3}],"
        "'after':'Bravo','points':20,'lat':52.5163,'lon':13.3777,'radius':30},"
        "{'line':3,'imported':true,'name':'Barn','hint':'Pose','photo':true,'tries':3,'points':10},"
        "{'line':4,'imported':true,'name':'Gate','question':'Old?','answers':['True'],"
        "'choices':['True','False'],'tries':1,'points':10}]");
    free(rows);
    json_decref(report);
}
