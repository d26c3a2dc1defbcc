/* node/import/csv_rows.h -- The rows of a table with separators, one after the other, by libcsv.
 *
 * Cells in quotes may go over several lines. Where quotes have no end, or text behind it, libcsv
 * would swallow the rows that follow: such a row is told as damaged, and the next line begins a new
 * one. */
#ifndef CAIRN_NODE_IMPORT_CSV_ROWS_H
#define CAIRN_NODE_IMPORT_CSV_ROWS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <csv.h>

#include "cluster/base/status.h"

/* Spreadsheets save every column that was ever touched; no table of places has more that matter. */
#define CSV_CELLS_MAX 256

struct csv_rows {
    const char *text, *end; /* what is still to be read */
    uint32_t next_line;
    char separator;
    struct csv_parser parser;
    char *capacity; /* for the cells' texts; its own */
    size_t used;
    bool ended; /* the row that is being read */

    /* The last row. */
    uint32_t line;                    /* on which it begins */
    bool damaged;                     /* it has no cells */
    unsigned count;                   /* cells; more than are kept where there are more */
    const char *cells[CSV_CELLS_MAX]; /* until the next row */
};

/* The text ends with a line feed and stays as it is. STATUS_NO_MEMORY. */
MUST_USE enum status csv_rows_open(struct csv_rows *rows, const char *text, size_t size,
                                   char separator);
void csv_rows_close(struct csv_rows *rows);

/* Reads the next row, empty ones too. STATUS_NOT_FOUND: there is none; STATUS_NO_MEMORY. */
MUST_USE enum status csv_rows_next(struct csv_rows *rows);

#endif
