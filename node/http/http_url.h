/* node/http/http_url.h -- The URL of a server, parsed and resolved. Any thread. */
#ifndef CAIRN_NODE_HTTP_HTTP_URL_H
#define CAIRN_NODE_HTTP_HTTP_URL_H

#include <stddef.h>
#include <sys/socket.h>

#include "cluster/base/status.h"

struct http_trust;

#define HTTP_URL_ADDRESSES_MAX 4
#define HTTP_URL_BYTES         300

struct http_url {
    char text[HTTP_URL_BYTES];      /* "http://127.0.0.1:7801/cairn" */
    char authority[HTTP_URL_BYTES]; /* "127.0.0.1:7801" */
    const char *path;          /* "/cairn" or "", sent before each target; points into `text` */
    char host[HTTP_URL_BYTES]; /* without port and brackets */
    bool secure;               /* "https://" */
    const struct http_trust *trust; /* set by the caller if `secure`; outlives the clients */
    size_t addresses_count;
    struct {
        struct sockaddr_storage name;
        socklen_t size;
    } addresses[HTTP_URL_ADDRESSES_MAX];
};

/* Parses "http://HOST[:PORT][/PATH]", the same with "https://", or "HOST:PORT[/PATH]", and resolves
 * the host (may block). The result must not be copied. STATUS_INVALID: malformed. STATUS_NOT_FOUND:
 * unknown host. */
MUST_USE enum status http_url_parse(struct http_url *ret_url, const char *text);
/* The same, but resolves `connect_to` in place of the URL's host, unless it is NULL. */
MUST_USE enum status http_url_parse_via(struct http_url *ret_url, const char *text,
                                        const char *connect_to);

#endif
