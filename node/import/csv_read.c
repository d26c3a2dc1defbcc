/* CSV reader. The separator and the header row are detected together: the right combination is the
 * one that yields columns for latitude and longitude. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/hunts/hunt_file_section.h"
#include "node/import/csv_rows.h"
#include "node/import/readers.h"

/* The number of rows to search for the header. */
#define TITLE_ROWS_MAX 50

struct columns {
    unsigned count;
    unsigned ranks[CSV_CELLS_MAX]; /* 0 for an ignored column */
    unsigned known;                /* recognised columns; 0 if this is not a header row */
};

/* Interprets the current row as a header. */
static struct columns read_columns(const struct csv_rows *rows)
{
    struct columns columns = {.count = rows->count};
    bool has[PLACE_FIELD_COUNT] = {false};
    if (columns.count > CSV_CELLS_MAX)
        columns.count = CSV_CELLS_MAX;
    for (unsigned i = 0; i < columns.count; i++) {
        columns.ranks[i] = heading_rank(rows->cells[i]);
        columns.known += columns.ranks[i] > 0;
        if (columns.ranks[i] > 0)
            has[heading_field(columns.ranks[i])] = true;
    }
    if (!has[PLACE_FIELD_BOTH] && !(has[PLACE_FIELD_LATITUDE] && has[PLACE_FIELD_LONGITUDE]))
        columns.known = 0;
    return columns;
}

/* Advances to the header row. Returns STATUS_NOT_FOUND if there is none. */
static enum status find_columns(struct csv_rows *rows, struct columns *ret_columns)
{
    for (unsigned i = 0; i < TITLE_ROWS_MAX; i++) {
        const enum status status = csv_rows_next(rows);
        if (status != STATUS_OK)
            return status;
        const struct columns columns = read_columns(rows);
        if (columns.known > 0) {
            *ret_columns = columns;
            return STATUS_OK;
        }
    }
    return STATUS_NOT_FOUND;
}

static const struct separator {
    char character;
    const char *name;
} separators[] = {{';', "semicolons"}, {'\t', "tabs"}, {',', "commas"}};

/* Opens the table with the separator that yields the most recognised columns. */
static enum status open_table(struct csv_rows *rows, const char *text, size_t size,
                              struct columns *ret_columns, const struct separator **ret_separator)
{
    const struct separator *best = NULL;
    unsigned known = 0;
    enum status status = STATUS_OK;
    for (size_t i = 0; i < sizeof separators / sizeof separators[0]; i++) {
        struct columns columns;
        status = csv_rows_open(rows, text, size, separators[i].character);
        if (status != STATUS_OK)
            return status;
        status = find_columns(rows, &columns);
        csv_rows_close(rows);
        if (status == STATUS_NO_MEMORY)
            return status;
        if (status == STATUS_OK && columns.known > known) {
            best = &separators[i];
            known = columns.known;
        }
    }
    if (best == NULL)
        return STATUS_NOT_FOUND;
    *ret_separator = best;
    status = csv_rows_open(rows, text, size, best->character);
    return status == STATUS_OK ? find_columns(rows, ret_columns) : status;
}

static void note_left_out(struct import_places *places, const struct csv_rows *rows,
                          const struct columns *columns)
{
    char names[120];
    char shown[QUOTED_BYTES];
    unsigned count = 0;
    size_t used = 0;
    for (unsigned i = 0; i < columns->count; i++) {
        if (columns->ranks[i] > 0 || rows->cells[i][0] == '\0')
            continue;
        if (used + QUOTED_BYTES + 2 < sizeof names)
            used += (size_t)snprintf(names + used, sizeof names - used, "%s%s",
                                     count > 0 ? ", " : " ", quoted(shown, rows->cells[i]));
        count++;
    }
    if (count > 0)
        places_leave_out(places, "the column%s%s", count > 1 ? "s" : "", names);
    if (rows->count > CSV_CELLS_MAX)
        places_leave_out(places, "the columns after the first %d", CSV_CELLS_MAX);
}

/* Counts the cells, without trailing empty ones. */
static unsigned filled(const struct csv_rows *rows)
{
    unsigned count = rows->count < CSV_CELLS_MAX ? rows->count : CSV_CELLS_MAX;
    while (count > 0 && rows->cells[count - 1][0] == '\0')
        count--;
    return count;
}

static enum status take_row(struct import_places *places, const struct csv_rows *rows,
                            const struct columns *columns, struct place_fields *fields)
{
    const unsigned count = filled(rows);
    if (rows->damaged) {
        hunt_fault(&places->faults, rows->line, "",
                   "a quoted field is not closed, or text follows its closing quote");
        return STATUS_OK;
    }
    if (count > columns->count) {
        hunt_fault(&places->faults, rows->line, "",
                   "has %u cells for %u columns: quote any cell that contains the separator, "
                   "including a decimal comma",
                   count, columns->count);
        return STATUS_OK;
    }
    if (count == 0)
        return STATUS_OK;
    place_begin(fields, rows->line);
    for (unsigned i = 0; i < count; i++) {
        if (columns->ranks[i] > 0)
            place_offer(fields, columns->ranks[i], rows->cells[i], strlen(rows->cells[i]));
    }
    return places_take(places, fields);
}

static enum status read_rows(struct import_places *places, struct csv_rows *rows,
                             const struct columns *columns)
{
    struct place_fields fields;
    enum status status = STATUS_OK;
    while (status == STATUS_OK) {
        status = csv_rows_next(rows);
        if (status == STATUS_OK)
            status = take_row(places, rows, columns, &fields);
    }
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

enum status csv_read(struct import_places *places, const char *text, size_t size)
{
    const struct separator *separator = NULL;
    struct columns columns;
    struct csv_rows *rows = calloc(1, sizeof *rows);
    if (rows == NULL)
        return STATUS_NO_MEMORY;
    enum status status = open_table(rows, text, size, &columns, &separator);
    if (status == STATUS_OK) {
        (void)snprintf(places->form, sizeof places->form, "%s", separator->name);
        note_left_out(places, rows, &columns);
        status = read_rows(places, rows, &columns);
    } else if (status == STATUS_NOT_FOUND) {
        hunt_fault(&places->faults, 0, "",
                   "no header row found: expected the columns name, latitude and longitude (or "
                   "Name, Breite and Länge)");
        status = STATUS_OK;
    }
    csv_rows_close(rows);
    free(rows);
    return status;
}
