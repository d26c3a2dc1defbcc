/* node/import/xlsx_styles.h -- The cell styles of an Excel workbook. Only its style tells a date or
 * a percentage from any other number, and how a number is shown. */
#ifndef CAIRN_NODE_IMPORT_XLSX_STYLES_H
#define CAIRN_NODE_IMPORT_XLSX_STYLES_H

#include "node/import/workbook.h"

/* Excel allows 65 490. */
#define XLSX_STYLES_MAX 65536

struct xlsx_style {
    struct number_format format; /* its code lasts as long as the workbook */
    uint8_t effects;
};

/* Initialise with zeros. */
struct xlsx_styles {
    uint32_t count;
    struct xlsx_style list[XLSX_STYLES_MAX];
};

void xlsx_styles_read(struct xlsx_styles *styles, struct workbook *workbook, const char *path);

/* Returns the effects that an element of a font gives to a cell or a run. */
unsigned xlsx_font_effects(const char *name, const char **attributes);

#endif
