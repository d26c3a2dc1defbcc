/* node/import/readers.h -- The readers of the import formats. Each takes text from decode.h and
 * passes raw fields to places.h. A fatal parse error is recorded in places->faults, and earlier
 * places are kept. Each may return STATUS_NO_MEMORY, or STATUS_TOO_LARGE if it is interrupted. */
#ifndef CAIRN_NODE_IMPORT_READERS_H
#define CAIRN_NODE_IMPORT_READERS_H

#include "node/import/places.h"

/* Reads a table separated by commas, semicolons, tabs or bars. Rows above the header are ignored.
 */
MUST_USE enum status csv_read(struct import_places *places, const char *text, size_t size);

/* Likewise, for a finished sheet of a workbook. Its row numbers are the lines. */
MUST_USE enum status csv_read_sheet(struct import_places *places, const struct worksheet *sheet);

/* Reads the waypoints of GPX, the point placemarks of KML, or the controls of IOF XML. If the file
 * is `archived` with others, its relative links are taken to lead to them. */
MUST_USE enum status xml_read(struct import_places *places, const char *text, size_t size,
                              bool archived);

/* Reads the point features of GeoJSON or of a uMap backup, or a bare point. */
MUST_USE enum status geojson_read(struct import_places *places, const char *text, size_t size);

/* The most KML files in one KMZ. GDAL writes one for each layer. */
#define KMZ_FILES_MAX 64

typedef enum status (*file_reader)(struct import_places *places, const char *bytes, size_t size,
                                   bool archived);

/* Reads a zip archive: a workbook, or else its KML files, each of which is passed to `read_file`.
 * Unlike the others, this reader takes the file's bytes. `places` must be empty. */
MUST_USE enum status archive_read(struct import_places *places, const char *bytes, size_t size,
                                  file_reader read_file);

#endif
