/* node/http/http_head.h -- The parser of request heads: the request line and the header fields.
 *
 * The scan finds the end of the head and checks the raw line endings, on which Debian's build of
 * http-parser is lenient: disagreeing with a proxy about a bare LF allows request smuggling. The
 * parse runs the library over the contiguous head, then applies our own framing rules. */
#ifndef CAIRN_NODE_HTTP_HTTP_HEAD_H
#define CAIRN_NODE_HTTP_HTTP_HEAD_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "node/http/http.h"
#include "node/http/http_last.h"

/* More than any browser or proxy sends; 431 beyond. */
#define HTTP_FIELDS_MAX 100

/* A reason to reject a request; always a constant. */
struct http_fault {
    int status;
    const char *code;
    const char *detail;
};

/* All zero at the start of a request. */
struct http_scan {
    size_t seen;    /* bytes already scanned */
    size_t line_at; /* start of the incomplete line */
    bool started;   /* the request line has been seen */
};

/* Continues scanning `data`, which extends the previous call's. STATUS_OK: the head is the first
 * *ret_bytes. STATUS_TRUNCATED: incomplete. STATUS_INVALID: a bare CR or LF, a zero byte, or a
 * folded line. */
MUST_USE enum status http_head_scan(struct http_scan *scan, const char *data, size_t size,
                                    size_t *ret_bytes);

/* Offsets into the head; both texts are zero terminated by the parse. */
struct http_field {
    uint16_t name_at;
    uint16_t name_bytes;
    uint16_t value_at;
    uint16_t value_bytes;
};

/* The parsed head, apart from its fields, target and body length. */
struct http_lines {
    enum http_verb verb;
    const char *method;
    uint16_t target_at;
    uint16_t target_bytes;
    bool version_1_0;
    bool keeps_alive;
    uint16_t fields_count;
    bool chunked;
    bool expects_continue;
    uint16_t type_at; /* the value of Content-Type; 0: there is none */
};

/* All zero before a connection's first request. */
struct http_head {
    enum http_verb verb;
    const char *method; /* a constant */
    uint16_t path_at;   /* offsets, as the head may move; 0: not read */
    uint16_t query_at;
    uint64_t content_length;
    bool version_1_0;
    bool keeps_alive;
    bool chunked;
    bool expects_continue;
    uint16_t type_at; /* 0: there is no Content-Type */
    uint16_t fields_count;
    struct http_field fields[HTTP_FIELDS_MAX];

    /* Cache of the last valid head (http_last.h): its bytes and its parse. Shares `fields`. */
    struct http_last last;
    struct http_lines lines;
};

/* Resets the head for a new request, keeping the cached previous one. */
void http_head_init(struct http_head *head);

/* Parses one complete head, and zero-terminates its parts in place. Returns NULL if it is valid, or
 * the fault; then *ret_head has the verb, version and fields parsed so far. */
MUST_USE const struct http_fault *http_head_parse(struct http_head *ret_head, char *block,
                                                  size_t bytes);

/* Removes `prefix` ("/cairn", or "") from the path of a valid head, if its segments begin so. */
void http_head_strip_prefix(struct http_head *head, const char *block, const char *prefix);

/* Compares ignoring ASCII case. None of our programs sets a locale. */
bool http_text_equal(const char *a, size_t a_bytes, const char *b);

#endif
