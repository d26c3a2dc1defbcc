#include "tests/lib/certificates.h"

#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>
#include <sys/stat.h>

#include <openssl/ec.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>
#include <openssl/x509v3.h>

#define PATH_BYTES 256
#define DAY_S      86400L

static FILE *open_file(const struct certificate_order *order, const char *name, const char *end,
                       const char *mode)
{
    char path[PATH_BYTES];
    (void)snprintf(path, sizeof path, "%s/%s.%s", order->folder, name, end);
    FILE *file = fopen(path, mode);
    assert_non_null(file);
    return file;
}

static void extend(X509 *certificate, int kind, const char *value)
{
    X509V3_CTX context;
    X509V3_set_ctx(&context, certificate, certificate, NULL, NULL, 0);
    X509_EXTENSION *extension = X509V3_EXT_conf_nid(NULL, &context, kind, value);
    assert_non_null(extension);
    assert_int_equal(X509_add_ext(certificate, extension, -1), 1);
    X509_EXTENSION_free(extension);
}

static X509 *write_down(const struct certificate_order *order, EVP_PKEY *key)
{
    static long serial = 1;
    const bool standard = order->begin_days == 0 && order->end_days == 0;
    X509 *certificate = X509_new();
    assert_non_null(certificate);
    assert_int_equal(X509_set_version(certificate, X509_VERSION_3), 1);
    assert_int_equal(ASN1_INTEGER_set(X509_get_serialNumber(certificate), serial++), 1);
    assert_non_null(X509_gmtime_adj(X509_getm_notBefore(certificate),
                                    (standard ? -1 : order->begin_days) * DAY_S));
    assert_non_null(X509_gmtime_adj(X509_getm_notAfter(certificate),
                                    (standard ? 30 : order->end_days) * DAY_S));
    assert_int_equal(X509_set_pubkey(certificate, key), 1);
    X509_NAME *subject = X509_get_subject_name(certificate);
    assert_int_equal(X509_NAME_add_entry_by_txt(subject, "CN", MBSTRING_ASC,
                                                (const unsigned char *)order->name, -1, -1, 0),
                     1);
    extend(certificate, NID_basic_constraints, order->issuer == NULL ? "CA:TRUE" : "CA:FALSE");
    extend(certificate, NID_subject_alt_name, "DNS:localhost,IP:127.0.0.1,IP:::1");
    return certificate;
}

/* Signs the certificate and writes it, followed by its issuer's chain. */
static void sign(const struct certificate_order *order, X509 *certificate, EVP_PKEY *own)
{
    FILE *out = open_file(order, order->name, "pem", "we");
    X509 *issuer = NULL;
    EVP_PKEY *key = own;
    if (order->issuer != NULL) {
        FILE *in = open_file(order, order->issuer, "pem", "re");
        issuer = PEM_read_X509(in, NULL, NULL, NULL);
        (void)fclose(in);
        in = open_file(order, order->issuer, "key", "re");
        key = PEM_read_PrivateKey(in, NULL, NULL, NULL);
        (void)fclose(in);
    }
    const X509_NAME *name = X509_get_subject_name(issuer != NULL ? issuer : certificate);
    assert_int_equal(X509_set_issuer_name(certificate, name), 1);
    assert_true(X509_sign(certificate, key, EVP_sha256()) > 0);
    assert_int_equal(PEM_write_X509(out, certificate), 1);
    if (issuer != NULL) {
        assert_int_equal(PEM_write_X509(out, issuer), 1);
        EVP_PKEY_free(key);
        X509_free(issuer);
    }
    assert_int_equal(fclose(out), 0);
}

void certificates_make(const struct certificate_order *order)
{
    EVP_PKEY *key = order->rsa_bits > 0 ? EVP_RSA_gen(order->rsa_bits) : EVP_EC_gen("P-256");
    assert_non_null(key);
    FILE *out = open_file(order, order->name, "key", "we");
    assert_int_equal(fchmod(fileno(out), S_IRUSR | S_IWUSR), 0);
    assert_int_equal(PEM_write_PrivateKey(out, key, NULL, NULL, 0, NULL, NULL), 1);
    assert_int_equal(fclose(out), 0);
    X509 *certificate = write_down(order, key);
    sign(order, certificate, key);
    X509_free(certificate);
    EVP_PKEY_free(key);
}
