/* The `wrong-answers` command. It groups equal texts, because an answer that many players give is
 * probably one that the hunt should accept. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/ctl/commands.h"
#include "node/ctl/pages.h"
#include "node/ctl/print.h"

#define NAMES_SHOWN 8

/* Neighbouring rows with the same treasure and text. */
struct answer_group {
    const json_t **rows;
    size_t count;
};

static int compare_text(const json_t *a, const json_t *b, const char *key)
{
    return strcmp(print_text(a, key), print_text(b, key));
}

static bool is_cut(const json_t *row)
{
    return json_is_true(json_object_get(row, "cut"));
}

static int compare_answers(const json_t *a, const json_t *b)
{
    int order = compare_text(a, b, "treasure");
    if (order == 0)
        order = compare_text(a, b, "answer");
    return order != 0 ? order : is_cut(a) - is_cut(b);
}

static int by_answer_and_time(const void *left, const void *right)
{
    const json_t *a = *(const json_t *const *)left, *b = *(const json_t *const *)right;
    const long long a_ms = print_integer(a, "time_ms"), b_ms = print_integer(b, "time_ms");
    const int order = compare_answers(a, b);
    return order != 0 ? order : (a_ms > b_ms) - (a_ms < b_ms);
}

static int by_treasure_and_count(const void *left, const void *right)
{
    const struct answer_group *a = left, *b = right;
    int order = compare_text(a->rows[0], b->rows[0], "treasure");
    if (order == 0)
        order = (a->count < b->count) - (a->count > b->count);
    return order != 0 ? order : compare_answers(a->rows[0], b->rows[0]);
}

/* Both arrays have room for the whole list. Returns the number of groups. */
static size_t make_groups(struct answer_group *groups, const json_t **rows, const json_t *list)
{
    const size_t count = json_array_size(list);
    size_t used = 0;
    for (size_t i = 0; i < count; i++)
        rows[i] = json_array_get(list, i);
    qsort(rows, count, sizeof(const json_t *), by_answer_and_time);
    for (size_t i = 0; i < count; i++) {
        if (i == 0 || compare_answers(rows[i - 1], rows[i]) != 0)
            groups[used++].rows = &rows[i];
        groups[used - 1].count++;
    }
    qsort(groups, used, sizeof *groups, by_treasure_and_count);
    return used;
}

static json_t *new_line(const struct answer_group *group)
{
    const json_t *first = group->rows[0];
    json_t *names = json_array();
    for (size_t i = 0; i < group->count && i < NAMES_SHOWN; i++) {
        const char *key = print_text(group->rows[i], "name")[0] != '\0' ? "name" : "player";
        (void)json_array_append(names, json_object_get(group->rows[i], key));
    }
    if (group->count > NAMES_SHOWN)
        (void)json_array_append_new(names, json_sprintf("%zu more", group->count - NAMES_SHOWN));
    return json_pack("{s:s, s:I, s:s+, s:o}", "treasure", print_text(first, "treasure"), "count",
                     (json_int_t)group->count, "answer", print_text(first, "answer"),
                     is_cut(first) ? "..." : "", "names", names);
}

static void show_wrong_answers(const json_t *object)
{
    const json_t *list = json_object_get(object, "wrong_answers");
    if (json_array_size(list) == 0) {
        (void)puts("no wrong answers are stored; `keep_answers: true` makes a hunt store them");
        return;
    }
    const json_t **rows = calloc(json_array_size(list), sizeof(const json_t *));
    struct answer_group *groups = calloc(json_array_size(list), sizeof *groups);
    json_t *lines = json_array();
    const size_t count = rows != NULL && groups != NULL ? make_groups(groups, rows, list) : 0;
    for (size_t i = 0; i < count; i++)
        (void)json_array_append_new(lines, new_line(&groups[i]));
    if (count == 0)
        (void)fputs("cairnctl: out of memory\n", stderr);
    print_table(lines, (const char *const[]){"TREASURE", ">COUNT", "ANSWER", "GIVEN BY", NULL},
                (const char *const[]){"treasure", "count", "answer", "names"});
    json_decref(lines);
    free(groups);
    free(rows);
}

static bool collect_page(void *context, const json_t *page)
{
    (void)json_array_extend(context, json_object_get(page, "wrong_answers"));
    return true;
}

int ctl_wrong_answers(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    json_t *list = json_array();
    const char *pattern = arguments->words[1] == NULL ? "/v1/hunts/{}/wrong-answers"
                                                      : "/v1/hunts/{}/wrong-answers?player={}";
    struct ctl_answer answer = ctl_read_pages(ctl, pattern, arguments->words, collect_page, list);
    if (answer.ok)
        (void)json_object_set(answer.json, "wrong_answers", list);
    json_decref(list);
    return ctl_finish(ctl, &answer, show_wrong_answers);
}
