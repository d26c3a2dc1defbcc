/* tests/lib/certificates.h -- Generator of test certificates for localhost, 127.0.0.1 and ::1. Any
 * error fails the calling test. */
#ifndef CAIRN_TESTS_LIB_CERTIFICATES_H
#define CAIRN_TESTS_LIB_CERTIFICATES_H

struct certificate_order {
    const char *folder;       /* gets NAME.pem and NAME.key */
    const char *name;         /* also used as the subject */
    const char *issuer;       /* an existing one in the same folder; NULL: self-signed */
    int begin_days, end_days; /* from now; 0 and 0: from yesterday for a month */
    unsigned rsa_bits;        /* 0: P-256, which is much faster to generate */
};

void certificates_make(const struct certificate_order *order);

#endif
