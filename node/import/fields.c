#include "node/import/fields.h"

#include <string.h>

#include "node/import/entities.h"
#include "node/import/plain.h"
#include "node/import/words.h"

void fields_begin(struct place_fields *fields, uint32_t line, struct ignored *ignored)
{
    fields->line = line;
    fields->ignored = ignored;
    fields->position = (struct position){0};
    fields->reference[0] = '\0';
    fields->label = AGGREGATE_NONE;
    fields->listed_count = 0;
    fields->crowded = fields->hidden = fields->planned = false;
    fields->key = PLAN_UNDECIDED;
    fields->votes = NULL;
    for (unsigned i = 0; i < PLACE_SINGLE_FIELDS; i++)
        fields_set(fields, (enum place_field)i, "");
}

/* Returns the length of a leading space, including the no-break space that web pages use. */
static size_t space_at(const char *text)
{
    if (text[0] != '\0' && strchr(" \t\n", text[0]) != NULL)
        return 1;
    return strncmp(text, "\xc2\xa0", 2) == 0 ? 2 : 0;
}

static size_t space_before(const char *text, size_t length)
{
    if (length >= 2 && memcmp(text + length - 2, "\xc2\xa0", 2) == 0)
        return 2;
    return length > 0 && strchr(" \t\n", text[length - 1]) != NULL ? 1 : 0;
}

static void copy_trimmed(char out[PLACE_FIELD_BYTES], const char *text)
{
    for (size_t bytes; (bytes = space_at(text)) > 0;)
        text += bytes;
    size_t length = strlen(text);
    for (size_t bytes; (bytes = space_before(text, length)) > 0;)
        length -= bytes;
    if (length >= PLACE_FIELD_BYTES)
        length = utf8_prefix(text, PLACE_FIELD_BYTES - 1);
    memcpy(out, text, length);
    out[length] = '\0';
}

bool fields_is_given(const char *text)
{
    char plain[PLAIN_BYTES];
    size_t length;
    (void)words_visible(text, &length);
    return length > 0 && !(plain_text(plain, text) && strcmp(plain, "-") == 0);
}

struct field_list fields_list(const struct place_fields *fields, enum place_field field)
{
    struct field_list list = {0};
    for (unsigned i = 0; i < fields->listed_count; i++) {
        const struct field_text *text = &fields->listed[i];
        if (text->heading.field != field || !fields_is_given(text->text))
            continue;
        unsigned at = list.count++;
        for (; at > 0 && list.items[at - 1]->heading.ordinal > text->heading.ordinal; at--)
            list.items[at] = list.items[at - 1];
        list.items[at] = text;
    }
    return list;
}

struct field_list fields_answers(const struct place_fields *fields, struct ignored *ignored)
{
    const struct field_list all = fields_list(fields, PLACE_FIELD_ANSWERS);
    struct field_list list = {0};
    unsigned best = UINT32_MAX;
    for (unsigned i = 0; i < all.count; i++) {
        const unsigned rank = all.items[i]->heading.rank;
        best = rank > 0 && rank < best ? rank : best;
    }
    for (unsigned i = 0; i < all.count; i++) {
        if (all.items[i]->heading.rank == best)
            list.items[list.count++] = all.items[i];
        else if (all.items[i]->heading.rank > 0 && ignored != NULL)
            ignored_add_name(ignored, all.items[i]->heading.text);
    }
    for (unsigned i = 0; i < all.count; i++) {
        if (all.items[i]->heading.rank == 0)
            list.items[list.count++] = all.items[i];
    }
    return list;
}

/* A dash among choices is kept for a warning, and a map's empty properties for the proposal. */
static void add_listed(struct place_fields *fields, const struct field_text *text)
{
    const bool choice = text->heading.field == PLACE_FIELD_CHOICE || text->heading.spare_choice ||
                        text->heading.field == PLACE_FIELD_WRONG_ANSWER;
    if (fields->planned && (choice ? text->text[0] == '\0' : !fields_is_given(text->text)))
        return;
    fields->crowded |= fields->listed_count == PLACE_LISTED_MAX;
    if (!fields->crowded)
        fields->listed[fields->listed_count++] = *text;
}

static void add_single(struct place_fields *fields, const struct field_text *text)
{
    const struct heading *heading = &text->heading;
    struct field_text *kept = &fields->texts[heading->field];
    const bool filled = kept->text[0] != '\0';
    /* An unreadable cell rejects its place, so an unreadable note is ignored instead. */
    const bool usable = heading->field != PLACE_FIELD_NONE &&
                        (heading->field != PLACE_FIELD_NOTE || cell_is_readable(text->kind));
    const bool wins = usable && (!filled || heading->rank < kept->heading.rank);
    const bool differs = filled && strcmp(kept->text, text->text) != 0;
    if (text->text[0] == '\0')
        return;
    if (!usable || differs)
        ignored_add_name(fields->ignored, wins ? kept->heading.text : heading->text);
    if (wins)
        *kept = *text;
    else if (usable && differs && heading->rank == kept->heading.rank && kept->column > 0 &&
             text->column != kept->column)
        kept->rival = text->column;
}

/* Quantities are exact as they are stored, and a format adds nothing to a mark. */
static bool uses_stored(enum place_field field)
{
    return field == PLACE_FIELD_RADIUS || field == PLACE_FIELD_POINTS ||
           field == PLACE_FIELD_SUPPLY || field == PLACE_FIELD_TOLERANCE ||
           field == PLACE_FIELD_TIP_COST || field == PLACE_FIELD_MARK;
}

void fields_put(struct place_fields *fields, const struct heading *heading, struct field_cell cell)
{
    const bool stored = uses_stored(heading->field);
    const bool doubted = !stored || heading->field == PLACE_FIELD_MARK;
    struct field_text text = {.heading = *heading,
                              .kind = cell.kind,
                              .doubt = doubted ? cell.display.doubt : NULL,
                              .column = cell.column};
    copy_trimmed(text.text, !stored && cell.display.shown != NULL ? cell.display.shown : cell.text);
    if (heading->field >= PLACE_FIELD_ANSWERS && heading->field <= PLACE_FIELD_WRONG_ANSWER)
        entities_decode(text.text);
    /* A map's hint may yet turn out to be a tip. */
    if (heading->field < PLACE_SINGLE_FIELDS &&
        (fields->planned || heading->field != PLACE_FIELD_HINT))
        add_single(fields, &text);
    else if (heading->field < PLACE_TEXT_FIELDS)
        add_listed(fields, &text);
}

void fields_use_spare_choices(struct place_fields *fields)
{
    if (fields_list(fields, PLACE_FIELD_CHOICE).count > 0)
        return;
    for (unsigned i = 0; i < fields->listed_count; i++) {
        if (fields->listed[i].heading.spare_choice)
            fields->listed[i].heading.field = PLACE_FIELD_CHOICE;
    }
}

void fields_offer(struct place_fields *fields, const struct heading *heading, const char *text,
                  enum cell_kind kind)
{
    struct heading settled = *heading;
    struct cell_tally cells = {0};
    proposal_tally(&cells, text);
    proposal_settle(&settled, &cells);
    /* A map's "score" is more often a rating, and nobody can change its role. */
    if (settled.field == PLACE_FIELD_POINTS && settled.counts)
        settled.field = PLACE_FIELD_NONE;
    fields_put(fields, &settled, (struct field_cell){.text = text, .kind = kind});
}

void fields_propose(struct place_fields *fields, const struct plan_request *request)
{
    struct proposal_column columns[PLACE_LISTED_MAX] = {0};
    for (unsigned i = 0; i < fields->listed_count; i++) {
        columns[i].heading = &fields->listed[i].heading;
        proposal_tally(&columns[i].cells, fields->listed[i].text);
    }
    proposal_sort(columns, fields->listed_count);
    fields->key = plan_requested_key(request, 0);
    for (unsigned i = 0; i < fields->listed_count; i++) {
        if (columns[i].heading->field == PLACE_FIELD_NONE && columns[i].cells.given > 0)
            ignored_add_name(fields->ignored, columns[i].heading->text);
        if (columns[i].heading->field == PLACE_FIELD_HINT)
            add_single(fields, &fields->listed[i]);
        if (columns[i].heading->field == PLACE_FIELD_MARK)
            fields->key = PLAN_MARKS;
    }
}

static bool repeats(const struct field_text *first, const struct field_text *text)
{
    return text->text[0] == '\0' || strcmp(first->text, text->text) == 0;
}

bool fields_continue(const struct place_fields *first, const struct place_fields *row)
{
    const struct field_text *name = &first->texts[PLACE_FIELD_NAME];
    const struct field_text *question = &first->texts[PLACE_FIELD_QUESTION];
    const struct position *here = &first->position, *there = &row->position;
    return (name->text[0] != '\0' || question->text[0] != '\0') &&
           repeats(name, &row->texts[PLACE_FIELD_NAME]) &&
           repeats(question, &row->texts[PLACE_FIELD_QUESTION]) &&
           (there->state == POSITION_ABSENT ||
            (there->state == here->state && there->latitude == here->latitude &&
             there->longitude == here->longitude));
}

void fields_merge(struct place_fields *first, const struct place_fields *row, unsigned ordinal)
{
    first->hidden |= row->hidden;
    for (unsigned i = 0; i < PLACE_SINGLE_FIELDS; i++)
        add_single(first, &row->texts[i]);
    for (unsigned i = 0; i < row->listed_count; i++) {
        struct field_text text = row->listed[i];
        const bool own =
            text.heading.field == PLACE_FIELD_CHOICE || text.heading.field == PLACE_FIELD_MARK;
        bool repeated = false;
        for (unsigned j = 0; j < first->listed_count && !own; j++)
            repeated |= first->listed[j].column == text.column && repeats(&first->listed[j], &text);
        text.heading.ordinal = own ? ordinal : text.heading.ordinal;
        if (!repeated)
            add_listed(first, &text);
    }
}

void fields_set(struct place_fields *fields, enum place_field field, const char *text)
{
    struct field_text set = {0};
    copy_trimmed(set.text, text);
    fields->texts[field] = set;
}
