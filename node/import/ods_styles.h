/* node/import/ods_styles.h -- The styles of an OpenDocument spreadsheet that hide a sheet, or give
 * a text an effect. */
#ifndef CAIRN_NODE_IMPORT_ODS_STYLES_H
#define CAIRN_NODE_IMPORT_ODS_STYLES_H

#include "node/import/workbook.h"

/* Other styles do not count. */
#define ODS_STYLES_MAX 256

struct ods_style {
    char name[QUOTED_BYTES];
    unsigned effects;
    bool hides;
};

/* Initialise with zeros, except for the parser, which gets any failure. */
struct ods_styles {
    struct xml_parser *parser;
    unsigned count;
    struct ods_style list[ODS_STYLES_MAX + 1]; /* list[count] is the one being defined */
};

/* A handler for every start tag outside the sheets. `context` is a struct ods_styles. */
void ods_styles_take(void *context, const char *name, const char **attributes);

unsigned ods_style_effects(const struct ods_styles *styles, const char *name);
bool ods_style_hides(const struct ods_styles *styles, const char *name);

#endif
