/* node/http/http_chunks.h -- A strict decoder of the chunked transfer coding (RFC 9112 7.1).
 *
 * Lines must end with CR LF, and sizes are hexadecimal digits without white space. Extensions and
 * trailers are discarded, and have their own limits because the body limit does not count them. */
#ifndef CAIRN_NODE_HTTP_HTTP_CHUNKS_H
#define CAIRN_NODE_HTTP_HTTP_CHUNKS_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"

/* Totals per body. */
#define HTTP_EXTENSION_BYTES_MAX 4096
#define HTTP_TRAILER_BYTES_MAX   8192

/* All zero at the start of a body. */
struct http_chunks {
    int state;
    uint32_t digits;
    uint32_t extension_bytes;
    uint32_t trailer_bytes;
    uint64_t left; /* bytes left in the current chunk, once its size line is read */
};

struct http_span {
    const char *data;
    size_t bytes;
};

/* Consumes *input up to the end of the first run of body bytes or of a size line, so that the
 * caller can check `left` against a limit. *ret_body is that run, possibly empty, within the input.
 * STATUS_OK: the body is complete. STATUS_TRUNCATED: call again, with more input if it is used up.
 * STATUS_INVALID: malformed. STATUS_TOO_LARGE: extensions or trailers are too long. */
MUST_USE enum status http_chunks_take(struct http_chunks *chunks, struct http_span *input,
                                      struct http_span *ret_body);

#endif
