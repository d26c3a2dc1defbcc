/* node/import/place_reading.h -- The conversion of one place's raw fields to values, which
 * places.c shares with its parts:
 *
 *   place_question   the question, its answers, choices and tolerance
 *   place_photo      a photo task
 *   place_help       the tries, the tips, and the text after a find */
#ifndef CAIRN_NODE_IMPORT_PLACE_READING_H
#define CAIRN_NODE_IMPORT_PLACE_READING_H

#include "node/import/places.h"

struct place_reading {
    struct import_places *places;
    const struct place_fields *fields;
    struct import_place place;
};

/* An error leaves the place out. */
void place_reject(const struct place_reading *reading, struct hunt_fault fault);
void place_warn(const struct place_reading *reading, struct hunt_fault fault);

/* Copies the text, truncated to fit. Control characters become spaces, except those in `kept`. */
void place_copy_clean(char *out, size_t size, const char *text, const char *kept);

/* Matches a spreadsheet's errors, such as #N/A, #NV and #REF!. */
bool place_is_missing_value(const char *text);

/* Returns true, and lists the column as ignored, if questions and tasks are left out. */
bool place_omits(const struct place_reading *reading, const struct field_text *field);

/* They run in this order, after the place's code, hint, points and supply are read. */
void place_read_question(struct place_reading *reading);
void place_read_photo(struct place_reading *reading);
void place_read_help(struct place_reading *reading);

#endif
