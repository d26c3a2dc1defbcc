/* node/ctl/csv_file.h -- CSV writer for spreadsheets: RFC 4180, with a byte order mark so that they
 * detect UTF-8. Text is quoted. Players choose some of it, so text that looks like a formula is
 * prefixed with an apostrophe. Single-threaded. */
#ifndef CAIRN_NODE_CTL_CSV_FILE_H
#define CAIRN_NODE_CTL_CSV_FILE_H

#include <stdint.h>
#include <stdio.h>

struct csv_file {
    FILE *stream; /* borrowed */
    char separator;
    bool inside; /* the current row already has a cell, so the next needs a separator */
};

/* Writes the byte order mark and the column titles `heads`, which end with NULL. Check ferror(). */
void csv_begin(struct csv_file *csv, FILE *stream, char separator, const char *const *heads);

/* Append a cell to the current row. */
void csv_text(struct csv_file *csv, const char *text);
void csv_number(struct csv_file *csv, int64_t number);
void csv_end_row(struct csv_file *csv);

/* csv_text() for a name or a title. One that a spreadsheet would turn into another number or a
 * date, such as 007, 3E5 or 1/2, gets the apostrophe too. */
void csv_name(struct csv_file *csv, const char *text);

#endif
