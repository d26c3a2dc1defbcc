#include "node/ctl/import_plan.h"

#include <stdio.h>

#include "node/ctl/client.h"
#include "node/ctl/print.h"

/* Prints ` label "text"` for a text, or for each text of a list. */
static void print_member(const json_t *object, const char *key, const char *label)
{
    const json_t *value = json_object_get(object, key);
    const size_t count =
        json_is_array(value) ? json_array_size(value) : json_string_length(value) > 0;
    for (size_t i = 0; i < count; i++) {
        (void)fprintf(stderr, "%s\"", i == 0 ? label : ", ");
        print_clean(stderr,
                    json_string_value(json_is_array(value) ? json_array_get(value, i) : value));
        (void)fputc('"', stderr);
    }
}

static void print_figure(const json_t *object, const char *key, const char *label)
{
    if (json_object_get(object, key) != NULL)
        (void)fprintf(stderr, "%s%.15g", label, json_number_value(json_object_get(object, key)));
}

static void print_row(const json_t *row)
{
    size_t i;
    const json_t *tip;
    (void)fprintf(stderr, "  %4lld", print_integer(row, "line"));
    if (!json_is_true(json_object_get(row, "imported")))
        (void)fputs("  (left out)", stderr);
    print_member(row, "name", "  ");
    print_member(row, "hint",
                 json_is_true(json_object_get(row, "photo")) ? "  photo task " : "  hint ");
    if (json_object_get(row, "photo") != NULL && json_object_get(row, "hint") == NULL)
        (void)fputs("  photo task", stderr);
    print_member(row, "question", "  asks ");
    print_member(row, "answers", "  accepts ");
    print_member(row, "choices", "  out of ");
    print_figure(row, "tolerance", " within ");
    print_member(row, "code", "  code ");
    if (json_object_get(row, "lat") != NULL)
        (void)fprintf(stderr, "  at %.5f, %.5f", print_number(row, "lat"),
                      print_number(row, "lon"));
    print_figure(row, "radius", "  radius ");
    print_figure(row, "points", "  points ");
    print_figure(row, "supply", "  supply ");
    print_figure(row, "tries", "  tries ");
    json_array_foreach(json_object_get(row, "tips"), i, tip)
    {
        print_member(tip, "text", "  tip ");
        print_figure(tip, "cost", " costs ");
    }
    print_member(row, "after", "  then ");
    (void)fputc('\n', stderr);
}

static void print_columns(const json_t *report, size_t index, const json_t *table)
{
    size_t i;
    const json_t *column;
    (void)fprintf(stderr, "Table %zu (", index + 1);
    if (print_integer(report, "sheet") > 0)
        (void)fprintf(stderr, "--sheet %lld ", print_integer(report, "sheet"));
    (void)fprintf(stderr, "--header %lld", print_integer(table, "line"));
    if (json_object_get(table, "key") != NULL)
        (void)fprintf(stderr, " --key %s", print_text(table, "key"));
    (void)fputs("):\n", stderr);
    json_array_foreach(json_object_get(table, "columns"), i, column)
    {
        (void)fprintf(stderr, "  %4s  %-11s", print_text(column, "letter"),
                      print_text(column, "role"));
        print_member(column, "heading", "  ");
        print_member(column, "sample", "  such as ");
        (void)fputc('\n', stderr);
    }
}

void import_plan_print(const json_t *report)
{
    size_t i;
    const json_t *item;
    json_array_foreach(json_object_get(report, "tables"), i, item) print_columns(report, i, item);
    json_array_foreach(json_object_get(report, "rows"), i, item)
    {
        (void)fputs(i == 0 ? "Rows:\n" : "", stderr);
        print_row(item);
    }
}

void import_plan_print_options(const json_t *report, const struct plan_request *request)
{
    size_t i;
    const json_t *option, *ask = json_array_get(json_object_get(report, "asks"), 0);
    json_array_foreach(json_object_get(ask, "options"), i, option)
    {
        const char *name;
        const json_t *value;
        (void)fprintf(stderr, "Option %zu:", i + 1);
        if (request->sheet > 0 || print_integer(report, "sheet") > 1)
            (void)fprintf(stderr, " --sheet %lld", print_integer(report, "sheet"));
        if (request->has_header)
            (void)fprintf(stderr, " --header %u", (unsigned)request->header);
        json_object_foreach(json_object_get(option, "parameters"), name, value)(void)
            fprintf(stderr, " --%s %s", name, json_string_value(value));
        (void)fputc('\n', stderr);
        if (json_object_get(option, "example") != NULL)
            print_row(json_object_get(option, "example"));
    }
}

void import_plan_print_questions(const struct import_places *places, const char *file)
{
    size_t i, columns = 0;
    const json_t *question;
    const char *given = places->request.columns;
    if (json_array_size(places->questions) == 0)
        return;
    (void)fputs("Questions:\n", stderr);
    ctl_print_faults(places->questions, file);
    json_array_foreach(places->questions, i, question)
    {
        if (json_object_get(question, "letter") == NULL)
            continue;
        if (columns++ == 0)
            (void)fprintf(
                stderr, "To answer, give each column its role, or leave it out with: --columns %s",
                given != NULL ? given : "");
        (void)fputs(columns > 1 || given != NULL ? "," : "", stderr);
        if (places->table_count > 1)
            (void)fprintf(stderr, "%lld.", print_integer(question, "table"));
        (void)fprintf(stderr, "%s:ignore", print_text(question, "letter"));
    }
    (void)fputs(columns > 0 ? "\n" : "", stderr);
}
