/* node/import/proposal.h -- The heuristics that propose a plan (plan.h), once for each table. Each
 * feature of a map is a table of one row. They leave a heading's role in its `field`, and never
 * change one that is `assigned`. csv_roles.c chooses the columns of positions. No I/O. */
#ifndef CAIRN_NODE_IMPORT_PROPOSAL_H
#define CAIRN_NODE_IMPORT_PROPOSAL_H

#include "node/import/plan.h"

/* Numbers of a column's cells. */
struct cell_tally {
    unsigned given;   /* see fields_is_given() */
    unsigned numeric; /* they start with a digit */
    unsigned digits;  /* they have nothing else */
    unsigned whole;   /* they are whole numbers in any notation; counted until one is not */
    unsigned marks;
    unsigned lists;
    unsigned photos; /* see labels_is_photo() */
};

void proposal_tally(struct cell_tally *tally, const char *text);

/* Returns true if the column says which rows are photo tasks. */
bool proposal_marks_photos(const struct heading *heading, const struct cell_tally *cells);

/* Settles a heading that has several meanings, such as "Ort" and "Indice". */
void proposal_settle(struct heading *heading, const struct cell_tally *cells);

struct proposal_column {
    struct heading *heading;
    struct cell_tally cells;
};

/* Sorts the columns of a quiz into answers, choices, marks, hints and tips, and numbers those that
 * need it. */
void proposal_sort(struct proposal_column *columns, unsigned count);

/* A key cell, for a question about it. */
struct key_example {
    uint32_t line; /* 0 if there is none */
    char text[QUOTED_BYTES];
    bool lettered;
};

/* What a table's rows tell about its key. A zeroed struct has seen none. */
struct key_votes {
    unsigned misfits;            /* a bit for each enum plan_key that fails on a readable row */
    bool differ;                 /* a key is one choice's text, and another's label */
    struct key_example conflict; /* the same, unless the headings have labels of another kind */
    struct key_example zero;     /* a key is 0, but no choice is */
};

/* Returns PLAN_ANY if the votes are unclear, after asking the organiser (ask.h). */
struct import_places;
enum plan_key proposal_key(const struct key_votes *votes, struct import_places *places);

#endif
