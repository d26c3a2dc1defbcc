/* node/import/import.h -- From a file with places, as spreadsheets, phones and maps save it, to a
 * hunt file: CSV, GPX, KML and GeoJSON, told apart by what is in them.
 *
 *   decode       bytes to text: encodings, line ends
 *   csv_read, xml_read, geojson_read     text to what it tells of each place
 *   heading, angle, places               what that means
 *   hunt_yaml    the file */
#ifndef CAIRN_NODE_IMPORT_IMPORT_H
#define CAIRN_NODE_IMPORT_IMPORT_H

#include "node/import/places.h"

/* A recorded tour with a point a second has some; no list of places comes near it. */
#define IMPORT_BYTES_MAX ((size_t)16 << 20)

/* Reads a file into `places`, which gives the radius and points of those that tell none, and gives
 * them ids. What cannot be read is a fault, with its line. STATUS_NO_MEMORY. */
MUST_USE enum status import_read(struct import_places *places, const char *bytes, size_t size);

#endif
