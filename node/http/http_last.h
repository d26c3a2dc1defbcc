/* node/http/http_last.h -- A per-connection cache of the last HTTP head (start line and headers).
 *
 * A client repeats the same head with each request, as does a server with its responses within one
 * second, apart from the digits of Content-Length. Parsing it again would be the largest user-space
 * cost of a small request. */
#ifndef CAIRN_NODE_HTTP_HTTP_LAST_H
#define CAIRN_NODE_HTTP_HTTP_LAST_H

#include <stddef.h>
#include <stdint.h>

/* Longer heads are not cached, nor are those whose length is not a plain number. */
#define HTTP_LAST_BYTES 512

/* All zero: empty. */
struct http_last {
    uint16_t bytes;
    uint16_t length_at; /* the digits of Content-Length; both 0: every byte must match */
    uint16_t length_bytes;
    char head[HTTP_LAST_BYTES];
};

/* Replaces the cached head. `length` is its Content-Length value, or NULL and 0 bytes if absent. */
void http_last_keep(struct http_last *last, const char *head, size_t bytes, const char *length,
                    size_t length_bytes);
void http_last_forget(struct http_last *last);

/* Returns true if the data begin with the cached head. The length may differ, but not in width. */
bool http_last_matches(const struct http_last *last, const char *data, size_t bytes);
/* Returns the Content-Length of a matching head, or 0 if it has none. */
uint64_t http_last_length(const struct http_last *last, const char *data);

#endif
