/* The photo store's back end for S3, with path-style URLs. libcurl signs the requests. */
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

struct s3_store {
    struct photo_store store;
    char bucket[CONFIG_BUCKET_URL_MAX + 1];  /* its URL */
    char folder[CONFIG_BUCKET_URL_MAX + 32]; /* within it, with a final slash */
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
    const size_t taken = one * bytes < room ? one * bytes : room;
    memcpy(request->response.data + request->response.bytes, data, taken);
    request->response.bytes += taken;
    return taken;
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

/* Only the error's code is quoted, because its message may repeat the credentials. */
static enum status refuse(const struct s3_request *request, long answer, struct photo_error *error)
{
    struct s3_document document = {.on_key = NULL};
    (void)s3_xml_parse(&document, (const char *)request->response.data, request->response.bytes);
    const char *advice = answer / 100 == 3 ? "; use the endpoint of the bucket's region"
                         : answer == 403   ? "; check the key, its permissions and the region"
                                           : "";
    (void)snprintf(error->text, sizeof error->text, "HTTP %ld%s%s%s", answer,
                   document.code[0] != '\0' ? " " : "", document.code, advice);
    if (answer == 404 && strcmp(document.code, "NoSuchKey") == 0)
        return STATUS_NOT_FOUND;
    const bool full = answer == 507 || strstr(document.code, "QuotaExceeded") != NULL;
    return full && request->body != NULL ? STATUS_FULL : STATUS_IO;
}

static enum status perform(struct s3_store *self, struct s3_request *request,
                           struct photo_error *error)
{
    CURL *easy = curl_easy_init();
    struct curl_slist *headers = make_headers(request);
    CURLcode code = CURLE_OUT_OF_MEMORY;
    long answer = 0;
    request->response.bytes = 0;
    if (easy != NULL && headers != NULL) {
        configure(easy, self, request);
        (void)curl_easy_setopt(easy, CURLOPT_HTTPHEADER, headers);
        code = transfer(self, easy);
        (void)curl_easy_getinfo(easy, CURLINFO_RESPONSE_CODE, &answer);
    }
    curl_easy_cleanup(easy);
    curl_slist_free_all(headers);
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
    (void)snprintf(request->url, sizeof request->url, "%s/%s%s", self->bucket, self->folder, key);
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
    const char *folder;
    struct photo_listing *listing;
};

static void on_key(void *context, const char *key)
{
    const struct s3_listing *walk = context;
    const size_t length = strlen(walk->folder);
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
static bool address_page(char url[URL_BYTES], const struct s3_store *self,
                         const struct photo_listing *listing, const char *token)
{
    const bool first = token[0] == '\0';
    (void)snprintf(url, URL_BYTES, "%s?", self->bucket);
    return (first || add_parameter(url, "continuation-token=", "", token)) &&
           add_parameter(url, first ? "list-type=2&prefix=" : "&list-type=2&prefix=", self->folder,
                         listing->prefix);
}

static enum status list_pages(struct s3_store *self, struct photo_listing *listing,
                              struct s3_request *request, struct photo_error *error)
{
    struct s3_listing walk = {self->folder, listing};
    struct s3_document page = {.on_key = on_key, .context = &walk};
    char token[S3_TEXT_BYTES];
    do {
        memcpy(token, page.token, sizeof token);
        if (!address_page(request->url, self, listing, token))
            return photo_error_set(error, STATUS_IO, "out of memory");
        if (perform(self, request, error) != STATUS_OK)
            return STATUS_IO;
        if (!s3_xml_parse(&page, (const char *)request->response.data, request->response.bytes) ||
            (token[0] != '\0' && strcmp(token, page.token) == 0))
            return photo_error_set(error, STATUS_IO, "the response is not a valid S3 listing");
    } while (page.token[0] != '\0' && !listing->ended);
    return STATUS_OK;
}

static enum status list(struct photo_store *store, struct photo_listing *listing,
                        struct photo_error *error)
{
    struct s3_request request = {
        .method = "GET", .response.data = malloc(PAGE_BYTES_MAX), .capacity = PAGE_BYTES_MAX};
    const enum status status = request.response.data != NULL
                                   ? list_pages(self_of(store), listing, &request, error)
                                   : photo_error_set(error, STATUS_IO, "out of memory");
    free(request.response.data);
    return status;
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
    const char *slash = folder; /* the fourth, as in https://host/bucket/ */
    for (int i = 0; i < 4; i++)
        slash = strchr(slash + 1, '/');
    self->store.backend = &backend;
    self->timeout_ms = settings->timeout_ms;
    (void)snprintf(self->bucket, sizeof self->bucket, "%.*s", (int)(slash - folder), folder);
    (void)snprintf(self->folder, sizeof self->folder, "%s/", slash + 1);
    (void)snprintf(self->signing, sizeof self->signing, "aws:amz:%s:s3", settings->region);
    (void)snprintf(self->key, sizeof self->key, "%s", settings->key);
    (void)pthread_mutex_init(&self->mutex, NULL);
    return &self->store;
}
