/* node/import/xlsx_styles.h -- The cell styles of an Excel workbook. Only its style tells a date or
 * a percentage from any other number. */
#ifndef CAIRN_NODE_IMPORT_XLSX_STYLES_H
#define CAIRN_NODE_IMPORT_XLSX_STYLES_H

#include "node/import/workbook.h"

/* Excel allows 65 490. */
#define XLSX_STYLES_MAX 65536

/* Initialise with zeros. */
struct xlsx_styles {
    uint32_t count;
    struct number_format list[XLSX_STYLES_MAX];
};

void xlsx_styles_read(struct xlsx_styles *styles, struct workbook *workbook, const char *path);

#endif
