/* node/import/summary.h -- One-line descriptions of an import, for the organiser to check. The
 * caller frees each line. NULL means that there is nothing to say, or no memory. */
#ifndef CAIRN_NODE_IMPORT_SUMMARY_H
#define CAIRN_NODE_IMPORT_SUMMARY_H

#include "cluster/hunt/definition.h"
#include "node/import/places.h"

/* "2 places (commas), 1 needs a code, 0.5 km north to south, 80 m west to east, around ..." */
char *summary_of_places(const struct import_places *places, const struct definition *definition);

/* "ignored: the column Foto; 2 tracks". The names are the file's own text. */
char *summary_of_ignored(const struct import_places *places);

#endif
