/* node/import/places.h -- Places (future treasures) read by `cairnctl hunts import`. Each format's
 * reader supplies a place's raw fields, which become values, or an error with its line and name. */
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

/* The buffer for one raw field. It exceeds the limit of every field. */
#define PLACE_FIELD_BYTES 1024

/* The raw fields of one place. */
struct place_fields {
    uint32_t line;
    unsigned ranks[PLACE_FIELD_COUNT]; /* of each field's heading */
    char texts[PLACE_FIELD_COUNT][PLACE_FIELD_BYTES];
};

/* Clears all fields. */
void place_begin(struct place_fields *fields, uint32_t line);

/* Offers text found under a heading of this rank (see heading_rank). It is ignored if it is empty,
 * or if a better heading has supplied the field. */
void place_offer(struct place_fields *fields, unsigned rank, const char *text, size_t length);

/* Sets a field directly, overriding any heading. */
void place_set(struct place_fields *fields, enum place_field kind, const char *text, size_t length);

#define PLACE_TEXT_BYTES 201

struct import_place {
    uint32_t line;
    uint32_t number;             /* its position in the file, from 1, counting invalid places */
    struct name id;              /* set by places_give_ids */
    int32_t latitude, longitude; /* 1e-7 degrees */
    uint32_t radius, points;
    uint32_t supply;             /* 0 for unlimited */
    struct code code;            /* optional */
    bool placeless;              /* has a code but no coordinates */
    char name[PLACE_TEXT_BYTES]; /* one line; may be empty */
    char note[PLACE_TEXT_BYTES];
    char hint[HINT_BYTES_MAX + 1];
};

/* Initialise with zeros, except for radius, points and neutral_ids. */
struct import_places {
    uint32_t radius, points;   /* defaults */
    bool neutral_ids;          /* see places_give_ids */
    uint32_t seen;             /* places, valid or not */
    struct import_place *list; /* owned; the first TREASURES_MAX */
    uint32_t count;            /* valid places; may exceed TREASURES_MAX */
    uint32_t capacity;
    struct hunt_faults faults; /* errors; the field is the place's name */
    struct hunt_faults notes;  /* warnings */
    bool commas;               /* some numbers have a decimal comma */
    char form[80];             /* the detected format: "semicolons", "GPX" */
    char left_out[200];        /* ignored content: "the columns Foto, Tag" */
};

void places_fini(struct import_places *places);

/* Converts the fields and adds the place, or records errors. May return STATUS_NO_MEMORY. */
MUST_USE enum status places_take(struct import_places *places, const struct place_fields *fields);

/* Assigns ids after the last place. Duplicate names become hauptbuehne and hauptbuehne-2. Neutral
 * ids are place-1, place-2 and so on, by `number`, so correcting a place changes no id. A hash of
 * the name or position would let players test their guesses against the id. */
void places_give_ids(struct import_places *places);

/* Appends to the list of ignored content, such as "2 tracks". */
PRINTF_LIKE(2, 3)
void places_leave_out(struct import_places *places, const char *what, ...);

#endif
