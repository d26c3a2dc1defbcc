/* node/http/gzip.h -- gzip compression of bodies (RFC 1952), using zlib. Any thread. */
#ifndef CAIRN_NODE_HTTP_GZIP_H
#define CAIRN_NODE_HTTP_GZIP_H

#include <stddef.h>

#include "cluster/base/status.h"

/* Compresses for speed, since one-off responses are compressed on the event loop. The caller frees
 * *ret_data. STATUS_NO_MEMORY. */
MUST_USE enum status gzip_encode(void **ret_data, size_t *ret_bytes, const void *data,
                                 size_t bytes);

/* Decompresses one complete stream. The caller frees *ret_data. STATUS_TOO_LARGE beyond
 * `bytes_max`, STATUS_INVALID, STATUS_NO_MEMORY. */
MUST_USE enum status gzip_decode(void **ret_data, size_t *ret_bytes, const void *data, size_t bytes,
                                 size_t bytes_max);

#endif
