/* node/import/worksheet.h -- The filled cells of one sheet of a workbook. Empty rows and columns
 * take no memory. A zeroed struct is empty. */
#ifndef CAIRN_NODE_IMPORT_WORKSHEET_H
#define CAIRN_NODE_IMPORT_WORKSHEET_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/hunt/fault.h"

/* Spreadsheets save every column that was ever touched. No list of places needs more than this. */
#define WORKSHEET_COLUMNS_MAX 256

/* As many as a full table of the most places has. */
#define WORKSHEET_CELLS_MAX ((uint32_t)1 << 18)

enum cell_kind {
    CELL_TEXT,
    CELL_NUMBER, /* with a decimal point, and without digit grouping */
    CELL_BOOLEAN,

    /* What the organiser typed into these is lost. */
    CELL_DATE,    /* or a time: spreadsheets turn 1/2 and 3:1 into them */
    CELL_ERROR,   /* a formula that failed */
    CELL_FORMULA, /* a formula without a stored result */
    CELL_PICTURE,
};

static inline bool cell_is_readable(enum cell_kind kind)
{
    return kind < CELL_DATE;
}

/* What the sheet adds to a cell's stored text. It is all zeros for a plain cell. */
struct cell_display {
    const char *shown; /* borrowed: "2 1/3", "5 km"; NULL if the stored text says the same */
    struct hunt_fault (*doubt)(const char *column); /* the warning if the text loses a meaning */
    uint32_t covered; /* the number of columns to its right that it is merged with */
};

struct worksheet_cell {
    const char *text; /* borrowed; NULL marks the cell at this position as merged */
    uint32_t row;     /* from 1 */
    uint32_t span;    /* of such a mark: the number of rows */
    uint32_t column;  /* from 0 */
    enum cell_kind kind;
    bool hidden; /* its row is */
    struct cell_display display;
};

struct worksheet {
    struct worksheet_cell *cells; /* owned */
    uint32_t count, capacity;
    unsigned columns;
    bool wide;    /* cells beyond WORKSHEET_COLUMNS_MAX were left out */
    size_t bytes; /* of the cells' texts, each counted as often as it is used */
};

void worksheet_fini(struct worksheet *sheet);

/* Cells may come in any order. Returns STATUS_TOO_LARGE beyond WORKSHEET_CELLS_MAX cells or
 * IMPORT_TEXT_BYTES_MAX bytes, or STATUS_NO_MEMORY. */
MUST_USE enum status worksheet_add(struct worksheet *sheet, struct worksheet_cell cell);

/* Sorts the cells by row and column, and replaces the marks: a merged cell is repeated in each of
 * its rows that has cells of its own. Fails like worksheet_add(). */
MUST_USE enum status worksheet_finish(struct worksheet *sheet);

#endif
