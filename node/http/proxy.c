#include "node/http/proxy.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/http.h"
#include "node/http/http_amendment.h"
#include "node/http/http_client.h"

#define FORWARDED_HEADER "Cairn-Forwarded"

/* Pool and queue sizes per upstream node. */
#define CONNECTIONS_MAX 8
#define WAITING_MAX     256

#define ANSWER_MS     10000
#define ANSWER_BYTES  ((size_t)4 << 20)
#define HEADERS_BYTES 4096
#define TARGET_BYTES  8192

/* A queued or in-flight request. The server cancels it by releasing the request. */
struct proxy_exchange {
    struct proxy_exchange *next;  /* while queued */
    struct http_request *request; /* NULL: cancelled */
    struct http_amendment amendment;
};

struct connection {
    struct proxy_upstream *upstream;
    struct http_client *client;
    struct proxy_exchange *exchange; /* NULL: idle */
};

/* Another node. */
struct proxy_upstream {
    struct proxy_upstream *next;
    struct proxy *proxy;
    uint64_t used_ms;
    struct http_url url;
    struct connection connections[CONNECTIONS_MAX];
    struct proxy_exchange *first, **end; /* waiting */
    uint32_t waiting;
};

struct proxy {
    struct event_base *base;
    struct proxy_upstream *upstreams;
    uint64_t now_ms; /* of the last tick */
};

struct proxy *proxy_new(struct event_base *base)
{
    struct proxy *proxy = calloc(1, sizeof *proxy);
    if (proxy != NULL)
        proxy->base = base;
    return proxy;
}

/* Unlinks and frees the upstream at `link`. */
static void free_upstream(struct proxy_upstream **link)
{
    struct proxy_upstream *upstream = *link;
    *link = upstream->next;
    for (uint32_t at = 0; at < CONNECTIONS_MAX; at++) {
        http_client_free(upstream->connections[at].client);
        free(upstream->connections[at].exchange);
    }
    while (upstream->first != NULL) {
        struct proxy_exchange *exchange = upstream->first;
        upstream->first = exchange->next;
        free(exchange);
    }
    free(upstream);
}

void proxy_free(struct proxy *proxy)
{
    if (proxy == NULL)
        return;
    while (proxy->upstreams != NULL)
        free_upstream(&proxy->upstreams);
    free(proxy);
}

static bool is_busy(const struct proxy_upstream *upstream)
{
    for (uint32_t i = 0; i < CONNECTIONS_MAX; i++) {
        if (upstream->connections[i].exchange != NULL)
            return true;
    }
    return upstream->first != NULL;
}

void proxy_tick(struct proxy *proxy, uint64_t now_ms)
{
    proxy->now_ms = now_ms;
    for (struct proxy_upstream **link = &proxy->upstreams; *link != NULL;) {
        if (now_ms - (*link)->used_ms >= PROXY_IDLE_MS && !is_busy(*link))
            free_upstream(link);
        else
            link = &(*link)->next;
    }
}

bool proxy_was_forwarded(const struct http_request *request)
{
    return http_request_header(request, FORWARDED_HEADER) != NULL;
}

static void refuse(struct http_request *request, const char *code, const char *detail)
{
    http_reply_problem(request,
                       &(struct http_problem){.status = 503, .code = code, .detail = detail});
}

/* Called when the request is answered, or cancelled by a closing server. */
static void let_go(void *state)
{
    struct proxy_exchange *exchange = state;
    exchange->request = NULL;
}

/* --- Responses -------------------------------------------------------------------------------- */

#define ANSWER_HEADERS_MAX 5

static size_t add_header(struct http_header *headers, size_t count, const char *name,
                         const char *value)
{
    if (value[0] == '\0')
        return count;
    headers[count] = (struct http_header){name, value};
    return count + 1;
}

static void pass_back(const struct proxy_exchange *exchange, const struct http_response *response)
{
    struct http_header headers[ANSWER_HEADERS_MAX];
    char retry_after[16] = "";
    if (response->retry_after_s > 0)
        (void)snprintf(retry_after, sizeof retry_after, "%u", response->retry_after_s);
    size_t count = 0;
    count = add_header(headers, count, "ETag", response->etag);
    count = add_header(headers, count, "Cache-Control", response->cache_control);
    count = add_header(headers, count, "Content-Encoding", response->content_coding);
    /* Drop the upstream's "Vary: Origin"; our server adds its own. */
    const bool varies = strstr(response->vary, "Accept-Encoding") != NULL;
    count = add_header(headers, count, "Vary", varies ? "Accept-Encoding" : "");
    count = add_header(headers, count, "Retry-After", retry_after);
    const struct http_answer answer = {
        .status = response->status,
        .content_type = response->content_type[0] != '\0' ? response->content_type : NULL,
        .headers = headers,
        .headers_count = count,
        .body = response->body,
        .body_bytes = response->body_bytes,
    };
    http_amendment_reply(&exchange->amendment, exchange->request, &answer);
}

static void begin(struct connection *connection, struct proxy_exchange *exchange);

static void answered(void *context, const struct http_response *response)
{
    struct connection *connection = context;
    struct proxy_upstream *upstream = connection->upstream;
    struct proxy_exchange *exchange = connection->exchange;
    struct http_request *request = exchange->request;
    connection->exchange = NULL;
    if (request != NULL && response->failure == HTTP_FAILURE_NONE && response->status >= 200)
        pass_back(exchange, response);
    else if (request != NULL && response->failure == HTTP_FAILURE_TOO_LARGE)
        refuse(request, "no_leader", "the response is too large to forward; try another node");
    else if (request != NULL)
        refuse(request, "no_leader", "the upstream node did not respond");
    free(exchange); /* the reply has released it */
    while (connection->exchange == NULL && upstream->first != NULL) {
        struct proxy_exchange *next = upstream->first;
        upstream->first = next->next;
        if (upstream->first == NULL)
            upstream->end = &upstream->first;
        upstream->waiting--;
        begin(connection, next);
    }
}

/* --- Requests --------------------------------------------------------------------------------- */

/* Writes the headers to forward. */
static bool write_headers(const struct proxy_exchange *exchange, char *text, size_t bytes)
{
    static const char *const names[] = {"Accept-Encoding", "If-None-Match", "Authorization",
                                        "Content-Encoding", "Origin"};
    size_t used = (size_t)snprintf(text, bytes, "%s: 1\r\n", FORWARDED_HEADER);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const char *value =
            http_amendment_header(&exchange->amendment, exchange->request, names[i]);
        if (value == NULL)
            continue;
        const int more = snprintf(text + used, bytes - used, "%s: %s\r\n", names[i], value);
        if (more < 0 || (size_t)more >= bytes - used)
            return false;
        used += (size_t)more;
    }
    return true;
}

static bool write_target(const struct proxy_exchange *exchange, char *text, size_t bytes)
{
    const struct http_request *request = exchange->request;
    const char *query = http_amendment_query(&exchange->amendment, request);
    const int used = snprintf(text, bytes, "%s%s%s", http_request_path(request),
                              query[0] != '\0' ? "?" : "", query);
    return used > 0 && (size_t)used < bytes;
}

static void begin(struct connection *connection, struct proxy_exchange *exchange)
{
    char headers[HEADERS_BYTES], target[TARGET_BYTES];
    const struct http_request *request = exchange->request;
    if (request == NULL) {
        free(exchange);
        return;
    }
    if (!write_headers(exchange, headers, sizeof headers) ||
        !write_target(exchange, target, sizeof target)) {
        refuse(exchange->request, "no_leader", "the request is too large to forward");
        free(exchange);
        return;
    }
    connection->exchange = exchange;
    const size_t body_bytes = http_request_body_bytes(request);
    const struct http_call call = {
        /* For HEAD, this node omits the body when it replies. */
        .method =
            http_request_verb(request) == HTTP_VERB_HEAD ? "GET" : http_request_method(request),
        .target = target,
        .content_type = body_bytes > 0 ? http_request_header(request, "Content-Type") : NULL,
        .headers = headers,
        .body = http_request_body(request),
        .body_bytes = body_bytes,
    };
    http_client_call(connection->client, &call, answered, connection);
}

static struct proxy_upstream *make_upstream(struct proxy *proxy, const char *address)
{
    struct proxy_upstream *upstream = calloc(1, sizeof *upstream);
    if (upstream == NULL)
        return NULL;
    upstream->proxy = proxy;
    upstream->end = &upstream->first;
    if (http_url_parse(&upstream->url, address) != STATUS_OK) {
        free(upstream);
        return NULL;
    }
    upstream->next = proxy->upstreams;
    proxy->upstreams = upstream;
    return upstream;
}

static struct proxy_upstream *find_upstream(struct proxy *proxy, const char *address)
{
    for (struct proxy_upstream *upstream = proxy->upstreams; upstream != NULL;
         upstream = upstream->next) {
        if (strcmp(upstream->url.authority, address) == 0)
            return upstream;
    }
    return make_upstream(proxy, address);
}

/* Returns an idle connection, or NULL if all are busy or memory is short. */
static struct connection *free_connection(struct proxy_upstream *upstream)
{
    for (uint32_t i = 0; i < CONNECTIONS_MAX; i++) {
        struct connection *connection = &upstream->connections[i];
        if (connection->exchange != NULL)
            continue;
        if (connection->client == NULL) {
            const struct http_client_settings settings = {
                .base = upstream->proxy->base,
                .url = &upstream->url,
                .answer_ms = ANSWER_MS,
                .body_bytes_max = ANSWER_BYTES,
            };
            connection->upstream = upstream;
            connection->client = http_client_new(&settings);
        }
        return connection->client != NULL ? connection : NULL;
    }
    return NULL;
}

void proxy_forward(struct proxy *proxy, struct http_request *request,
                   const struct http_amendment *amendment, const char *address)
{
    struct proxy_upstream *upstream = find_upstream(proxy, address);
    struct proxy_exchange *exchange = calloc(1, sizeof *exchange);
    if (upstream == NULL || exchange == NULL) {
        free(exchange);
        refuse(request, "no_leader", "cannot forward the request to the upstream node");
        return;
    }
    exchange->request = request;
    exchange->amendment = *amendment;
    upstream->used_ms = proxy->now_ms;
    struct connection *connection = free_connection(upstream);
    if (connection == NULL && upstream->waiting == WAITING_MAX) {
        free(exchange);
        refuse(request, "overloaded", "too many requests are queued for another node");
        return;
    }
    http_request_hold(request, exchange, let_go);
    if (connection != NULL) {
        begin(connection, exchange);
        return;
    }
    *upstream->end = exchange;
    upstream->end = &exchange->next;
    upstream->waiting++;
}
