#include "node/http/http_trust.h"

#include <arpa/inet.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>

#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include "cluster/base/check.h"

struct http_trust {
    SSL_CTX *context;
    BIO_METHOD *quiet; /* writes without raising SIGPIPE, which is the program's to handle */
};

/* The data of `bio` is the socket BIO from which its session reads. */
static int send_quietly(BIO *bio, const char *bytes, int count)
{
    int fd = -1;
    (void)BIO_get_fd(BIO_get_data(bio), &fd);
    BIO_clear_retry_flags(bio);
    const ssize_t sent = send(fd, bytes, (size_t)count, MSG_NOSIGNAL);
    if (sent < 0 && BIO_sock_should_retry((int)sent) != 0)
        BIO_set_retry_write(bio);
    return (int)sent;
}

/* Nothing is buffered, so a flush succeeds. No other command is supported. */
static long control_quiet(BIO *bio, int command, long number, void *pointer)
{
    (void)bio;
    (void)number;
    (void)pointer;
    return command == BIO_CTRL_FLUSH;
}

static BIO_METHOD *make_quiet(void)
{
    BIO_METHOD *method = BIO_meth_new(BIO_TYPE_SOURCE_SINK, "socket writer without signals");
    if (method == NULL)
        return NULL;
    if (BIO_meth_set_write(method, send_quietly) == 1 &&
        BIO_meth_set_ctrl(method, control_quiet) == 1)
        return method;
    BIO_meth_free(method);
    return NULL;
}

enum status http_trust_new(struct http_trust **ret_trust, const char *path,
                           struct certificate_fault *ret_fault)
{
    SSL_CTX *context = NULL;
    const enum status status = certificate_trust(&context, path, ret_fault);
    if (status != STATUS_OK)
        return status;
    struct http_trust *trust = calloc(1, sizeof *trust);
    BIO_METHOD *quiet = make_quiet();
    if (trust == NULL || quiet == NULL) {
        free(trust);
        BIO_meth_free(quiet);
        certificate_trust_free(context);
        (void)snprintf(ret_fault->text, sizeof ret_fault->text, "out of memory");
        return STATUS_NO_MEMORY;
    }
    trust->context = context;
    trust->quiet = quiet;
    *ret_trust = trust;
    return STATUS_OK;
}

void http_trust_free(struct http_trust *trust)
{
    if (trust == NULL)
        return;
    certificate_trust_free(trust->context);
    BIO_meth_free(trust->quiet);
    free(trust);
}

/* --- Sessions --------------------------------------------------------------------------------- */

/* Addresses and names are verified differently, and only names are sent in SNI (RFC 6066 3). */
static bool expect_host(SSL *ssl, const char *host)
{
    unsigned char address[sizeof(struct in6_addr)];
    const bool numeric =
        inet_pton(AF_INET, host, address) == 1 || inet_pton(AF_INET6, host, address) == 1;
    if (numeric)
        return X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), host) == 1;
    char name[TLSEXT_MAXLEN_host_name + 1]; /* the SNI macro takes a non-const pointer */
    const int length = snprintf(name, sizeof name, "%s", host);
    return length > 0 && (size_t)length < sizeof name && SSL_set_tlsext_host_name(ssl, name) == 1 &&
           SSL_set1_host(ssl, host) == 1;
}

struct ssl_st *http_session_new(const struct http_trust *trust, const char *host, int fd)
{
    SSL *ssl = SSL_new(trust->context);
    BIO *reader = BIO_new_socket(fd, BIO_NOCLOSE);
    BIO *writer = BIO_new(trust->quiet);
    if (ssl == NULL || reader == NULL || writer == NULL || !expect_host(ssl, host)) {
        BIO_free(writer);
        BIO_free(reader);
        SSL_free(ssl);
        return NULL;
    }
    BIO_set_data(writer, reader);
    BIO_set_init(writer, 1);
    SSL_set_bio(ssl, reader, writer);
    SSL_set_connect_state(ssl);
    return ssl;
}

void http_session_free(struct ssl_st *session)
{
    if (session != NULL && http_session_is_open(session))
        (void)SSL_shutdown(session);
    SSL_free(session);
    ERR_clear_error();
}

/* Converts a result to socket conventions. OpenSSL's error is kept for http_session_problem. */
static ssize_t result_of(const SSL *ssl, int result)
{
    if (result > 0)
        return result;
    switch (SSL_get_error(ssl, result)) {
    case SSL_ERROR_WANT_READ:
    case SSL_ERROR_WANT_WRITE:
        errno = EAGAIN;
        return -1;
    case SSL_ERROR_ZERO_RETURN:
        return 0;
    default:
        errno = ECONNRESET;
        return -1;
    }
}

ssize_t http_session_send(struct ssl_st *session, const void *bytes, size_t count)
{
    CHECK(count > 0);
    ERR_clear_error();
    const ssize_t sent =
        result_of(session, SSL_write(session, bytes, count < INT32_MAX ? (int)count : INT32_MAX));
    if (sent != 0)
        return sent;
    errno = ECONNRESET; /* the peer has closed, and send() never returns 0 */
    return -1;
}

ssize_t http_session_receive(struct ssl_st *session, void *bytes, size_t count)
{
    ERR_clear_error();
    return result_of(session, SSL_read(session, bytes, count < INT32_MAX ? (int)count : INT32_MAX));
}

void http_session_end(struct ssl_st *session)
{
    (void)SSL_shutdown(session);
    ERR_clear_error();
}

bool http_session_wants_write(const struct ssl_st *session)
{
    return SSL_want_write(session);
}

bool http_session_is_open(const struct ssl_st *session)
{
    return SSL_is_init_finished(session) == 1;
}

void http_session_problem(const struct ssl_st *session, char ret_text[HTTP_PROBLEM_BYTES])
{
    const long verdict = SSL_get_verify_result(session);
    const unsigned long error = ERR_peek_error();
    const char *reason = ERR_reason_error_string(error);
    if (verdict != X509_V_OK)
        (void)snprintf(ret_text, HTTP_PROBLEM_BYTES, "its certificate is not trusted: %s",
                       X509_verify_cert_error_string(verdict));
    else if (ERR_GET_REASON(error) == SSL_R_WRONG_VERSION_NUMBER)
        (void)snprintf(ret_text, HTTP_PROBLEM_BYTES, HTTP_NOT_HTTPS);
    else
        (void)snprintf(ret_text, HTTP_PROBLEM_BYTES, "TLS handshake failed: %s",
                       reason != NULL ? reason : "connection lost");
}
