/* node/import/csv_table.h -- The columns of an imported table, and the role of each. Headings
 * suggest the roles, and the cells decide: "Location" may hold names or positions, "Breite" degrees
 * or a width, and a column without a heading the letters N and S.
 *
 *   csv_survey        reads the headings, and collects what the cells look like
 *   csv_hemispheres   chooses the columns that give hemispheres
 *   csv_roles         chooses the columns that give positions
 *   csv_plan          applies the organiser's roles, and proposes the others (plan.h)
 *   csv_questions     asks about those that are unclear or unused
 *   csv_position      reads a row's position from them */
#ifndef CAIRN_NODE_IMPORT_CSV_TABLE_H
#define CAIRN_NODE_IMPORT_CSV_TABLE_H

#include "node/import/csv_rows.h"
#include "node/import/places.h"

enum column_role {
    ROLE_TEXT,     /* has the role of its heading's field */
    ROLE_ANGLE,    /* the degrees of a latitude or a longitude */
    ROLE_PART,     /* their minutes or seconds */
    ROLE_POSITION, /* both coordinates */
    ROLE_SPARE,    /* the same, for rows that have no other position */
    ROLE_HEMISPHERE,
    ROLE_UNSURE, /* may be a hemisphere */
    ROLE_CRS,
};

struct csv_column {
    struct heading heading;
    enum column_role role;
    enum axis axis;    /* of an angle, a part or a hemisphere; unknown if the cells say it */
    bool covered;      /* its heading is merged with the one to its left */
    bool used;         /* a row has taken its name, its answer or the like from it */
    bool gave_choice;  /* a row has taken a choice from it */
    int key_votes;     /* the rows in which it names one of several answers, less the others */
    uint32_t key_line; /* the first of those */

    /* Numbers of cells, of those that were surveyed. */
    struct cell_tally cells;
    unsigned filled;
    unsigned serial;     /* the number of their row, counted from 1 */
    unsigned letters[2]; /* compass letters or words, by axis; "SW" counts for both */
    unsigned negative;   /* those that are, or may be, south or west */
    unsigned angles;     /* single angles */
    unsigned too_large;  /* numbers beyond 180 */
    unsigned recognised; /* meant as a whole position */
    unsigned found;      /* valid positions, other than links */
    unsigned valid;      /* the same, with links */
    unsigned links;      /* links to a map site */

    unsigned decimals; /* of the most precise angle or position */
    int32_t low, high; /* of the angles */
};

struct csv_table {
    uint32_t line; /* of the header; 0 if it has none */
    unsigned count;
    struct csv_column columns[CSV_CELLS_MAX];
    char samples[CSV_CELLS_MAX][QUOTED_BYTES]; /* each column's first filled cell */
    enum plan_key key;
    bool has_choices;
    bool stacked; /* each choice has a row of its own */
};

const struct csv_column *csv_table_end(const struct csv_table *table);

/* Returns true if these are more than half of the column's filled cells. */
bool csv_is_most(const struct csv_column *column, unsigned cells);

/* Returns the first column with this role on this axis, or on any if it is unknown; or NULL. */
struct csv_column *csv_find_role(struct csv_table *table, enum column_role role, enum axis axis);

/* Rates the current row as a header. Returns 0 if it is none, and at least CSV_HEADER_CERTAIN if
 * it names the columns of a position. */
#define CSV_HEADER_CERTAIN 1000
unsigned csv_rate_header(const struct csv_rows *rows);

/* Returns true if no cell of the current row starts like a number. */
bool csv_is_wordy(const struct csv_rows *rows);

/* Returns true if the current row heads a quiz, whose choices may look like any heading. */
bool csv_heads_quiz(const struct csv_rows *rows);

/* Returns true if the current row is the header of another table, or repeats this one's. */
bool csv_is_next_header(const struct csv_table *table, const struct csv_rows *rows);

/* More rows than this do not change a column's role. */
#define CSV_SURVEY_ROWS_MAX 4096

/* Takes the current row as the header and surveys the rows below it. Afterwards, the first of them
 * is read next. May return STATUS_NO_MEMORY. */
MUST_USE enum status csv_survey(struct csv_table *table, struct csv_rows *rows);

/* Reads a cell such as "S", "West" or "N/E" into letters by axis. A letter of uncertain axis counts
 * for `axis`, or else for the longitude. Returns false for any other text. */
bool csv_read_hemispheres(const char *cell, enum axis axis, char ret_letters[2]);

/* Steps of csv_assign_roles(): before the position columns are chosen, and after. */
void csv_choose_named_hemispheres(struct csv_table *table);
void csv_choose_unnamed_hemispheres(struct csv_table *table, struct import_places *places);

/* Assigns the roles. Returns false, with the reason in places->faults, if the table gives neither
 * positions nor codes. */
bool csv_assign_roles(struct csv_table *table, struct import_places *places);

/* Makes the plan of a surveyed table, except that the key may stay undecided. Returns false, with
 * the reason in places->faults, if no row can be read with it. */
bool csv_plan(struct csv_table *table, struct import_places *places);

/* Notes the columns that a row uses, and asks if two of equal rank differ in it. */
void csv_review_row(struct csv_table *table, const struct place_fields *fields,
                    struct import_places *places);

/* Asks if an unused column may mark the right one of the answers in this line or, with `stacked`,
 * of those in the lines that continue it. All rows must have been reviewed. */
void csv_ask_about_marks(const struct csv_table *table, uint32_t line, bool stacked,
                         struct import_places *places);

/* Notes the columns that name one of the current row's answers, and asks about one that mostly
 * does. Otherwise, every choice of such a table would be right. */
void csv_review_keys(struct csv_table *table, const struct csv_rows *rows,
                     const struct place_fields *fields);
void csv_ask_about_keys(const struct csv_table *table, struct import_places *places);

/* Asks about each column with cells that no row has used, unless the organiser has given it a role.
 */
void csv_ask_about_unused(const struct csv_table *table, bool read, struct import_places *places);

/* A column that only stands in for a better one is ignored, unless a row has needed it. */
enum place_field csv_role_of(const struct csv_column *column, bool read);

/* Returns the plan as the API shows it, or NULL. `read` says whether rows were reviewed. */
json_t *csv_describe(const struct csv_table *table, bool read);

/* Sets fields->position from the current row. If several columns give one, they must agree. */
void csv_read_position(const struct csv_table *table, const struct csv_rows *rows,
                       struct place_fields *fields);

#endif
