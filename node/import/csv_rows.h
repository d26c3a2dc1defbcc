/* node/import/csv_rows.h -- Row iterator for CSV text, on top of libcsv, or for a worksheet.
 *
 * Quoted cells may span lines. After an unclosed quote, or text after a closing quote, libcsv would
 * swallow the following rows. Such a row is marked as damaged instead, and the next line starts a
 * new row. */
#ifndef CAIRN_NODE_IMPORT_CSV_ROWS_H
#define CAIRN_NODE_IMPORT_CSV_ROWS_H

#include <stddef.h>
#include <stdint.h>

#include <csv.h>

#include "cluster/base/status.h"
#include "node/import/interrupt.h"
#include "node/import/worksheet.h"

#define CSV_CELLS_MAX WORKSHEET_COLUMNS_MAX

struct csv_rows {
    const char *text, *end; /* the unread input */
    uint32_t next_line;
    uint32_t filled_end; /* the line below the last row with cells */
    char separator;
    const struct import_interrupt *interrupt;
    struct csv_parser parser;
    char *buffer; /* holds the cells' text; owned */
    size_t used;
    bool ended; /* the current row is complete */

    const struct worksheet *sheet; /* read instead of the text, unless it is NULL */
    uint32_t next_cell;

    /* The most recent row. */
    uint32_t line;                    /* where it begins */
    bool damaged;                     /* if so, it has no cells */
    unsigned count;                   /* may exceed CSV_CELLS_MAX */
    const char *cells[CSV_CELLS_MAX]; /* valid until the next row */
    enum cell_kind kinds[CSV_CELLS_MAX];
    struct cell_display displays[CSV_CELLS_MAX];
    bool hidden;
    bool after_gap; /* an empty line is above it */
};

/* The text is borrowed, and must end with a line feed. May return STATUS_NO_MEMORY. */
MUST_USE enum status csv_rows_open(struct csv_rows *rows, const char *text, size_t size,
                                   char separator, const struct import_interrupt *interrupt);

/* The sheet is borrowed, and must be finished. Its empty rows are skipped. */
void csv_rows_open_sheet(struct csv_rows *rows, const struct worksheet *sheet,
                         const struct import_interrupt *interrupt);
void csv_rows_close(struct csv_rows *rows);

/* Reads the next row, even an empty one. STATUS_NOT_FOUND at the end; STATUS_TOO_LARGE if
 * interrupted; STATUS_NO_MEMORY. */
MUST_USE enum status csv_rows_next(struct csv_rows *rows);

/* Counts the current row's cells, without trailing empty ones. */
unsigned csv_rows_filled(const struct csv_rows *rows);

/* Returns a cell of the current row, or "" if there is no such column. */
const char *csv_rows_cell(const struct csv_rows *rows, unsigned column);

/* The start of a row, for reading it again. */
struct csv_mark {
    const char *text;
    uint32_t line, cell, filled_end;
};

/* Marks the row that is read next. */
struct csv_mark csv_rows_mark(const struct csv_rows *rows);
void csv_rows_rewind(struct csv_rows *rows, struct csv_mark mark);

#endif
