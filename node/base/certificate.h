/* node/base/certificate.h -- Loading of TLS certificates and keys into OpenSSL contexts. PEM files
 * may have any line endings, a byte order mark, indentation or UTF-16 encoding.
 *
 * Error texts are phrased to follow the file's path: "is encrypted: ...". Any thread. */
#ifndef CAIRN_NODE_BASE_CERTIFICATE_H
#define CAIRN_NODE_BASE_CERTIFICATE_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "node/base/secret.h"

struct ssl_ctx_st; /* OpenSSL's SSL_CTX */

struct certificate_fault {
    bool of_key; /* otherwise about the certificate file */
    char text[160];
};

/* A server certificate with its key. */
struct certificate {
    struct ssl_ctx_st *context; /* for accepted connections; NULL: no certificate */
    uint64_t own_end_s;         /* expiry, in Unix time */
    uint64_t end_s;  /* the earliest expiry, of it or of an issuer in its chain that clients need */
    uint64_t digest; /* of the text of the chain */
};

/* Loads the certificate with its chain, and the key. Both may be in the same file. An expired or
 * not yet valid certificate is accepted: clients reject it, but the node keeps its port.
 * STATUS_INVALID and STATUS_NO_MEMORY both fill *ret_fault. */
MUST_USE enum status certificate_load(struct certificate *ret_certificate,
                                      const struct secret_source *chain,
                                      const struct secret_source *key_source,
                                      struct certificate_fault *ret_fault);

/* Returns a new reference to the same context, which needs its own certificate_fini. */
struct certificate certificate_share(const struct certificate *certificate);

/* Releases the reference. Accepts a zeroed struct. */
void certificate_fini(struct certificate *certificate);

/* Creates a client context that trusts the CA or server certificates in `path` or, for NULL, the
 * system's trust store. Fails as above. certificate_trust_free accepts NULL. */
MUST_USE enum status certificate_trust(struct ssl_ctx_st **ret_context, const char *path,
                                       struct certificate_fault *ret_fault);
void certificate_trust_free(struct ssl_ctx_st *context);

/* Formats a Unix time as "2027-03-01". */
#define CERTIFICATE_DAY_BYTES 16
void certificate_day(char ret_day[CERTIFICATE_DAY_BYTES], uint64_t time_s);

#endif
