#include "node/http/gzip.h"

#include <limits.h>
#include <stdint.h>
#include <stdlib.h>

#include <zlib.h>

#include "cluster/base/check.h"

/* Boards are compressed on the event loop, where higher levels cost much time for little gain. */
#define LEVEL 1
/* zlib's largest window; adding 16 selects the gzip header and checksum. */
#define WINDOW_BITS_MAX 15
#define GZIP_WRAPPER    16

#define WINDOW_BITS_MIN 10
/* Subtracted from the window's bits, it gives a hash table with an entry for each byte. */
#define MEMORY_BITS 7

/* One call suffices, because the buffer is sized for the worst case. */
static enum status deflate_all(z_stream *stream, void **ret_data, size_t *ret_bytes)
{
    const uLong bound = deflateBound(stream, stream->avail_in);
    unsigned char *data = malloc(bound);
    if (data == NULL)
        return STATUS_NO_MEMORY;
    stream->next_out = data;
    stream->avail_out = (uInt)bound;
    const int done = deflate(stream, Z_FINISH);
    CHECK(done == Z_STREAM_END);
    *ret_data = data;
    *ret_bytes = stream->total_out;
    return STATUS_OK;
}

enum status gzip_encode(void **ret_data, size_t *ret_bytes, const void *data, size_t bytes)
{
    CHECK(data != NULL);
    CHECK(bytes < INT_MAX / 2);
    /* zlib's input pointer is not const, but is only read. */
    z_stream stream = {.next_in = (unsigned char *)(uintptr_t)data, .avail_in = (uInt)bytes};
    /* zlib allocates and clears its tables for each stream, so they are no larger than the body. */
    int bits = WINDOW_BITS_MIN;
    while (bits < WINDOW_BITS_MAX && bytes > (size_t)1 << bits)
        bits++;
    if (deflateInit2(&stream, LEVEL, Z_DEFLATED, bits + GZIP_WRAPPER, bits - MEMORY_BITS,
                     Z_DEFAULT_STRATEGY) != Z_OK)
        return STATUS_NO_MEMORY;
    const enum status status = deflate_all(&stream, ret_data, ret_bytes);
    (void)deflateEnd(&stream);
    return status;
}

enum status gzip_decode(void **ret_data, size_t *ret_bytes, const void *data, size_t bytes,
                        size_t bytes_max)
{
    CHECK(bytes < INT_MAX);
    CHECK(bytes_max < INT_MAX);
    /* Only the pages that are written take memory. */
    unsigned char *decoded = malloc(bytes_max + 1);
    z_stream stream = {.next_in = (unsigned char *)(uintptr_t)data,
                       .avail_in = (uInt)bytes,
                       .next_out = decoded,
                       .avail_out = (uInt)bytes_max + 1};
    if (decoded == NULL || inflateInit2(&stream, WINDOW_BITS_MAX + GZIP_WRAPPER) != Z_OK) {
        free(decoded);
        return STATUS_NO_MEMORY;
    }
    const int done = inflate(&stream, Z_FINISH);
    (void)inflateEnd(&stream);
    if (done == Z_STREAM_END && stream.avail_in == 0 && stream.total_out <= bytes_max) {
        *ret_data = decoded;
        *ret_bytes = stream.total_out;
        return STATUS_OK;
    }
    free(decoded);
    if (done == Z_MEM_ERROR)
        return STATUS_NO_MEMORY;
    return stream.total_out > bytes_max ? STATUS_TOO_LARGE : STATUS_INVALID;
}
