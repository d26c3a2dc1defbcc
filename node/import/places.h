/* node/import/places.h -- Places out of a file, on their way to a hunt. Whatever the file is, its
 * reader says in the file's own words what it tells of one place after the other; here these words
 * become numbers, or a fault that names the line and the place. */
#ifndef CAIRN_NODE_IMPORT_PLACES_H
#define CAIRN_NODE_IMPORT_PLACES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "cluster/values/code.h"
#include "node/hunts/hunt_file_fault.h"
#include "node/import/heading.h"

/* Of one text that is told, and its zero: more than any of them may have. */
#define PLACE_FIELD_BYTES 1024

/* What a file says of one place. */
struct place_field {
    uint32_t line;
    unsigned ranks[PLACE_FIELD_COUNT]; /* of the headings that the texts stood under */
    char texts[PLACE_FIELD_COUNT][PLACE_FIELD_BYTES];
};

/* Nothing is told yet. */
void place_begin(struct place_field *told, uint32_t line);

/* A text under a heading that heading_rank gave this rank. An empty one tells nothing, and neither
 * does one under a worse heading than another of its kind. */
void place_tell(struct place_field *told, unsigned rank, const char *text, size_t length);

/* The same where it is known what the text is; it counts more than any heading. */
void place_set(struct place_field *told, enum heading_fields kind, const char *text, size_t length);

#define PLACE_TEXT_BYTES 201

struct import_place {
    uint32_t line;
    struct name id;              /* of the name; given by places_give_ids */
    int32_t latitude, longitude; /* 1e-7 degrees */
    uint32_t radius, points;
    uint32_t supply;             /* 0: unlimited */
    struct code code;            /* none: it has none */
    bool placeless;              /* it has a code, and tells no place */
    char name[PLACE_TEXT_BYTES]; /* "": none. On one line */
    char note[PLACE_TEXT_BYTES];
    char hint[HINT_BYTES_MAX + 1];
};

/* Zeroed but for radius and points, it is empty. */
struct import_places {
    uint32_t radius, points;   /* of places that tell none */
    struct import_place *list; /* its own: the first TREASURES_MAX */
    uint32_t count;            /* that could be read; more than are listed where there are more */
    uint32_t capacity;
    struct hunt_faults faults; /* what could not be read; the field is the place's name */
    struct hunt_faults notes;  /* what could, and is hardly meant */
    bool commas;               /* some numbers have a decimal comma */
    char form[80];             /* what the file is: "semicolons", "GPX" */
    char left_out[200];        /* what it has besides, and no hunt takes: "the columns Foto, Tag" */
};

void places_fini(struct import_places *places);

/* Reads what was told. What is wrong with it becomes a fault. STATUS_NO_MEMORY. */
MUST_USE enum status places_take(struct import_places *places, const struct place_field *told);

/* After the last place: two of one name become hauptbuehne and hauptbuehne-2. */
void places_give_ids(struct import_places *places);

/* Adds to what is left out: "2 tracks". */
PRINTF_LIKE(2, 3)
void places_leave_out(struct import_places *places, const char *what, ...);

#endif
