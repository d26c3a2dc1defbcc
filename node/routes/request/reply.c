/* Responses: ETags, gzip and conditional requests; problems; shared JSON members. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "node/http/gzip.h"
#include "node/routes/request/reply.h"

/* A smaller body fits in one packet with its head, compressed or not. */
#define GZIP_BYTES_MIN 1024

/* 16 hex digits, a suffix, quotes and a NUL. */
#define TAG_BYTES 32

/* Each representation, plain or gzipped, has its own strong ETag (RFC 9110 8.8.3.3). */
struct tags {
    char plain[TAG_BYTES];
    char gzip[TAG_BYTES];
};

static void write_tags(struct tags *tags, uint64_t digest)
{
    (void)snprintf(tags->plain, TAG_BYTES, "\"%016llx\"", (unsigned long long)digest);
    (void)snprintf(tags->gzip, TAG_BYTES, "\"%016llx-gzip\"", (unsigned long long)digest);
}

/* Weak ETags match for If-None-Match (RFC 9110 13.1.2), but not for If-Match. */
enum compare { STRONGLY, WEAKLY };

/* Our ETags contain no commas, so the list can be split at them. */
static bool list_has(const char *list, const char *tag, enum compare compare)
{
    const size_t length = strlen(tag);
    while (*list != '\0') {
        list += strspn(list, " \t,");
        if (compare == WEAKLY && strncmp(list, "W/", 2) == 0)
            list += 2;
        const size_t given = strcspn(list, ", \t");
        if (given == length && memcmp(list, tag, length) == 0)
            return true;
        list += given;
    }
    return false;
}

/* Returns the ETag of a usable representation that the client has cached, or NULL. A plain body is
 * always usable, and a gzipped one only if the client still accepts gzip. */
static const char *find_had(struct http_request *request, const struct tags *tags, bool gzip)
{
    const char *list = http_request_header(request, "If-None-Match");
    if (list == NULL)
        return NULL;
    if (strcmp(list, "*") == 0)
        return gzip ? tags->gzip : tags->plain;
    if (gzip && list_has(list, tags->gzip, WEAKLY))
        return tags->gzip;
    return list_has(list, tags->plain, WEAKLY) ? tags->plain : NULL;
}

static bool names(const char *list, const struct tags *tags, enum compare compare)
{
    return strcmp(list, "*") == 0 || list_has(list, tags->plain, compare) ||
           list_has(list, tags->gzip, compare);
}

bool routes_may_change(struct http_request *request, const char *text)
{
    const char *match = http_request_header(request, "If-Match");
    const char *none = http_request_header(request, "If-None-Match");
    if (text == NULL)
        return match == NULL;
    struct tags tags;
    write_tags(&tags, hash_bytes(text, strlen(text)));
    return (match == NULL || names(match, &tags, STRONGLY)) &&
           (none == NULL || !names(none, &tags, WEAKLY));
}

static bool reads(struct http_request *request)
{
    const enum http_verb verb = http_request_verb(request);
    return verb == HTTP_VERB_GET || verb == HTTP_VERB_HEAD;
}

bool routes_wants_gzip(struct http_request *request, size_t bytes)
{
    return bytes >= GZIP_BYTES_MIN && reads(request) &&
           (http_request_prefers_coding(request, "gzip") ||
            http_request_accepts_coding(request, "x-gzip"));
}

#define HEADERS_MAX (4 + ROUTES_HEADERS_MAX)

struct headers {
    struct http_header list[HEADERS_MAX];
    size_t count;
};

static void add(struct headers *headers, const char *name, const char *value)
{
    CHECK(headers->count < HEADERS_MAX);
    headers->list[headers->count++] = (struct http_header){name, value};
}

static void send(struct http_request *request, const struct routes_body *body,
                 const struct headers *headers)
{
    http_reply(request, &(struct http_answer){.status = 200,
                                              .content_type = body->type,
                                              .headers = headers->list,
                                              .headers_count = headers->count,
                                              .body = body->data,
                                              .body_bytes = body->bytes,
                                              .shared = body->shared});
}

/* If compression runs out of memory, sends the plain body with its own ETag. */
static void send_gzip(struct http_request *request, const struct routes_body *body,
                      const struct tags *tags, struct headers *headers)
{
    void *made = NULL;
    struct routes_body coded = *body;
    coded.data = body->gzip;
    coded.bytes = body->gzip_bytes;
    const bool ready = body->gzip_bytes > 0 ||
                       gzip_encode(&made, &coded.bytes, body->data, body->bytes) == STATUS_OK;
    if (made != NULL) {
        coded.data = made;
        coded.shared = NULL;
    }
    if (body->tagged)
        add(headers, "ETag", ready ? tags->gzip : tags->plain);
    if (ready)
        add(headers, "Content-Encoding", "gzip");
    send(request, ready ? &coded : body, headers);
    free(made);
}

void routes_reply_body(struct http_request *request, const struct routes_body *body)
{
    struct tags tags;
    struct headers headers = {.count = 0};
    const bool gzip = !body->incompressible && routes_wants_gzip(request, body->bytes);
    write_tags(&tags, body->digest);
    add(&headers, "Cache-Control", body->cache_control);
    for (size_t i = 0; i < body->headers_count; i++)
        add(&headers, body->headers[i].name, body->headers[i].value);
    if (reads(request) && !body->incompressible)
        add(&headers, "Vary", "Accept-Encoding");
    const char *had = body->tagged ? find_had(request, &tags, gzip) : NULL;
    if (had == NULL && gzip) {
        send_gzip(request, body, &tags, &headers);
        return;
    }
    if (body->tagged)
        add(&headers, "ETag", had != NULL ? had : tags.plain);
    if (had == NULL)
        send(request, body, &headers);
    else
        http_reply(request, &(struct http_answer){.status = 304,
                                                  .headers = headers.list,
                                                  .headers_count = headers.count});
}

static void reply_json(struct http_request *request, struct json_text *text, bool tagged,
                       const char *cache_control)
{
    if (json_text_ok(text))
        routes_reply_body(request, &(struct routes_body){
                                       .type = "application/json",
                                       .cache_control = cache_control,
                                       .data = text->data,
                                       .bytes = text->used,
                                       .tagged = tagged,
                                       .digest = tagged ? hash_bytes(text->data, text->used) : 0,
                                   });
    else
        routes_refuse_memory(request);
    json_text_fini(text);
}

void routes_reply(struct http_request *request, struct json_text *text)
{
    reply_json(request, text, false, "no-store");
}

void routes_reply_cached(struct http_request *request, struct json_text *text,
                         const char *cache_control)
{
    reply_json(request, text, true, cache_control);
}

/* --- Problems --------------------------------------------------------------------------------- */

void routes_refuse(struct http_request *request, int status, const char *code, const char *field,
                   const char *detail)
{
    const struct http_problem problem = {
        .status = status, .code = code, .field = field, .detail = detail};
    if (!routes_defer_stream(request, &problem))
        http_reply_problem(request, &problem);
}

void routes_refuse_leaderless(struct http_request *request)
{
    routes_refuse(request, 503, "no_leader", NULL, "no leader is available; retry shortly");
}

void routes_refuse_ranges(struct http_request *request, const struct http_problem *problem,
                          const uint32_t *missing, uint32_t count)
{
    struct http_problem named = *problem;
    json_t *ranges = json_array();
    for (uint32_t i = 0; i < count; i++)
        (void)json_array_append_new(ranges, json_integer(missing[i]));
    json_t *members = ranges != NULL ? json_pack("{s:o}", "missing_ranges", ranges) : NULL;
    if (members != NULL && problem->members != NULL)
        (void)json_object_update(members, problem->members);
    named.members = members;
    http_reply_problem(request, &named);
    json_decref(members);
}

void routes_refuse_unanswered(struct http_request *request, const struct query_reply *reply)
{
    const struct http_problem silent = {
        .status = 503,
        .code = "no_leader",
        .detail = "the ranges in missing_ranges have no reachable leader"};
    if (reply->status == STATUS_FULL)
        routes_refuse(request, 503, "overloaded", NULL,
                      "too many cross-range queries are pending; retry shortly");
    else if (reply->status == STATUS_NOT_LEADER && reply->missing.count > 0)
        routes_refuse_ranges(request, &silent, reply->missing.list, reply->missing.count);
    else
        routes_refuse_leaderless(request);
}

void routes_refuse_memory(struct http_request *request)
{
    routes_refuse(request, 503, "no_memory", NULL, "this node is out of memory");
}

void routes_refuse_stale(struct http_request *request)
{
    routes_refuse(request, 503, "unavailable", NULL,
                  "this node's view of the hunt may be out of date; it is safe to retry");
}

/* --- JSON members ----------------------------------------------------------------------------- */

void routes_write_flag(struct json_text *text, const char *key, bool flag)
{
    if (!flag)
        return;
    json_text_add_bool(text, key, true);
}

void routes_write_numbers(struct json_text *text, const char *key, const uint32_t *numbers,
                          uint32_t count)
{
    json_text_add_array(text, key);
    for (uint32_t i = 0; i < count; i++)
        json_text_number(text, numbers[i]);
    json_text_array_end(text);
}

void routes_write_treasures(struct json_text *text, const char *key, const struct hunt *hunt,
                            const uint16_t *numbers, uint16_t count)
{
    json_text_add_array(text, key);
    for (uint16_t i = 0; i < count; i++) {
        if (numbers[i] < hunt->names.count)
            json_text_string(text, hunt->names.names[numbers[i]].text);
    }
    json_text_array_end(text);
}

void routes_write_settled(struct json_text *text, bool settled, uint64_t epoch)
{
    if (!settled)
        return;
    json_text_add_quoted(text, "settled_through_epoch", epoch);
}

void routes_write_name(struct json_text *text, const char *name)
{
    if (name == NULL || name[0] == '\0')
        return;
    json_text_add_string(text, "name", name);
}

void routes_write_behind(struct json_text *text, uint64_t since_ms)
{
    if (since_ms == 0)
        return;
    json_text_add_number(text, "behind_since_ms", since_ms);
}
