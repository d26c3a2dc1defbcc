#include "node/ctl/team_names.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/ctl/input.h"
#include "node/hunts/player_name.h"
#include "node/import/decode.h"

#define INPUT_BYTES_MAX ((size_t)1 << 20)
#define DETAIL_BYTES    512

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
    const enum status status = player_name_read(&name, text, &fault);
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

/* Skips blank lines, and the tabs of a column that was copied from a spreadsheet. */
static struct ctl_answer add_lines(json_t *names, char *text)
{
    struct ctl_answer answer = {.ok = true};
    char *rest = NULL;
    for (char *line = strtok_r(text, "\n", &rest); answer.ok && line != NULL;
         line = strtok_r(NULL, "\n", &rest)) {
        line += strspn(line, " \t");
        size_t length = strlen(line);
        while (length > 0 && (line[length - 1] == ' ' || line[length - 1] == '\t'))
            line[--length] = '\0';
        if (length > 0)
            answer = add_name(names, line);
    }
    return answer;
}

static struct ctl_answer add_file(json_t *names, const char *bytes, size_t size)
{
    struct hunt_faults faults = {0};
    struct decoded decoded;
    if (size > INPUT_BYTES_MAX)
        return ctl_problem("standard input has more than 1 MiB");
    if (decode(&decoded, bytes, size, &faults) != STATUS_OK)
        return ctl_problem("standard input must be text, with one name per line");
    const struct ctl_answer answer = add_lines(names, decoded.text);
    decoded_fini(&decoded);
    return answer;
}

static struct ctl_answer add_input(json_t *names)
{
    char *bytes;
    size_t size;
    if (!input_read("-", INPUT_BYTES_MAX, &bytes, &size)) {
        char detail[DETAIL_BYTES];
        (void)snprintf(detail, sizeof detail, "standard input: %s", strerror(errno));
        return ctl_problem(detail);
    }
    const struct ctl_answer answer = add_file(names, bytes, size);
    free(bytes);
    return answer;
}

struct ctl_answer team_names_read(json_t *names, const char *const *words)
{
    struct ctl_answer answer = {.ok = true};
    for (; answer.ok && *words != NULL; words++)
        answer = input_is_standard(*words) ? add_input(names) : add_name(names, *words);
    return answer.ok && json_array_size(names) == 0 ? ctl_problem("standard input has no names")
                                                    : answer;
}
