/* node/http/http_trust.h -- TLS for clients: whom they believe to be the server that they called,
 * and how bytes go over a connection to it. A trust may be shared by all clients of a thread. */
#ifndef CAIRN_NODE_HTTP_HTTP_TRUST_H
#define CAIRN_NODE_HTTP_HTTP_TRUST_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "cluster/base/status.h"
#include "node/base/certificate.h"

struct http_trust;
struct ssl_st; /* OpenSSL's SSL */

/* Servers with a certificate that is in the file, or comes from one that is. NULL: from whom this
 * machine trusts. The failures of certificate_read. */
MUST_USE enum status http_trust_new(struct http_trust **ret_trust, const char *path,
                                    struct certificate_fault *ret_fault);
/* After the sessions. NULL is fine. */
void http_trust_free(struct http_trust *trust);

/* A session over a socket that does not block, with the server of this name or address. The first
 * call that sends makes the handshake, too. NULL: no memory. */
struct ssl_st *http_session_new(const struct http_trust *trust, const char *host, int fd);
/* Says farewell. The socket stays open. NULL is fine. */
void http_session_free(struct ssl_st *session);

/* As send() and recv(), with errno EAGAIN: either may wait for the socket to be readable, and for
 * its being writable where wants_write says so. */
ssize_t http_session_send(struct ssl_st *session, const void *bytes, size_t count);
ssize_t http_session_receive(struct ssl_st *session, void *bytes, size_t count);
/* Nothing more is sent. */
void http_session_end(struct ssl_st *session);
bool http_session_wants_write(const struct ssl_st *session);

/* There was a handshake: the server is who it says. */
bool http_session_is_open(const struct ssl_st *session);

/* Why there is none, after a failure. */
#define HTTP_PROBLEM_BYTES 160
void http_session_problem(const struct ssl_st *session, char ret_text[HTTP_PROBLEM_BYTES]);

#endif
