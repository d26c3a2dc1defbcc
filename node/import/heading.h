/* node/import/heading.h -- What a column, a property or an element is about, by its name: in any
 * case, with a unit or blanks, in English and German, and where it is easy in other languages. */
#ifndef CAIRN_NODE_IMPORT_HEADING_H
#define CAIRN_NODE_IMPORT_HEADING_H

/* What a file can say of a place. */
enum heading_fields {
    PLACE_FIELD_NAME,
    PLACE_FIELD_LATITUDE,
    PLACE_FIELD_LONGITUDE,
    PLACE_FIELD_BOTH, /* "52.5163, 13.3777" */
    PLACE_FIELD_RADIUS,
    PLACE_FIELD_POINTS,
    PLACE_FIELD_SUPPLY,
    PLACE_FIELD_CODE,
    PLACE_FIELD_HINT,
    PLACE_FIELD_NOTE, /* for organisers: players never see it */
    PLACE_FIELD_COUNT,
};

/* How well a heading names what it is about: of two that are about the same the lower one counts.
 * 0: it is about nothing that a hunt file has. */
unsigned heading_rank(const char *heading);

/* What a rank above 0 is about. */
enum heading_fields heading_field(unsigned rank);

#endif
