/* Reader of tables, in CSV or in a worksheet. The separator and the header row are detected
 * together: the right combination is the one that yields the best header. A later header starts
 * another table. */
#include <stdlib.h>
#include <string.h>

#include "node/import/csv_table.h"
#include "node/import/readers.h"
#include "node/import/vocabulary.h"
#include "node/import/words.h"

/* The number of rows to search for the header. */
#define TITLE_ROWS_MAX 50

static const struct separator {
    char character;
    const char *name;
} separators[] = {{';', "semicolons"}, {'\t', "tabs"}, {',', "commas"}, {'|', "bars"}};

/* The tables that are described, and the lines that are offered as the header. */
#define TABLES_LISTED_MAX 16
#define LINES_LISTED_MAX  10

struct csv_reading {
    struct import_places *places;
    struct csv_rows rows;
    struct csv_table table;
    struct place_fields fields[2]; /* of the current row, and of the one before */
    json_t *lines;                 /* owned; see list_lines() */
};

/* --- The header ------------------------------------------------------------------------------- */

struct csv_header {
    unsigned rating; /* 0 if there is none */
    unsigned cells;  /* breaks ties */
    const struct separator *separator;
    struct csv_mark mark;
    bool quiz; /* no later row can replace it */
};

/* Replaces `best` if this separator yields a better header. The search ends at the first row of
 * data below a certain header, and at the header of a quiz. */
static enum status search(struct csv_rows *rows, const struct separator *separator,
                          struct csv_header *best)
{
    bool certain = false;
    for (unsigned i = 0; i < TITLE_ROWS_MAX; i++) {
        const struct csv_mark mark = csv_rows_mark(rows);
        if (best->quiz && mark.line > best->mark.line)
            break;
        const enum status status = csv_rows_next(rows);
        if (status != STATUS_OK)
            return status == STATUS_NOT_FOUND ? STATUS_OK : status;
        const unsigned rating = csv_rate_header(rows);
        if (certain && (rating == 0 || !csv_is_wordy(rows)) && csv_rows_filled(rows) > 0)
            break;
        const unsigned cells = csv_rows_filled(rows);
        const bool quiz = rating > 0 && csv_heads_quiz(rows);
        if (rating > best->rating || (quiz && mark.line < best->mark.line) ||
            (rating == best->rating && separator != best->separator && cells > best->cells))
            *best = (struct csv_header){rating, cells, separator, mark, quiz};
        if (quiz)
            break;
        certain |= rating >= CSV_HEADER_CERTAIN;
    }
    return STATUS_OK;
}

/* Like search(), but for the header that the organiser names, or for a first row whose headings are
 * unknown. The right separator gives the most rows the same number of cells. */
static enum status locate(struct csv_rows *rows, const struct plan_request *request,
                          const struct separator *separator, struct csv_header *best)
{
    struct csv_header found = {.separator = separator, .mark = csv_rows_mark(rows)};
    const bool headed = !request->has_header || request->header > 0;
    unsigned regular = 1, before = 0, filled = 0;
    enum status status = STATUS_OK;
    for (unsigned i = 0; i < TITLE_ROWS_MAX || rows->line < request->header; i++) {
        const struct csv_mark mark = csv_rows_mark(rows);
        if ((status = csv_rows_next(rows)) != STATUS_OK)
            break;
        const unsigned cells = csv_rows_filled(rows);
        if (cells > 0 &&
            (request->has_header ? rows->line == request->header : filled < 2 && cells > filled)) {
            found.mark = mark;
            filled = cells;
        }
        found.cells = cells > found.cells ? cells : found.cells;
        regular += rows->count < 2 ? 0 : rows->count == before ? 2 : 1;
        before = rows->count;
    }
    found.rating = filled > 0 || !headed ? regular : 0;
    if (found.rating > best->rating)
        *best = found;
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

/* The source of the rows: a text, or else a sheet. */
struct csv_source {
    const char *text;
    size_t size;
    const struct worksheet *sheet;
};

static enum status open_rows(struct csv_reading *reading, const struct csv_source *source,
                             const struct separator *separator)
{
    const struct import_interrupt *interrupt = &reading->places->interrupt;
    if (source->sheet == NULL)
        return csv_rows_open(&reading->rows, source->text, source->size, separator->character,
                             interrupt);
    csv_rows_open_sheet(&reading->rows, source->sheet, interrupt);
    return STATUS_OK;
}

static enum status find_header(struct csv_reading *reading, const struct csv_source *source,
                               bool by_headings, struct csv_header *best)
{
    const size_t count = source->sheet != NULL ? 1 : sizeof separators / sizeof separators[0];
    enum status status = STATUS_OK;
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        status = open_rows(reading, source, &separators[i]);
        if (status == STATUS_OK)
            status = by_headings
                         ? search(&reading->rows, &separators[i], best)
                         : locate(&reading->rows, &reading->places->request, &separators[i], best);
        csv_rows_close(&reading->rows);
    }
    return status;
}

/* Reports the rows above the header, unless they are a mere title: one cell with a text. */
static enum status skip_to_header(struct csv_reading *reading, struct csv_mark header)
{
    struct csv_rows *rows = &reading->rows;
    uint32_t first = 0, last = 0, count = 0, cells = 0;
    bool wordy = true;
    while (rows->next_line < header.line || rows->next_cell < header.cell) {
        const enum status status = csv_rows_next(rows);
        if (status != STATUS_OK)
            return status;
        if (!rows->damaged && csv_rows_filled(rows) == 0)
            continue;
        for (unsigned i = 0, end = csv_rows_filled(rows); i < end; i++)
            cells += rows->cells[i][0] != '\0';
        first = count++ == 0 ? rows->line : first;
        last = rows->line;
        wordy &= csv_is_wordy(rows);
    }
    if (count == 0 || (count == 1 && cells == 1 && wordy))
        return STATUS_OK;
    reading->places->ignored.counts[IGNORED_TITLE_ROW] = count;
    hunt_fault(&reading->places->notes, first, "", fault_above_header(last));
    return STATUS_OK;
}

/* Lists the first rows, one of which may be the header. */
static enum status list_lines(struct csv_reading *reading)
{
    struct csv_rows *rows = &reading->rows;
    enum status status = STATUS_OK;
    reading->lines = json_array();
    for (unsigned count = 0; count < LINES_LISTED_MAX;) {
        char text[3][QUOTED_BYTES];
        if ((status = csv_rows_next(rows)) != STATUS_OK)
            break;
        unsigned cells = 0;
        for (unsigned i = 0, end = csv_rows_filled(rows); i < end && cells < 3; i++)
            cells += quoted(text[cells], rows->cells[i])[0] != '\0';
        if (cells == 0)
            continue;
        count++;
        reading->lines = places_append(
            reading->lines, json_pack("{s:I, s:s++++}", "line", (json_int_t)rows->line, "text",
                                      text[0], cells > 1 ? ", " : "", cells > 1 ? text[1] : "",
                                      cells > 2 ? ", " : "", cells > 2 ? text[2] : ""));
    }
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

/* --- Rows ------------------------------------------------------------------------------------- */

/* Detects "Total", "Grand total" and "Summe Punkte". */
static enum aggregate read_label(const char *text)
{
    struct words words;
    if (!words_split(&words, text, false) || words.count > 4)
        return AGGREGATE_NONE;
    for (unsigned i = 0; i < words.count; i++) {
        const enum aggregate label = vocabulary_aggregate(words.list[i]);
        if (label == AGGREGATE_SUM || words.count == 1)
            return label;
    }
    return AGGREGATE_NONE;
}

/* A row without a name or a question may have its label anywhere, such as just left of the sum. A
 * row that asks something, such as "How many in total?", has none. */
static enum aggregate find_label(const struct csv_rows *rows, const struct place_fields *fields)
{
    const char *name = fields->texts[PLACE_FIELD_NAME].text;
    const char *question = fields->texts[PLACE_FIELD_QUESTION].text;
    struct words words;
    if (!words_split(&words, question, false) || words.count > 1)
        return AGGREGATE_NONE;
    const bool bare =
        name[0] == '\0' && (question[0] == '\0' || read_label(question) != AGGREGATE_NONE);
    const unsigned count = bare ? csv_rows_filled(rows) : 1;
    enum aggregate label = read_label(name);
    for (unsigned i = 0; i < count && label == AGGREGATE_NONE; i++)
        label = read_label(rows->cells[i]);
    return label;
}

/* Reports the current row if its cells cannot be matched with the columns. */
static enum status reject_malformed(const struct csv_reading *reading)
{
    const struct csv_rows *rows = &reading->rows;
    const unsigned count = csv_rows_filled(rows);
    if (!rows->damaged && count <= reading->table.count)
        return STATUS_OK;
    return places_reject_line(reading->places, rows->line,
                              rows->damaged ? fault_invalid_row__quote()
                                            : fault_invalid_row(count, reading->table.count));
}

/* Applies the plan to the current row. Returns false if it is empty or malformed. */
static bool read_row(const struct csv_reading *reading, struct import_places *places,
                     struct place_fields *fields)
{
    const struct csv_rows *rows = &reading->rows;
    const struct csv_table *table = &reading->table;
    const unsigned count = csv_rows_filled(rows);
    if (count == 0 || count > table->count)
        return false;
    fields_begin(fields, rows->line, &places->ignored);
    fields->hidden = rows->hidden;
    fields->planned = true;
    fields->key = table->key;
    csv_read_position(table, rows, fields);
    for (unsigned i = 0; i < count; i++) {
        if (table->columns[i].role == ROLE_TEXT && rows->cells[i][0] != '\0')
            fields_put(
                fields, &table->columns[i].heading,
                (struct field_cell){rows->cells[i], rows->kinds[i], rows->displays[i], i + 1});
    }
    fields_use_spare_choices(fields);
    fields->label = find_label(rows, fields);
    return true;
}

/* Moves to the table's next row. Returns false at its end, and then sets *ret_status: STATUS_OK at
 * the next header, and STATUS_NOT_FOUND at the end of the file. */
static bool next_row(struct csv_reading *reading, enum status *ret_status)
{
    *ret_status = csv_rows_next(&reading->rows);
    return *ret_status == STATUS_OK && !csv_is_next_header(&reading->table, &reading->rows);
}

/* Reads the rows without keeping them, so that each can vote. */
static enum status propose_key(struct csv_reading *reading)
{
    const struct csv_mark first = csv_rows_mark(&reading->rows);
    struct import_places trial = {.radius = reading->places->radius,
                                  .points = reading->places->points,
                                  .no_titles = reading->places->no_titles};
    struct key_votes votes = {0};
    enum status status = STATUS_OK;
    while (status == STATUS_OK && trial.seen < CSV_SURVEY_ROWS_MAX && next_row(reading, &status)) {
        if (!read_row(reading, &trial, reading->fields))
            continue;
        reading->fields->votes = &votes;
        status = places_add(&trial, reading->fields);
    }
    places_fini(&trial);
    csv_rows_rewind(&reading->rows, first);
    reading->table.key = proposal_key(&votes, reading->places);
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

static enum status read_rows(struct csv_reading *reading)
{
    struct import_places *places = reading->places;
    struct csv_table *table = &reading->table;
    struct place_fields *row = reading->fields, *before = NULL;
    uint32_t first = 0, continued = 0, stacked = 0;
    enum status status = STATUS_OK, end = STATUS_OK;
    while (status == STATUS_OK && next_row(reading, &end)) {
        if (!read_row(reading, places, row)) {
            status = reject_malformed(reading);
            continue;
        }
        csv_review_row(table, row, places);
        csv_review_keys(table, &reading->rows, row);
        const bool continues = before != NULL && fields_continue(before, row);
        first = first == 0 && fields_answers(row, NULL).count > 1 ? row->line : first;
        continued = continued == 0 && continues ? before->line : continued;
        if (table->stacked && continues) {
            fields_merge(before, row, ++stacked);
            continue;
        }
        /* A station of several rows is complete only when the next one starts. */
        if (!table->stacked || before != NULL)
            status = places_add(places, table->stacked ? before : row);
        stacked = 1;
        before = row;
        row = &reading->fields[before == reading->fields];
    }
    if (status == STATUS_OK && table->stacked && before != NULL)
        status = places_add(places, before);
    csv_ask_about_keys(table, places);
    if (first > 0)
        csv_ask_about_marks(table, first, false, places);
    if (continued > 0)
        csv_ask_about_marks(table, continued, true, places);
    return status == STATUS_OK ? end : status;
}

static enum status describe(struct csv_reading *reading, bool read)
{
    struct import_places *places = reading->places;
    if (places->table_count > TABLES_LISTED_MAX)
        return STATUS_OK;
    json_t *table = csv_describe(&reading->table, read);
    const bool first = places->table_count == 1;
    const bool listed = !first || json_object_set(table, "lines", reading->lines) == 0;
    places->tables = places_append(first ? json_array() : places->tables, table);
    return listed && places->tables != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

/* Reads the table whose header is the current row, or with `known` false only describes it. Returns
 * STATUS_OK at the next header, and STATUS_NOT_FOUND at the end. */
static enum status read_table(struct csv_reading *reading, bool known)
{
    struct import_places *places = reading->places;
    struct csv_table *table = &reading->table;
    const uint32_t seen = places->seen;
    places->ignored.wide |= reading->rows.count > CSV_CELLS_MAX;
    places->table_count++;
    enum status status = csv_survey(table, &reading->rows);
    const bool usable = status == STATUS_OK && known && csv_plan(table, places);
    if (usable && table->has_choices && table->key == PLAN_UNDECIDED)
        status = propose_key(reading);
    if (status != STATUS_OK)
        return status;
    if (usable)
        status = read_rows(reading);
    while (!usable && known && next_row(reading, &status))
        continue;
    csv_ask_about_unused(table, places->seen > seen, places);
    const enum status described = describe(reading, places->seen > seen);
    return described != STATUS_OK ? described : known ? status : STATUS_NOT_FOUND;
}

/* Without a header, the table gets one of empty headings. */
static enum status read_header(struct csv_reading *reading, const struct csv_header *header)
{
    struct csv_rows *rows = &reading->rows;
    const struct plan_request *request = &reading->places->request;
    csv_rows_rewind(rows, header->mark);
    if (!request->has_header || request->header > 0)
        return csv_rows_next(rows);
    rows->line = 0;
    rows->count = header->cells;
    for (unsigned i = 0; i < rows->count; i++) {
        rows->cells[i] = "";
        rows->displays[i].covered = 0;
    }
    return STATUS_OK;
}

static enum status read_tables(struct csv_reading *reading, const struct csv_source *source)
{
    struct import_places *places = reading->places;
    const struct plan_request *request = &places->request;
    struct csv_header header = {0};
    enum status status =
        request->has_header ? STATUS_OK : find_header(reading, source, true, &header);
    const bool known = header.rating > 0 || request->has_header || request->columns != NULL;
    if (status == STATUS_OK && header.rating == 0)
        status = find_header(reading, source, false, &header);
    if (status == STATUS_OK && (!known || header.rating == 0))
        hunt_fault(&places->faults, 0, "",
                   request->has_header ? fault_columns_missing__line(request->header)
                                       : fault_columns_missing__header());
    if (status != STATUS_OK || header.rating == 0)
        return status;
    if (known && source->sheet == NULL)
        places_add_form(places, header.separator->name);
    places->ignored.table = true;
    status = open_rows(reading, source, header.separator);
    const struct csv_mark start = csv_rows_mark(&reading->rows);
    if (status == STATUS_OK && known)
        status = skip_to_header(reading, header.mark);
    csv_rows_rewind(&reading->rows, start);
    if (status == STATUS_OK)
        status = list_lines(reading);
    if (status == STATUS_OK)
        status = read_header(reading, &header);
    while (status == STATUS_OK)
        status = read_table(reading, known);
    csv_rows_close(&reading->rows);
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

static enum status read_source(struct import_places *places, struct csv_source source)
{
    struct csv_reading *reading = calloc(1, sizeof *reading);
    if (reading == NULL)
        return STATUS_NO_MEMORY;
    reading->places = places;
    const enum status status = read_tables(reading, &source);
    json_decref(reading->lines);
    free(reading);
    return status;
}

enum status csv_read(struct import_places *places, const char *text, size_t size)
{
    return read_source(places, (struct csv_source){.text = text, .size = size});
}

enum status csv_read_sheet(struct import_places *places, const struct worksheet *sheet)
{
    places->ignored.wide = sheet->wide;
    return read_source(places, (struct csv_source){.sheet = sheet});
}
