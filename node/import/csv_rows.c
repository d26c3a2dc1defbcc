#include "node/import/csv_rows.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

/* A row with more lines is assumed to have an unclosed quote. */
#define LINES_MAX 32

static void on_cell(void *text, size_t length, void *context)
{
    struct csv_rows *rows = context;
    if (rows->count < CSV_CELLS_MAX) {
        char *copy = rows->buffer + rows->used;
        if (length > 0)
            memcpy(copy, text, length);
        copy[length] = '\0';
        rows->used += length + 1;
        rows->cells[rows->count] = copy;
    }
    rows->count++;
}

static void on_row(int last, void *context)
{
    struct csv_rows *rows = context;
    (void)last;
    rows->ended = true;
}

enum status csv_rows_open(struct csv_rows *rows, const char *text, size_t size, char separator,
                          const struct import_interrupt *interrupt)
{
    CHECK(size == 0 || text[size - 1] == '\n');
    *rows = (struct csv_rows){.text = text,
                              .end = text + size,
                              .next_line = 1,
                              .separator = separator,
                              .interrupt = interrupt};
    /* A cell is never longer than its source, and its NUL replaces the separator. */
    rows->buffer = malloc(size + 1);
    if (rows->buffer == NULL || csv_init(&rows->parser, CSV_REPALL_NL) != 0) {
        csv_rows_close(rows);
        return STATUS_NO_MEMORY;
    }
    csv_set_delim(&rows->parser, (unsigned char)separator);
    /* libcsv grows its buffer by this much, which would be quadratic for a long cell. */
    csv_set_blk_size(&rows->parser, size + 1);
    return STATUS_OK;
}

void csv_rows_open_sheet(struct csv_rows *rows, const struct worksheet *sheet,
                         const struct import_interrupt *interrupt)
{
    *rows = (struct csv_rows){.sheet = sheet, .interrupt = interrupt};
}

void csv_rows_close(struct csv_rows *rows)
{
    csv_free(&rows->parser);
    free(rows->buffer);
    rows->buffer = NULL;
}

static const char *line_end(const char *text, const char *end)
{
    const char *feed = memchr(text, '\n', (size_t)(end - text));
    return feed != NULL ? feed + 1 : end;
}

/* Returns true if a multi-line row is quoted correctly. */
static bool is_strict(const struct csv_rows *rows, const char *text, const char *end)
{
    struct csv_parser parser;
    const size_t size = (size_t)(end - text);
    if (csv_init(&parser, CSV_STRICT) != 0)
        return false;
    csv_set_delim(&parser, (unsigned char)rows->separator);
    csv_set_blk_size(&parser, size + 1);
    const bool strict = csv_parse(&parser, text, size, NULL, NULL, NULL) == size;
    csv_free(&parser);
    return strict;
}

struct csv_mark csv_rows_mark(const struct csv_rows *rows)
{
    return (struct csv_mark){rows->text, rows->next_line, rows->next_cell, rows->filled_end};
}

void csv_rows_rewind(struct csv_rows *rows, struct csv_mark mark)
{
    rows->text = mark.text;
    rows->next_line = mark.line;
    rows->next_cell = mark.cell;
    rows->filled_end = mark.filled_end;
}

unsigned csv_rows_filled(const struct csv_rows *rows)
{
    unsigned count = rows->count < CSV_CELLS_MAX ? rows->count : CSV_CELLS_MAX;
    while (count > 0 && rows->cells[count - 1][0] == '\0')
        count--;
    return count;
}

const char *csv_rows_cell(const struct csv_rows *rows, unsigned column)
{
    return column < rows->count && column < CSV_CELLS_MAX ? rows->cells[column] : "";
}

static enum status parse_line(struct csv_rows *rows, const char *line, size_t size)
{
    for (size_t at = 0; at < size; at += IMPORT_CHUNK_BYTES) {
        const size_t bytes = size - at < IMPORT_CHUNK_BYTES ? size - at : IMPORT_CHUNK_BYTES;
        if (import_is_interrupted(rows->interrupt))
            return STATUS_TOO_LARGE;
        if (csv_parse(&rows->parser, line + at, bytes, on_cell, on_row, rows) != bytes)
            return STATUS_NO_MEMORY;
    }
    return STATUS_OK;
}

static enum status next_in_sheet(struct csv_rows *rows)
{
    const struct worksheet *sheet = rows->sheet;
    if (rows->next_cell == sheet->count)
        return STATUS_NOT_FOUND;
    if (import_is_interrupted(rows->interrupt))
        return STATUS_TOO_LARGE;
    rows->line = sheet->cells[rows->next_cell].row;
    rows->hidden = sheet->cells[rows->next_cell].hidden;
    rows->count = sheet->columns;
    for (unsigned i = 0; i < sheet->columns; i++) {
        rows->cells[i] = "";
        rows->kinds[i] = CELL_TEXT;
        rows->displays[i] = (struct cell_display){0};
    }
    for (; rows->next_cell < sheet->count; rows->next_cell++) {
        const struct worksheet_cell *cell = &sheet->cells[rows->next_cell];
        if (cell->row != rows->line)
            break;
        rows->cells[cell->column] = cell->text;
        rows->kinds[cell->column] = cell->kind;
        rows->displays[cell->column] = cell->display;
    }
    return STATUS_OK;
}

static enum status next_in_text(struct csv_rows *rows)
{
    const char *begin = rows->text;
    const char *at = begin;
    uint32_t lines = 0;
    if (begin == rows->end)
        return STATUS_NOT_FOUND;
    rows->line = rows->next_line;
    rows->used = rows->count = 0;
    rows->ended = rows->damaged = false;
    for (; !rows->ended && at < rows->end && lines < LINES_MAX; lines++) {
        const char *end = line_end(at, rows->end);
        const enum status status = parse_line(rows, at, (size_t)(end - at));
        if (status != STATUS_OK)
            return status;
        at = end;
    }
    if (!rows->ended || (lines > 1 && !is_strict(rows, begin, at))) {
        (void)csv_fini(&rows->parser, NULL, NULL, NULL);
        rows->damaged = true;
        rows->count = 0;
        at = line_end(begin, rows->end);
        lines = 1;
    }
    rows->text = at;
    rows->next_line += lines;
    return STATUS_OK;
}

enum status csv_rows_next(struct csv_rows *rows)
{
    const enum status status = rows->sheet != NULL ? next_in_sheet(rows) : next_in_text(rows);
    rows->after_gap = rows->line > rows->filled_end;
    if (status == STATUS_OK && (rows->damaged || csv_rows_filled(rows) > 0))
        rows->filled_end = rows->sheet != NULL ? rows->line + 1 : rows->next_line;
    return status;
}
