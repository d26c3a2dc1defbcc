/* A place's question, with its answers, choices and tolerance.
 *
 * "Answer 1" and "Answer 2" are both accepted, unless another column names the correct one: then
 * they are the choices. Accepting them all would let every guess score. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/answer_match.h"
#include "cluster/hunt/hunt_key.h"
#include "node/hunts/answer_doubts.h"
#include "node/import/place_reading.h"
#include "node/import/plain.h"
#include "node/import/words.h"
#include "proto/answer_code.h"

/* Nobody types more. A spreadsheet hides them behind the format of a cell. */
#define ANSWER_DECIMALS_MAX 4

/* Any more are an error, whether they are answers or choices. */
#define TEXTS_MAX (ANSWERS_MAX + 1)

struct cell_text {
    char text[ANSWER_BYTES_MAX + 1];
    const struct field_text *cell;
};

struct cell_texts {
    unsigned count;
    struct cell_text list[TEXTS_MAX];
};

/* --- Cells ------------------------------------------------------------------------------------ */

/* Returns false after reporting an error. */
static bool check_text(const struct place_reading *reading, const char *text)
{
    char shown[QUOTED_BYTES];
    struct code code;
    const enum status status = answer_code(&code, &reading->place.id, text, strlen(text));
    (void)quoted(shown, text);
    if (status == STATUS_TOO_LARGE)
        place_reject(reading, fault_text_too_long__answer(shown, ANSWER_BYTES_MAX));
    else if (status != STATUS_OK)
        place_reject(reading, fault_empty_answer__item(shown));
    else if (text[0] == '#' && isupper((unsigned char)text[1]) && place_is_missing_value(text))
        place_reject(reading, fault_missing_value__answer(shown));
    else
        return true;
    return false;
}

static char *trim(char *text)
{
    size_t length;
    text += words_visible(text, &length) - text;
    text[length] = '\0';
    return text;
}

/* Adds the cell's text, or with `split` each of its texts. Commas and slashes do not separate them,
 * because many answers contain them. Returns false after reporting an error. */
static bool add_cell(const struct place_reading *reading, struct cell_texts *texts,
                     const struct field_text *cell, bool split)
{
    char copy[PLACE_FIELD_BYTES], *rest = NULL;
    const char *separators = split ? ";|\n" : "";
    bool any = false;
    if (strlen(cell->text) > QUESTION_BYTES_MAX) {
        place_reject(reading, fault_text_too_long__answers(QUESTION_BYTES_MAX));
        return false;
    }
    place_copy_clean(copy, sizeof copy, cell->text, separators);
    for (char *text = strtok_r(copy, separators, &rest); text != NULL && texts->count < TEXTS_MAX;
         text = strtok_r(NULL, separators, &rest)) {
        text = trim(text);
        if (text[0] == '\0')
            continue;
        if (!check_text(reading, text))
            return false;
        texts->list[texts->count].cell = cell;
        memcpy(texts->list[texts->count++].text, text, strlen(text) + 1);
        any = true;
    }
    if (!any && texts->count < TEXTS_MAX)
        place_reject(reading, fault_empty_answer__cell());
    return any || texts->count == TEXTS_MAX;
}

static bool add_cells(const struct place_reading *reading, struct cell_texts *texts,
                      const struct field_list *cells, bool split)
{
    for (unsigned i = 0; i < cells->count; i++) {
        if (!add_cell(reading, texts, cells->items[i], split))
            return false;
    }
    return true;
}

/* A cell without a number or neighbours holds a list. */
static bool is_list(const struct field_list *cells)
{
    return cells->count == 1 && cells->items[0]->heading.ordinal == 0;
}

static void ignore(const struct place_reading *reading, struct field_list *cells)
{
    for (unsigned i = 0; i < cells->count; i++)
        ignored_add_name(&reading->places->ignored, cells->items[i]->heading.text);
    cells->count = 0;
}

static void move_cells(struct field_list *to, struct field_list *from)
{
    for (unsigned i = 0; i < from->count; i++)
        to->items[to->count++] = from->items[i];
    from->count = 0;
}

/* --- The roles of the cells ------------------------------------------------------------------- */

struct question_cells {
    struct field_list answers, choices, wrong;
};

/* "Answer" is the first of "Answer 2", but names the correct one of "Answer 1" and "Answer 2". */
static bool numbered_are_choices(const struct place_fields *fields, const struct field_list *cells)
{
    const bool *has = fields->has_role;
    if (cells->count == 0)
        return false;
    const struct heading *first = &cells->items[0]->heading;
    if (has[ANSWERS_PLAIN])
        return first->lettered || (first->ordinal == 1 && cells->count > 1);
    return first->lettered || has[ANSWERS_CORRECT] || has[ANSWERS_SOLUTION] || has[ANSWERS_MARK];
}

static bool plain_are_choices(const struct place_fields *fields, const struct field_list *cells)
{
    return fields->has_role[ANSWERS_CORRECT] && cells->count > 0 &&
           (cells->count > 1 || strpbrk(cells->items[0]->text, ";|\n") != NULL);
}

static struct question_cells sort_cells(const struct place_reading *reading)
{
    const struct place_fields *fields = reading->fields;
    const struct field_list all = fields_list(fields, PLACE_FIELD_ANSWERS);
    struct question_cells cells = {.choices = fields_list(fields, PLACE_FIELD_CHOICE),
                                   .wrong = fields_list(fields, PLACE_FIELD_WRONG_ANSWER)};
    struct field_list roles[ANSWERS_ROLES] = {0};
    for (unsigned i = 0; i < all.count; i++) {
        struct field_list *list = &roles[all.items[i]->heading.role];
        list->items[list->count++] = all.items[i];
    }
    struct field_list *plain = &roles[ANSWERS_PLAIN], *numbered = &roles[ANSWERS_NUMBERED];
    if (cells.choices.count == 0 && numbered_are_choices(fields, numbered))
        move_cells(&cells.choices, numbered);
    move_cells(plain, numbered);
    if (cells.choices.count == 0 && plain_are_choices(fields, plain))
        move_cells(&cells.choices, plain);
    move_cells(&cells.answers, &roles[ANSWERS_CORRECT]);
    if (cells.answers.count == 0)
        move_cells(&cells.answers, plain);
    if (cells.answers.count == 0)
        move_cells(&cells.answers, &roles[ANSWERS_SOLUTION]);
    if (cells.answers.count == 0 && cells.choices.count > 0)
        move_cells(&cells.answers, &roles[ANSWERS_MARK]);
    move_cells(&cells.answers, &roles[ANSWERS_FURTHER]);
    for (unsigned role = 0; role < ANSWERS_ROLES; role++)
        ignore(reading, &roles[role]);
    return cells;
}

/* --- Answers ---------------------------------------------------------------------------------- */

/* Returns false after reporting an error. */
static bool accept(struct place_reading *reading, const char *text)
{
    struct import_place *place = &reading->place;
    for (unsigned i = 0; i < place->answer_count; i++) {
        if (strcmp(place->answers[i], text) == 0)
            return true;
    }
    if (place->answer_count == ANSWERS_MAX) {
        place_reject(reading, fault_too_many_answers(ANSWERS_MAX));
        return false;
    }
    memcpy(place->answers[place->answer_count++], text, strlen(text) + 1);
    return true;
}

static void doubt_typed(const struct place_reading *reading, const struct cell_text *answer)
{
    char shown[QUOTED_BYTES];
    const char *point = strchr(answer->text, '.');
    (void)quoted(shown, answer->text);
    if (answer->cell->kind == CELL_BOOLEAN)
        place_warn(reading, fault_boolean_answer(shown));
    else if (answer->cell->kind == CELL_NUMBER && point != NULL && reading->place.tolerance == 0 &&
             strspn(point + 1, "0123456789") > ANSWER_DECIMALS_MAX)
        place_warn(reading, fault_precise_answer(shown));
    else if (answer_has_alternatives(answer->text))
        place_warn(reading, fault_several_answers(shown));
}

static void read_tolerance(struct place_reading *reading, const struct cell_texts *answers)
{
    static const char *const signs[] = {"±", "+/-", "+-"};
    const struct field_text *raw = &reading->fields->texts[PLACE_FIELD_TOLERANCE];
    const char *text = raw->text;
    char shown[QUOTED_BYTES], plain[PLAIN_BYTES];
    if (!fields_is_given(text) || place_omits(reading, raw))
        return;
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++)
        text += strncmp(text, signs[i], strlen(signs[i])) == 0 ? strlen(signs[i]) : 0;
    const struct answer_key key =
        plain_text(plain, text) ? answer_read_key(plain) : (struct answer_key){0};
    bool numeric = false;
    for (unsigned i = 0; i < answers->count; i++)
        numeric |= answer_read_key(answers->list[i].text).number;
    if (!key.number || key.has_unit || key.millionths < 0 || key.millionths > TOLERANCE_KEY_MAX ||
        (key.ambiguous && raw->kind != CELL_NUMBER))
        place_reject(reading, fault_invalid_tolerance(quoted(shown, raw->text)));
    else if (key.millionths > 0 && !numeric)
        place_reject(reading, fault_tolerance_needs_number__cell());
    else
        reading->place.tolerance = key.millionths;
}

static void read_typed(struct place_reading *reading, const struct cell_texts *answers)
{
    const struct heading *last = &answers->list[answers->count - 1].cell->heading;
    read_tolerance(reading, answers);
    for (unsigned i = 0; i < answers->count; i++) {
        if (!accept(reading, answers->list[i].text))
            return;
        doubt_typed(reading, &answers->list[i]);
    }
    /* The right one of a quiz's answers may be marked by its colour alone. */
    if (last->role == ANSWERS_NUMBERED && last->ordinal > 2 && !reading->places->noted_merging) {
        reading->places->noted_merging = true;
        place_warn(reading, fault_answers_merged(last->text));
    }
}

/* --- Choices ---------------------------------------------------------------------------------- */

static const struct cell_text *find_by_text(const struct cell_texts *choices, const char *text)
{
    static const struct answer_rule exact = {.match = MATCH_EXACT};
    const struct cell_text *found = NULL;
    unsigned similar = 0;
    for (const struct cell_text *one = choices->list; one < choices->list + choices->count; one++) {
        if (strcmp(one->text, text) == 0)
            return one;
        if (answer_matches(&exact, one->text, text) && similar++ == 0)
            found = one;
    }
    return similar == 1 ? found : NULL;
}

/* Finds "B", "2" or "Option B". *ret_usual tells whether the headings count in the same way. */
static const struct cell_text *find_by_label(const struct cell_texts *choices, const char *text,
                                             bool *ret_usual)
{
    bool lettered = false;
    const unsigned label = heading_read_label(text, &lettered);
    for (unsigned i = 0; i < choices->count; i++) {
        const struct heading *heading = &choices->list[i].cell->heading;
        *ret_usual = heading->ordinal == 0 || heading->lettered == lettered;
        if (label == (heading->ordinal > 0 ? heading->ordinal : i + 1))
            return &choices->list[i];
    }
    return NULL;
}

/* Accepts the choices of a list such as "1, 3". Returns false if the text is something else. */
static bool accept_labels(struct place_reading *reading, const struct cell_texts *choices,
                          struct cell_text answer)
{
    char *rest = NULL;
    bool usual;
    for (char *label = strtok_r(answer.text, ",", &rest); label != NULL;
         label = strtok_r(NULL, ",", &rest)) {
        const struct cell_text *choice = find_by_label(choices, trim(label), &usual);
        if (choice == NULL || !accept(reading, choice->text))
            return false;
    }
    return true;
}

/* Returns false after reporting an error. */
static bool accept_choice(struct place_reading *reading, const struct cell_texts *choices,
                          const struct cell_text *answer)
{
    char shown[QUOTED_BYTES];
    bool usual = false;
    const struct cell_text *same = find_by_text(choices, answer->text);
    const struct cell_text *labelled = find_by_label(choices, answer->text, &usual);
    (void)quoted(shown, answer->text);
    if (same != NULL && labelled != NULL && same != labelled && usual)
        place_warn(reading, fault_unclear_choice(shown));
    if (same != NULL ? accept(reading, same->text) : accept_labels(reading, choices, *answer))
        return true;
    place_reject(reading, fault_not_a_choice__cell(shown));
    return false;
}

/* Returns false after reporting an error. */
static bool check_choices(const struct place_reading *reading, const struct cell_texts *choices)
{
    char shown[QUOTED_BYTES];
    if (choices->count < CHOICES_MIN || choices->count > CHOICES_MAX) {
        place_reject(reading, fault_choice_count(CHOICES_MIN, CHOICES_MAX));
        return false;
    }
    struct answer_text logged[CHOICES_MAX];
    for (unsigned i = 0; i < choices->count; i++) {
        answer_text_set(&logged[i], choices->list[i].text, strlen(choices->list[i].text));
        for (unsigned j = 0; j < i; j++) {
            if (strncmp(logged[i].text, logged[j].text, CHOICE_DISTINCT_BYTES) != 0)
                continue;
            place_reject(reading, fault_repeated_choice(quoted(shown, choices->list[i].text),
                                                        CHOICE_DISTINCT_BYTES));
            return false;
        }
    }
    return true;
}

static void keep_choices(struct place_reading *reading, const struct cell_texts *choices,
                         const struct field_list *cells)
{
    struct import_place *place = &reading->place;
    if (place_omits(reading, cells->items[0]))
        return;
    if (place->supply > 0)
        place_reject(reading, fault_not_for_prizes__choices());
    for (unsigned i = 0; i < choices->count; i++)
        memcpy(place->choices[place->choice_count++], choices->list[i].text,
               strlen(choices->list[i].text) + 1);
}

static void read_choices(struct place_reading *reading, const struct cell_texts *answers,
                         const struct field_list *cells)
{
    struct cell_texts choices = {0};
    if (!add_cells(reading, &choices, cells, is_list(cells)) || !check_choices(reading, &choices))
        return;
    /* The text of a choice may contain a separator. */
    const char *whole = answers->list[0].cell->text;
    const bool one_cell = answers->list[answers->count - 1].cell == answers->list[0].cell;
    const struct cell_text *same =
        one_cell && answers->count > 1 && strlen(whole) <= ANSWER_BYTES_MAX
            ? find_by_text(&choices, whole)
            : NULL;
    for (unsigned i = 0; i < answers->count; i++) {
        if (same != NULL ? !accept(reading, same->text)
                         : !accept_choice(reading, &choices, &answers->list[i]))
            return;
    }
    keep_choices(reading, &choices, cells);
}

static int compare_texts(const void *left, const void *right)
{
    return strcmp(((const struct cell_text *)left)->text, ((const struct cell_text *)right)->text);
}

/* The order of the columns would put the right answer first every time. */
static void read_wrong_answers(struct place_reading *reading, const struct cell_texts *answers,
                               const struct field_list *cells)
{
    struct cell_texts choices = *answers;
    if (!add_cells(reading, &choices, cells, is_list(cells)) || !check_choices(reading, &choices))
        return;
    for (unsigned i = 0; i < answers->count; i++)
        (void)accept(reading, answers->list[i].text);
    qsort(choices.list, choices.count, sizeof choices.list[0], compare_texts);
    keep_choices(reading, &choices, cells);
}

/* --- The question ----------------------------------------------------------------------------- */

static void note_title(const struct place_reading *reading)
{
    static const struct answer_rule rule = {.match = MATCH_AUTO};
    const struct import_place *place = &reading->place;
    for (unsigned i = 0; places_have_titles(reading->places) && i < place->answer_count; i++) {
        if (answer_matches(&rule, place->answers[i], place->name)) {
            place_warn(reading, fault_title_is_answer());
            return;
        }
    }
}

static void read_answers(struct place_reading *reading, struct question_cells *cells)
{
    struct cell_texts answers = {0};
    if (!add_cells(reading, &answers, &cells->answers, true))
        return;
    if (answers.count > ANSWERS_MAX) {
        place_reject(reading, fault_too_many_answers(ANSWERS_MAX));
    } else if (cells->choices.count > 0) {
        ignore(reading, &cells->wrong);
        read_choices(reading, &answers, &cells->choices);
    } else if (cells->wrong.count > 0) {
        read_wrong_answers(reading, &answers, &cells->wrong);
    } else {
        read_typed(reading, &answers);
    }
    note_title(reading);
}

static void read_text(struct place_reading *reading)
{
    const struct field_text *raw = &reading->fields->texts[PLACE_FIELD_QUESTION];
    if (!fields_is_given(raw->text))
        return;
    if (reading->places->no_titles)
        ignored_add_name(&reading->places->ignored, raw->heading.text);
    else if (strlen(raw->text) > QUESTION_BYTES_MAX)
        place_reject(reading, fault_text_too_long("question", QUESTION_BYTES_MAX));
    else
        place_copy_clean(reading->place.question, sizeof reading->place.question, raw->text,
                         "\n\t");
}

void place_read_question(struct place_reading *reading)
{
    const struct import_place *place = &reading->place;
    const struct field_text *tolerance = &reading->fields->texts[PLACE_FIELD_TOLERANCE];
    struct question_cells cells = sort_cells(reading);
    read_text(reading);
    if (reading->places->no_titles)
        ignore(reading, &cells.answers);
    const bool has_choices = cells.choices.count + cells.wrong.count > 0;
    if (fields_is_given(tolerance->text) && (cells.answers.count == 0 || has_choices))
        ignored_add_name(&reading->places->ignored, tolerance->heading.text);
    if (cells.answers.count > 0 && code_given(&place->code)) {
        place_warn(reading, fault_answer_dropped());
    } else if (cells.answers.count > 0) {
        read_answers(reading, &cells);
    } else if (has_choices && place->question[0] != '\0' && !code_given(&place->code)) {
        place_reject(reading, fault_no_answers__choices());
    } else {
        ignore(reading, &cells.choices);
        ignore(reading, &cells.wrong);
    }
}
