/* node/import/plan.h -- The plan of a table: one role for each column, and a key that says how the
 * right choice is given. A role is an enum place_field. No I/O.
 *
 * A table is read in three steps: cells, plan, rows. The heuristics of proposal.h only propose the
 * plan, the organiser's request overrides any part of it, and applying it to the rows guesses
 * nothing. A new template therefore needs no new heuristic, and gets none. */
#ifndef CAIRN_NODE_IMPORT_PLAN_H
#define CAIRN_NODE_IMPORT_PLAN_H

#include "node/import/heading.h"
#include "node/import/worksheet.h"

enum plan_key {
    PLAN_UNDECIDED,
    PLAN_TEXT,    /* the answer is a choice's text */
    PLAN_LETTER,  /* it lists letters */
    PLAN_NUMBER1, /* it lists numbers that count from 1 */
    PLAN_NUMBER0,
    PLAN_MARKS, /* each choice has a mark */
    PLAN_ANY,   /* the text if it matches, otherwise letters or numbers from 1 */
    PLAN_KEYS,
};

/* The organiser's changes. A zeroed struct has none. The texts are borrowed, and must have passed
 * their check. Each is a list with commas, whose later items win. An item is for every table,
 * unless it starts with a table's number and a dot. */
struct plan_request {
    const char *columns; /* "A:ignore,2.B:question" */
    const char *key;     /* "text,2.letter" */
    bool has_header;
    uint32_t header; /* the line of the first header; 0 if there is none */
    uint32_t sheet;  /* counts visible sheets with cells from 1; 0 for the first that has places */
};

#define PLAN_HEADER_MAX ((uint32_t)1 << 24)
#define PLAN_SHEET_MAX  64

/* Each returns NULL for a valid text or NULL, and otherwise says what is expected. */
const char *plan_check_columns(const char *text);
const char *plan_check_key(const char *text);

/* Sets the roles that the request assigns in this table, counted from 1, and -1 for the others. */
void plan_requested_roles(const struct plan_request *request, unsigned table,
                          int ret_roles[WORKSHEET_COLUMNS_MAX]);

/* The features of a map are table 0. */
enum plan_key plan_requested_key(const struct plan_request *request, unsigned table);

const char *plan_role_name(enum place_field role);
const char *plan_key_name(enum plan_key key);

/* The name of a column in a spreadsheet: "A" for 0, and "AA" for 26. */
struct plan_letter {
    char text[3];
};
struct plan_letter plan_letter(unsigned column);

#endif
