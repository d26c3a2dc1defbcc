/* node/http/http_amendment.h -- Amendment of a forwarded request: the forwarding node takes the
 * upstream node's response, for instance to cache it, and replies itself.
 *
 * The request may be forwarded with another path or query. It loses its conditions and accepted
 * codings, so that a successful response is a 200 with a plain body. */
#ifndef CAIRN_NODE_HTTP_HTTP_AMENDMENT_H
#define CAIRN_NODE_HTTP_HTTP_AMENDMENT_H

#include "node/http/http.h"

/* Copied by value. A zeroed struct changes nothing. */
struct http_amendment {
    const char *path;  /* borrowed for the call that forwards, or NULL for the request's own */
    const char *query; /* a string literal, or NULL for the request's own */
    /* Replaces the upstream node's 200. Other responses are passed on, unless `handles_errors`. */
    void (*reply)(struct http_request *request, const struct http_answer *answer,
                  const struct http_amendment *amendment);
    const void *context; /* must outlive the request */
    bool handles_errors;
};

/* Return the query, and a header's value or NULL, to forward. */
const char *http_amendment_query(const struct http_amendment *amendment,
                                 const struct http_request *request);
const char *http_amendment_header(const struct http_amendment *amendment,
                                  const struct http_request *request, const char *name);

/* Ends the request with the upstream node's response. */
void http_amendment_reply(const struct http_amendment *amendment, struct http_request *request,
                          const struct http_answer *answer);

#endif
