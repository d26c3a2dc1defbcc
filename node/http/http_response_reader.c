#include "node/http/http_response_reader.h"

#include <stdlib.h>
#include <string.h>

#include "node/http/http_head.h"

#define RETRY_AFTER_S 86400 /* upper limit of Retry-After */

bool http_client_buffer_append(struct http_client_buffer *buffer, const void *bytes, size_t count)
{
    if (buffer->capacity - buffer->used <= count) {
        size_t capacity = buffer->capacity > 0 ? buffer->capacity : 1024;
        while (capacity - buffer->used <= count)
            capacity *= 2;
        char *data = realloc(buffer->data, capacity);
        if (data == NULL)
            return false;
        buffer->data = data;
        buffer->capacity = capacity;
    }
    if (count > 0)
        memcpy(buffer->data + buffer->used, bytes, count);
    buffer->used += count;
    buffer->data[buffer->used] = '\0';
    return true;
}

static void reset(struct http_response_reader *reader)
{
    reader->length = NULL;
    reader->in_value = false;
    reader->header_name_bytes = 0;
    reader->content_type[0] = '\0';
    reader->content_coding[0] = '\0';
    reader->etag[0] = '\0';
    reader->retry_after_s = 0;
    reader->body.used = 0;
}

static int on_begin(http_parser *parser)
{
    reset(parser->data);
    return 0;
}

static int on_header_name(http_parser *parser, const char *text, size_t bytes)
{
    struct http_response_reader *reader = parser->data;
    if (reader->in_value)
        reader->header_name_bytes = 0;
    reader->in_value = false;
    const size_t left = sizeof reader->header_name - reader->header_name_bytes;
    const size_t copied = bytes < left ? bytes : left;
    memcpy(reader->header_name + reader->header_name_bytes, text, copied);
    reader->header_name_bytes += copied;
    return 0;
}

static enum http_client_header header_of(const struct http_response_reader *reader)
{
    static const struct {
        const char *name;
        enum http_client_header header;
    } known[] = {
        {"content-type", HEADER_CONTENT_TYPE},
        {"content-encoding", HEADER_CONTENT_CODING},
        {"content-length", HEADER_CONTENT_LENGTH},
        {"retry-after", HEADER_RETRY_AFTER},
        {"etag", HEADER_ETAG},
    };
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        if (http_text_equal(reader->header_name, reader->header_name_bytes, known[i].name))
            return known[i].header;
    }
    return HEADER_OTHER;
}

static void append_truncated(char *text, size_t capacity, const char *part, size_t bytes)
{
    const size_t used = strlen(text);
    const size_t left = capacity - 1 - used;
    const size_t copied = bytes < left ? bytes : left;
    memcpy(text + used, part, copied);
    text[used + copied] = '\0';
}

static void read_seconds(struct http_response_reader *reader, const char *text, size_t bytes)
{
    for (size_t i = 0; i < bytes && text[i] >= '0' && text[i] <= '9'; i++) {
        const uint32_t seconds = reader->retry_after_s * 10 + (uint32_t)(text[i] - '0');
        reader->retry_after_s = seconds < RETRY_AFTER_S ? seconds : RETRY_AFTER_S;
    }
}

/* A value may arrive in several parts. */
static int on_header_value(http_parser *parser, const char *text, size_t bytes)
{
    struct http_response_reader *reader = parser->data;
    if (!reader->in_value)
        reader->header = header_of(reader);
    reader->in_value = true;
    switch (reader->header) {
    case HEADER_CONTENT_TYPE:
        append_truncated(reader->content_type, sizeof reader->content_type, text, bytes);
        break;
    case HEADER_CONTENT_CODING:
        append_truncated(reader->content_coding, sizeof reader->content_coding, text, bytes);
        break;
    case HEADER_CONTENT_LENGTH:
        reader->length = text;
        reader->length_bytes = bytes;
        break;
    case HEADER_ETAG:
        append_truncated(reader->etag, sizeof reader->etag, text, bytes);
        break;
    case HEADER_RETRY_AFTER:
        read_seconds(reader, text, bytes);
        break;
    case HEADER_OTHER:
        break;
    }
    return 0;
}

static int on_body(http_parser *parser, const char *bytes, size_t count)
{
    struct http_response_reader *reader = parser->data;
    if (count > reader->body_bytes_max - reader->body.used) {
        reader->failure = HTTP_FAILURE_TOO_LARGE;
        return 1;
    }
    if (!http_client_buffer_append(&reader->body, bytes, count)) {
        reader->failure = HTTP_FAILURE_MEMORY;
        return 1;
    }
    return 0;
}

/* Interim responses such as "100 Continue" are skipped. */
static int on_complete(http_parser *parser)
{
    struct http_response_reader *reader = parser->data;
    if (parser->status_code / 100 == 1)
        return 0;
    reader->complete = true;
    http_parser_pause(parser, 1);
    return 0;
}

/* Fast path: a complete response whose head differs from the last one only in its length. */
static bool take_repeated(struct http_response_reader *reader, const char *bytes, size_t count)
{
    const struct http_last *last = &reader->last;
    if (!http_last_matches(last, bytes, count) ||
        http_last_length(last, bytes) != count - last->bytes)
        return false;
    reader->body.used = 0;
    return on_body(&reader->parser, bytes + last->bytes, count - last->bytes) == 0;
}

void http_response_reader_init(struct http_response_reader *reader, size_t body_bytes_max)
{
    *reader =
        (struct http_response_reader){.parser.data = reader, .body_bytes_max = body_bytes_max};
}

void http_response_reader_fini(struct http_response_reader *reader)
{
    free(reader->body.data);
}

void http_response_reader_expect(struct http_response_reader *reader)
{
    reader->begun = false;
    reader->complete = false;
}

enum http_failure http_response_reader_take(struct http_response_reader *reader, const char *bytes,
                                            size_t count)
{
    static const http_parser_settings callbacks = {
        .on_message_begin = on_begin,
        .on_header_field = on_header_name,
        .on_header_value = on_header_value,
        .on_body = on_body,
        .on_message_complete = on_complete,
    };
    const bool first = !reader->begun;
    reader->begun = true;
    if (first && take_repeated(reader, bytes, count)) {
        reader->complete = true;
        reader->has_excess = false;
        return HTTP_FAILURE_NONE;
    }
    if (first) {
        http_last_forget(&reader->last);
        http_parser_init(&reader->parser, HTTP_RESPONSE);
    }
    reader->failure = HTTP_FAILURE_MALFORMED;
    const size_t parsed = http_parser_execute(&reader->parser, &callbacks, bytes, count);
    /* A chunked response may also have a Content-Length, which is meaningless. */
    const bool chunked = (reader->parser.flags & F_CHUNKED) != 0;
    if (reader->complete && first && parsed == count && reader->length != NULL && !chunked)
        http_last_keep(&reader->last, bytes, count - reader->body.used, reader->length,
                       reader->length_bytes);
    reader->has_excess = count > 0 && parsed < count;
    if (reader->complete)
        return HTTP_FAILURE_NONE;
    if (count == 0)
        return HTTP_FAILURE_BROKEN;
    const bool failed = HTTP_PARSER_ERRNO(&reader->parser) != HPE_OK || parsed != count;
    return failed ? reader->failure : HTTP_FAILURE_NONE;
}

struct http_response http_response_reader_result(const struct http_response_reader *reader)
{
    return (struct http_response){
        .status = (int)reader->parser.status_code,
        .content_type = reader->content_type,
        .content_coding = reader->content_coding,
        .etag = reader->etag,
        .retry_after_s = reader->retry_after_s,
        .body = reader->body.used > 0 ? reader->body.data : "",
        .body_bytes = reader->body.used,
    };
}

bool http_response_reader_keeps_alive(const struct http_response_reader *reader)
{
    return !reader->has_excess && http_should_keep_alive(&reader->parser) != 0;
}
