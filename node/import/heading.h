/* node/import/heading.h -- Mapping of an imported file's column, property and element names to
 * fields. Ignores case, units and spaces. Covers English, German and a few other words. */
#ifndef CAIRN_NODE_IMPORT_HEADING_H
#define CAIRN_NODE_IMPORT_HEADING_H

/* The fields of a place. */
enum place_field {
    PLACE_FIELD_NAME,
    PLACE_FIELD_LATITUDE,
    PLACE_FIELD_LONGITUDE,
    PLACE_FIELD_BOTH, /* "52.5163, 13.3777" */
    PLACE_FIELD_RADIUS,
    PLACE_FIELD_POINTS,
    PLACE_FIELD_SUPPLY,
    PLACE_FIELD_CODE,
    PLACE_FIELD_HINT,
    PLACE_FIELD_NOTE, /* for organisers; never shown to players */
    PLACE_FIELD_COUNT,
};

/* Returns the heading's rank, or 0 if unknown. Of two for the same field, the lower rank wins. */
unsigned heading_rank(const char *heading);

/* Returns the field for a non-zero rank. */
enum place_field heading_field(unsigned rank);

#endif
