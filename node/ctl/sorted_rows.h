/* node/ctl/sorted_rows.h -- Sorting of a file's rows by a number, without holding them in memory.
 *
 * Rows are written to a temporary file in any order, and then copied in the order of their keys.
 * Rows with equal keys keep their order. Memory is 16 bytes per row, and up to three times that
 * while the index grows or is sorted. Single-threaded. */
#ifndef CAIRN_NODE_CTL_SORTED_ROWS_H
#define CAIRN_NODE_CTL_SORTED_ROWS_H

#include <stdint.h>
#include <stdio.h>

#include "node/base/unfinished.h"

struct sorted_row;

/* It must not move while it is open. */
struct sorted_rows {
    FILE *stream; /* the caller writes each row here */
    struct unfinished file;
    struct sorted_row *index;
    size_t count, capacity;
    uint64_t bytes; /* of all complete rows */
    bool failed;
};

/* Creates the temporary file in the folder of `path`, which must not exist and is borrowed. On
 * failure, returns false and sets errno. Call sorted_rows_close() either way. */
MUST_USE bool sorted_rows_open(struct sorted_rows *rows, const char *path);
/* Ends the row that was written since the last call. sorted_rows_copy() reports failures. */
void sorted_rows_add(struct sorted_rows *rows, uint32_t key);
/* Appends all rows to `out`, lowest key first. Returns false on an I/O or memory error. */
MUST_USE bool sorted_rows_copy(struct sorted_rows *rows, FILE *out);
/* Accepts a zeroed struct. */
void sorted_rows_close(struct sorted_rows *rows);

#endif
