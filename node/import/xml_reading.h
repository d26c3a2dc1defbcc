/* node/import/xml_reading.h -- The state that xml_read.c shares with the readers of its
 * dialects: GPX, KML and IOF XML. */
#ifndef CAIRN_NODE_IMPORT_XML_READING_H
#define CAIRN_NODE_IMPORT_XML_READING_H

#include "node/import/places.h"
#include "node/import/xml_parser.h"

struct gpx_state {
    unsigned cache_depth; /* of the geocache extension; 0 outside it */
    bool geocache;
    char cache_name[PLACE_FIELD_BYTES], link_text[PLACE_FIELD_BYTES];
};

struct kml_state {
    unsigned points; /* Point elements in the placemark */
    bool in_point, in_data, in_link, shape, track;
    struct heading data; /* of the next value */
};

struct iof_state {
    struct iof_courses *courses; /* owned; NULL before the first control */
    const struct iof_use *use;   /* of the current control; NULL if no course has it */
    char type[QUOTED_BYTES];
};

struct xml_reading {
    struct import_places *places;
    const char *source; /* the whole document */
    size_t size;
    bool archived; /* see xml_read() */
    uint32_t line;
    unsigned depth;       /* of the current element; the root has 1 */
    unsigned place_depth; /* 0 outside a place */
    struct place_fields fields;
    struct gpx_state gpx;
    struct kml_state kml;
    struct iof_state iof;

    /* At an end tag: the element's text after its last child. */
    char text[PLACE_FIELD_BYTES];
    bool truncated;
};

/* Starts a place at the current element. */
void xml_begin_place(struct xml_reading *reading);

/* Offers the current text under the element's name. */
void xml_offer(struct xml_reading *reading, const char *name);

/* The handlers of start and end tags. May return STATUS_NO_MEMORY. */
void gpx_start(struct xml_reading *reading, const char *name, const char **attributes);
MUST_USE enum status gpx_end(struct xml_reading *reading, const char *name);
void kml_start(struct xml_reading *reading, const char *name, const char **attributes);
MUST_USE enum status kml_end(struct xml_reading *reading, const char *name);
void iof_start(struct xml_reading *reading, const char *name, const char **attributes);
MUST_USE enum status iof_end(struct xml_reading *reading, const char *name);

#endif
