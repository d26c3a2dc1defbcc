/* node/import/readers.h -- The readers of the import formats. Each takes text from decode.h and
 * passes raw fields to places.h. A fatal parse error is recorded in places->faults, and earlier
 * places are kept. Each may return STATUS_NO_MEMORY. */
#ifndef CAIRN_NODE_IMPORT_READERS_H
#define CAIRN_NODE_IMPORT_READERS_H

#include "node/import/places.h"

/* Reads a table separated by commas, semicolons or tabs. Rows above the header are ignored. */
MUST_USE enum status csv_read(struct import_places *places, const char *text, size_t size);

/* Reads the waypoints of GPX, or the point placemarks of KML. */
MUST_USE enum status xml_read(struct import_places *places, const char *text, size_t size);

/* Reads the point features of GeoJSON, or a bare point. */
MUST_USE enum status geojson_read(struct import_places *places, const char *text, size_t size);

#endif
