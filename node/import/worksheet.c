#include "node/import/worksheet.h"

#include <stdlib.h>
#include <string.h>

#include "node/import/import.h"

void worksheet_fini(struct worksheet *sheet)
{
    free(sheet->cells);
    *sheet = (struct worksheet){0};
}

enum status worksheet_add(struct worksheet *sheet, struct worksheet_cell cell)
{
    if (cell.column >= WORKSHEET_COLUMNS_MAX) {
        sheet->wide |= cell.text != NULL;
        return STATUS_OK;
    }
    sheet->bytes += cell.text != NULL ? strlen(cell.text) : 0;
    sheet->bytes += cell.display.shown != NULL ? strlen(cell.display.shown) : 0;
    if (sheet->count == WORKSHEET_CELLS_MAX || sheet->bytes > IMPORT_TEXT_BYTES_MAX)
        return STATUS_TOO_LARGE;
    if (sheet->count == sheet->capacity) {
        const uint32_t capacity = sheet->capacity > 0 ? sheet->capacity * 2 : 256;
        struct worksheet_cell *cells = realloc(sheet->cells, capacity * sizeof *cells);
        if (cells == NULL)
            return STATUS_NO_MEMORY;
        sheet->cells = cells;
        sheet->capacity = capacity;
    }
    sheet->cells[sheet->count++] = cell;
    if (cell.column >= sheet->columns)
        sheet->columns = cell.column + 1;
    return STATUS_OK;
}

/* A mark follows its cell. */
static int compare(const void *left, const void *right)
{
    const struct worksheet_cell *a = left, *b = right;
    if (a->row != b->row)
        return a->row < b->row ? -1 : 1;
    if (a->column != b->column)
        return a->column < b->column ? -1 : 1;
    return (a->text == NULL) - (b->text == NULL);
}

static void sort(struct worksheet *sheet)
{
    if (sheet->count > 1)
        qsort(sheet->cells, sheet->count, sizeof *sheet->cells, compare);
}

/* Completes the row of the cells from `first` to before `end`. `merged` has each column's latest
 * merged cell. */
static enum status fill_row(struct worksheet *sheet, uint32_t first, uint32_t end,
                            struct worksheet_cell merged[WORKSHEET_COLUMNS_MAX])
{
    bool filled[WORKSHEET_COLUMNS_MAX] = {false};
    struct worksheet_cell own = {0};
    enum status status = STATUS_OK;
    for (uint32_t at = first, latest = first; at < end; at++) {
        const struct worksheet_cell *cell = &sheet->cells[at];
        if (cell->text != NULL) {
            own = *cell;
            latest = at;
            filled[cell->column] = true;
        } else if (filled[cell->column]) {
            own.display.covered = sheet->cells[latest].display.covered = cell->display.covered;
            merged[cell->column] = own;
            merged[cell->column].span = cell->span;
        }
    }
    for (unsigned i = 0; own.text != NULL && i < sheet->columns && status == STATUS_OK; i++) {
        struct worksheet_cell copy = merged[i];
        if (filled[i] || own.row - copy.row >= copy.span)
            continue;
        copy.row = own.row;
        copy.hidden = own.hidden;
        status = worksheet_add(sheet, copy);
    }
    return status;
}

enum status worksheet_finish(struct worksheet *sheet)
{
    struct worksheet_cell merged[WORKSHEET_COLUMNS_MAX] = {0};
    const uint32_t count = sheet->count;
    sort(sheet);
    for (uint32_t first = 0, end = 0; first < count; first = end) {
        while (end < count && sheet->cells[end].row == sheet->cells[first].row)
            end++;
        const enum status status = fill_row(sheet, first, end, merged);
        if (status != STATUS_OK)
            return status;
    }
    const bool grown = sheet->count > count;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < sheet->count; i++) {
        if (sheet->cells[i].text != NULL)
            sheet->cells[kept++] = sheet->cells[i];
    }
    sheet->count = kept;
    if (grown)
        sort(sheet);
    return STATUS_OK;
}
