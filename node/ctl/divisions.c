#include "node/ctl/divisions.h"

#include <stdlib.h>
#include <string.h>

#include <utf8proc.h>

#include "node/ctl/print.h"
#include "node/ctl/roster.h"
#include "node/ctl/team_names.h"

const char *division_title(const json_t *divisions, const char *id)
{
    for (size_t i = 0; i < json_array_size(divisions); i++) {
        if (strcmp(print_text(json_array_get(divisions, i), "id"), id) == 0)
            return print_text(json_array_get(divisions, i), "title");
    }
    return id;
}

/* Accents stay, because U18 and Ü18 are different age groups. Returns NULL unless it is UTF-8. */
static char *without_case(const char *text)
{
    utf8proc_uint8_t *mapped = NULL;
    if (utf8proc_map((const utf8proc_uint8_t *)text, 0, &mapped,
                     UTF8PROC_NULLTERM | UTF8PROC_COMPOSE | UTF8PROC_CASEFOLD) < 0)
        return NULL;
    roster_collapse_spaces((char *)mapped);
    return (char *)mapped;
}

static json_t *find_by(const json_t *divisions, const char *key, const char *text)
{
    char *wanted = without_case(text);
    json_t *id = NULL;
    for (size_t i = 0; wanted != NULL && id == NULL && i < json_array_size(divisions); i++) {
        const json_t *division = json_array_get(divisions, i);
        char *own = without_case(print_text(division, key));
        if (own != NULL && strcmp(own, wanted) == 0)
            id = json_object_get(division, "id");
        free(own);
    }
    free(wanted);
    return id;
}

/* Returns the division's id, borrowed, or NULL. */
static json_t *find(const json_t *divisions, const char *text)
{
    json_t *id = find_by(divisions, "id", text);
    return id != NULL ? id : find_by(divisions, "title", text);
}

/* Appends the valid titles to `detail`, which it releases. */
static struct ctl_answer refuse_unknown(const json_t *divisions, json_t *detail)
{
    if (detail == NULL)
        return ctl_problem("the division is not UTF-8");
    for (size_t i = 0; detail != NULL && i < json_array_size(divisions); i++) {
        json_t *longer =
            json_sprintf("%s%s%s", json_string_value(detail), i == 0 ? "; the hunt has: " : ", ",
                         print_text(json_array_get(divisions, i), "title"));
        json_decref(detail);
        detail = longer;
    }
    return ctl_problem_from(detail);
}

struct ctl_answer division_resolve(struct ctl *ctl, const char *hunt, const char *text,
                                   struct name *ret_id)
{
    const struct ctl_answer info =
        ctl_get_at(ctl, "/v1/hunts/{}/info", (const char *const[]){hunt, NULL});
    if (!info.ok)
        return info;
    const json_t *divisions = json_object_get(json_object_get(info.json, "display"), "divisions");
    const json_t *id = find(divisions, text);
    struct ctl_answer answer = {.ok = true};
    if (divisions == NULL)
        answer = ctl_problem("the hunt has no `divisions`");
    else if (name_set(ret_id, json_is_string(id) ? json_string_value(id) : "",
                      json_string_length(id)) != STATUS_OK)
        answer = refuse_unknown(divisions, json_sprintf("unknown division `%s`", text));
    json_decref(info.json);
    return answer;
}

struct ctl_answer division_assign(json_t *by_team, const json_t *divisions, const json_t *cells)
{
    for (size_t i = 0; divisions != NULL && i < json_array_size(cells); i++) {
        const json_t *cell = json_array_get(cells, i);
        const char *text = print_text(cell, "text");
        const long long line = print_integer(cell, "line");
        json_t *id = find(divisions, text);
        if (id == NULL)
            return refuse_unknown(
                divisions, json_sprintf("line %lld has the unknown division `%s`", line, text));
        struct player_name name;
        struct name_fault fault;
        if (team_name_read(&name, print_text(cell, "name"), &fault) != STATUS_OK)
            return ctl_problem_from(json_sprintf("line %lld has an invalid name", line));
        const json_t *earlier = json_object_get(by_team, name.text);
        if (earlier != NULL && earlier != id)
            return ctl_problem_from(
                json_sprintf("line %lld gives its team a second division", line));
        if (json_object_set(by_team, name.text, id) != 0)
            return ctl_problem("out of memory");
    }
    return (struct ctl_answer){.ok = true};
}
