/* node/routes/request/reply.h -- HTTP responses: errors (RFC 9457 "problems"), bodies, and JSON
 * members. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_REPLY_H
#define CAIRN_NODE_ROUTES_REQUEST_REPLY_H

#include "node/base/json_text.h"
#include "node/routes/request/call.h"

/* --- Problems --------------------------------------------------------------------------------- */

/* Replies with a problem. `field` and `detail` may be NULL. See also routes_defer_stream(). */
void routes_refuse(struct http_request *request, int status, const char *code, const char *field,
                   const char *detail);
/* Any status but 200 ends a browser's EventSource for good (HTML 9.2.2). If the problem is a 503
 * and the request may come from one, this replies with an empty stream, after which it reconnects,
 * and returns true. */
bool routes_defer_stream(struct http_request *request, const struct http_problem *problem);
/* Replies with the problem, extended by `missing_ranges`. */
void routes_refuse_ranges(struct http_request *request, const struct http_problem *problem,
                          const uint32_t *missing, uint32_t count);
/* 503: the range or the system group has no reachable leader. */
void routes_refuse_leaderless(struct http_request *request);
/* 503: a scatter query failed, as `reply` describes. */
void routes_refuse_unanswered(struct http_request *request, const struct query_reply *reply);
/* 503: this node's mapping of the hunt's id to its number may be stale (cluster/hunt_numbers.h). */
void routes_refuse_stale(struct http_request *request);
/* 503: node_player_command() failed with this status. */
void routes_refuse_player_command(struct http_request *request, enum status status);
void routes_refuse_memory(struct http_request *request);
/* 501: `what` needs a higher cluster level. The problem's `level` object says what the upgrade is
 * waiting for. `field` may be NULL. */
void routes_refuse_level(const struct call *call, const char *field, const char *what,
                         uint32_t needed);
/* 422 `invalid_hunt`, with the errors of a hunt file. */
struct hunt_faults;
void routes_refuse_faults(struct http_request *request, const struct hunt_faults *faults);

/* --- Bodies ----------------------------------------------------------------------------------- */

#define ROUTES_HEADERS_MAX   4
#define ROUTES_CACHE_CHECKED "no-cache"
#define ROUTES_CACHE_PRIVATE "private, no-cache"

/* A response body. The struct is not retained after the call. */
struct routes_body {
    const char *type;
    const char *cache_control;
    const void *data;
    size_t bytes;
    bool tagged;         /* send an ETag */
    uint64_t digest;     /* of `data`, for the ETag */
    bool incompressible; /* never gzip it */
    const void *gzip;
    size_t gzip_bytes;                 /* 0: compress on demand */
    const struct http_shared *shared;  /* holds `data` and `gzip`; NULL: they are copied */
    const struct http_header *headers; /* additional headers */
    size_t headers_count;              /* at most ROUTES_HEADERS_MAX */
};

/* Replies 200, gzipped if the client accepts that and it pays off, or 304 if the ETag matches. */
void routes_reply_body(struct http_request *request, const struct routes_body *body);
/* Returns true if routes_reply_body() would gzip a body of this size. */
bool routes_wants_gzip(struct http_request *request, size_t bytes);
/* Replies 200 with the JSON, and frees it. */
void routes_reply(struct http_request *request, struct json_text *text);
/* Like routes_reply(), with an ETag. */
void routes_reply_cached(struct http_request *request, struct json_text *text,
                         const char *cache_control);
/* Replies with a signed note or a public key, as plain text. */
void routes_reply_note(struct http_request *request, const char *text, size_t bytes);
/* Signs the result and replies later. Returns false if it cannot be proved, or not yet. */
bool routes_reply_signed(const struct waiting *waiting, const struct result *result);
/* Evaluates If-Match and If-None-Match (RFC 9110 13.1) for a write. `text` is what a GET returns,
 * or NULL if the resource does not exist. */
bool routes_may_change(struct http_request *request, const char *text);

/* --- JSON members ----------------------------------------------------------------------------- */

/* Writes `"key":true`, or nothing if `flag` is false. */
void routes_write_flag(struct json_text *text, const char *key, bool flag);
/* Writes `"key":[1,2,...]`. */
void routes_write_numbers(struct json_text *text, const char *key, const uint32_t *numbers,
                          uint32_t count);
/* Writes the ids of these treasures as an array. Skips numbers that this node does not know yet:
 * the ranges can be ahead of its view of the system group. */
void routes_write_treasures(struct json_text *text, const char *key, const struct hunt *hunt,
                            const uint16_t *numbers, uint16_t count);
/* Writes `settled_through_epoch`, or nothing while no epoch is settled. */
void routes_write_settled(struct json_text *text, bool settled, uint64_t epoch);
/* Writes a player's `name`, or nothing if it is NULL or empty. */
void routes_write_name(struct json_text *text, const char *name);
/* Writes `behind_since_ms` for a stale read, or nothing if it is 0. */
void routes_write_behind(struct json_text *text, uint64_t since_ms);
/* Writes the hunt's `message`, if it has one. */
void routes_write_message(struct json_text *text, const struct hunt *hunt);
/* Writes an object with the cluster's level and what the next level is waiting for. */
void routes_write_level(struct json_text *text, const struct cluster *cluster);

/* Details of errors. */
#define ROUTES_CAPACITY_REMEDY "an operator can raise it with `cairnctl settings set players_max N`"
#define ROUTES_CORRECTIONS_FULL                                                                    \
    "a range's table of corrections is full; its size depends on cluster.players_max. Delete a "   \
    "hunt, or run `cairnctl settings set players_max N`"

#endif
