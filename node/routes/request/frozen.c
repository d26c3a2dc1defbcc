#include "node/routes/request/frozen.h"

#include "cluster/base/hlc.h"
#include "node/routes/request/caller.h"
#include "node/routes/request/forward.h"
#include "node/routes/request/reply.h"

bool routes_frozen(const struct call *call, const struct hunt *hunt, uint64_t *ret_last)
{
    const struct cluster *cluster = node_cluster(call->routes->node);
    const struct settings *settings = cluster_settings(cluster);
    return settings != NULL &&
           cluster_frozen(cluster, hunt, routes_present_epoch(call->routes, settings), ret_last) &&
           !routes_sees_hunt(call);
}

static uint64_t since_of(const struct routes *routes, const struct hunt *hunt)
{
    const struct cluster *cluster = node_cluster(routes->node);
    return cluster_settings(cluster) != NULL
               ? cluster_frozen_since(cluster, hunt, node_now(routes->node).physical_us)
               : 0;
}

uint64_t routes_frozen_since(const struct call *call, const struct hunt *hunt)
{
    const uint64_t since = since_of(call->routes, hunt);
    return since != 0 && !routes_sees_hunt(call) ? since : 0;
}

bool routes_frozen_now(const struct call *call, const struct hunt *hunt, uint64_t *ret_last)
{
    return routes_frozen(call, hunt, ret_last) && routes_frozen_since(call, hunt) != 0;
}

bool routes_retry_if_frozen(const struct call *call, uint16_t hunt)
{
    if (routes_frozen_since(call, routes_hunt(call, hunt)) == 0)
        return false;
    routes_retry_at_once(call);
    return true;
}

uint64_t routes_frozen_epoch(const struct routes *routes, const struct hunt *hunt)
{
    const uint64_t since = since_of(routes, hunt);
    return since != 0 ? epoch_of(since, cluster_settings(node_cluster(routes->node))->epoch_ms) - 1
                      : ROUTES_NOT_FROZEN;
}

void routes_write_frozen(struct json_text *text, uint64_t epoch)
{
    if (epoch != ROUTES_NOT_FROZEN)
        json_text_add_quoted(text, "frozen_epoch", epoch);
}

bool routes_admit_public_scatter(const struct call *call)
{
    if (cluster_freezes_known(node_cluster(call->routes->node)) || routes_sees_hunt(call))
        return true;
    routes_refuse(call->request, 503, "not_ready", NULL,
                  "this node is catching up with the cluster; retry shortly");
    return false;
}

void routes_refuse_frozen(struct http_request *request)
{
    static const struct http_header uncached = {"Cache-Control", "no-store"};
    routes_refuse_problem(
        request,
        &(struct http_problem){
            403, "frozen", "the hunt's boards are frozen; this is hidden until they are revealed",
            .headers = &uncached, .headers_count = 1});
}
