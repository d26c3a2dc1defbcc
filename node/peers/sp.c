#include "node/peers/sp.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

/* Initial buffer size for a partial message. */
#define BEGUN_BYTES 256

void sp_write_greeting(uint8_t greeting[SP_GREETING_BYTES], uint8_t socket)
{
    const uint8_t bytes[SP_GREETING_BYTES] = {0, 'S', 'P', 0, 0, socket, 0, 0};
    memcpy(greeting, bytes, sizeof bytes);
}

void sp_write_length(uint8_t length[SP_LENGTH_BYTES], uint64_t bytes)
{
    for (size_t i = 0; i < SP_LENGTH_BYTES; i++)
        length[i] = (uint8_t)(bytes >> (8 * (SP_LENGTH_BYTES - 1 - i)));
}

static uint64_t read_length(const uint8_t length[SP_LENGTH_BYTES])
{
    uint64_t bytes = 0;
    for (size_t i = 0; i < SP_LENGTH_BYTES; i++)
        bytes = bytes << 8 | length[i];
    return bytes;
}

static void forget_begun(struct sp_stream *stream)
{
    free(stream->begun);
    stream->begun = NULL;
    stream->used = 0;
    stream->capacity = 0;
    stream->given = false;
}

void sp_stream_fini(struct sp_stream *stream)
{
    forget_begun(stream);
}

/* Determines the size of the greeting or message from its first bytes, as far as they show it.
 * Returns false if they are invalid. */
static bool see_length(const struct sp_stream *stream, const struct sp_bytes *begins,
                       size_t *ret_bytes)
{
    if (!stream->greeted) {
        uint8_t greeting[SP_GREETING_BYTES];
        sp_write_greeting(greeting, stream->socket);
        *ret_bytes = SP_GREETING_BYTES;
        const size_t seen = begins->bytes < SP_GREETING_BYTES ? begins->bytes : SP_GREETING_BYTES;
        return memcmp(greeting, begins->data, seen) == 0;
    }
    *ret_bytes = SP_LENGTH_BYTES;
    if (begins->bytes < SP_LENGTH_BYTES)
        return true;
    const uint64_t bytes = read_length(begins->data);
    if (bytes > stream->message_bytes_max)
        return false;
    *ret_bytes += (size_t)bytes;
    return true;
}

/* Appends input to the partial message, up to `bytes` in all. Returns false if out of memory. */
static bool go_on(struct sp_stream *stream, struct sp_bytes *read, size_t bytes)
{
    CHECK(stream->used < bytes);
    const size_t missing = bytes - stream->used;
    const size_t copied = read->bytes < missing ? read->bytes : missing;
    if (copied > stream->capacity - stream->used) {
        size_t capacity = stream->capacity > 0 ? 2 * stream->capacity : BEGUN_BYTES;
        if (capacity < stream->used + copied)
            capacity = stream->used + copied;
        uint8_t *begun = realloc(stream->begun, capacity);
        if (begun == NULL)
            return false;
        stream->begun = begun;
        stream->capacity = capacity;
    }
    memcpy(stream->begun + stream->used, read->data, copied);
    stream->used += copied;
    read->data += copied;
    read->bytes -= copied;
    return true;
}

static enum sp_next give(struct sp_stream *stream, const struct sp_bytes *whole,
                         struct sp_bytes *ret_message)
{
    if (!stream->greeted) {
        stream->greeted = true;
        return SP_GREETED;
    }
    *ret_message = (struct sp_bytes){.data = whole->data + SP_LENGTH_BYTES,
                                     .bytes = whole->bytes - SP_LENGTH_BYTES};
    return SP_MESSAGE;
}

enum sp_next sp_next(struct sp_stream *stream, struct sp_bytes *read, struct sp_bytes *ret_message)
{
    if (stream->given)
        forget_begun(stream);
    size_t bytes;
    while (stream->used > 0) {
        const struct sp_bytes begun = {stream->begun, stream->used};
        if (!see_length(stream, &begun, &bytes))
            return SP_BROKEN;
        if (begun.bytes == bytes) {
            stream->given = true;
            return give(stream, &begun, ret_message);
        }
        if (read->bytes == 0)
            return SP_WAITS;
        if (!go_on(stream, read, bytes))
            return SP_NO_MEMORY;
    }
    if (read->bytes == 0)
        return SP_WAITS;
    if (!see_length(stream, read, &bytes))
        return SP_BROKEN;
    if (read->bytes < bytes)
        return go_on(stream, read, bytes) ? SP_WAITS : SP_NO_MEMORY;
    const struct sp_bytes whole = {read->data, bytes};
    read->data += bytes;
    read->bytes -= bytes;
    return give(stream, &whole, ret_message);
}
