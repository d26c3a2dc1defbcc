/* tests/unit/node/base/test_certificate.c -- Loading of certificates and keys in their common
 * forms, and the errors for unusable files. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "node/base/certificate.h"
#include "tests/lib/certificates.h"
#include "tests/lib/folder.h"
#include "tests/lib/test.h"

#define PATH_BYTES 128
#define FILE_BYTES 16384
#define DAY_S      86400

static char folder[FOLDER_BYTES];

static int setup(void **state)
{
    (void)state;
    folder_make(folder, "certificate");
    certificates_make(&(struct certificate_order){.folder = folder, .name = "ca"});
    certificates_make(&(struct certificate_order){.folder = folder, .name = "n1", .issuer = "ca"});
    certificates_make(&(struct certificate_order){.folder = folder, .name = "n2", .issuer = "ca"});
    return 0;
}

static int teardown(void **state)
{
    (void)state;
    return folder_remove(folder);
}

TEST_GROUP_FIXTURE(setup, teardown);

static const char *path_of(char path[PATH_BYTES], const char *name)
{
    (void)snprintf(path, PATH_BYTES, "%s/%s", folder, name);
    return path;
}

static size_t load(const char *name, char text[FILE_BYTES])
{
    char path[PATH_BYTES];
    FILE *file = fopen(path_of(path, name), "re");
    assert_non_null(file);
    const size_t bytes = fread(text, 1, FILE_BYTES - 1, file);
    text[bytes] = '\0';
    (void)fclose(file);
    return bytes;
}

static void save(const char *name, const void *data, size_t bytes)
{
    char path[PATH_BYTES];
    FILE *file = fopen(path_of(path, name), "we");
    assert_non_null(file);
    assert_int_equal(fchmod(fileno(file), S_IRUSR | S_IWUSR), 0);
    assert_int_equal(fwrite(data, 1, bytes, file), bytes);
    assert_int_equal(fclose(file), 0);
}

static void expect_good(const char *name, const char *key_name)
{
    char path[PATH_BYTES], key_path[PATH_BYTES];
    struct certificate certificate;
    struct certificate_fault fault = {.text = ""};
    if (certificate_load(&certificate, &(struct secret_source){.name = path_of(path, name)},
                         &(struct secret_source){.name = path_of(key_path, key_name)},
                         &fault) != STATUS_OK)
        fail_msg("%s, %s: %s", name, key_name, fault.text);
    const uint64_t now_s = (uint64_t)time(NULL);
    assert_in_range(certificate.end_s, now_s + 29 * DAY_S, now_s + 30 * DAY_S);
    certificate_fini(&certificate);
}

static void expect_fault(const char *name, const char *key_name, bool of_key, const char *text)
{
    char path[PATH_BYTES], key_path[PATH_BYTES];
    struct certificate certificate;
    struct certificate_fault fault = {.text = ""};
    assert_int_equal(
        certificate_load(&certificate, &(struct secret_source){.name = path_of(path, name)},
                         &(struct secret_source){.name = path_of(key_path, key_name)}, &fault),
        STATUS_INVALID);
    if (strncmp(fault.text, text, strlen(text)) != 0)
        fail_msg("%s, %s: '%s', and not '%s'", name, key_name, fault.text, text);
    assert_int_equal(fault.of_key, of_key);
}

/* The ways in which editors save a text. */
typedef size_t save_fn(char *to, const char *from, size_t bytes);

static size_t with_crlf(char *to, const char *from, size_t bytes)
{
    char *at = to;
    for (size_t i = 0; i < bytes; i++) {
        if (from[i] == '\n')
            *at++ = '\r';
        *at++ = from[i];
    }
    return (size_t)(at - to);
}

static size_t with_cr(char *to, const char *from, size_t bytes)
{
    for (size_t i = 0; i < bytes; i++)
        to[i] = from[i] == '\n' ? '\r' : from[i];
    return bytes;
}

static size_t with_mark(char *to, const char *from, size_t bytes)
{
    static const char mark[] = "\xef\xbb\xbf";
    for (size_t i = 0; i < 3; i++)
        to[i] = mark[i];
    for (size_t i = 0; i < bytes; i++)
        to[3 + i] = from[i];
    return bytes + 3;
}

static size_t indented(char *to, const char *from, size_t bytes)
{
    char *at = to;
    for (size_t i = 0; i < bytes; i++) {
        if (i == 0 || from[i - 1] == '\n')
            at = stpcpy(at, "    ");
        *at++ = from[i];
    }
    return (size_t)(at - to);
}

static size_t in_utf16(char *to, const char *from, size_t bytes)
{
    memcpy(to, "\xff\xfe", 2);
    for (size_t i = 0; i < bytes; i++) {
        to[2 * i + 2] = from[i];
        to[2 * i + 3] = '\0';
    }
    return 2 * bytes + 2;
}

static size_t in_utf16_the_other_way(char *to, const char *from, size_t bytes)
{
    memcpy(to, "\xfe\xff", 2);
    for (size_t i = 0; i < bytes; i++) {
        to[2 * i + 2] = '\0';
        to[2 * i + 3] = from[i];
    }
    return 2 * bytes + 2;
}

TEST(pem_files_may_have_any_line_ending_a_bom_indentation_or_utf16)
{
    static save_fn *const ways[] = {with_crlf, with_cr,  with_mark,
                                    indented,  in_utf16, in_utf16_the_other_way};
    char text[FILE_BYTES];
    char saved[2 * FILE_BYTES + 2];
    expect_good("n1.pem", "n1.key");
    for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
        size_t bytes = load("n1.pem", text);
        save("saved.pem", saved, ways[i](saved, text, bytes));
        bytes = load("n1.key", text);
        save("saved.key", saved, ways[i](saved, text, bytes));
        expect_good("saved.pem", "saved.key");
    }
}

TEST(one_file_may_hold_both_key_and_certificate)
{
    char text[FILE_BYTES];
    const size_t bytes = load("n1.key", text);
    (void)load("n1.pem", text + bytes);
    save("both.pem", text, strlen(text));
    expect_good("both.pem", "both.pem");
}

TEST(a_missing_swapped_or_unusable_file_is_reported_with_its_cause)
{
    expect_fault("missing.pem", "n1.key", false, "No such file");
    expect_fault("n1.pem", "missing.key", true, "No such file");
    expect_fault("n1.key", "n1.pem", false,
                 "has a key and no certificate: are the two files mixed up?");
    expect_fault("n1.pem", "n2.pem", true,
                 "has a certificate and no key: are the two files mixed up?");
    save("empty", "", 0);
    expect_fault("empty", "n1.key", false, "is empty");
    static char huge[(1 << 20) + 1];
    save("huge", huge, sizeof huge);
    expect_fault("huge", "n1.key", false, "is longer than 1 MiB");
    save("der", "\x30\x82\x01\x02", 4);
    expect_fault("der", "n1.key", false, "is binary (DER or PKCS #12)");
    expect_fault("n1.pem", "der", true, "is binary (DER or PKCS #12)");
    static const char request[] = "-----BEGIN CERTIFICATE REQUEST-----\n";
    save("request", request, sizeof request - 1);
    expect_fault("request", "n1.key", false, "is a certificate signing request");
    static const char public[] = "-----BEGIN PUBLIC KEY-----\n";
    save("public", public, sizeof public - 1);
    expect_fault("n1.pem", "public", true, "has a public key");
    static const char encrypted[] = "-----BEGIN ENCRYPTED PRIVATE KEY-----\nMIIB\n"
                                    "-----END ENCRYPTED PRIVATE KEY-----\n";
    save("encrypted", encrypted, sizeof encrypted - 1);
    expect_fault("n1.pem", "encrypted", true, "is encrypted; remove the passphrase");
    save("prose", "Hello\n", 6);
    expect_fault("prose", "n1.key", false, "has no certificate");
    expect_fault("n1.pem", "prose", true, "has no key");
}

TEST(a_mismatched_key_a_reversed_chain_or_a_world_readable_key_is_rejected)
{
    char text[FILE_BYTES];
    char path[PATH_BYTES];
    expect_fault("n1.pem", "n2.key", true, "has a key that does not match the certificate");
    /* The issuer's first, and then the server's. */
    const size_t bytes = load("ca.pem", text);
    (void)load("n1.pem", text + bytes);
    save("turned.pem", text, strlen(text));
    expect_fault("turned.pem", "n1.key", false, "has the server certificate after its issuers");
    save("open.key", text, load("n1.key", text));
    assert_int_equal(chmod(path_of(path, "open.key"), 0644), 0);
    expect_fault("n1.pem", "open.key", true, "may be read by everybody: chmod o-rw");
}

/* Also one that is not the first. */
TEST(a_damaged_certificate_or_key_is_rejected)
{
    char text[FILE_BYTES];
    const size_t bytes = load("n1.pem", text);
    char *second = strstr(text + 10, "-----BEGIN");
    assert_non_null(second);
    memset(second + 100, '!', 4);
    save("damaged.pem", text, bytes);
    expect_fault("damaged.pem", "n1.key", false, "has a damaged certificate");
    save("cut.pem", text, (size_t)(second - text) / 2);
    expect_fault("cut.pem", "n1.key", false, "has a damaged certificate");
    save("cut.key", text, load("n1.key", text) / 2);
    expect_fault("n1.pem", "cut.key", true, "has a damaged key");
}

TEST(short_keys_are_refused)
{
    certificates_make(
        &(struct certificate_order){.folder = folder, .name = "old", .rsa_bits = 1024});
    expect_fault("old.pem", "old.key", false, "is refused by OpenSSL: ee key too small");
}

/* It loads, and its validity period is reported. */
TEST(an_expired_certificate_loads_and_reports_its_expiry)
{
    char path[PATH_BYTES], key_path[PATH_BYTES];
    struct certificate certificate;
    struct certificate_fault fault;
    certificates_make(&(struct certificate_order){
        .folder = folder, .name = "past", .begin_days = -10, .end_days = -2});
    assert_int_equal(
        certificate_load(&certificate, &(struct secret_source){.name = path_of(path, "past.pem")},
                         &(struct secret_source){.name = path_of(key_path, "past.key")}, &fault),
        STATUS_OK);
    assert_true(certificate.end_s < (uint64_t)time(NULL));
    certificate_fini(&certificate);
}

TEST(a_day_is_formatted_as_an_iso_date)
{
    char day[CERTIFICATE_DAY_BYTES];
    certificate_day(day, 1798761599);
    assert_string_equal(day, "2026-12-31");
}
