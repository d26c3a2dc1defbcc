/* node/import/shown_number.h -- The comparison of the text that a sheet shows, in any locale, with
 * the number that it stores. No I/O. */
#ifndef CAIRN_NODE_IMPORT_SHOWN_NUMBER_H
#define CAIRN_NODE_IMPORT_SHOWN_NUMBER_H

#include "node/import/number_format.h"

/* Simplifies `shown` in place. Padding is removed, and a plain number or percentage loses its
 * grouping and trailing zeros, and gets a decimal point. It becomes "" if the format hides the
 * number. `value` is in percent for a percentage.
 *
 * Returns false if the text cannot stand for the number: it has an exponent, or only brackets or a
 * colour say that it is negative. */
bool shown_number_simplify(char shown[NUMBER_SHOWN_BYTES], double value);

#endif
