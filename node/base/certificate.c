#include "node/base/certificate.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>
#include <sodium.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"

/* About four times the size of a system's CA bundle. */
#define FILE_BYTES_MAX ((size_t)1 << 20)

/* One session ticket is enough for resumption. */
#define TICKETS 1

PRINTF_LIKE(2, 3)
static enum status refuse(struct certificate_fault *fault, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(fault->text, sizeof fault->text, format, arguments);
    va_end(arguments);
    return STATUS_INVALID;
}

static enum status refuse_memory(struct certificate_fault *fault)
{
    (void)refuse(fault, "out of memory");
    return STATUS_NO_MEMORY;
}

/* --- Files ------------------------------------------------------------------------------------ */

/* A file's text, zero terminated. */
struct pem {
    char *text;
    size_t bytes;
    enum status mode; /* of secret_check_mode */
};

/* Wipes the text, which may contain keys. */
static void pem_fini(struct pem *pem)
{
    if (pem->text != NULL)
        sodium_memzero(pem->text, pem->bytes);
    free(pem->text);
    pem->text = NULL;
}

/* Converts from UTF-16, which some shells and editors write. PEM is pure ASCII. */
static void narrow(struct pem *pem)
{
    const size_t low = pem->text[0] == '\xff' ? 0 : 1;
    const size_t count = pem->bytes / 2;
    for (size_t i = 1; i < count; i++)
        pem->text[i - 1] = pem->text[2 * i + low];
    sodium_memzero(pem->text + count - 1, pem->bytes - (count - 1));
    pem->bytes = count - 1;
}

/* Normalises lines, since OpenSSL recognises only exact ones. It would skip a certificate after a
 * byte order mark, and use the issuer's instead. */
static void clean(struct pem *pem)
{
    const char *from = pem->text;
    const char *end = from + pem->bytes;
    char *to = pem->text;
    if (strncmp(from, "\xef\xbb\xbf", 3) == 0)
        from += 3;
    for (bool line_begins = true; from < end; from++) {
        const bool ends = *from == '\n' || *from == '\r';
        if (line_begins && (*from == ' ' || *from == '\t'))
            continue;
        if (*from == '\r' && from + 1 < end && from[1] == '\n')
            from++;
        *to++ = ends ? '\n' : *from;
        line_begins = ends;
    }
    sodium_memzero(to, (size_t)(pem->text + pem->bytes - to));
    pem->bytes = (size_t)(to - pem->text);
}

/* Files of variables often have a backslash and an n in place of each line break. */
static void unescape(struct pem *pem)
{
    for (char *at = strstr(pem->text, "\\n"); at != NULL; at = strstr(at, "\\n")) {
        at[0] = '\r';
        at[1] = '\n';
    }
}

static enum status read_open_file(struct pem *pem, FILE *file, struct certificate_fault *fault)
{
    pem->text = calloc(1, FILE_BYTES_MAX + 1);
    if (pem->text == NULL)
        return refuse_memory(fault);
    pem->bytes = fread(pem->text, 1, FILE_BYTES_MAX + 1, file);
    if (ferror(file) != 0)
        return refuse(fault, "%s", strerror(errno));
    if (pem->bytes > FILE_BYTES_MAX)
        return refuse(fault, "is longer than 1 MiB");
    if (pem->bytes == 0)
        return refuse(fault, "is empty");
    return STATUS_OK;
}

/* The caller must call pem_fini even on failure. */
static enum status read_file(struct pem *pem, const struct secret_source *source,
                             struct certificate_fault *fault)
{
    *pem = (struct pem){.text = NULL};
    FILE *file = secret_open(source);
    if (file == NULL)
        return refuse(fault, "%s", strerror(errno));
    pem->mode = secret_check_mode(source, file);
    const enum status status = read_open_file(pem, file, fault);
    (void)fclose(file);
    if (status != STATUS_OK)
        return status;
    CHECK(pem->text != NULL);
    if (memcmp(pem->text, "\xff\xfe", 2) == 0 || memcmp(pem->text, "\xfe\xff", 2) == 0)
        narrow(pem);
    /* The first byte of any structure in DER, PKCS #12 included. */
    if (pem->text[0] == 0x30)
        return refuse(
            fault,
            "is binary (DER or PKCS #12); convert it to PEM with openssl x509, pkey or pkcs12");
    if (source->value != NULL)
        unescape(pem);
    clean(pem);
    return STATUS_OK;
}

static bool has(const struct pem *pem, const char *what)
{
    CHECK(pem->text != NULL);
    return strstr(pem->text, what) != NULL;
}

static const char *openssl_reason(void)
{
    const char *reason = ERR_reason_error_string(ERR_peek_last_error());
    return reason != NULL ? reason : "unknown OpenSSL error";
}

/* --- Certificates ----------------------------------------------------------------------------- */

static enum status refuse_certificates(const struct pem *pem, struct certificate_fault *fault)
{
    if (has(pem, "-----BEGIN CERTIFICATE-----"))
        return refuse(fault, "has a damaged certificate: %s", openssl_reason());
    if (has(pem, "CERTIFICATE REQUEST-----"))
        return refuse(fault, "is a certificate signing request; use the certificate issued for it");
    if (has(pem, "PRIVATE KEY-----"))
        return refuse(fault, "has a key and no certificate: are the two files mixed up?");
    return refuse(fault, "has no certificate: no line is -----BEGIN CERTIFICATE-----");
}

/* Reads all certificates of a file. There must be at least one. */
static enum status read_certificates(STACK_OF(X509) * *ret_list, const struct pem *pem,
                                     struct certificate_fault *fault)
{
    BIO *in = BIO_new_mem_buf(pem->text, (int)pem->bytes);
    STACK_OF(X509) *list = sk_X509_new_null();
    if (in == NULL || list == NULL) {
        BIO_free(in);
        sk_X509_free(list);
        return refuse_memory(fault);
    }
    ERR_clear_error();
    X509 *one = PEM_read_bio_X509(in, NULL, NULL, NULL);
    for (; one != NULL; one = PEM_read_bio_X509(in, NULL, NULL, NULL)) {
        if (sk_X509_push(list, one) == 0)
            X509_free(one);
    }
    BIO_free(in);
    /* "No start line" marks the end of the file; any other error is corruption. */
    const bool whole = ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
    if (whole && sk_X509_num(list) > 0) {
        ERR_clear_error();
        *ret_list = list;
        return STATUS_OK;
    }
    sk_X509_pop_free(list, X509_free);
    return refuse_certificates(pem, fault);
}

static uint64_t seconds_of(const ASN1_TIME *time)
{
    struct tm tm;
    if (ASN1_TIME_to_tm(time, &tm) != 1)
        return 0;
    const time_t seconds = timegm(&tm);
    return seconds > 0 ? (uint64_t)seconds : 0;
}

static uint64_t end_of(const X509 *certificate)
{
    return seconds_of(X509_get0_notAfter(certificate));
}

/* Returns the issuer in the list that expires last, or NULL. A root has none. */
static X509 *find_issuer(STACK_OF(X509) * list, X509 *subject)
{
    X509 *best = NULL;
    if (X509_self_signed(subject, 1) == 1)
        return NULL;
    for (int i = 1; i < sk_X509_num(list); i++) {
        X509 *one = sk_X509_value(list, i);
        if (X509_NAME_cmp(X509_get_subject_name(one), X509_get_issuer_name(subject)) == 0 &&
            X509_verify(subject, X509_get0_pubkey(one)) == 1 &&
            (best == NULL || end_of(one) > end_of(best)))
            best = one;
    }
    return best;
}

/* Returns the expiry of the subject's issuer in the system's trust store, or 0 if it is not there.
 */
static uint64_t trusted_issuer_end(X509 *subject)
{
    X509_STORE *store = X509_STORE_new();
    X509_STORE_CTX *lookup = X509_STORE_CTX_new();
    X509 *issuer = NULL;
    uint64_t end_s = 0;
    if (store != NULL && lookup != NULL && X509_STORE_set_default_paths(store) == 1 &&
        X509_STORE_CTX_init(lookup, store, subject, NULL) == 1 &&
        X509_STORE_CTX_get1_issuer(&issuer, lookup, subject) == 1)
        end_s = end_of(issuer);
    X509_free(issuer);
    X509_STORE_CTX_free(lookup);
    X509_STORE_free(store);
    return end_s;
}

/* Follows the path that a client builds. It ends at a root that the client trusts, so a
 * cross-signed copy of that root does not count, and neither does a certificate off the path. */
static uint64_t chain_end(STACK_OF(X509) * list)
{
    X509 *subject = sk_X509_value(list, 0);
    uint64_t end_s = end_of(subject);
    /* Bounded, since two certificates may have signed each other. */
    for (int steps = 1; steps < sk_X509_num(list); steps++) {
        X509 *issuer = find_issuer(list, subject);
        if (issuer == NULL)
            break;
        if (end_of(issuer) < end_s) {
            const uint64_t root_end_s = trusted_issuer_end(subject);
            if (root_end_s > end_of(issuer))
                return root_end_s < end_s ? root_end_s : end_s;
            end_s = end_of(issuer);
        }
        subject = issuer;
    }
    return end_s;
}

void certificate_day(char ret_day[CERTIFICATE_DAY_BYTES], uint64_t time_s)
{
    struct tm tm;
    const time_t time = (time_t)time_s;
    if (gmtime_r(&time, &tm) == NULL ||
        strftime(ret_day, CERTIFICATE_DAY_BYTES, "%Y-%m-%d", &tm) == 0)
        (void)snprintf(ret_day, CERTIFICATE_DAY_BYTES, "?");
}

/* --- Keys ------------------------------------------------------------------------------------- */

static enum status refuse_key(const struct pem *pem, struct certificate_fault *fault)
{
    if (has(pem, "ENCRYPTED"))
        return refuse(fault,
                      "is encrypted; remove the passphrase with: openssl pkey -in OLD -out NEW");
    if (has(pem, "PRIVATE KEY-----"))
        return refuse(fault, "has a damaged key: %s", openssl_reason());
    if (has(pem, "PUBLIC KEY-----"))
        return refuse(fault, "has a public key; the private one is needed");
    if (has(pem, "-----BEGIN CERTIFICATE-----"))
        return refuse(fault, "has a certificate and no key: are the two files mixed up?");
    return refuse(fault, "has no key: no line is -----BEGIN PRIVATE KEY-----");
}

/* A passphrase callback that fails, so that OpenSSL does not prompt on the terminal. */
static int no_passphrase(char *ret_text, int size, int writing, void *context)
{
    (void)ret_text;
    (void)size;
    (void)writing;
    (void)context;
    return -1;
}

static enum status read_key(EVP_PKEY **ret_key, const struct secret_source *source,
                            struct certificate_fault *fault)
{
    struct pem pem;
    EVP_PKEY *key = NULL;
    fault->of_key = true;
    enum status status = read_file(&pem, source, fault);
    if (status == STATUS_OK) {
        BIO *in = BIO_new_mem_buf(pem.text, (int)pem.bytes);
        ERR_clear_error();
        key = in != NULL ? PEM_read_bio_PrivateKey(in, NULL, no_passphrase, NULL) : NULL;
        BIO_free(in);
        if (key == NULL)
            status = refuse_key(&pem, fault);
        else if (pem.mode != STATUS_OK)
            status = refuse(fault, "%s", secret_refusal(pem.mode));
    }
    pem_fini(&pem);
    if (status != STATUS_OK) {
        EVP_PKEY_free(key);
        return status;
    }
    fault->of_key = false;
    *ret_key = key;
    return STATUS_OK;
}

/* --- Server ----------------------------------------------------------------------------------- */

/* The key must match the first certificate. */
static enum status match(STACK_OF(X509) * list, EVP_PKEY *key, struct certificate_fault *fault)
{
    for (int i = 0; i < sk_X509_num(list); i++) {
        if (X509_check_private_key(sk_X509_value(list, i), key) != 1)
            continue;
        ERR_clear_error();
        return i == 0 ? STATUS_OK
                      : refuse(fault,
                               "has the server certificate after its issuers; it must come first");
    }
    fault->of_key = true;
    return refuse(fault, "has a key that does not match the certificate");
}

/* ALPN: selects HTTP/1.1, or nothing if the client does not offer it. */
static int choose_protocol(SSL *ssl, const unsigned char **ret_name, unsigned char *ret_length,
                           const unsigned char *offered, unsigned offered_length, void *context)
{
    static const unsigned char ours[] = "\x08http/1.1";
    unsigned char *name = NULL;
    (void)ssl;
    (void)context;
    if (SSL_select_next_proto(&name, ret_length, ours, sizeof ours - 1, offered, offered_length) !=
        OPENSSL_NPN_NEGOTIATED)
        return SSL_TLSEXT_ERR_NOACK;
    *ret_name = name;
    return SSL_TLSEXT_ERR_OK;
}

/* For TLS 1.2: only forward secrecy and AEAD (RFC 9325 4.2), as TLS 1.3 always has. */
#define CIPHERS "ECDHE+AESGCM:ECDHE+CHACHA20"

/* To save memory, sessions live in client tickets and idle connections release their buffers. A
 * missing close_notify is harmless, because requests state their length. */
static bool set_up(SSL_CTX *context)
{
    (void)SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    (void)SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
    (void)SSL_CTX_set_options(context, SSL_OP_NO_RENEGOTIATION | SSL_OP_IGNORE_UNEXPECTED_EOF |
                                           SSL_OP_CIPHER_SERVER_PREFERENCE |
                                           SSL_OP_PRIORITIZE_CHACHA);
    SSL_CTX_set_alpn_select_cb(context, choose_protocol, NULL);
    return SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION) == 1 &&
           SSL_CTX_set_cipher_list(context, CIPHERS) == 1 &&
           SSL_CTX_set_num_tickets(context, TICKETS) == 1;
}

static enum status make_context(SSL_CTX **ret_context, STACK_OF(X509) * list, EVP_PKEY *key,
                                struct certificate_fault *fault)
{
    SSL_CTX *context = SSL_CTX_new(TLS_server_method());
    if (context == NULL || !set_up(context)) {
        SSL_CTX_free(context);
        return refuse_memory(fault);
    }
    ERR_clear_error();
    bool accepted = SSL_CTX_use_certificate(context, sk_X509_value(list, 0)) == 1 &&
                    SSL_CTX_use_PrivateKey(context, key) == 1;
    for (int i = 1; i < sk_X509_num(list) && accepted; i++)
        accepted = SSL_CTX_add1_chain_cert(context, sk_X509_value(list, i)) == 1;
    if (accepted) {
        *ret_context = context;
        return STATUS_OK;
    }
    SSL_CTX_free(context);
    return refuse(fault, "is refused by OpenSSL: %s", openssl_reason());
}

enum status certificate_load(struct certificate *ret_certificate, const struct secret_source *chain,
                             const struct secret_source *key_source,
                             struct certificate_fault *ret_fault)
{
    struct pem pem;
    STACK_OF(X509) *list = NULL;
    EVP_PKEY *key = NULL;
    SSL_CTX *context = NULL;
    *ret_fault = (struct certificate_fault){.of_key = false};
    enum status status = read_file(&pem, chain, ret_fault);
    if (status == STATUS_OK)
        status = read_certificates(&list, &pem, ret_fault);
    const uint64_t digest = status == STATUS_OK ? hash_bytes(pem.text, pem.bytes) : 0;
    pem_fini(&pem);
    if (status == STATUS_OK)
        status = read_key(&key, key_source, ret_fault);
    if (status == STATUS_OK)
        status = match(list, key, ret_fault);
    if (status == STATUS_OK)
        status = make_context(&context, list, key, ret_fault);
    if (status == STATUS_OK) {
        const X509 *own = sk_X509_value(list, 0);
        *ret_certificate = (struct certificate){.context = context,
                                                .own_end_s = end_of(own),
                                                .end_s = chain_end(list),
                                                .digest = digest};
    }
    ERR_clear_error();
    EVP_PKEY_free(key);
    sk_X509_pop_free(list, X509_free);
    return status;
}

struct certificate certificate_share(const struct certificate *certificate)
{
    if (certificate->context != NULL)
        CHECK(SSL_CTX_up_ref(certificate->context) == 1);
    return *certificate;
}

void certificate_fini(struct certificate *certificate)
{
    SSL_CTX_free(certificate->context);
    *certificate = (struct certificate){.context = NULL};
}

/* --- Client ----------------------------------------------------------------------------------- */

static enum status trust_file(SSL_CTX *context, const char *path, struct certificate_fault *fault)
{
    struct pem pem;
    STACK_OF(X509) *list = NULL;
    enum status status = read_file(&pem, &(struct secret_source){.name = path}, fault);
    if (status == STATUS_OK)
        status = read_certificates(&list, &pem, fault);
    pem_fini(&pem);
    for (int i = 0; i < sk_X509_num(list) && status == STATUS_OK; i++) {
        if (X509_STORE_add_cert(SSL_CTX_get_cert_store(context), sk_X509_value(list, i)) != 1)
            status = refuse_memory(fault);
    }
    sk_X509_pop_free(list, X509_free);
    return status;
}

enum status certificate_trust(struct ssl_ctx_st **ret_context, const char *path,
                              struct certificate_fault *ret_fault)
{
    *ret_fault = (struct certificate_fault){.of_key = false};
    SSL_CTX *context = SSL_CTX_new(TLS_client_method());
    if (context == NULL)
        return refuse_memory(ret_fault);
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER, NULL);
    SSL_CTX_set_read_ahead(context, 1);
    (void)SSL_CTX_set_options(context, SSL_OP_IGNORE_UNEXPECTED_EOF);
    (void)SSL_CTX_set_mode(context,
                           SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER | SSL_MODE_ENABLE_PARTIAL_WRITE);
    /* The file may hold the server's own certificate instead of its issuer's. */
    (void)X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(context), X509_V_FLAG_PARTIAL_CHAIN);
    enum status status = STATUS_OK;
    if (path != NULL)
        status = trust_file(context, path, ret_fault);
    else if (SSL_CTX_set_default_verify_paths(context) != 1)
        status = refuse(ret_fault, "cannot read the system's trust store");
    ERR_clear_error();
    if (status == STATUS_OK)
        *ret_context = context;
    else
        SSL_CTX_free(context);
    return status;
}

void certificate_trust_free(struct ssl_ctx_st *context)
{
    SSL_CTX_free(context);
}
