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

struct csv_reading {
    struct import_places *places;
    struct csv_rows rows;
    struct csv_table table;
    struct place_fields fields;
};

/* --- The header ------------------------------------------------------------------------------- */

struct csv_header {
    unsigned rating; /* 0 if there is none */
    unsigned cells;  /* breaks ties */
    const struct separator *separator;
    struct csv_mark mark;
    unsigned numbers_above; /* rows that may have been meant as places */
};

/* Replaces `best` if this separator yields a better header. The search ends at the first row of
 * data below a certain header. */
static enum status search(struct csv_rows *rows, const struct separator *separator,
                          struct csv_header *best)
{
    unsigned numbers = 0;
    bool certain = false;
    for (unsigned i = 0; i < TITLE_ROWS_MAX; i++) {
        const struct csv_mark mark = csv_rows_mark(rows);
        const enum status status = csv_rows_next(rows);
        if (status != STATUS_OK)
            return status == STATUS_NOT_FOUND ? STATUS_OK : status;
        const unsigned rating = csv_rate_header(rows);
        if (certain && (rating == 0 || !csv_is_wordy(rows)) && csv_rows_filled(rows) > 0)
            break;
        const unsigned cells = csv_rows_filled(rows);
        if (rating > best->rating ||
            (rating == best->rating && separator != best->separator && cells > best->cells))
            *best = (struct csv_header){rating, cells, separator, mark, numbers};
        certain |= rating >= CSV_HEADER_CERTAIN;
        numbers += !csv_is_wordy(rows);
    }
    return STATUS_OK;
}

static enum status find_header(struct csv_reading *reading, const char *text, size_t size,
                               struct csv_header *best)
{
    struct csv_rows *rows = &reading->rows;
    enum status status = STATUS_OK;
    for (size_t i = 0; i < sizeof separators / sizeof separators[0] && status == STATUS_OK; i++) {
        status =
            csv_rows_open(rows, text, size, separators[i].character, &reading->places->interrupt);
        if (status == STATUS_OK)
            status = search(rows, &separators[i], best);
        csv_rows_close(rows);
    }
    return status;
}

/* Lists the columns that no row can use. */
static void note_ignored(const struct csv_table *table, struct ignored *ignored)
{
    for (unsigned i = 0; i < table->count; i++) {
        const struct csv_column *column = &table->columns[i];
        const struct heading *heading = &column->heading;
        const bool usable =
            heading->field == PLACE_FIELD_POSITION
                ? heading->rank > 0
                : heading->field != PLACE_FIELD_NONE && heading->field < PLACE_TEXT_FIELDS;
        if (column->role == ROLE_TEXT && !usable &&
            (column->filled > 0 ||
             (heading->text[0] != '\0' && heading->field == PLACE_FIELD_NONE)))
            ignored_add_name(ignored, heading->text);
    }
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

/* A row without a name or a question may have its label anywhere, such as just left of the sum. */
static enum aggregate find_label(const struct csv_rows *rows, const struct place_fields *fields)
{
    const char *name = fields->texts[PLACE_FIELD_NAME].text;
    const char *question = fields->texts[PLACE_FIELD_QUESTION].text;
    const bool bare =
        name[0] == '\0' && (question[0] == '\0' || read_label(question) != AGGREGATE_NONE);
    const unsigned count = bare ? csv_rows_filled(rows) : 1;
    enum aggregate label = read_label(name);
    for (unsigned i = 0; i < count && label == AGGREGATE_NONE; i++)
        label = read_label(rows->cells[i]);
    return label;
}

static enum status take_row(struct csv_reading *reading)
{
    const struct csv_rows *rows = &reading->rows;
    const struct csv_table *table = &reading->table;
    struct place_fields *fields = &reading->fields;
    const unsigned count = csv_rows_filled(rows);
    if (rows->damaged) {
        hunt_fault(&reading->places->faults, rows->line, "", fault_invalid_row__quote());
        return STATUS_OK;
    }
    if (count > table->count) {
        hunt_fault(&reading->places->faults, rows->line, "",
                   fault_invalid_row(count, table->count));
        return STATUS_OK;
    }
    if (count == 0)
        return STATUS_OK;
    fields_begin(fields, rows->line, &reading->places->ignored);
    fields->hidden = rows->hidden;
    csv_read_position(table, rows, fields);
    for (unsigned i = 0; i < table->count; i++) {
        if (table->columns[i].role == ROLE_TEXT)
            fields_offer(fields, &table->columns[i].heading, csv_rows_cell(rows, i),
                         rows->kinds[i]);
    }
    fields->label = find_label(rows, fields);
    return places_take(reading->places, fields);
}

/* Reads the table whose header is the current row. Returns STATUS_OK at the next header, and
 * STATUS_NOT_FOUND at the end. */
static enum status read_table(struct csv_reading *reading)
{
    struct csv_rows *rows = &reading->rows;
    reading->places->ignored.wide |= rows->count > CSV_CELLS_MAX;
    enum status status = csv_survey(&reading->table, rows);
    const bool usable = status == STATUS_OK && csv_assign_roles(&reading->table, reading->places);
    if (usable)
        note_ignored(&reading->table, &reading->places->ignored);
    while (status == STATUS_OK) {
        status = csv_rows_next(rows);
        if (status != STATUS_OK || csv_is_next_header(&reading->table, rows))
            break;
        if (usable)
            status = take_row(reading);
    }
    return status;
}

/* The rows must be open. */
static enum status read_tables(struct csv_reading *reading, const struct csv_header *header)
{
    struct import_places *places = reading->places;
    places->ignored.table = true;
    places->ignored.counts[IGNORED_TITLE_ROW] = header->numbers_above;
    csv_rows_rewind(&reading->rows, header->mark);
    enum status status = csv_rows_next(&reading->rows);
    while (status == STATUS_OK)
        status = read_table(reading);
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

/* Returns false after reporting that there is none. */
static bool check_header(struct import_places *places, const struct csv_header *header)
{
    if (header->rating == 0)
        hunt_fault(&places->faults, 0, "", fault_columns_missing__header());
    return header->rating > 0;
}

static enum status read_text(struct csv_reading *reading, const char *text, size_t size)
{
    struct import_places *places = reading->places;
    struct csv_header header = {0};
    enum status status = find_header(reading, text, size, &header);
    if (status != STATUS_OK || !check_header(places, &header))
        return status;
    places_add_form(places, header.separator->name);
    status =
        csv_rows_open(&reading->rows, text, size, header.separator->character, &places->interrupt);
    if (status != STATUS_OK)
        return status;
    status = read_tables(reading, &header);
    csv_rows_close(&reading->rows);
    return status;
}

enum status csv_read(struct import_places *places, const char *text, size_t size)
{
    struct csv_reading *reading = calloc(1, sizeof *reading);
    if (reading == NULL)
        return STATUS_NO_MEMORY;
    reading->places = places;
    const enum status status = read_text(reading, text, size);
    free(reading);
    return status;
}

enum status csv_read_sheet(struct import_places *places, const struct worksheet *sheet)
{
    struct csv_header header = {0};
    struct csv_reading *reading = calloc(1, sizeof *reading);
    if (reading == NULL)
        return STATUS_NO_MEMORY;
    reading->places = places;
    places->ignored.wide = sheet->wide;
    csv_rows_open_sheet(&reading->rows, sheet, &places->interrupt);
    enum status status = search(&reading->rows, NULL, &header);
    if (status == STATUS_OK && check_header(places, &header))
        status = read_tables(reading, &header);
    free(reading);
    return status;
}
