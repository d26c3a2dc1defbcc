/* The photo store's back end for S3. libcurl signs the requests.
 *
 * An object's URL is the same whether the bucket is named in the host or in the path. Only a
 * listing must know which, and finds out by trying. */
#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <curl/curl.h>
#include <sodium.h>

#include "node/base/token_file.h"
#include "node/config/config.h"
#include "node/photos/s3_xml.h"
#include "node/photos/store_backend.h"

#define URL_BYTES      (4 * (CONFIG_BUCKET_URL_MAX + PHOTO_KEY_BYTES) * 2 + 3 * S3_TEXT_BYTES)
#define PAGE_BYTES_MAX ((size_t)4 << 20) /* 1000 keys take about 400 KB */
#define ERROR_BYTES    8192
#define IDLE_MAX       4
#define POLL_MS        50 /* how soon an interrupt is noticed */

/* Providers expect clients to repeat the occasional 500 or 503. The pause doubles. */
#define TRIES          4
#define RETRY_PAUSE_MS 50

struct s3_store {
    struct photo_store store;
    char folder[CONFIG_BUCKET_URL_MAX + 32]; /* its URL, with a final slash */
    atomic_bool bucket_in_host;
    char signing[96], key[TOKEN_BYTES];
    uint32_t timeout_ms;

    /* Each keeps its connection and the parsed CA certificates between requests. */
    pthread_mutex_t mutex;
    CURLM *idle[IDLE_MAX];
    size_t idle_count;
};

struct s3_request {
    const char *method;
    char url[URL_BYTES];
    const void *body; /* NULL: none */
    size_t body_bytes;
    struct photo_content response; /* cut off at `capacity` */
    size_t capacity;
};

static struct s3_store *self_of(struct photo_store *store)
{
    return (struct s3_store *)store;
}

/* --- Requests --------------------------------------------------------------------------------- */

static size_t receive(char *data, size_t one, size_t bytes, void *context)
{
    struct s3_request *request = context;
    const size_t room = request->capacity - request->response.bytes;
    const size_t copied = one * bytes < room ? one * bytes : room;
    memcpy(request->response.data + request->response.bytes, data, copied);
    request->response.bytes += copied;
    return copied;
}

/* S3 requires the body's hash, which older versions of libcurl do not send. */
static struct curl_slist *make_headers(const struct s3_request *request)
{
    uint8_t hash[PHOTO_HASH_BYTES];
    char hex[2 * sizeof hash + 1], line[sizeof hex + 32];
    photo_sha256(hash, request->body, request->body_bytes);
    (void)snprintf(line, sizeof line, "x-amz-content-sha256: %s",
                   sodium_bin2hex(hex, sizeof hex, hash, sizeof hash));
    struct curl_slist *headers = curl_slist_append(NULL, line);
    if (headers == NULL || request->body == NULL ||
        curl_slist_append(headers, "Content-Type: application/octet-stream") != NULL)
        return headers;
    curl_slist_free_all(headers);
    return NULL;
}

static void configure(CURL *easy, const struct s3_store *self, struct s3_request *request)
{
    const char *authorities = getenv("SSL_CERT_FILE");
    (void)curl_easy_setopt(easy, CURLOPT_URL, request->url);
    (void)curl_easy_setopt(easy, CURLOPT_CUSTOMREQUEST, request->method);
    (void)curl_easy_setopt(easy, CURLOPT_PROXY, "");
    (void)curl_easy_setopt(easy, CURLOPT_AWS_SIGV4, self->signing);
    (void)curl_easy_setopt(easy, CURLOPT_USERPWD, self->key);
    (void)curl_easy_setopt(easy, CURLOPT_USERAGENT, "cairnd/" CAIRN_VERSION);
    (void)curl_easy_setopt(easy, CURLOPT_TIMEOUT_MS, (long)self->timeout_ms);
    (void)curl_easy_setopt(easy, CURLOPT_NOSIGNAL, 1L);
    (void)curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, receive);
    (void)curl_easy_setopt(easy, CURLOPT_WRITEDATA, request);
    if (authorities != NULL && authorities[0] != '\0')
        (void)curl_easy_setopt(easy, CURLOPT_CAINFO, authorities);
    if (request->body != NULL) {
        (void)curl_easy_setopt(easy, CURLOPT_POSTFIELDSIZE, (long)request->body_bytes);
        (void)curl_easy_setopt(easy, CURLOPT_POSTFIELDS, request->body);
    }
}

static CURLM *borrow_multi(struct s3_store *self)
{
    (void)pthread_mutex_lock(&self->mutex);
    CURLM *multi = self->idle_count > 0 ? self->idle[--self->idle_count] : NULL;
    (void)pthread_mutex_unlock(&self->mutex);
    return multi != NULL ? multi : curl_multi_init();
}

static void return_multi(struct s3_store *self, CURLM *multi)
{
    (void)pthread_mutex_lock(&self->mutex);
    const bool kept = self->idle_count < IDLE_MAX;
    if (kept)
        self->idle[self->idle_count++] = multi;
    (void)pthread_mutex_unlock(&self->mutex);
    if (!kept)
        (void)curl_multi_cleanup(multi);
}

/* Like curl_easy_perform(), which would notice an interrupt only once a second. */
static CURLcode transfer(struct s3_store *self, CURL *easy)
{
    CURLM *multi = borrow_multi(self);
    int running = 0;
    if (multi == NULL)
        return CURLE_OUT_OF_MEMORY;
    CURLMcode code = curl_multi_add_handle(multi, easy);
    while (code == CURLM_OK && curl_multi_perform(multi, &running) == CURLM_OK && running > 0 &&
           !self->store.interrupted)
        code = curl_multi_poll(multi, NULL, 0, POLL_MS, NULL);
    const CURLMsg *message = curl_multi_info_read(multi, &running);
    const CURLcode result = message != NULL ? message->data.result : CURLE_ABORTED_BY_CALLBACK;
    (void)curl_multi_remove_handle(multi, easy);
    return_multi(self, multi);
    return result;
}

static const char *advise(long answer, const char *code)
{
    if (strcmp(code, "RequestTimeTooSkewed") == 0)
        return "; correct this machine's clock";
    if (answer / 100 == 3)
        return "; use the endpoint of the bucket's region";
    return answer == 403 ? "; check the key, its permissions and the region" : "";
}

/* Only the error's code is quoted, because its message may repeat the credentials. */
static enum status refuse(const struct s3_request *request, long answer, struct photo_error *error)
{
    struct s3_document document = {.on_key = NULL};
    (void)s3_xml_parse(&document, (const char *)request->response.data, request->response.bytes);
    (void)snprintf(error->text, sizeof error->text, "HTTP %ld%s%s%s", answer,
                   document.code[0] != '\0' ? " " : "", document.code,
                   advise(answer, document.code));
    if (answer == 404 && strcmp(document.code, "NoSuchKey") == 0)
        return STATUS_NOT_FOUND;
    const bool full = answer == 507 || strstr(document.code, "QuotaExceeded") != NULL;
    return full && request->body != NULL ? STATUS_FULL : STATUS_IO;
}

static bool has_header(CURL *easy, const char *name, const char *value)
{
    struct curl_header *header;
    return curl_easy_header(easy, name, 0, CURLH_HEADER, -1, &header) == CURLHE_OK &&
           strcmp(header->value, value) == 0;
}

/* With versioning suspended, the delete marker is the version "null", and replaces the object. */
static bool has_kept_version(CURL *easy)
{
    return has_header(easy, "x-amz-delete-marker", "true") &&
           !has_header(easy, "x-amz-version-id", "null");
}

static CURLcode attempt(struct s3_store *self, struct s3_request *request, long *ret_answer)
{
    CURL *easy = curl_easy_init();
    struct curl_slist *headers = make_headers(request);
    CURLcode code = CURLE_OUT_OF_MEMORY;
    *ret_answer = 0;
    request->response.bytes = 0;
    if (easy != NULL && headers != NULL) {
        configure(easy, self, request);
        (void)curl_easy_setopt(easy, CURLOPT_HTTPHEADER, headers);
        code = transfer(self, easy);
        (void)curl_easy_getinfo(easy, CURLINFO_RESPONSE_CODE, ret_answer);
        if (*ret_answer / 100 == 2 && strcmp(request->method, "DELETE") == 0)
            self->store.keeps_versions = has_kept_version(easy);
    }
    curl_easy_cleanup(easy);
    curl_slist_free_all(headers);
    return code;
}

static bool is_transient(long answer)
{
    return answer == 429 || answer == 500 || (answer >= 502 && answer <= 504);
}

/* All requests are idempotent. */
static enum status perform(struct s3_store *self, struct s3_request *request,
                           struct photo_error *error)
{
    long answer;
    CURLcode code = attempt(self, request, &answer);
    for (int i = 0; i < TRIES - 1 && is_transient(answer) && !self->store.interrupted; i++) {
        (void)poll(NULL, 0, RETRY_PAUSE_MS << i);
        code = attempt(self, request, &answer);
    }
    /* A response that was cut off fails the check of its hash or its syntax. */
    if (code != CURLE_OK && code != CURLE_WRITE_ERROR)
        return photo_error_set(error, STATUS_IO, curl_easy_strerror(code));
    return answer / 100 == 2 ? STATUS_OK : refuse(request, answer, error);
}

/* --- Objects ---------------------------------------------------------------------------------- */

/* Neither the folder nor a key has characters that need escaping. */
static enum status perform_on(struct photo_store *store, const char *key,
                              struct s3_request *request, struct photo_error *error)
{
    struct s3_store *self = self_of(store);
    (void)snprintf(request->url, sizeof request->url, "%s%s", self->folder, key);
    return perform(self, request, error);
}

static enum status put(struct photo_store *store, const char *key, const void *data, size_t bytes,
                       struct photo_error *error)
{
    uint8_t response[ERROR_BYTES];
    struct s3_request request = {.method = "PUT",
                                 .body = bytes > 0 ? data : "",
                                 .body_bytes = bytes,
                                 .response.data = response,
                                 .capacity = sizeof response};
    const enum status status = perform_on(store, key, &request, error);
    return status == STATUS_NOT_FOUND ? STATUS_IO : status;
}

static enum status get(struct photo_store *store, const char *key, struct photo_content *content,
                       struct photo_error *error)
{
    struct s3_request request = {
        .method = "GET", .response = *content, .capacity = PHOTO_BYTES_MAX + 1};
    const enum status status = perform_on(store, key, &request, error);
    *content = request.response;
    return status;
}

static enum status remove_object(struct photo_store *store, const char *key,
                                 struct photo_error *error)
{
    uint8_t response[ERROR_BYTES];
    struct s3_request request = {
        .method = "DELETE", .response.data = response, .capacity = sizeof response};
    return perform_on(store, key, &request, error);
}

/* --- Listing ---------------------------------------------------------------------------------- */

struct s3_listing {
    const char *folder; /* within the bucket */
    struct photo_listing *listing;
    /* The keys that this page and the next follow. */
    char after[S3_TEXT_BYTES], next[S3_TEXT_BYTES];
};

/* libcurl 8.14 to 8.18 signs a `+` in a query wrongly. Amazon's continuation tokens often have one,
 * so a page continues after a key instead, and if possible not after a foreign key with a `+`. */
static void on_key(void *context, const char *key)
{
    struct s3_listing *walk = context;
    const size_t length = strlen(walk->folder);
    if (strchr(key, '+') == NULL || walk->next[0] == '\0' || strchr(walk->next, '+') != NULL)
        (void)snprintf(walk->next, sizeof walk->next, "%s", key);
    if (strncmp(key, walk->folder, length) == 0)
        photo_listing_offer(walk->listing, key + length);
}

/* Appends `name`, and then the two texts with percent-encoding. */
static bool add_parameter(char url[URL_BYTES], const char *name, const char *folder,
                          const char *value)
{
    char *first = curl_easy_escape(NULL, folder, 0), *second = curl_easy_escape(NULL, value, 0);
    const size_t length = strlen(url);
    const bool added = first != NULL && second != NULL &&
                       (size_t)snprintf(url + length, URL_BYTES - length, "%s%s%s", name, first,
                                        second) < URL_BYTES - length;
    curl_free(first);
    curl_free(second);
    return added;
}

/* libcurl 7 signs the query as it is, so the parameters must be sorted. */
static bool address_page(char url[URL_BYTES], const struct s3_store *self, bool bucket_in_host,
                         const struct s3_listing *walk)
{
    const int length = (int)(walk->folder - self->folder) - (bucket_in_host ? 0 : 1);
    (void)snprintf(url, URL_BYTES, "%.*s?", length, self->folder);
    return add_parameter(url, "list-type=2&prefix=", walk->folder, walk->listing->prefix) &&
           (walk->after[0] == '\0' || add_parameter(url, "&start-after=", "", walk->after));
}

/* STATUS_NOT_FOUND: the service took the bucket's name for an object's. */
static enum status list_pages(struct s3_store *self, bool bucket_in_host,
                              struct photo_listing *listing, struct s3_request *request,
                              struct photo_error *error)
{
    struct s3_listing walk = {.folder = self->folder, .listing = listing};
    struct s3_document page = {.on_key = on_key, .context = &walk};
    for (int slashes = bucket_in_host ? 3 : 4; slashes > 0; slashes--)
        walk.folder = strchr(walk.folder, '/') + 1;
    do {
        memcpy(walk.after, walk.next, sizeof walk.after);
        walk.next[0] = '\0';
        if (!address_page(request->url, self, bucket_in_host, &walk))
            return photo_error_set(error, STATUS_IO, "out of memory");
        const enum status status = perform(self, request, error);
        if (status != STATUS_OK)
            return walk.after[0] == '\0' ? status : STATUS_IO;
        /* Some services have an empty object for each folder. */
        const bool is_object = request->response.bytes == 0 && walk.after[0] == '\0';
        if (!s3_xml_parse(&page, (const char *)request->response.data, request->response.bytes) ||
            (page.truncated && strcmp(walk.next, walk.after) <= 0))
            return photo_error_set(error, is_object ? STATUS_NOT_FOUND : STATUS_IO,
                                   "the response is not a valid S3 listing");
    } while (page.truncated && !listing->ended);
    return STATUS_OK;
}

static enum status list(struct photo_store *store, struct photo_listing *listing,
                        struct photo_error *error)
{
    struct s3_request request = {
        .method = "GET", .response.data = malloc(PAGE_BYTES_MAX), .capacity = PAGE_BYTES_MAX};
    struct s3_store *self = self_of(store);
    const bool bucket_in_host = self->bucket_in_host;
    enum status status = request.response.data != NULL
                             ? list_pages(self, bucket_in_host, listing, &request, error)
                             : photo_error_set(error, STATUS_IO, "out of memory");
    if (status == STATUS_NOT_FOUND && !bucket_in_host) {
        status = list_pages(self, true, listing, &request, error);
        self->bucket_in_host = status == STATUS_OK;
    }
    free(request.response.data);
    return status == STATUS_OK ? status : STATUS_IO;
}

/* --- Lifecycle -------------------------------------------------------------------------------- */

static void destroy(struct photo_store *store)
{
    struct s3_store *self = self_of(store);
    while (self->idle_count > 0)
        (void)curl_multi_cleanup(self->idle[--self->idle_count]);
    (void)pthread_mutex_destroy(&self->mutex);
    sodium_memzero(self->key, sizeof self->key);
    free(self);
    curl_global_cleanup();
}

struct photo_store *s3_store_new(const struct photo_store_settings *settings, const char *folder)
{
    static const struct store_backend backend = {put, get, remove_object, list, NULL, destroy};
    struct s3_store *self = calloc(1, sizeof *self);
    if (self == NULL || curl_global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK) {
        free(self);
        return NULL;
    }
    self->store.backend = &backend;
    self->timeout_ms = settings->timeout_ms;
    self->bucket_in_host = strchr(strchr(settings->location, '/') + 2, '/') == NULL;
    (void)snprintf(self->folder, sizeof self->folder, "%s/", folder);
    (void)snprintf(self->signing, sizeof self->signing, "aws:amz:%s:s3", settings->region);
    (void)snprintf(self->key, sizeof self->key, "%s", settings->key);
    (void)pthread_mutex_init(&self->mutex, NULL);
    return &self->store;
}
