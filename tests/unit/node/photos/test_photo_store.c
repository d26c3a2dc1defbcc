/* The contract of the photo store's back ends. It runs on a directory, or with the arguments
 * BUCKET_URL KEY FIRST_CLUSTER on S3: see integration/test_photo_store.py. Responses that a healthy
 * service does not give come from a scripted server. */
#include <arpa/inet.h>
#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/base/clock.h"
#include "node/photos/photo_store.h"
#include "tests/lib/folder.h"
#include "tests/lib/fsync_fault.h"
#include "tests/lib/test.h"

#define INSTANCE   UINT64_C(0xab)
#define TEXT_BYTES 512
#define MANY       1005 /* S3 lists 1000 at a time */

static const char *bucket, *bucket_key;
static char folder[FOLDER_BYTES], location[TEXT_BYTES];
static uint64_t cluster;
static struct photo_store *store;
static struct photo_error error;
static uint8_t photo[PHOTO_BYTES_MAX + 1];
static char key[PHOTO_KEY_BYTES]; /* of the first PHOTO_BYTES_MAX bytes of `photo` */

static bool on_s3(void)
{
    return bucket != NULL;
}

static bool on_directory(void)
{
    return bucket == NULL;
}

/* The result stays valid for the next three calls. */
PRINTF_LIKE(1, 2)
static const char *text(const char *format, ...)
{
    static char texts[4][2 * TEXT_BYTES];
    static unsigned next;
    char *result = texts[next++ % 4];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(result, sizeof texts[0], format, arguments);
    va_end(arguments);
    return result;
}

static void reopen(struct photo_store_settings settings)
{
    settings.region = "us-east-1";
    settings.key = settings.key != NULL ? settings.key : on_s3() ? bucket_key : "id:sesame";
    settings.timeout_ms = settings.timeout_ms > 0 ? settings.timeout_ms : PHOTO_STORE_TIMEOUT_MS;
    photo_store_free(store);
    store = photo_store_new(&settings);
    assert_non_null(store);
}

static void reopen_at(const char *at, uint64_t id)
{
    reopen((struct photo_store_settings){.location = at, .cluster = id});
}

static int setup(void **state)
{
    uint8_t hash[PHOTO_HASH_BYTES];
    (void)state;
    for (size_t i = 0; i < sizeof photo; i++)
        photo[i] = (uint8_t)(i * i >> 3);
    photo_sha256(hash, photo, PHOTO_BYTES_MAX);
    const struct photo_id id = photo_id_make(UINT64_C(1790000000000), hash);
    photo_key_format(key, INSTANCE, &id);
    folder_make(folder, "photos");
    (void)snprintf(location, sizeof location, "%s/%s", on_s3() ? bucket : folder,
                   on_s3() ? "a.b/~c_D-1" : "a b%2F&é");
    assert_true(on_s3() || mkdir(location, 0700) == 0);
    cluster += 2;
    reopen_at(location, cluster);
    return 0;
}

static int teardown(void **state)
{
    (void)state;
    fsync_fault_clear();
    photo_store_free(store);
    store = NULL;
    return folder_remove(folder);
}

TEST_FIXTURE(setup, teardown);

#define assert_ok(call)                                                                            \
    do {                                                                                           \
        if ((call) != STATUS_OK)                                                                   \
            fail_msg("%s", error.text);                                                            \
    } while (0)

static void assert_fails(enum status status, enum status expected, const char *cause)
{
    if (status != expected || strstr(error.text, cause) == NULL)
        fail_msg("%s, not %s with '%s': %s", status_name(status), status_name(expected), cause,
                 error.text);
    assert_null(strstr(error.text, "sesame"));
}

static enum status put_photo(void)
{
    return photo_store_put(store, key, photo, PHOTO_BYTES_MAX, &error);
}

static enum status get_photo(void)
{
    struct photo_content content;
    const enum status status = photo_store_get(store, key, &content, &error);
    if (status != STATUS_OK)
        return status;
    assert_int_equal(content.bytes, PHOTO_BYTES_MAX);
    assert_memory_equal(content.data, photo, PHOTO_BYTES_MAX);
    free(content.data);
    return status;
}

static struct {
    char text[MANY * 16]; /* each key and a space */
    size_t length;
    unsigned count, most;
} keys;

static bool note_key(void *context, const char *name)
{
    (void)context;
    keys.length +=
        (size_t)snprintf(keys.text + keys.length, sizeof keys.text - keys.length, "%s ", name);
    return ++keys.count != keys.most;
}

/* `most` is 0 for all. */
static enum status list(const char *prefix, unsigned most)
{
    memset(&keys, 0, sizeof keys);
    keys.most = most;
    return photo_store_list(store, prefix, note_key, NULL, &error);
}

static void assert_lists(const char *prefix, const char *expected)
{
    assert_ok(list(prefix, 0));
    assert_string_equal(keys.text, expected);
}

static void assert_all_fail(const char *cause)
{
    assert_fails(put_photo(), STATUS_IO, cause);
    assert_fails(get_photo(), STATUS_IO, cause);
    assert_fails(list("", 0), STATUS_IO, cause);
    assert_fails(photo_store_delete(store, key, &error), STATUS_IO, cause);
}

/* --- Both back ends --------------------------------------------------------------------------- */

TEST(a_listing_continues_beyond_one_page)
{
    static char expected[sizeof keys.text];
    size_t length = 0;
    for (unsigned i = 0; i < MANY; i++) {
        const char *name = text("%u/%04u", i / 600, i);
        assert_ok(photo_store_put(store, name, NULL, 0, &error));
        length += (size_t)snprintf(expected + length, sizeof expected - length, "%s ", name);
    }
    assert_lists("", expected);
    assert_ok(list("", 2));
    assert_string_equal(keys.text, "0/0000 0/0001 ");
}

TEST(a_photo_reads_back_until_it_is_deleted)
{
    assert_lists("", "");
    assert_fails(get_photo(), STATUS_NOT_FOUND, "cannot read from the photo store: ");
    for (int round = 0; round < 2; round++) {
        assert_ok(put_photo());
        assert_ok(get_photo());
        assert_ok(put_photo());
        assert_ok(get_photo());
        assert_lists("", text("%s ", key));
        assert_ok(photo_store_delete(store, key, &error));
        assert_ok(photo_store_delete(store, key, &error));
        assert_int_equal(get_photo(), STATUS_NOT_FOUND);
        assert_lists("", "");
    }
}

TEST(a_changed_object_is_corrupt)
{
    static const size_t sizes[] = {0, PHOTO_BYTES_MAX - 1, PHOTO_BYTES_MAX + 1};
    static uint8_t huge[2 * PHOTO_BYTES_MAX];
    for (size_t i = 0; i < 3; i++) {
        assert_ok(photo_store_put(store, key, photo, sizes[i], &error));
        assert_fails(get_photo(), STATUS_CORRUPT, "does not match its hash");
    }
    assert_ok(photo_store_put(store, key, huge, sizeof huge, &error));
    assert_int_equal(get_photo(), STATUS_CORRUPT);
    photo[1000] ^= 1;
    assert_ok(put_photo());
    assert_int_equal(get_photo(), STATUS_CORRUPT);
}

TEST(a_listing_is_ordered_and_filtered)
{
    static const char *const names[] = {"b/1", "a/b", "_/1", "a/B", "B.b/1", "a/b-", "-/1"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        assert_ok(photo_store_put(store, names[i], NULL, 0, &error));
    assert_lists("", "-/1 B.b/1 _/1 a/B a/b a/b- b/1 ");
    assert_lists("a", "a/B a/b a/b- ");
    assert_lists("a/", "a/B a/b a/b- ");
    assert_lists("a/b", "a/b a/b- ");
    assert_lists("B.", "B.b/1 ");
    assert_lists("a/ &=%é?#", "");
}

TEST(a_cluster_sees_and_deletes_only_its_own_objects)
{
    assert_ok(put_photo());
    reopen_at(location, cluster + 1);
    assert_lists("", "");
    assert_int_equal(get_photo(), STATUS_NOT_FOUND);
    assert_ok(photo_store_delete(store, key, &error));
    reopen_at(location, cluster);
    assert_ok(get_photo());
}

TEST(a_source_of_copies_is_read_only)
{
    assert_ok(put_photo());
    reopen_at(text("%s/%016llx", location, (unsigned long long)cluster), 0);
    assert_fails(photo_store_put(store, "a/b", "x", 1, &error), STATUS_FORBIDDEN, "source");
    assert_fails(photo_store_delete(store, key, &error), STATUS_FORBIDDEN, "source");
    assert_ok(get_photo());
    assert_lists("", text("%s ", key));
}

TEST(a_missing_store_is_down_and_not_empty)
{
    const char *host = on_s3() ? strstr(bucket, "photos.localhost") : NULL;
    reopen_at(host != NULL ? text("http://missing-%s", host)
                           : text("%s-missing", on_s3() ? bucket : location),
              cluster);
    assert_all_fail(on_s3() ? "HTTP 40" : "its directory does not exist");
}

TEST_IF(a_wrong_key_is_reported_without_its_secret, on_s3)
{
    assert_ok(put_photo());
    reopen((struct photo_store_settings){
        .location = location, .cluster = cluster, .key = "cairn:sesame"});
    assert_all_fail("HTTP 403 SignatureDoesNotMatch; check the key");
    reopen((struct photo_store_settings){
        .location = location, .cluster = cluster, .key = "nobody:sesame"});
    assert_all_fail("HTTP 403 InvalidAccessKeyId");
}

TEST_IF(a_bucket_needs_no_prefix, on_s3)
{
    reopen_at(bucket, cluster);
    assert_ok(put_photo());
    assert_ok(get_photo());
    assert_lists("", text("%s ", key));
}

/* --- A directory ------------------------------------------------------------------------------ */

static const char *path_of(const char *name)
{
    return text("%s/%016llx/%s", location, (unsigned long long)cluster, name);
}

TEST_IF(only_the_owner_may_read_a_photo, on_directory)
{
    struct stat about;
    assert_ok(put_photo());
    assert_int_equal(stat(path_of(key), &about), 0);
    assert_int_equal(about.st_mode & 0777, 0600);
}

TEST_IF(a_put_needs_every_fsync_and_leaves_no_temporary_file, on_directory)
{
    static const char *const synced[] = {"/*/*/*/*.tmp", "/*/*/*", "/*/*", "/*", ""};
    reopen((struct photo_store_settings){
        .location = text("%s/new", folder), .cluster = cluster, .create = true});
    for (size_t i = 0; i < sizeof synced / sizeof synced[0]; i++) {
        fsync_fault_set("%s%s", folder, synced[i]);
        assert_fails(put_photo(), STATUS_IO, "Input/output error");
        assert_lists("", i == 0 ? "" : text("%s ", key));
    }
}

TEST_IF(a_nearly_full_directory_accepts_only_markers, on_directory)
{
    photo_store_set_reserve(store, 2 * photo_store_free_bytes(store));
    assert_fails(put_photo(), STATUS_FULL, "its disk is nearly full");
    assert_ok(photo_store_put(store, "nodes/1", NULL, 0, &error));
    photo_store_set_reserve(store, photo_store_free_bytes(store) / 2);
    assert_ok(put_photo());
}

TEST_IF(a_listing_shows_temporary_files_but_no_foreign_names, on_directory)
{
    char temporary[TEXT_BYTES];
    struct photo_key parts;
    (void)snprintf(temporary, sizeof temporary, "%s.aB3xyz.tmp", key);
    const char *const names[] = {temporary, "README", "00000000000000ab/.nfs1",
                                 "00000000000000ab/a b"};
    assert_ok(put_photo());
    assert_int_equal(mkdir(path_of("00000000000000ab/folder"), 0700), 0);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        assert_int_equal(mknod(path_of(names[i]), S_IFREG | 0600, 0), 0);
    assert_lists("", text("%s %s ", key, temporary));
    assert_true(photo_key_parse(&parts, key) && !parts.temporary && parts.instance == INSTANCE);
    assert_true(photo_key_parse(&parts, temporary) && parts.temporary);
    assert_int_equal(photo_stored_ms(&parts.id), UINT64_C(1790000000000));
    assert_false(photo_key_parse(&parts, text("%s.bak", key)));
    assert_false(photo_key_parse(&parts, text("%.*s", (int)strlen(key) - 4, key)));
    assert_false(photo_key_parse(&parts, key + 1));
    assert_false(photo_key_parse(&parts, "nodes/1-2"));
}

/* --- S3 that misbehaves ----------------------------------------------------------------------- */

/* Connections wait in its backlog until it is served. */
struct server {
    int fd;
    unsigned port;
    const char *head, *body; /* of every response after the script's */
    const struct scripted {
        const char *head, *body;
    } *script; /* ends with a NULL head */
    unsigned count;
    pthread_t thread;
    char request[2048]; /* the beginning of the last one */
};

static void server_open(struct server *server)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t size = sizeof address;
    *server = (struct server){.fd = socket(AF_INET, SOCK_STREAM, 0)};
    assert_int_equal(bind(server->fd, (struct sockaddr *)&address, size), 0);
    assert_int_equal(listen(server->fd, 16), 0);
    assert_int_equal(getsockname(server->fd, (struct sockaddr *)&address, &size), 0);
    server->port = ntohs(address.sin_port);
}

static void *respond(void *context)
{
    struct server *server = context;
    for (int fd; (fd = accept(server->fd, NULL, NULL)) >= 0; (void)close(fd)) {
        char rest[4096];
        const ssize_t got = read(fd, server->request, sizeof server->request - 1);
        server->request[got > 0 ? got : 0] = '\0';
        const struct scripted answer = server->script != NULL && server->script->head != NULL
                                           ? *server->script++
                                           : (struct scripted){server->head, server->body};
        server->count++;
        const int length = snprintf(
            rest, sizeof rest, "HTTP/1.1 %s\r\nConnection: close\r\nContent-Length: %zu\r\n\r\n",
            answer.head, strlen(answer.body));
        (void)send(fd, rest, (size_t)length, MSG_NOSIGNAL);
        (void)send(fd, answer.body, strlen(answer.body), MSG_NOSIGNAL);
        while (read(fd, rest, sizeof rest) > 0) {
        }
    }
    return NULL;
}

/* Points the store at a new server. */
static void serve_script(struct server *server, const struct scripted *script, const char *head,
                         const char *body)
{
    server_open(server);
    server->script = script;
    server->head = head;
    server->body = body;
    assert_int_equal(pthread_create(&server->thread, NULL, respond, server), 0);
    reopen_at(text("http://127.0.0.1:%u/bucket", server->port), 1);
}

static void serve(struct server *server, const char *head, const char *body)
{
    serve_script(server, NULL, head, body);
}

static void server_close(struct server *server)
{
    (void)shutdown(server->fd, SHUT_RDWR);
    if (server->head != NULL)
        assert_int_equal(pthread_join(server->thread, NULL), 0);
    assert_int_equal(close(server->fd), 0);
}

TEST_IF(neither_a_redirect_nor_a_proxy_is_followed, on_directory)
{
    struct server server, other;
    char head[TEXT_BYTES];
    server_open(&other);
    (void)snprintf(head, sizeof head, "307 Moved\r\nLocation: http://127.0.0.1:%u/", other.port);
    assert_int_equal(setenv("http_proxy", strstr(head, "http:"), 1), 0);
    assert_int_equal(unsetenv("no_proxy") | unsetenv("NO_PROXY"), 0);
    serve(&server, head, "<Error><Code>TemporaryRedirect</Code></Error>");
    assert_all_fail("HTTP 307 TemporaryRedirect; use the endpoint of the bucket's region");
    assert_int_equal(poll(&(struct pollfd){.fd = other.fd, .events = POLLIN}, 1, 0), 0);
    server_close(&server);
    server_close(&other);
    assert_int_equal(unsetenv("http_proxy"), 0);
}

/* SeaweedFS would accept a wrong one. */
TEST_IF(a_put_sends_the_hash_of_its_body, on_directory)
{
    struct server server;
    serve(&server, "200 OK", "");
    assert_ok(put_photo());
    server_close(&server);
    const char *header = text("x-amz-content-sha256: %.64s\r\n", strchr(key, '-') + 1);
    if (strstr(server.request, header) == NULL || strstr(server.request, "sesame") != NULL)
        fail_msg("%s", server.request);
}

TEST_IF(an_error_quotes_only_a_plain_code, on_directory)
{
    static const struct {
        const char *head, *body, *cause;
        enum status put, get;
    } cases[] = {
        {"404 X", "<Error><Code>NoSuchBucket</Code><Message>sesame</Message></Error>",
         "HTTP 404 NoSuchBucket", STATUS_IO, STATUS_IO},
        {"404 X", "<html>sesame</html>", "HTTP 404", STATUS_IO, STATUS_IO},
        {"404 X", "<Error><Code>NoSuchKey</Code></Error>", "NoSuchKey", STATUS_IO,
         STATUS_NOT_FOUND},
        {"500 X", "<Error><Code>id:sesame</Code></Error>", "HTTP 500", STATUS_IO, STATUS_IO},
        {"403 X", "<Error><Code>RequestTimeTooSkewed</Code></Error>",
         "; correct this machine's clock", STATUS_IO, STATUS_IO},
        {"507 X", "", "HTTP 507", STATUS_FULL, STATUS_IO},
        {"403 X", "<Error><Code>QuotaExceeded</Code></Error>", "Quota", STATUS_FULL, STATUS_IO},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct server server;
        serve(&server, cases[i].head, cases[i].body);
        assert_fails(put_photo(), cases[i].put, cases[i].cause);
        assert_fails(get_photo(), cases[i].get, cases[i].cause);
        server_close(&server);
    }
}

#define PAGE(inside) "<ListBucketResult>" inside "</ListBucketResult>"
#define ENTRY(name)  "<Contents><Key>0000000000000001/" name "</Key></Contents>"
#define MORE         "<IsTruncated>true</IsTruncated>"
#define NO_MORE      "<IsTruncated>false</IsTruncated>"

static void assert_requested(const struct server *server, const char *line)
{
    if (strncmp(server->request, line, strlen(line)) != 0)
        fail_msg("%s", server->request);
}

/* libcurl 8.14 to 8.18 would sign it wrongly. */
TEST_IF(the_next_page_is_requested_without_a_plus, on_directory)
{
    static const struct scripted script[] = {
        {"200 OK", PAGE(MORE "<NextContinuationToken>a+b</NextContinuationToken>" ENTRY("a/1")
                            ENTRY("a/1+foreign"))},
        {0}};
    struct server server;
    serve_script(&server, script, "200 OK", PAGE(NO_MORE ENTRY("a/1+foreign") ENTRY("a/2")));
    assert_lists("", "a/1 a/2 ");
    server_close(&server);
    assert_requested(&server, "GET /bucket?list-type=2&prefix=0000000000000001%2F"
                              "&start-after=0000000000000001%2Fa%2F1 ");
}

TEST_IF(a_url_without_a_path_names_the_bucket_in_its_host, on_directory)
{
    struct server server;
    serve(&server, "200 OK", PAGE(NO_MORE ENTRY("a/1")));
    reopen_at(text("http://127.0.0.1:%u", server.port), 1);
    assert_lists("", "a/1 ");
    server_close(&server);
    assert_requested(&server, "GET /?list-type=2&prefix=0000000000000001%2F ");
}

TEST_IF(a_request_is_tried_four_times_while_the_service_is_busy, on_directory)
{
    static const struct scripted script[] = {
        {"503 X", ""}, {"500 X", ""}, {"429 X", ""}, {"204 X", ""}, {0}};
    struct server server;
    serve_script(&server, script, "503 X", "<Error><Code>SlowDown</Code></Error>");
    assert_ok(photo_store_delete(store, key, &error));
    assert_fails(photo_store_delete(store, key, &error), STATUS_IO, "HTTP 503 SlowDown");
    server_close(&server);
    assert_int_equal(server.count, 8);
}

TEST_IF(a_delete_marker_shows_that_the_bucket_keeps_versions, on_directory)
{
    static const struct scripted script[] = {
        {"204 X\r\nX-Amz-Delete-Marker: true\r\nx-amz-version-id: 3", ""},
        {"204 X\r\nx-amz-delete-marker: true\r\nx-amz-version-id: null", ""},
        {"204 X\r\nx-amz-delete-marker: true", ""},
        {0}};
    struct server server;
    serve_script(&server, script, "204 X", "");
    for (int i = 0; i < 4; i++) {
        assert_ok(photo_store_delete(store, key, &error));
        assert_int_equal(photo_store_keeps_versions(store), i % 2 == 0);
    }
    server_close(&server);
}

TEST_IF(an_invalid_s3_listing_is_an_io_error, on_directory)
{
    static char oversized[5 << 20], long_key[4096];
    size_t length =
        (size_t)sprintf(oversized, "<ListBucketResult><IsTruncated>false</IsTruncated>");
    while (length < sizeof oversized - 2048)
        length += (size_t)sprintf(oversized + length, "<a>%1000s</a>", "");
    (void)sprintf(oversized + length, "</ListBucketResult>");
    (void)sprintf(long_key, PAGE(MORE ENTRY("%3000s")), "");
    const char *const bodies[] = {
        "",
        "<html><IsTruncated>false</IsTruncated></html>",
        "<ListBucketResult><IsTruncated>false</IsTruncated>",
        PAGE(""),
        PAGE(MORE),
        PAGE(MORE ENTRY("a/same")),
        long_key,
        oversized,
    };
    for (size_t i = 0; i < sizeof bodies / sizeof bodies[0]; i++) {
        struct server server;
        serve(&server, "200 OK", bodies[i]);
        assert_fails(list("", 0), STATUS_IO, "not a valid S3 listing");
        server_close(&server);
    }
}

TEST_IF(a_server_that_hangs_or_is_gone_fails_in_time, on_directory)
{
    struct server server;
    server_open(&server);
    reopen((struct photo_store_settings){
        .location = text("http://127.0.0.1:%u/b", server.port), .cluster = 1, .timeout_ms = 100});
    assert_all_fail("Timeout was reached");
    (void)shutdown(server.fd, SHUT_RDWR);
    assert_all_fail("connect to server");
    server_close(&server);
}

static void *interrupt_on_connection(void *context)
{
    const struct server *server = context;
    (void)poll(&(struct pollfd){.fd = server->fd, .events = POLLIN}, 1, -1);
    photo_store_interrupt(store);
    return NULL;
}

TEST_IF(an_interrupt_ends_a_request, on_directory)
{
    struct server server;
    pthread_t thread;
    const uint64_t began_ms = clock_monotonic_ms();
    server_open(&server);
    reopen_at(text("http://127.0.0.1:%u/b", server.port), 1);
    assert_int_equal(pthread_create(&thread, NULL, interrupt_on_connection, &server), 0);
    assert_fails(get_photo(), STATUS_IO, "aborted");
    assert_in_range(clock_monotonic_ms() - began_ms, 0, PHOTO_STORE_TIMEOUT_MS / 2);
    assert_int_equal(pthread_join(thread, NULL), 0);
    assert_all_fail("the node is stopping");
    server_close(&server);
}

int main(int count, char **arguments)
{
    if (count == 4) {
        cluster = strtoull(arguments[3], NULL, 10);
        bucket = arguments[1];
        bucket_key = arguments[2];
    }
    return test_run();
}
