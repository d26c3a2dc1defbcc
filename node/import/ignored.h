/* node/import/ignored.h -- The tally of an imported file's content that becomes no treasure, so
 * that nothing is dropped silently. A zeroed struct is empty. */
#ifndef CAIRN_NODE_IMPORT_IGNORED_H
#define CAIRN_NODE_IMPORT_IGNORED_H

#include <stdio.h>

#include "node/hunts/hunt_file_section.h"

enum ignored_kind {
    IGNORED_ROUTE,
    IGNORED_TRACK,
    IGNORED_SHAPE,
    IGNORED_OVERLAY,
    IGNORED_LINK,
    IGNORED_UNPLACED,
    IGNORED_TITLE_ROW,
    IGNORED_KINDS,
};

#define IGNORED_NAMES_MAX 64

struct ignored {
    bool table;     /* the names are columns rather than properties */
    bool more;      /* there are more names than fit */
    bool wide;      /* the table has more than CSV_CELLS_MAX columns */
    unsigned named; /* entries in `names` */
    char names[IGNORED_NAMES_MAX][QUOTED_BYTES];
    unsigned counts[IGNORED_KINDS];
};

/* Adds a column or a property, unless it is listed already. */
void ignored_add_name(struct ignored *ignored, const char *name);

bool ignored_has_name(const struct ignored *ignored, const char *name);
bool ignored_any(const struct ignored *ignored);

/* Writes a list such as "the columns Foto, Tag; 2 tracks". */
void ignored_write(const struct ignored *ignored, FILE *text);

#endif
