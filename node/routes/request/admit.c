#include "node/routes/request/admit.h"

#include <jansson.h>

#include "cluster/hunt/fault_table.h"
#include "cluster/hunt_numbers.h"
#include "node/hunts/hunt_json.h"
#include "node/routes/request/caller.h"
#include "node/routes/request/reply.h"

bool routes_admit_load(const struct call *call)
{
    if (node_admits(call->routes->node, http_request_received_us(call->request)))
        return true;
    routes_refuse(call->request, 503, "overloaded", NULL, "this node is overloaded; retry shortly");
    return false;
}

bool routes_admit_share(const struct call *call, const struct share_need *need)
{
    return http_request_is_privileged(call->request) || routes_sees_all(call) ||
           shares_acquire(call->routes->shares, call->request, need);
}

bool routes_admit_read(const struct call *call, const struct query *query)
{
    return !query->consistent ||
           routes_admit_share(call, &(struct share_need){.kind = SHARE_BARRIERS});
}

/* Minimum time for the node to notice and trust newly freed disk space. */
#define DISK_FULL_RETRY_S 5

bool routes_admit_growth(const struct call *call)
{
    if (!node_disk_full(call->routes->node))
        return true;
    routes_refuse_problem(
        call->request,
        &(struct http_problem){
            503, "disk_full",
            "this node's disk is nearly full; writes are rejected until space is freed",
            .retry_after_s = DISK_FULL_RETRY_S});
    return false;
}

bool routes_admit_write(const struct call *call, const struct player_id *player)
{
    if (cluster_may_hold_write(node_cluster(call->routes->node), player))
        return true;
    routes_refuse_stale(call->request);
    return false;
}

struct join_attempt routes_join_attempt(const struct call *call, const char *hunt, bool guessable)
{
    return (struct join_attempt){.caller = http_request_caller(call->request),
                                 .privileged = http_request_is_privileged(call->request),
                                 .guessable = guessable,
                                 .hunt = hunt,
                                 .now_us = node_monotonic_us(call->routes->node)};
}

bool routes_admit_join(const struct call *call, const struct join_attempt *attempt)
{
    const enum join_verdict verdict = join_budget_admit(call->routes->join_budget, attempt);
    if (verdict == JOIN_TOO_MANY_WRONG)
        routes_refuse_wrong_codes(call->request);
    else if (verdict != JOIN_ADMITTED)
        routes_refuse(call->request, 429, "too_many_joins", NULL,
                      "too many players are joining on this node; retry shortly");
    return verdict == JOIN_ADMITTED;
}

const struct settings *routes_settings(const struct call *call)
{
    const struct settings *settings = system_state_settings(routes_system_state(call->routes));
    if (settings == NULL)
        routes_refuse_in_restart(call->request, "not_ready",
                                 "this node has not joined a cluster yet");
    return settings;
}

/* --- The cluster's level ---------------------------------------------------------------------- */

bool routes_admit_migration(const struct call *call)
{
    const struct cluster *cluster = node_cluster(call->routes->node);
    if (call->method->while_migrating || !cluster_migrating(cluster))
        return true;
    routes_refuse_problem(
        call->request, &(struct http_problem){503, "not_ready", cluster_migration_reason(cluster),
                                              .members = json_pack("{s:s}", "why", "migrating")});
    return false;
}

/* Clients do not retry a 501, and a node that is behind, for example while it replays its log after
 * a restart, may have missed a rise. Returns false after replying 503. */
static bool admit_known_level(const struct call *call, uint32_t needed)
{
    if (routes_settings(call) == NULL)
        return false;
    const struct cluster *cluster = node_cluster(call->routes->node);
    if (cluster_system_current(cluster) && cluster_level(cluster) < needed)
        return true;
    routes_refuse_in_restart(
        call->request, "unavailable",
        "this node's view of the cluster's level may be out of date; it is safe to retry");
    return false;
}

void routes_refuse_level(const struct call *call, const char *field, const char *what,
                         uint32_t needed)
{
    if (!admit_known_level(call, needed))
        return;
    const struct cluster *cluster = node_cluster(call->routes->node);
    struct json_text text = {0};
    const struct hunt_fault fault = fault_needs_level(what, needed, cluster_level(cluster));
    json_text_object(&text);
    json_text_key(&text, "level");
    routes_write_level(&text, cluster);
    json_text_object_end(&text);
    json_t *members = json_text_ok(&text) ? json_loadb(text.data, text.used, 0, NULL) : NULL;
    json_text_fini(&text);
    (void)json_object_set_new(members, "args", hunt_fault_arguments_json(&fault));
    routes_refuse_problem(call->request,
                          &(struct http_problem){501, "not_supported", fault.detail, .field = field,
                                                 .members = members});
}

bool routes_admit_level(const struct call *call)
{
    const struct route_level *needed = &call->method->level;
    if (cluster_level(node_cluster(call->routes->node)) >= needed->minimum)
        return true;
    routes_refuse_level(call, NULL, needed->feature, needed->minimum);
    return false;
}
