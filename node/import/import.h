/* node/import/import.h -- Converter behind `cairnctl hunts import`: a list of places (future
 * treasures) to a hunt file. The format (CSV, GPX, KML or GeoJSON) is detected from the content.
 *
 *   decode                             bytes to text: encodings, line endings
 *   csv_read, xml_read, geojson_read   text to the raw fields of each place
 *   heading, angle, places             raw fields to values
 *   hunt_yaml                          values to the hunt file */
#ifndef CAIRN_NODE_IMPORT_IMPORT_H
#define CAIRN_NODE_IMPORT_IMPORT_H

#include "node/import/places.h"

/* A track with a point every second takes a few MiB. No list of places comes close. */
#define IMPORT_BYTES_MAX ((size_t)16 << 20)

/* Reads a file into `places`, which supplies the default radius and points, and assigns ids.
 * Unreadable input is recorded in places->faults, with its line. May return STATUS_NO_MEMORY. */
MUST_USE enum status import_read(struct import_places *places, const char *bytes, size_t size);

#endif
