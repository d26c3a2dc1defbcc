#include "node/import/proposal.h"

#include <string.h>

#include "node/import/ask.h"
#include "node/import/labels.h"
#include "node/import/quantity.h"
#include "node/import/words.h"

void proposal_tally(struct cell_tally *tally, const char *text)
{
    size_t length;
    if (!fields_is_given(text))
        return;
    const size_t digits = strspn(words_visible(text, &length), "0123456789");
    /* After one cell that is no mark, the others do not matter. */
    if (tally->marks == tally->given++)
        tally->marks += labels_read_mark(text) != MARK_INVALID;
    if (tally->whole + 1 == tally->given)
        tally->whole += quantity_read_count(text, &(struct quantity_style){0},
                                            &(struct quantity){0}) == STATUS_OK;
    tally->numeric += digits > 0;
    tally->digits += digits == length;
    tally->lists += strpbrk(text, ";|\n") != NULL;
    tally->photos += length <= strlen("photo") && labels_is_photo(text);
}

bool proposal_marks_photos(const struct heading *heading, const struct cell_tally *cells)
{
    const bool marks = cells->marks == cells->given && cells->digits < cells->given;
    return heading->field == PLACE_FIELD_PHOTO &&
           (heading->certainty == HEADING_SURE || marks || cells->photos > 0);
}

void proposal_settle(struct heading *heading, const struct cell_tally *cells)
{
    const enum place_field field = heading->field;
    const bool counts = cells->given > 0 && cells->digits == cells->given;
    heading->kinds = cells->photos > 0;
    if (heading->assigned)
        return;
    /* Another column of questions is likelier than one of numbers. */
    if (field == PLACE_FIELD_QUESTION && counts)
        heading->rank = UINT32_MAX;
    if (field >= PLACE_TEXT_FIELDS)
        heading->field = field == PLACE_FIELD_POSITION && heading->rank > 0 ? PLACE_FIELD_NAME
                                                                            : PLACE_FIELD_NONE;
    else if (heading->certainty == HEADING_SURE || field == PLACE_FIELD_NOTE)
        return;
    else if (field == PLACE_FIELD_PHOTO || heading->counts)
        heading->field = (heading->counts ? cells->given > 0 && cells->whole == cells->given
                                          : proposal_marks_photos(heading, cells))
                             ? field
                             : PLACE_FIELD_NONE;
    /* "Indice" is a clue or an index, and "Puntos" a score or a list of places. */
    else if (field == PLACE_FIELD_HINT
                 ? counts
                 : field == PLACE_FIELD_CODE || 2 * cells->numeric < cells->given)
        heading->field = PLACE_FIELD_NONE;
}

/* --- Answers, choices and marks --------------------------------------------------------------- */

#define BIT(value) (1u << (value))
#define KEYS       (BIT(ANSWERS_CORRECT) | BIT(ANSWERS_MARK))
#define UNNAMED    (BIT(ANSWERS_PLAIN) | BIT(ANSWERS_NUMBERED))
#define ALL        (BIT(ANSWERS_ROLES) - 1)

struct column_set {
    struct proposal_column *list;
    unsigned count;
};

/* The unassigned columns with a field and one of some answers_role. */
struct column_selection {
    unsigned columns, assigned; /* `assigned` counts those that were left out */
    unsigned filled;
    bool lists, only_marks;
    bool later_filled;           /* a column other than the first is */
    const struct heading *first; /* the filled one with the lowest ordinal */
};

static bool is_one_of(const struct heading *heading, enum place_field field, unsigned roles)
{
    return heading->field == field && (BIT(heading->role) & roles) != 0;
}

static struct column_selection select_columns(struct column_set set, enum place_field field,
                                              unsigned roles)
{
    struct column_selection found = {.only_marks = true};
    for (const struct proposal_column *one = set.list; one < set.list + set.count; one++) {
        if (!is_one_of(one->heading, field, roles))
            continue;
        found.assigned += one->heading->assigned;
        found.columns += !one->heading->assigned;
        if (one->heading->assigned || one->cells.given == 0)
            continue;
        found.filled++;
        found.lists |= one->cells.lists > 0;
        found.only_marks &= one->cells.marks == one->cells.given;
        found.later_filled |= found.columns > 1;
        if (found.first == NULL || one->heading->ordinal < found.first->ordinal)
            found.first = one->heading;
    }
    return found;
}

static unsigned count_columns(struct column_set set, enum place_field field, unsigned roles)
{
    const struct column_selection found = select_columns(set, field, roles);
    return found.columns + found.assigned;
}

static void convert(struct column_set set, enum place_field from, unsigned roles,
                    enum place_field to)
{
    for (struct proposal_column *one = set.list; one < set.list + set.count; one++) {
        if (is_one_of(one->heading, from, roles) && !one->heading->assigned)
            one->heading->field = to;
    }
}

/* Beside other columns of choices, they only stand in for those. */
static void make_choices(struct column_set set, unsigned roles)
{
    if (select_columns(set, PLACE_FIELD_CHOICE, ALL).filled == 0)
        convert(set, PLACE_FIELD_ANSWERS, roles, PLACE_FIELD_CHOICE);
    for (struct proposal_column *one = set.list; one < set.list + set.count; one++)
        one->heading->spare_choice =
            is_one_of(one->heading, PLACE_FIELD_ANSWERS, roles) && !one->heading->assigned;
}

/* "Answer 1" and "Answer 2" are both accepted, unless another column names the right one: then they
 * are the choices. "Answer" is the first of "Answer 2", but names the right one of both. */
static void find_choices(struct column_set set)
{
    const enum place_field field = PLACE_FIELD_ANSWERS;
    const struct column_selection numbered = select_columns(set, field, BIT(ANSWERS_NUMBERED));
    const struct column_selection unnamed = select_columns(set, field, UNNAMED);
    const struct column_selection marks = select_columns(set, PLACE_FIELD_MARK, ALL);
    if (unnamed.filled == 0)
        return;
    const bool keyed = count_columns(set, field, BIT(ANSWERS_PLAIN)) > 0
                           ? numbered.filled > 1 && numbered.first->ordinal == 1
                           : count_columns(set, field, KEYS | BIT(ANSWERS_SOLUTION)) > 0;
    const bool marked = marks.assigned > 0 || (marks.columns > 0 && unnamed.columns > 1);
    if (numbered.filled > 0 && (numbered.first->lettered || keyed))
        make_choices(set, BIT(ANSWERS_NUMBERED));
    else if (marked || (count_columns(set, field, BIT(ANSWERS_CORRECT)) > 0 &&
                        (unnamed.filled > 1 || unnamed.lists)))
        make_choices(set, UNNAMED);
}

/* Players see a clue at once, and ask for a tip. "Hint" is either: a tip beside "Clue", or beside a
 * cost that belongs to nothing else. */
static void find_tips(struct column_set set)
{
    bool clue = false;
    for (const struct proposal_column *one = set.list; one < set.list + set.count; one++)
        clue |= one->heading->field == PLACE_FIELD_HINT && one->cells.given > 0 &&
                (one->heading->assigned || !one->heading->tip);
    for (struct proposal_column *one = set.list; clue && one < set.list + set.count; one++) {
        if (one->heading->field == PLACE_FIELD_HINT && one->heading->tip && !one->heading->assigned)
            one->heading->field = PLACE_FIELD_TIP;
    }
    const struct column_selection costs = select_columns(set, PLACE_FIELD_TIP_COST, ALL);
    if (costs.filled + costs.assigned > 0 && count_columns(set, PLACE_FIELD_TIP, ALL) == 0)
        convert(set, PLACE_FIELD_HINT, ALL, PLACE_FIELD_TIP);
}

/* Several columns count in their order, unless their headings tell them apart. A column of lists
 * of choices takes no number. */
static void number(struct column_set set, enum place_field field)
{
    uint64_t labels = 0;
    bool own = true;
    unsigned count = 0;
    for (const struct proposal_column *one = set.list; one < set.list + set.count; one++) {
        const uint64_t label = UINT64_C(1) << (one->heading->ordinal % 64);
        if (one->heading->field != field)
            continue;
        const bool list = field == PLACE_FIELD_CHOICE && 2 * one->cells.lists > one->cells.given;
        own &=
            (labels & label) == 0 && (one->heading->ordinal > 0 || !one->heading->assigned || list);
        labels |= label;
        count++;
    }
    for (unsigned i = 0, ordinal = 0; i < set.count && count > 1 && !own; i++) {
        struct heading *heading = set.list[i].heading;
        if (heading->field != field)
            continue;
        heading->ordinal = ++ordinal;
        heading->counted = true;
    }
}

/* Marks without labels belong to the choices in the order of the columns, whatever their labels. */
static void pair_marks(struct column_set set)
{
    const struct proposal_column *choice = set.list, *end = set.list + set.count;
    for (struct proposal_column *mark = set.list; mark < end; mark++) {
        if (mark->heading->field != PLACE_FIELD_MARK || !mark->heading->counted)
            continue;
        while (choice < end && choice->heading->field != PLACE_FIELD_CHOICE)
            choice++;
        if (choice < end)
            mark->heading->ordinal = (choice++)->heading->ordinal;
    }
}

void proposal_sort(struct proposal_column *columns, unsigned count)
{
    static const unsigned ranks[ANSWERS_ROLES] = {[ANSWERS_CORRECT] = 1,
                                                  [ANSWERS_PLAIN] = 2,
                                                  [ANSWERS_NUMBERED] = 2,
                                                  [ANSWERS_SOLUTION] = 3,
                                                  [ANSWERS_MARK] = 4};
    const struct column_set set = {columns, count};
    const struct column_selection keys = select_columns(set, PLACE_FIELD_ANSWERS, KEYS);
    /* "Answer 2 correct", or "Correct" after each answer. */
    if (keys.only_marks && keys.later_filled &&
        keys.columns == count_columns(set, PLACE_FIELD_ANSWERS, UNNAMED) +
                            count_columns(set, PLACE_FIELD_CHOICE, ALL))
        convert(set, PLACE_FIELD_ANSWERS, KEYS, PLACE_FIELD_MARK);
    else if (keys.filled > 0)
        convert(set, PLACE_FIELD_MARK, ALL, PLACE_FIELD_NONE);
    find_choices(set);
    find_tips(set);
    const struct column_selection choices = select_columns(set, PLACE_FIELD_CHOICE, ALL);
    if (choices.columns + choices.assigned < CHOICES_MIN)
        convert(set, PLACE_FIELD_MARK, ALL, PLACE_FIELD_NONE);
    if (choices.filled < CHOICES_MIN && !choices.lists && choices.assigned == 0)
        convert(set, PLACE_FIELD_ANSWERS, BIT(ANSWERS_MARK), PLACE_FIELD_NONE);
    for (unsigned i = 0; i < count; i++) {
        struct heading *heading = columns[i].heading;
        if (heading->field == PLACE_FIELD_ANSWERS && !heading->assigned)
            heading->rank = ranks[heading->role];
    }
    for (enum place_field field = PLACE_FIELD_CHOICE; field <= PLACE_FIELD_TIP_COST; field++) {
        if (field <= PLACE_FIELD_MARK || select_columns(set, field, ALL).assigned > 0)
            number(set, field);
    }
    pair_marks(set);
}

/* --- The key ---------------------------------------------------------------------------------- */

enum plan_key proposal_key(const struct key_votes *votes, struct import_places *places)
{
    const unsigned fits = ~votes->misfits & (BIT(PLAN_TEXT) | BIT(PLAN_LETTER) | BIT(PLAN_NUMBER1));
    const struct key_example *conflict = &votes->conflict;
    if (votes->zero.line > 0) {
        ask_key(places, votes->zero.line, fault_unclear_key(votes->zero.text),
                BIT(PLAN_NUMBER0) | BIT(PLAN_ANY));
        return PLAN_ANY;
    }
    for (enum plan_key key = PLAN_TEXT; key <= PLAN_NUMBER1 && votes->differ; key++) {
        if (fits == BIT(key))
            return key;
    }
    if (conflict->line > 0)
        ask_key(places, conflict->line, fault_unclear_choice(conflict->text),
                BIT(PLAN_TEXT) | BIT(conflict->lettered ? PLAN_LETTER : PLAN_NUMBER1) |
                    (fits == 0 ? BIT(PLAN_ANY) : 0));
    return PLAN_ANY;
}
