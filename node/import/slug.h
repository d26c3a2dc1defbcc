/* node/import/slug.h -- Treasure ids from names: "Hauptbühne (Süd)" becomes hauptbuehne-sued. */
#ifndef CAIRN_NODE_IMPORT_SLUG_H
#define CAIRN_NODE_IMPORT_SLUG_H

#include "cluster/base/ids.h"

/* Writes the text's letters and digits as a-z 0-9, with one hyphen for each gap, truncated to fit.
 * Diacritics are dropped, and German umlauts gain an e. Returns the length, which is 0 if no letter
 * or digit has a Latin form. */
size_t slug_write(struct name *ret_name, const char *text);

#endif
