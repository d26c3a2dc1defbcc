/* The questions about a table's columns (ask.h), from what its rows have used. */
#include <string.h>

#include "cluster/hunt/answer_match.h"
#include "node/import/ask.h"
#include "node/import/csv_table.h"
#include "node/import/labels.h"
#include "node/import/place_reading.h"

static void set_role(json_t *roles, unsigned column, enum place_field role)
{
    (void)json_object_set_new(roles, plan_letter(column).text, json_string(plan_role_name(role)));
}

static void use_text(struct csv_table *table, const struct field_text *text)
{
    if (text->column > 0 && text->text[0] != '\0')
        table->columns[text->column - 1].used = true;
}

void csv_review_row(struct csv_table *table, const struct place_fields *fields,
                    struct import_places *places)
{
    const struct field_list answers = fields_answers(fields, NULL);
    for (unsigned i = 0; i < answers.count; i++)
        use_text(table, answers.items[i]);
    const struct field_list choices = fields_list(fields, PLACE_FIELD_CHOICE);
    for (unsigned i = 0; i < choices.count; i++)
        table->columns[choices.items[i]->column - 1].gave_choice = true;
    for (const struct field_text *text = fields->texts; text < fields->texts + PLACE_SINGLE_FIELDS;
         text++) {
        use_text(table, text);
        if (text->rival == 0 || places_are_unclear(places))
            continue;
        const unsigned pair[] = {text->column - 1, text->rival - 1};
        json_t *options[] = {json_object(), json_object()};
        for (unsigned i = 0; i < 2; i++) {
            set_role(options[i], pair[i], text->heading.field);
            set_role(options[i], pair[1 - i], PLACE_FIELD_NONE);
        }
        ask_roles(places, fields->line,
                  fault_unclear_columns(plan_letter(pair[0]).text, plan_letter(pair[1]).text,
                                        text->heading.text),
                  options[0], options[1]);
    }
}

/* Returns true for answers that may as well be choices. */
static bool is_unkeyed(const struct csv_column *column, bool stacked)
{
    const struct heading *heading = &column->heading;
    if (stacked)
        return heading->field == PLACE_FIELD_ANSWERS || heading->field == PLACE_FIELD_CHOICE;
    return heading->field == PLACE_FIELD_ANSWERS && !heading->assigned &&
           (heading->role == ANSWERS_PLAIN || heading->role == ANSWERS_NUMBERED);
}

static bool may_be_marks(const struct csv_column *column)
{
    return column->role == ROLE_TEXT && column->heading.field == PLACE_FIELD_NONE &&
           !column->heading.assigned && column->cells.marks == column->cells.given &&
           (column->cells.given > 0 || column->heading.text[0] != '\0');
}

void csv_ask_about_marks(const struct csv_table *table, uint32_t line, bool stacked,
                         struct import_places *places)
{
    const struct csv_column *named = NULL;
    unsigned answers = 0, used = 0, unused = 0, filled = 0;
    for (const struct csv_column *one = table->columns; one < csv_table_end(table); one++) {
        answers += is_unkeyed(one, stacked);
        used += is_unkeyed(one, stacked) && one->used;
        unused += may_be_marks(one);
        if (may_be_marks(one) && one->cells.given > 0 &&
            (filled++ == 0 || one->heading.role == ANSWERS_MARK))
            named = one;
    }
    if (named == NULL || table->key == PLAN_MARKS || places->no_titles ||
        (stacked ? answers != 1 : used < CHOICES_MIN))
        return;
    /* A choice that is never right has an empty column of marks. One column for all is a key. */
    const bool with_empty = !stacked && unused == answers;
    const bool key = !stacked && !with_empty && filled == 1;
    json_t *marked = json_object(), *ignored = json_object();
    for (unsigned i = 0; i < table->count; i++) {
        const struct csv_column *one = &table->columns[i];
        if (is_unkeyed(one, stacked))
            set_role(marked, i, PLACE_FIELD_CHOICE);
        if (stacked ? one != named : !may_be_marks(one) || (one->cells.given == 0 && !with_empty))
            continue;
        set_role(marked, i, key ? PLACE_FIELD_ANSWERS : PLACE_FIELD_MARK);
        set_role(ignored, i, PLACE_FIELD_NONE);
    }
    ask_roles(places, line, fault_unclear_marks(named->heading.text), marked, ignored);
}

/* --- A key beside accepted answers --------------------------------------------------------------
 */

#define SEPARATORS ";|\n"

/* Returns true for a column such as "Correct" or "Solution", which may name one of the answers. */
static bool may_be_key(const struct csv_column *column)
{
    const struct heading *heading = &column->heading;
    if (heading->field != PLACE_FIELD_ANSWERS)
        return heading->field == PLACE_FIELD_NONE && heading->role == ANSWERS_MARK;
    return heading->role != ANSWERS_NUMBERED && heading->role != ANSWERS_FURTHER;
}

/* Copies the first text of a list, and returns the rest. */
static const char *take_item(char ret_item[ANSWER_BYTES_MAX + 1], const char *list)
{
    const size_t length = strcspn(list, SEPARATORS);
    place_copy_clean(ret_item, (length < ANSWER_BYTES_MAX ? length : ANSWER_BYTES_MAX) + 1, list,
                     "");
    return list + length + strspn(list + length, SEPARATORS);
}

/* Returns 1 if the cell names one of several answers in other columns, by its text or its label; -1
 * if it names none of them; and 0 if there are not several. */
static int vote_as_key(const struct csv_table *table, unsigned at, const char *cell,
                       const struct field_list *answers)
{
    static const struct answer_rule exact = {.match = MATCH_EXACT};
    char key[ANSWER_BYTES_MAX + 1], item[ANSWER_BYTES_MAX + 1];
    unsigned count = 0, cells = 0;
    bool same = false;
    (void)take_item(key, cell);
    for (unsigned i = 0; i < answers->count; i++) {
        const unsigned from = answers->items[i]->column - 1;
        if (from == at || !is_unkeyed(&table->columns[from], false))
            continue;
        cells++;
        for (const char *rest = answers->items[i]->text; *rest != '\0' && count < ANSWERS_MAX;
             count++) {
            rest = take_item(item, rest);
            same |= answer_matches(&exact, item, key);
        }
    }
    /* Of three columns named "Answer", none stands out. */
    if (count < CHOICES_MIN || (cells > 1 && is_unkeyed(&table->columns[at], false)))
        return 0;
    const struct labels labels = labels_read(cell);
    const uint32_t all = labels.letters | labels.numbers;
    return same || (all != 0 && all >> (count + 1) == 0) ? 1 : -1;
}

void csv_review_keys(struct csv_table *table, const struct csv_rows *rows,
                     const struct place_fields *fields)
{
    const struct field_list answers = fields_answers(fields, NULL);
    for (unsigned i = 0; i < table->count && !table->has_choices; i++) {
        struct csv_column *column = &table->columns[i];
        if (!may_be_key(column) || !fields_is_given(csv_rows_cell(rows, i)))
            continue;
        const int vote = vote_as_key(table, i, csv_rows_cell(rows, i), &answers);
        column->key_votes += vote;
        if (vote > 0 && column->key_line == 0)
            column->key_line = fields->line;
    }
}

void csv_ask_about_keys(const struct csv_table *table, struct import_places *places)
{
    unsigned key = 0;
    while (key < table->count && table->columns[key].key_votes <= 0)
        key++;
    if (key == table->count || places->no_titles)
        return;
    json_t *keyed = json_object(), *ignored = json_object();
    for (unsigned i = 0; i < table->count; i++) {
        if (i == key || is_unkeyed(&table->columns[i], false))
            set_role(keyed, i, i == key ? PLACE_FIELD_ANSWERS : PLACE_FIELD_CHOICE);
    }
    set_role(ignored, key, PLACE_FIELD_NONE);
    ask_roles(places, table->columns[key].key_line,
              fault_unclear_marks(table->columns[key].heading.text), keyed, ignored);
}

/* --- Unused columns --------------------------------------------------------------------------- */

/* A first column may only count the rows. Without titles, a quiz is left out on purpose. */
static bool is_unused(const struct csv_column *column, bool first, bool read,
                      const struct import_places *places)
{
    if (csv_role_of(column, read) == PLACE_FIELD_NONE)
        return !first || column->serial < column->filled;
    return !places->no_titles && ignored_has_name(&places->ignored, column->heading.text);
}

void csv_ask_about_unused(const struct csv_table *table, bool read, struct import_places *places)
{
    bool filled[PLACE_FIELD_CRS + 1] = {false};
    for (unsigned i = 0; i < table->count; i++)
        filled[table->columns[i].heading.field] |= table->columns[i].cells.given > 0;
    const bool unanswered =
        filled[PLACE_FIELD_QUESTION] && !filled[PLACE_FIELD_ANSWERS] && !filled[PLACE_FIELD_MARK];
    for (unsigned i = 0; i < table->count; i++) {
        const struct csv_column *column = &table->columns[i];
        const struct heading *heading = &column->heading;
        if (column->role != ROLE_TEXT || heading->assigned || column->cells.given == 0)
            continue;
        if (is_unused(column, i == 0, read, places))
            ask_about_column(places, table->line, i,
                             fault_unused_column(plan_letter(i).text, heading->text));
        else if (heading->field == PLACE_FIELD_CODE && unanswered)
            ask_about_column(places, table->line, i,
                             fault_code_or_answer(plan_letter(i).text, heading->text));
    }
}
