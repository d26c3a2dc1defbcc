/* node/import/import.h -- Converter behind `cairnctl hunts import` and the import route: a list of
 * places (future treasures) to a hunt file. The format is detected from the content. This folder
 * works on memory only, on any thread: it opens no file and prints nothing.
 *
 *   archive_read, decode                 bytes to text: archives, encodings, line endings
 *   workbook, xlsx_read, ods_read        a workbook to the cells of one sheet, for csv_read
 *   csv_read, xml_read, geojson_read     text to the raw fields of each place
 *   plan, proposal, ask                  the roles of the columns, and questions about them
 *   heading, notation, quantity, places  raw fields to values
 *   review, truth, place_ids             checks, choices and ids that depend on all places
 *   hunt_yaml, summary, import_json      values to the hunt file and its description */
#ifndef CAIRN_NODE_IMPORT_IMPORT_H
#define CAIRN_NODE_IMPORT_IMPORT_H

#include "cluster/hunt/definition.h"
#include "node/import/places.h"

/* Defaults for imported places. A phone's position can be off by 30 m. */
#define IMPORT_RADIUS 30
#define IMPORT_POINTS 10

/* A track with a point every second takes a few MiB. No list of places comes close. */
#define IMPORT_TEXT_BYTES_MAX ((size_t)16 << 20)

/* A KMZ or a workbook may hold photos as well, which are not unpacked. */
#define IMPORT_BYTES_MAX ((size_t)512 << 20)

/* Reads a file into `places`, which supplies the default radius and points, and assigns ids unless
 * there are more than TREASURES_MAX places. Unreadable input is recorded in places->faults, with
 * its line. An unclear table yields no places, but places->ask. Returns STATUS_TOO_LARGE if
 * places->interrupt ends it, or STATUS_NO_MEMORY. */
MUST_USE enum status import_read(struct import_places *places, const char *bytes, size_t size);

/* Like import_read, for a text that is one position in any notation (notation.h), as pasted. */
MUST_USE enum status import_read_position(struct import_places *places, const char *bytes,
                                          size_t size);

struct import_hunt {
    char *yaml; /* NUL-terminated */
    struct definition *definition;
};

/* Writes 1 to TREASURES_MAX places as a hunt file, validates it as `hunts put` would, and adds
 * warnings to places->notes. `source` becomes the opening comment. Returns STATUS_INVALID, with the
 * reason in places->faults, or STATUS_NO_MEMORY. */
MUST_USE enum status import_write(struct import_hunt *ret_hunt, struct import_places *places,
                                  const struct name *id, const char *source);
void import_hunt_fini(struct import_hunt *hunt);

#endif
