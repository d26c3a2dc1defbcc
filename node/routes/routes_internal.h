/* node/routes/routes_internal.h -- What the routes' files share: a request with its path taken
 * apart, the small refusals, and the requests that wait for the node. */
#ifndef CAIRN_NODE_ROUTES_ROUTES_INTERNAL_H
#define CAIRN_NODE_ROUTES_ROUTES_INTERNAL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/cluster.h"
#include "node/base/json_text.h"
#include "node/http/http.h"
#include "node/http/proxy.h"
#include "node/routes/body_reader.h"
#include "node/routes/page_cache.h"
#include "node/turn/node.h"
#include "proto/player_token.h"
#include "proto/request.h"

struct feeds;
struct forwarder;
struct proofs;
struct site;
struct wire_scratch;

struct routes {
    struct node *node;
    struct proxy *proxy;
    struct forwarder *forwarder;
    struct page_cache *pages;        /* of complete boards */
    struct wire_scratch *scratch;    /* of POST /hunt */
    struct body_reader *body_reader; /* reads large bodies */
    struct feeds *feeds;             /* who follow events */
    struct proofs *proofs;           /* lists of winners */
    void *description_gzip;          /* NULL: there was no memory for it */
    size_t description_gzip_bytes;
    struct site *site; /* the pages for browsers */
    struct token {
        char *text; /* NULL: none is set */
        size_t bytes;
    } admin,     /* without one loopback is trusted */
        backend; /* without one everybody may claim */
    struct derived_keys {
        bool known;
        struct player_keys keys;
    } * player_keys;
    struct under_way {
        uint64_t second; /* the present one; and those who let themselves in meanwhile */
        uint32_t joins;
    } * under_way;
};

/* One request. The call itself lives only while the handler runs. */
struct call {
    const struct routes *routes;
    struct http_request *request;
    const struct http_path *path;
};

/* Handlers; each replies, or hands the request to a `waiting`. */
typedef void route_fn(const struct call *call);
route_fn routes_post_hunt, routes_post_claims, routes_get_receipt;
route_fn routes_get_player, routes_put_name, routes_erase_player;
route_fn routes_join_hunt, routes_renew_token;
route_fn routes_ban_player, routes_unban_player, routes_get_done;
route_fn routes_put_adjustment, routes_delete_adjustment, routes_void_claim;
route_fn routes_get_leaderboard, routes_get_around, routes_get_epoch;
route_fn routes_get_awards, routes_get_proof, routes_get_proof_key, routes_get_signed;
route_fn routes_get_players, routes_get_finders;
route_fn routes_get_events;
route_fn routes_put_hunt, routes_get_hunt, routes_get_hunts;
route_fn routes_pause_hunt, routes_resume_hunt;
route_fn routes_put_message, routes_delete_message, routes_delete_hunt;
route_fn routes_get_cluster, routes_get_health, routes_get_ready;
route_fn routes_get_metrics;
route_fn routes_drain_node, routes_keep_node, routes_remove_node;
route_fn routes_get_level, routes_raise_level, routes_hold_level, routes_release_level;
route_fn routes_get_backup, routes_get_backup_chunk, routes_note_backup;
route_fn routes_get_description;
route_fn routes_get_site;

/* What there is (routes.c), for the tests that compare it with the description. */

#define ROUTE_PARAMETERS_MAX 4

/* What one method does, and the query parameters that it takes. */
struct route_method {
    route_fn *handle; /* NULL: not allowed */
    const char *parameters[ROUTE_PARAMETERS_MAX];
};

/* A segment in braces stands for any text. */
struct http_route {
    const char *pattern;
    const char *allow; /* the header of a 405 and of OPTIONS */
    struct route_method get, post, put, remove;
    bool any_query; /* whoever watches a node may add anything, against caches mostly */
};

const struct http_route *routes_table(size_t *ret_count);

/* The pages for browsers (routes_site.c); NULL: no memory. */
struct site *site_new(void);
/* Accepts NULL. */
void site_free(struct site *site);
/* There is a page or a file of one at this path. */
bool site_has(const struct http_path *path);
/* Pages of the other nodes may read this server's answers, so that they go on when theirs dies. */
void routes_share_with_nodes(struct routes *routes, struct http_server *server);

/* Not too much waits already; else 503. For what asks the core, or puts something into it: to be
 * looked at before anything else of the request. */
bool routes_admit_load(const struct call *call);

/* Replies with a problem; `field` and `detail` may be NULL. */
void routes_refuse(struct http_request *request, int status, const char *code, const char *field,
                   const char *detail);

/* Passes the request on to another node, which answers it. False: nobody is known who could, or it
 * may not be passed on again; it is the caller's still. */
bool routes_forward(const struct call *call, uint64_t node);
/* The node that leads the player's range, that leads the system group, or that can answer questions
 * to all ranges, if that is not this one; else 0. */
uint64_t routes_player_node(const struct call *call, const struct player_id *player);
uint64_t routes_system_node(const struct call *call);
uint64_t routes_whole_node(const struct call *call);

/* What is passed on, and what others pass on to us (routes_forward.c); NULL: no memory. */
struct forwarder *routes_forwarder_new(struct routes *routes);
/* Accepts NULL. */
void routes_forwarder_free(struct forwarder *forwarder);

/* 503: the range, or the system group, has no leader here to ask. */
void routes_refuse_leaderless(struct http_request *request);
/* The problem, with the ranges that are missing named. */
void routes_refuse_ranges(struct http_request *request, const struct http_problem *problem,
                          const uint32_t *missing, uint32_t count);
/* 503: why a question to all ranges was not answered. */
void routes_refuse_unanswered(struct http_request *request, const struct query_reply *reply);
void routes_refuse_memory(struct http_request *request);
/* 503 while what grows the log cannot be taken; false then. */
bool routes_admit_growth(const struct call *call);

/* Reading the call. Each replies with the fault and returns false (NULL) where there is one. */

/* The member of that name; NULL: there is none. */
const struct member *routes_find_member(const struct routes *routes, const struct name *name);

/* The hunt's name, in the path's third segment. */
bool routes_hunt_name(const struct call *call, struct name *ret_name);
/* This node does not know the hunt. It may have been put a moment ago at another one, so the leader
 * of the system group answers the request; 404 where that is this node. */
void routes_refuse_unknown_hunt(const struct call *call);
/* 503: the hunt's number may be stale (cluster/hunt_numbers.h). */
void routes_refuse_stale(struct http_request *request);
/* The same, and false, where a write for this player must not wait for a leader. */
bool routes_admit_write(const struct call *call, const struct player_id *player);
/* The hunt of that name, or of the path; NULL: it is not known here, or may be outdated, and the
 * request is answered or passed on. */
const struct hunt *routes_find_hunt(const struct call *call, const struct name *name);
const struct hunt *routes_path_hunt(const struct call *call);
/* The player's id, in the path's segment `at`. */
bool routes_path_player(const struct call *call, size_t at, struct player_id *ret_player);
/* Digits only: else 400. Outside of `min` to `max`: 422. */
struct number_rule {
    const char *name; /* the field, or the query parameter */
    uint64_t min, max;
};
bool routes_number(const struct call *call, const struct number_rule *rule, const char *text,
                   uint64_t *ret_number);
/* A parameter that is not there leaves *ret_number as it is; *ret_given (may be NULL) tells. */
bool routes_number_parameter(const struct call *call, const struct number_rule *rule,
                             uint64_t *ret_number, bool *ret_given);
/* `limit`: 1 to ROUTES_LIMIT_MAX; what is not there leaves *ret_limit as it is. */
#define ROUTES_LIMIT_DEFAULT 50
#define ROUTES_LIMIT_MAX     1000
bool routes_limit_parameter(const struct call *call, uint32_t *ret_limit);
/* "true" or "false"; absent: false. */
bool routes_flag_parameter(const struct call *call, const char *name, bool *ret_flag);
/* The cluster's settings; 503 while they are not known. */
const struct settings *routes_settings(const struct call *call);
/* The body came without a coding: else 415. */
bool routes_body_is_plain(const struct call *call);
/* The body, a JSON object, which is the caller's to release; `type_detail` is said where it is of
 * another type. NULL: the request is answered. */
struct json_t *routes_take_object(const struct call *call, const char *type_detail);
/* May do what an administrator may: the token, or loopback where none is set; else 401, 403. */
bool routes_admit_admin(const struct call *call);
/* May claim for any player: a back end with its token, an administrator, or everybody where no
 * back end's token is set; else 401. */
bool routes_admit_backend(const struct call *call);
/* May read what concerns all players: a back end with its token, or who routes_admit_admin takes;
 * else 401, 403. */
bool routes_admit_reader(const struct call *call);

/* 401, and how to do better. */
void routes_challenge(struct http_request *request, const char *detail);

/* ---- Players with tokens of their own (routes_tokens.c). */

/* NULL: the cluster has no secret yet. */
const struct player_keys *routes_player_keys(const struct call *call);
/* The request says that it is a player's. */
bool routes_is_player(const struct call *call);
/* Whose token the request has; 401 where it is none of this hunt. That it is still his is for the
 * leader of his range to say. */
bool routes_take_token(const struct call *call, const struct hunt *hunt,
                       struct player_token *ret_token);
/* The same where everybody may ask: 0, unless the token is this player's. */
bool routes_take_own(const struct call *call, const struct hunt *hunt,
                     const struct player_id *player, uint16_t *ret_generation);
/* 401: it is not his any more. */
void routes_refuse_token(struct http_request *request);
/* Whether who asks may do all this; each action gets the generation of the token that it came with.
 * Else 401, 403. */
bool routes_admit_actions(const struct call *call, const struct hunt *hunt,
                          const struct request_actions *actions);

/* A player's name as he typed it; "" is none. Else 422. */
bool routes_take_name(const struct call *call, const char *text, struct player_name *ret_name);

/* Sees boards that are frozen: whoever has a token, or is trusted without one. Nothing is refused.
 */
bool routes_sees_all(const struct call *call);
/* The last epoch whose board of the hunt the asker may see; false: all. */
bool routes_frozen(const struct call *call, const struct hunt *hunt, uint64_t *ret_last);
/* Where players are to be told of as they were: the first stamp that he may not know of; 0: he may
 * know all, or it is not frozen yet. */
uint64_t routes_frozen_since(const struct call *call, const struct hunt *hunt);
/* 403, which nobody is to keep. */
void routes_refuse_frozen(struct http_request *request);

/* A member that is true, or absent. */
void routes_write_flag(struct json_text *text, const char *key, bool flag);

/* The cluster's level, and what the next one waits for, as an object. */
void routes_write_level(struct json_text *text, const struct cluster *cluster);
/* 501: older nodes would not understand it, or an operator holds the level back; `level` says who.
 * `field` may be NULL; `what` begins a sentence. */
void routes_refuse_level(const struct call *call, const char *field, const char *what,
                         uint32_t needed);

/* What became of what the system group was to log. */
void routes_refuse_defined(struct http_request *request, const struct effect *defined);

/* Whether the hunt is paused now. */
bool routes_hunt_paused(const struct call *call, const struct hunt *hunt);
/* `"play":"open"`, or `"paused"` and since when. */
void routes_write_play(struct json_text *text, const struct call *call, const struct hunt *hunt);
/* `"message":"..."`; nothing where there is none. */
void routes_write_message(struct json_text *text, const struct hunt *hunt);
/* Why node_player_command had no answer. */
void routes_refuse_player_command(struct http_request *request, enum status status);

/* Until when the newest whole backup has everything, in ms since 1970; 0: none is known of. */
uint64_t routes_last_backup_ms(const struct routes *routes);

/* The epoch that is open by this node's clock. */
uint64_t routes_present_epoch(const struct routes *routes, const struct settings *settings);

/* Those who follow events (routes_stream.c); NULL: no memory, descriptor or thread. */
struct feeds *routes_feeds_new(struct routes *routes);

/* Large bodies (routes_reading.c). */

/* A body of more than this, with its coding or without, is read aside: reading it takes as long as
 * judging hundreds of claims. */
#define ROUTES_LARGE_BYTES ((size_t)32 << 10)

/* A request whose body is read on the other thread; the first member of what more is known of it.
 * Body and headers stay where they are until it is answered. */
struct reading {
    /* Reads; on the other thread. */
    void (*read)(struct reading *reading);
    /* Replies, or hands the request to a `waiting`. */
    void (*take)(const struct call *call, struct reading *reading);
    /* Frees all; on the other thread, since that can take as long. */
    void (*free)(struct reading *reading);
    /* Ours. */
    const struct routes *routes;
    struct http_request *request;
    struct body_job job;
};

/* Has it read; 503 and freed when too many wait. `reading` is from the heap, with the functions. */
void routes_read_large(const struct call *call, struct reading *reading);

/* Answering (routes_reply.c). */

/* A body of a GET. Nothing of it is kept. */
struct routes_body {
    const char *type;
    const char *cache_control;
    const void *data;
    size_t bytes;
    bool tagged;     /* with an ETag ... */
    uint64_t digest; /* ... made of this, which stands for the data */
    const void *gzip;
    size_t gzip_bytes;                 /* 0: it is made when it is wanted */
    const struct http_shared *shared;  /* data and gzip are; NULL: they are copied */
    const struct http_header *headers; /* further ones */
    size_t headers_count;              /* at most ROUTES_HEADERS_MAX */
};

#define ROUTES_HEADERS_MAX 4

/* 200 with the body, gzipped where the client wants that and it is worth it; or 304 where the
 * client has it. */
void routes_reply_body(struct http_request *request, const struct routes_body *body);
/* True: routes_reply_body would use `gzip`. */
bool routes_wants_gzip(struct http_request *request, size_t bytes);

/* 200 with the JSON, which is freed. */
void routes_reply(struct http_request *request, struct json_text *text);
/* The same with an ETag over the text. */
void routes_reply_cached(struct http_request *request, struct json_text *text,
                         const char *cache_control);
#define ROUTES_CACHE_CHECKED "no-cache"

/* Whether If-Match and If-None-Match let a request change what a GET answers with this text, which
 * is tagged; NULL: there is nothing yet (RFC 9110 13.1). */
bool routes_may_change(struct http_request *request, const char *text);

/* `"missing_ranges":[...]` */
void routes_write_numbers(struct json_text *text, const char *key, const uint32_t *numbers,
                          uint32_t count);
/* `"settled_through_epoch":"..."`; nothing while no epoch is settled. */
void routes_write_settled(struct json_text *text, bool settled, uint64_t epoch);
/* `"name":"Anna"`, what a player is called; nothing where he has no name: "" or NULL. */
void routes_write_name(struct json_text *text, const char *name);
/* `"behind_since_ms":...`; nothing where nothing is missing: 0. */
void routes_write_behind(struct json_text *text, uint64_t since_ms);

/* A request that the node will answer. It is owned by the callback, which takes what it needs and
 * frees it; `request` becomes NULL when the server is closed before. */
struct waiting {
    struct http_request *request;
    const struct routes *routes;
    uint16_t hunt;
    struct name name;
    struct player_id player;
    uint16_t treasure; /* of a list; LIST_CURSOR_PLAYERS: it is one of players */
    const char *field; /* the parameter that names the epoch; NULL: none does */
    bool removes;      /* a node, for good */
    bool forced;       /* a drain */
    bool frozen;       /* what was done by hand since is not told */
    bool brief;        /* of a player's page: who is no friend of his sees what the board shows */
    bool unranked;     /* his own page while the board is frozen */
    bool is_signed;    /* the receipt is to be */
};
/* The cluster's level is high enough to prove anything; else 501. */
bool routes_can_prove(const struct call *call);

/* What stands for a player where the hunt proves its winners: PROOF_TAG_BYTES. False: it cannot
 * have proved anything yet. */
bool routes_player_tag(const struct call *call, const struct hunt *hunt,
                       const struct player_id *player, uint8_t *ret_tag);

/* Answers with a short text that proves something. */
void routes_reply_note(struct http_request *request, const char *text, size_t bytes);

/* Answers with a signed receipt of the result, later; false: there is none of such a result, or not
 * yet. */
bool routes_reply_signed(const struct waiting *waiting, const struct result *result);

/* NULL: no memory, and the request is answered. */
struct waiting *routes_wait(const struct call *call);

#endif
