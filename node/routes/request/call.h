/* node/routes/request/call.h -- State and helpers shared by the route handlers.
 *
 * See also table.h (routes), auth.h (access), params.h (parsing), forward.h and reply.h. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_CALL_H
#define CAIRN_NODE_ROUTES_REQUEST_CALL_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

#include "cluster/cluster.h"
#include "node/http/http.h"
#include "node/http/http_amendment.h"
#include "node/http/proxy.h"
#include "node/routes/request/body_reader.h"
#include "node/routes/cache/page_cache.h"
#include "node/routes/request/shares.h"
#include "node/turn/node.h"
#include "proto/player_token.h"

struct feeds;
struct file_downloads;
struct file_uploads;
struct forwarder;
struct hunt_queue;
struct join_budget;
struct origins;
struct player_write_rates;
struct proofs;
struct route_method;
struct site;
struct token_set;
struct usage_cache;
struct wire_scratch;

struct routes {
    struct node *node;
    struct proxy *proxy;
    struct forwarder *forwarder;
    struct page_cache *pages;            /* pages of complete boards */
    struct wire_scratch *scratch;        /* buffers for POST /hunt */
    struct wire_scratch *worker_scratch; /* the same for each HTTP worker thread */
    unsigned workers;
    struct origins *origins;         /* of the members' pages */
    struct body_reader *body_reader; /* parses large bodies */
    struct feeds *feeds;             /* event streams and long polls */
    struct proofs *proofs;           /* signed lists of winners */
    struct shares *shares;           /* each client's part of bounded resources */
    struct join_budget *join_budget; /* rate limits on joining */
    void *description_gzip;          /* NULL if compression ran out of memory */
    size_t description_gzip_bytes;
    struct file_downloads *file_downloads;
    struct file_uploads *file_uploads;
    struct player_write_rates *player_writes;
    struct hunt_queue *imports;
    struct hunt_queue *drafts; /* hunt files, previews and pictures */
    struct usage_cache *usage;
    const struct site *site;   /* the web pages */
    struct token_set *admin;   /* NULL if not configured: loopback is trusted */
    struct token_set *backend; /* NULL if not configured: anyone may claim */
    struct derived_keys {
        atomic_bool known; /* then any thread may read the keys */
        struct player_keys keys;
    } * player_keys;
};

/* A request's wait for the system group's quorum (forward.h). All zero before it begins. */
struct confirmation {
    struct system_read read;
    uint64_t until_ms;
};

/* One request, as a handler sees it. Valid only until the handler returns. */
struct call {
    const struct routes *routes;
    struct http_request *request;
    const struct http_path *path;            /* NULL for a prepared request (prepared_actions.h) */
    const struct route_method *method;       /* the row of the route table; NULL in callbacks */
    struct http_amendment amendment;         /* applies wherever the request is forwarded to */
    const struct confirmation *confirmation; /* of the call that this one continues, or NULL */
};

/* A request that awaits the core's reply. The callback owns and frees it. `request` becomes NULL
 * if the server closes first. */
struct waiting {
    struct http_request *request;
    const struct routes *routes;
    uint64_t retry_until_ms; /* for routes_retry_leaderless() */
    uint16_t hunt;           /* the hunt's number, as in the logs */
    struct name name;
    struct player_id player;
    uint16_t treasure; /* whose finders are listed, or LIST_CURSOR_PLAYERS */
    const char *field; /* the parameter that pinned the epoch, or NULL */
    bool removes;      /* the command removes a node permanently */
    bool forced;       /* the drain is forced */
    bool frozen;       /* the board is frozen: hide voids, and call nothing final */
    bool brief;     /* omit what is not public: most of a player's page, or the awards' treasures */
    bool one_page;  /* the list has no cursor */
    bool is_signed; /* sign the receipt */
    bool kept_unlisted; /* an organiser's file would have listed the hunt */
};

/* Holds the request until the core replies. Replies 503 and returns NULL if out of memory. */
struct waiting *routes_wait(const struct call *call);
/* Returns the hunt numbered `waiting->hunt`, which must exist. */
const struct hunt *routes_waiting_hunt(const struct waiting *waiting);
/* Replies with the reason why a hunt command failed. STATUS_INVALID means that the hunt was deleted
 * first. */
void routes_refuse_failed_command(const struct waiting *waiting, const struct effect *defined);
/* The same for publishing or deleting `hunt`, which may be NULL. Here it means an incompatible
 * version. */
void routes_refuse_failed_rollout(const struct waiting *waiting, const struct hunt *hunt,
                                  const struct effect *defined);

/* --- Admission. Each function replies and returns false (or NULL) if it rejects the call. ----- */

/* Load shedding: 503 if the core's backlog is too long. */
bool routes_admit_load(const struct call *call);
/* Takes the client's share of a resource, unless the caller is routes_sees_all() or another node.
 * On false the request may also be waiting for it, as shares_take() describes. */
bool routes_admit_share(const struct call *call, const struct share_need *need);
/* Likewise for a read, if it is consistent. Call it before forwarding, which hides the client. */
bool routes_admit_read(const struct call *call, const struct query *query);
/* 503 while the disk is too full for requests that grow the log. */
bool routes_admit_growth(const struct call *call);
/* 503 if this node is cut off and the hunt's number may be stale (cluster_may_hold_write()). */
bool routes_admit_write(const struct call *call, const struct player_id *player);
/* 501 if the cluster's level is below the route's. The problem includes the `level` object. */
bool routes_admit_level(const struct call *call);
/* Like routes_admit_level(), without the `level` object. `field` may be NULL. */
bool routes_admit_level_brief(const struct call *call, const char *field);
/* Returns the cluster's settings; 503 until this node knows them. */
const struct settings *routes_settings(const struct call *call);

/* The server's head callback: sets a request's limits, and rejects a large body unread. It uses
 * only the head, the route table and the tokens. Its context is the `struct routes`. */
http_head_fn routes_screen_head;
/* The server's prepare callback, for requests with actions (prepared_actions.h). Likewise. */
http_prepare_fn routes_prepare;
/* Updates the origins that are allowed because they are members' (origins.h). */
void routes_update_origins(const struct routes *routes);

/* --- Cluster state ---------------------------------------------------------------------------- */

/* Returns the member with this name, or NULL. */
const struct member *routes_find_member(const struct routes *routes, const struct name *name);
bool routes_hunt_paused(const struct call *call, const struct hunt *hunt);
/* Returns the time up to which the latest complete backup has all data (Unix ms), or 0. */
uint64_t routes_last_backup_ms(const struct routes *routes);
/* Returns the epoch that is open by this node's clock. */
uint64_t routes_present_epoch(const struct routes *routes, const struct settings *settings);
/* Computes the player's tag, the PROOF_TAG_BYTES that stand for their id in the hunt's proofs.
 * Returns false if the hunt cannot have issued a proof yet. */
bool routes_player_tag(const struct call *call, const struct hunt *hunt,
                       const struct player_id *player, uint8_t *ret_tag);

/* --- Web pages (handlers/site.c) and event feeds (handlers/stream.c)
 * ------------------------------ */

/* Returns the compressed pages, or NULL if out of memory. The first call compresses them, and they
 * last as long as the process. Event-loop thread only. */
const struct site *site_get(void);
/* Returns true if the path names a page or one of its assets. */
bool site_has(const struct http_path *path);
/* Returns NULL if out of memory, descriptors or threads. */
struct feeds *routes_feeds_new(struct routes *routes);

/* --- Large bodies (request/reading.c) ----------------------------------------------------------
 */

/* A body larger than this, compressed or not, is parsed on a worker thread: parsing it takes as
 * long as judging hundreds of claims. */
#define ROUTES_LARGE_BYTES ((size_t)32 << 10)

/* A request whose body is parsed on the worker thread. Embed it as the first member of the
 * handler's own state. The request's body and headers stay valid until it is answered. */
struct reading {
    /* Parses the body, on the worker thread. */
    void (*read)(struct reading *reading);
    /* Replies or calls routes_wait(), on the event loop. */
    void (*take)(const struct call *call, struct reading *reading);
    /* Frees everything, on the worker thread, because that can take as long as parsing. */
    void (*free)(struct reading *reading);
    /* Private. */
    const struct routes *routes;
    struct http_request *request;
    bool by_organiser; /* the token is verified again before `take` */
    struct confirmation confirmation;
    struct body_job job;
    /* For hunt_queue.h. */
    struct hunt_queue *queue;
    struct name hunt;
    TAILQ_ENTRY(reading) entry;
};

/* Queues `reading`, which is heap-allocated and has its callbacks set. Frees it instead if the
 * queue is full (503), or if the request has to wait for its client's share. */
void routes_read_large(const struct call *call, struct reading *reading);

/* For a queue: prepares `reading->job`, whose `done` must call routes_reading_take(). */
void routes_reading_init(struct reading *reading, const struct call *call,
                         void (*done)(void *reading));
void routes_reading_take(struct reading *reading);

#endif
