/* node/ctl/print.h -- Human-readable output of a server's JSON: aligned tables, and text. All
 * output, JSON included, is escaped as escape.h describes. Single-threaded. */
#ifndef CAIRN_NODE_CTL_PRINT_H
#define CAIRN_NODE_CTL_PRINT_H

#include <stddef.h>
#include <stdio.h>

#include <jansson.h>

/* Getter: returns a string member, borrowed, or "" if it is missing or not a string. */
const char *print_text(const json_t *object, const char *key);

/* Getter: returns how a find came about (skipped, failed, granted), or else the member `key`. */
const char *print_outcome(const json_t *object, const char *key);

/* Getters: return an integer member, or any number; 0 if it is missing or has another type. */
long long print_integer(const json_t *object, const char *key);
double print_number(const json_t *object, const char *key);

/* Prints the text, escaped. */
void print_clean(FILE *file, const char *text);

/* Prints the members `treasure` and `title` as "gate (Harbour gate)". Either may be missing. */
void print_treasure(FILE *file, const json_t *object);

/* Prints strings and numbers as "1, 2, 5", or "-" for an empty list. */
void print_list(FILE *file, const json_t *list);

/* Formats whole seconds as the pages do: "40:00", "1:02:01". Returns `ret_text`. */
#define DURATION_TEXT_BYTES 32
const char *duration_text(char ret_text[DURATION_TEXT_BYTES], long long duration_ms);

/* Returns true if any object in the list has the member. */
bool print_any_has(const json_t *list, const char *key);

/* Prints the object on one line of stdout. */
void print_json(const json_t *object);
/* The same for a text, which it frees. Returns false, printing nothing, if the text has failed. */
struct json_text;
bool print_json_text(struct json_text *text);

/* Prints a hunt on stdout as a file that can be published again: indented, or on one line if that
 * would exceed the limit for hunt files. Warns on stderr if it exceeds the limit even so. */
void print_hunt_file(const json_t *hunt);

/* A table that buffers its cells, so that each column can be as wide as it needs. An allocation
 * failure is remembered, and reported by sheet_print. */

#define SHEET_COLUMNS_MAX 12

struct sheet {
    size_t columns;
    const char *const *heads; /* column titles; a leading '>' right-aligns the column */
    char **cells;             /* row by row; owned */
    size_t cells_count;
    size_t capacity;
    bool failed;
};

/* `heads` ends with NULL, has at most SHEET_COLUMNS_MAX, and outlives the sheet. */
void sheet_init(struct sheet *sheet, const char *const *heads);

/* Appends the next cell, row by row. */
void sheet_text(struct sheet *sheet, const char *text);
/* Appends a member: a string, number, boolean ("yes", "no") or list; "-" if it is missing. */
void sheet_member(struct sheet *sheet, const json_t *object, const char *key);

/* Prints the sheet on stdout and frees it. */
void sheet_print(struct sheet *sheet);
/* Frees the sheet without printing it. */
void sheet_fini(struct sheet *sheet);

/* Prints a table with a row for each object in the list and a column for each key. A column whose
 * title starts with '?' is omitted if no row has its key. */
void print_table(const json_t *list, const char *const *heads, const char *const *keys);
/* The same for a cluster's members. If any has a zone, it adds the column ZONE: last, so that the
 * others keep their positions for scripts. */
void print_members(const json_t *members, const char *const *heads, const char *const *keys);

#endif
