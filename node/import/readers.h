/* node/import/readers.h -- One reader for each kind of file. Each takes text from decode.h and
 * tells places.h what it finds. What ends the reading becomes a fault; places before it stay.
 * STATUS_NO_MEMORY. */
#ifndef CAIRN_NODE_IMPORT_READERS_H
#define CAIRN_NODE_IMPORT_READERS_H

#include "node/import/places.h"

/* A table with commas, semicolons or tabs. Some line names its columns; what stands above that is a
 * title. */
MUST_USE enum status csv_read(struct import_places *places, const char *text, size_t size);

/* GPX: its waypoints. KML: its placemarks with a point. */
MUST_USE enum status xml_read(struct import_places *places, const char *text, size_t size);

/* GeoJSON: features with a point, or a point by itself. */
MUST_USE enum status geojson_read(struct import_places *places, const char *text, size_t size);

#endif
