/* node/import/fields.h -- The raw fields of one imported place, as a format's reader finds them. */
#ifndef CAIRN_NODE_IMPORT_FIELDS_H
#define CAIRN_NODE_IMPORT_FIELDS_H

#include <stdbool.h>
#include <stdint.h>

#include "node/import/heading.h"
#include "node/import/ignored.h"
#include "node/import/position.h"
#include "node/import/vocabulary.h"
#include "node/import/worksheet.h"

/* The buffer for one raw field. It exceeds the limit of every field. */
#define PLACE_FIELD_BYTES 1024

struct field_text {
    char text[PLACE_FIELD_BYTES]; /* trimmed; "" if the place has no such field */
    struct heading heading;
    enum cell_kind kind;
};

/* More than a place's answers, choices, tips and costs together. */
#define PLACE_LISTED_MAX 24

struct place_fields {
    uint32_t line;
    struct ignored *ignored;
    struct position position;
    struct field_text texts[PLACE_SINGLE_FIELDS];
    struct field_text listed[PLACE_LISTED_MAX]; /* of the other text fields; none is empty */
    unsigned listed_count;
    bool crowded;                 /* there were more */
    bool has_role[ANSWERS_ROLES]; /* such a heading was offered, even without a text */
    bool hidden;                  /* it is a hidden row of a workbook */
    char reference[QUOTED_BYTES]; /* a geocache's number */
    enum aggregate label;         /* of a table row that is called "Total" or the like */
};

/* Clears all fields. Headings whose text is not used will be added to `ignored`. */
void fields_begin(struct place_fields *fields, uint32_t line, struct ignored *ignored);

/* Offers text found under a heading. Of two for a single field, the better rank wins. */
void fields_offer(struct place_fields *fields, const struct heading *heading, const char *text,
                  enum cell_kind kind);

/* Sets a single field directly, overriding any heading. */
void fields_set(struct place_fields *fields, enum place_field field, const char *text);

/* Returns false for an empty or invisible text, and for the dash that people write into an unused
 * cell. */
bool fields_is_given(const char *text);

struct field_list {
    unsigned count;
    const struct field_text *items[PLACE_LISTED_MAX];
};

/* Returns the texts of a field that can have several, in the order of their ordinals. */
struct field_list fields_list(const struct place_fields *fields, enum place_field field);

#endif
