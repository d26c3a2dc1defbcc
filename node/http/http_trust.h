/* node/http/http_trust.h -- Client-side TLS: trust stores and sessions. All clients of a thread may
 * share a trust store. */
#ifndef CAIRN_NODE_HTTP_HTTP_TRUST_H
#define CAIRN_NODE_HTTP_HTTP_TRUST_H

#include <stddef.h>
#include <sys/types.h>

#include "cluster/base/status.h"
#include "node/base/certificate.h"

struct http_trust;
struct ssl_st; /* OpenSSL's SSL */

/* Trusts the certificates in the file and those issued by them or, for NULL, the system's trust
 * store. Fails like certificate_trust. */
MUST_USE enum status http_trust_new(struct http_trust **ret_trust, const char *path,
                                    struct certificate_fault *ret_fault);
/* Free its sessions first. Accepts NULL. */
void http_trust_free(struct http_trust *trust);

/* Creates a session with `host` (a name or address) over a non-blocking socket. The first send
 * performs the handshake. Returns NULL if out of memory. */
struct ssl_st *http_session_new(const struct http_trust *trust, const char *host, int fd);
/* Sends close_notify and leaves the socket open. Accepts NULL. */
void http_session_free(struct ssl_st *session);

/* Like send() and recv(). After EAGAIN, either may need the socket to become readable, or writable
 * if http_session_wants_write says so. */
ssize_t http_session_send(struct ssl_st *session, const void *bytes, size_t count);
ssize_t http_session_receive(struct ssl_st *session, void *bytes, size_t count);
/* Shuts down the sending side. */
void http_session_end(struct ssl_st *session);
bool http_session_wants_write(const struct ssl_st *session);

/* Returns true once the handshake has authenticated the server. */
bool http_session_is_open(const struct ssl_st *session);

/* Describes why the handshake failed. */
#define HTTP_PROBLEM_BYTES 160
void http_session_problem(const struct ssl_st *session, char ret_text[HTTP_PROBLEM_BYTES]);
/* That text, if the server speaks plain HTTP. */
#define HTTP_NOT_HTTPS "it does not speak HTTPS: the address may begin with http://"

#endif
