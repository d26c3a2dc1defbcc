/* node/routes/table.h -- The route table (routes.c): its row type and its handlers.
 *
 * After the path, the method and the names of the query parameters have matched, the dispatcher
 * applies the row in this order, and stops at the first rejection:
 *
 *   early_flag (400), sheds (503), access (401, 403), needs_cluster (503), level (501), share,
 *   an organiser's rate of writes to players (429; rows with SHARE_COMMANDS), handle
 *
 * Clients can observe this order. ACCESS_ACTIONS is the exception: it is checked before `sheds`.
 *
 * Before it reads a chunked body or one above ROUTE_BODY_BYTES, it applies the steps that need only
 * the head: path, method, parameters, early_flag and access, and then body_bytes_max (413). An
 * organiser token is verified only afterwards, because HTTP worker threads cannot do that. */
#ifndef CAIRN_NODE_ROUTES_TABLE_H
#define CAIRN_NODE_ROUTES_TABLE_H

#include "node/routes/request/auth.h"
#include "node/routes/request/forward.h"
#include "node/routes/request/call.h"

/* A handler replies, forwards the request, or holds it to reply later (routes_wait()). */
typedef void route_fn(const struct call *call);
route_fn routes_post_hunt, routes_post_claims, routes_get_receipt;
route_fn routes_get_player, routes_put_name, routes_erase_player;
route_fn routes_join_hunt, routes_renew_token;
route_fn routes_ban_player, routes_unban_player, routes_ban_joined, routes_get_corrections;
route_fn routes_put_adjustment, routes_delete_adjustment, routes_void_claim;
route_fn routes_get_leaderboard, routes_get_around, routes_get_epoch;
route_fn routes_get_awards, routes_get_proof, routes_get_proof_key, routes_get_signed_receipt;
route_fn routes_get_players, routes_get_finders;
route_fn routes_get_events;
route_fn routes_put_hunt, routes_get_hunt, routes_get_hunts, routes_get_hunt_info, routes_get_tiles;
route_fn routes_get_usage;
route_fn routes_post_preview;
route_fn routes_pause_hunt, routes_resume_hunt, routes_post_run;
route_fn routes_put_message, routes_delete_message, routes_delete_hunt;
route_fn routes_get_organiser, routes_put_organiser, routes_delete_organiser;
route_fn routes_get_files, routes_get_file, routes_put_file, routes_delete_file;
route_fn routes_post_import;
route_fn routes_get_cluster, routes_get_health, routes_get_ready;
route_fn routes_get_metrics;
route_fn routes_drain_node, routes_undrain_node, routes_remove_node;
route_fn routes_get_settings, routes_change_settings;
route_fn routes_get_level, routes_raise_level, routes_hold_level, routes_release_level;
route_fn routes_get_backup, routes_get_backup_chunk, routes_note_backup;
route_fn routes_get_description;
route_fn routes_get_site;

#define ROUTE_PARAMETERS_MAX 5

/* The default limit on a body. The longest valid one, with every character escaped, is 4 KiB. */
#define ROUTE_BODY_BYTES ((size_t)8 << 10)
/* Only limits.body_bytes applies, which also caps every other limit. */
#define ROUTE_BODY_LARGE SIZE_MAX

/* The cluster level that a method needs. */
struct route_level {
    uint32_t minimum;    /* 0 if any level will do */
    const char *feature; /* the subject of the 501's message */
    bool deferred;       /* the handler calls routes_admit_level(), after its own checks */
};

/* One method of a route. It is not routed unless both `handle` and `access` are set. */
struct route_method {
    route_fn *handle;
    enum route_access access;
    enum route_owner owner; /* applied by routes_forward_to_owner(), once the request is valid */
    struct route_level level;
    enum share_kind share; /* what an unprivileged request uses until it ends (shares.h) */
    size_t body_bytes_max; /* above ROUTE_BODY_BYTES, or 0 for that */
    uint32_t retry_ms;     /* of an idempotent write: how long it waits for a leader */
    bool sheds;            /* rejected under overload; for requests that load the core */
    bool needs_cluster;    /* rejected until this node knows the cluster's settings */
    const char *parameters[ROUTE_PARAMETERS_MAX]; /* the accepted query parameters */
    const char *early_flag; /* a boolean parameter that is validated before access, or NULL */
};

struct http_route {
    const char *pattern; /* a segment in braces matches any non-empty text */
    struct route_method get, post, put, patch, remove;
    bool any_query; /* do not validate the query, since monitors often append cache busters */
    bool essential; /* served even when the node is out of connections */
};

/* Returns the table, for the tests that compare it with openapi.yaml. */
const struct http_route *routes_table(size_t *ret_count);
/* Returns the route's row for this verb, or NULL if the method is not allowed. */
const struct route_method *routes_find_method(const struct http_route *route, enum http_verb verb);

#endif
