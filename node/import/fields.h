/* node/import/fields.h -- The raw fields of one imported place, as a format's reader finds them. */
#ifndef CAIRN_NODE_IMPORT_FIELDS_H
#define CAIRN_NODE_IMPORT_FIELDS_H

#include <stdint.h>

#include "node/import/heading.h"
#include "node/import/ignored.h"
#include "node/import/position.h"
#include "node/import/proposal.h"
#include "node/import/vocabulary.h"
#include "node/import/worksheet.h"

/* The buffer for one raw field. It exceeds the limit of every field. */
#define PLACE_FIELD_BYTES 1024

struct field_text {
    char text[PLACE_FIELD_BYTES]; /* trimmed; "" if the place has no such field */
    struct heading heading;
    enum cell_kind kind;
    struct hunt_fault (*doubt)(const char *column); /* see cell_display */
    unsigned column;                                /* from 1; 0 outside a table */
    unsigned rival; /* a column of equal rank with another text, or 0 */
};

/* More than a place's answers, choices, tips and costs together. */
#define PLACE_LISTED_MAX 24

struct place_fields {
    uint32_t line;
    struct ignored *ignored;
    struct position position;
    struct field_text texts[PLACE_SINGLE_FIELDS];
    struct field_text listed[PLACE_LISTED_MAX]; /* of the other text fields */
    unsigned listed_count;
    bool crowded;                 /* there were more */
    bool hidden;                  /* it is a hidden row of a workbook */
    char reference[QUOTED_BYTES]; /* a geocache's number */
    enum aggregate label;         /* of a table row that is called "Total" or the like */

    bool planned; /* the headings are those of a table's plan */
    enum plan_key key;
    struct key_votes *votes; /* where the row votes while the key is undecided; NULL in a map */
};

/* Clears all fields. Headings whose text is not used will be added to `ignored`. */
void fields_begin(struct place_fields *fields, uint32_t line, struct ignored *ignored);

struct field_cell {
    const char *text;
    enum cell_kind kind;
    struct cell_display display;
    unsigned column; /* from 1; 0 outside a table */
};

/* Adds a cell in the role that the plan gives its heading. Of two for a single field, the better
 * rank wins. */
void fields_put(struct place_fields *fields, const struct heading *heading, struct field_cell cell);

/* Completes a table's row: if it has no choices, the spare ones stand in. */
void fields_use_spare_choices(struct place_fields *fields);

/* Like fields_put(), for a property of a map's feature, whose role is yet to be proposed. */
void fields_offer(struct place_fields *fields, const struct heading *heading, const char *text,
                  enum cell_kind kind);

/* Completes the proposal for a map's feature, once all its properties were offered. */
void fields_propose(struct place_fields *fields, const struct plan_request *request);

/* Returns true if the row repeats the name, question and position of `first`, or leaves them out.
 */
bool fields_continue(const struct place_fields *first, const struct place_fields *row);

/* Adds such a row's cells. Its choice and its mark get this ordinal. */
void fields_merge(struct place_fields *first, const struct place_fields *row, unsigned ordinal);

/* Sets a single field directly, overriding any heading. */
void fields_set(struct place_fields *fields, enum place_field field, const char *text);

/* Returns false for an empty or invisible text, and for the dash that people write into an unused
 * cell. */
bool fields_is_given(const char *text);

struct field_list {
    unsigned count;
    const struct field_text *items[PLACE_LISTED_MAX];
};

/* Returns the given texts of a field that can have several, in the order of their ordinals. */
struct field_list fields_list(const struct place_fields *fields, enum place_field field);

/* Returns the answers of the best rank, then those of rank 0, which always count. Lists the others
 * in `ignored`, unless that is NULL. */
struct field_list fields_answers(const struct place_fields *fields, struct ignored *ignored);

#endif
