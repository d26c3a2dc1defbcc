/* node/import/decode.h -- Conversion of a file to UTF-8 with LF line endings. A byte order mark or
 * an XML declaration determines the encoding. Without either, a file that is not UTF-8 is assumed
 * to be Windows-1252, unless its bytes suggest otherwise. */
#ifndef CAIRN_NODE_IMPORT_DECODE_H
#define CAIRN_NODE_IMPORT_DECODE_H

#include <stddef.h>

#include "cluster/base/status.h"
#include "node/hunts/hunt_file_fault.h"

struct decoded {
    char *text;           /* owned; ends with a line feed and its only NUL */
    size_t size;          /* without the NUL */
    const char *encoding; /* for messages; NULL for UTF-8 */
};

/* Returns STATUS_INVALID, with the reason in `faults`, if the file is not text in a recognised
 * encoding. May return STATUS_NO_MEMORY. */
MUST_USE enum status decode(struct decoded *ret_decoded, const char *bytes, size_t size,
                            struct hunt_faults *faults);
void decoded_fini(struct decoded *decoded);

#endif
