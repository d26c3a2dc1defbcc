/* node/import/quantity.h -- Parser of counts and lengths as spreadsheets write them:
 *
 *   1500   1,500   1.500   1 500   1'500   1.500,00   42.7   42,7 m   100 ft   0.1 km
 *
 * No I/O. */
#ifndef CAIRN_NODE_IMPORT_QUANTITY_H
#define CAIRN_NODE_IMPORT_QUANTITY_H

#include <stdint.h>

#include "cluster/base/status.h"

/* What is known about the text. */
struct quantity_style {
    char decimal_mark; /* of the place's coordinates: '.', ',' or 0 */
    bool literal;      /* it is a JSON number, so it has no digit grouping */
    uint32_t unit_um;  /* the heading's unit of length; 0 means metres */
};

struct quantity {
    int64_t value;
    bool uncertain; /* a mark was taken for digit grouping, but may be a decimal mark */
};

/* Parses a whole number. Returns STATUS_INVALID otherwise. */
MUST_USE enum status quantity_read_count(const char *text, const struct quantity_style *style,
                                         struct quantity *ret_quantity);

/* Parses a length and rounds it to metres. Returns STATUS_INVALID, or STATUS_CONFLICT if a number
 * such as 1.500 could be either 1.5 or 1500. */
MUST_USE enum status quantity_read_length(const char *text, const struct quantity_style *style,
                                          struct quantity *ret_quantity);

#endif
