/* node/http/http_response_reader.h -- The HTTP client's incremental parser of responses. It
 * does no I/O. Not thread-safe. */
#ifndef CAIRN_NODE_HTTP_HTTP_RESPONSE_READER_H
#define CAIRN_NODE_HTTP_HTTP_RESPONSE_READER_H

#include <stddef.h>
#include <stdint.h>

#include <http_parser.h>

#include "node/http/http_client.h"
#include "node/http/http_last.h"

/* Always followed by a zero. */
struct http_client_buffer {
    char *data;
    size_t used;
    size_t capacity;
};

/* Returns false if out of memory. */
bool http_client_buffer_append(struct http_client_buffer *buffer, const void *bytes, size_t count);

enum http_client_header {
    HEADER_OTHER,
    HEADER_CONTENT_TYPE,
    HEADER_CONTENT_CODING,
    HEADER_CONTENT_LENGTH,
    HEADER_RETRY_AFTER,
    HEADER_ETAG,
};

#define HEADER_NAME_BYTES 32

/* Must not be moved. */
struct http_response_reader {
    size_t body_bytes_max;
    http_parser parser;
    struct http_last last; /* its parsed values remain in the parser and below */
    const char *length;    /* Content-Length, within what is being parsed */
    size_t length_bytes;
    bool begun; /* part of the response has arrived */
    bool complete;
    bool has_excess;           /* more bytes followed the complete response */
    enum http_failure failure; /* why a callback of the parser ended the parsing */
    bool in_value;
    char header_name[HEADER_NAME_BYTES]; /* truncated; all known headers fit */
    size_t header_name_bytes;
    enum http_client_header header;
    char content_type[HTTP_CONTENT_TYPE_BYTES];
    char content_coding[HTTP_CONTENT_CODING_BYTES];
    char etag[HTTP_FIELD_BYTES];
    uint32_t retry_after_s;
    struct http_client_buffer body;
};

void http_response_reader_init(struct http_response_reader *reader, size_t body_bytes_max);
void http_response_reader_fini(struct http_response_reader *reader);

/* Call before each response. */
void http_response_reader_expect(struct http_response_reader *reader);

/* Parses the next bytes, and sets `complete` at the end of the response. Zero bytes mean end of
 * file, which may complete it. Returns HTTP_FAILURE_NONE, BROKEN, MALFORMED, TOO_LARGE or MEMORY.
 */
enum http_failure http_response_reader_take(struct http_response_reader *reader, const char *bytes,
                                            size_t count);

/* These require a complete response. Its pointers are valid until more bytes are parsed. */
struct http_response http_response_reader_result(const struct http_response_reader *reader);
bool http_response_reader_keeps_alive(const struct http_response_reader *reader);

#endif
