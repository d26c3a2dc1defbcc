/* node/import/fields.h -- The raw fields of one imported place, as a format's reader finds them. */
#ifndef CAIRN_NODE_IMPORT_FIELDS_H
#define CAIRN_NODE_IMPORT_FIELDS_H

#include <stdbool.h>
#include <stdint.h>

#include "node/import/heading.h"
#include "node/import/ignored.h"
#include "node/import/position.h"
#include "node/import/vocabulary.h"

/* The buffer for one raw field. It exceeds the limit of every field. */
#define PLACE_FIELD_BYTES 1024

struct field_text {
    char text[PLACE_FIELD_BYTES]; /* trimmed; "" if the place has no such field */
    struct heading heading;
    bool literal; /* a JSON number */
};

struct place_fields {
    uint32_t line;
    struct ignored *ignored;
    struct position position;
    struct field_text texts[PLACE_TEXT_FIELDS];
    char reference[QUOTED_BYTES]; /* a geocache's number */
    enum aggregate label;         /* of a table row that is called "Total" or the like */
};

/* Clears all fields. Headings whose text is not used will be added to `ignored`. */
void fields_begin(struct place_fields *fields, uint32_t line, struct ignored *ignored);

/* Offers text found under a heading. Of two for the same field, the better rank wins. */
void fields_offer(struct place_fields *fields, const struct heading *heading, const char *text,
                  bool literal);

/* Sets a field directly, overriding any heading. */
void fields_set(struct place_fields *fields, enum place_field field, const char *text);

#endif
