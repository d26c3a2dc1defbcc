/* node/import/notation.h -- Parsers of the notations that hold a whole position in one text.
 * Nothing is ever fetched. Each returns an absent position if the text is not in its notation. */
#ifndef CAIRN_NODE_IMPORT_NOTATION_H
#define CAIRN_NODE_IMPORT_NOTATION_H

#include "node/import/position.h"

/* Reads any of the notations below, or a pair of angles, to which `context` (or NULL) applies. */
struct position notation_read(const char *text, const struct position_context *context);

/* Reads WKT or EWKT: "POINT (13.3777 52.5163)". */
struct position wkt_read(const char *text);

/* Google's longest links to a place have about 1500 bytes. */
#define LINK_BYTES_MAX 4096

/* Reads a link to a map site, or a geo: URI (RFC 5870). */
struct position link_read(const char *text);

/* Reads an Open Location Code, "9F4MG98H+G3", as the centre of its area. */
struct position plus_code_read(const char *text);

#endif
