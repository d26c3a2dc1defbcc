#include "node/ctl/team_names.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/ctl/input.h"
#include "node/ctl/roster.h"

#define INPUT_BYTES_MAX ((size_t)1 << 20)
#define DETAIL_BYTES    512

enum status team_name_read(struct player_name *ret_name, const char *text,
                           struct name_fault *ret_fault)
{
    const enum status status = player_name_read(ret_name, text, ret_fault);
    if (status == STATUS_OK)
        roster_collapse_spaces(ret_name->text);
    return status;
}

static bool contains(const json_t *names, const char *name)
{
    for (size_t i = 0; i < json_array_size(names); i++) {
        if (strcmp(json_string_value(json_array_get(names, i)), name) == 0)
            return true;
    }
    return false;
}

static struct ctl_answer add_name(json_t *names, const char *text)
{
    char detail[DETAIL_BYTES] = "out of memory";
    struct player_name name;
    struct name_fault fault;
    const size_t number = json_array_size(names) + 1;
    const enum status status = team_name_read(&name, text, &fault);
    if (status == STATUS_NO_MEMORY)
        return ctl_problem(detail);
    if (status != STATUS_OK)
        (void)snprintf(detail, sizeof detail, "name %zu %s", number, fault.text);
    else if (name.text[0] == '\0')
        (void)snprintf(detail, sizeof detail, "name %zu is empty", number);
    else if (contains(names, name.text))
        (void)snprintf(detail, sizeof detail, "`%s` is listed twice", name.text);
    else if (number > TEAMS_MAX)
        (void)snprintf(detail, sizeof detail, "give at most %d names at a time", TEAMS_MAX);
    else if (json_array_append_new(names, json_string(name.text)) == 0)
        return (struct ctl_answer){.ok = true};
    return ctl_problem(detail);
}

static void print_notes(const struct roster *roster, const char *column)
{
    if (roster->guessed_encoding)
        (void)fputs("Warning: standard input is not UTF-8, and was read as Windows-1252; check the "
                    "accents in the names.\n",
                    stderr);
    if (roster->heading_line > 0)
        (void)fprintf(stderr, "Line %u is a heading; the names are those below it.\n",
                      roster->heading_line);
    else if (column != NULL)
        (void)fputs(
            "No heading such as Team was found, so the first row is a team too. To skip it, give "
            "--column its heading.\n",
            stderr);
    if (roster->repeated > 0)
        (void)fprintf(stderr, "Rows with the same name are one team, so %zu rows give %zu.\n",
                      json_array_size(roster->names) + roster->repeated,
                      json_array_size(roster->names));
    if (roster->joined)
        (void)fputs("No column has a heading such as Team, so the cells of each row are joined.\n",
                    stderr);
}

static struct ctl_answer add_file(json_t *names, json_t *divisions, const char *bytes, size_t size,
                                  const char *column)
{
    struct roster roster;
    if (size > INPUT_BYTES_MAX)
        return ctl_problem("standard input has more than 1 MiB");
    const enum status status = roster_read(&roster, bytes, size, column);
    struct ctl_answer answer = {.ok = true};
    if (status == STATUS_OK)
        print_notes(&roster, column);
    else
        answer = ctl_problem_from(json_sprintf(
            "standard input: %s", status == STATUS_INVALID ? roster.refusal : "out of memory"));
    for (size_t i = 0; answer.ok && i < json_array_size(roster.names); i++)
        answer = add_name(names, json_string_value(json_array_get(roster.names, i)));
    if (answer.ok && json_array_extend(divisions, roster.divisions) != 0)
        answer = ctl_problem("out of memory");
    roster_fini(&roster);
    return answer;
}

static struct ctl_answer add_input(json_t *names, json_t *divisions, const char *column)
{
    char *bytes;
    size_t size;
    if (!input_read("-", INPUT_BYTES_MAX, &bytes, &size)) {
        char detail[DETAIL_BYTES];
        (void)snprintf(detail, sizeof detail, "standard input: %s", strerror(errno));
        return ctl_problem(detail);
    }
    const struct ctl_answer answer = add_file(names, divisions, bytes, size, column);
    free(bytes);
    return answer;
}

struct ctl_answer team_names_read(json_t *names, json_t *divisions, const char *const *words,
                                  const char *column)
{
    bool has_input = false;
    for (const char *const *word = words; *word != NULL; word++)
        has_input |= input_is_standard(*word);
    if (column != NULL && !has_input)
        return ctl_problem("--column needs a table on standard input; give - as the NAME");
    struct ctl_answer answer = {.ok = true};
    for (; answer.ok && *words != NULL; words++)
        answer = input_is_standard(*words) ? add_input(names, divisions, column)
                                           : add_name(names, *words);
    return answer.ok && json_array_size(names) == 0 ? ctl_problem("standard input has no names")
                                                    : answer;
}
