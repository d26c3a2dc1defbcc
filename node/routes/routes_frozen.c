/* Frozen boards: from `frozen_at` on, only organisers and back ends see new results, until a later
 * version of the hunt reveals them. */
#include "cluster/base/hlc.h"
#include "node/routes/auth.h"

bool routes_frozen(const struct call *call, const struct hunt *hunt, uint64_t *ret_last)
{
    const struct cluster *cluster = node_cluster(call->routes->node);
    const struct settings *settings = cluster_settings(cluster);
    return settings != NULL &&
           cluster_frozen(cluster, hunt, routes_present_epoch(call->routes, settings), ret_last) &&
           !routes_sees_all(call);
}

uint64_t routes_frozen_since(const struct call *call, const struct hunt *hunt)
{
    const struct cluster *cluster = node_cluster(call->routes->node);
    const struct settings *settings = cluster_settings(cluster);
    uint64_t last;
    if (!routes_frozen(call, hunt, &last))
        return 0;
    const uint64_t present = routes_present_epoch(call->routes, settings);
    const struct definition *definition = hunt_active_in(hunt, present)->definition;
    const uint64_t now_ms = node_now(call->routes->node).physical_us / 1000;
    return now_ms >= (uint64_t)definition->frozen_at_ms ? epoch_start(last + 1, settings->epoch_ms)
                                                        : 0;
}

void routes_refuse_frozen(struct http_request *request)
{
    static const struct http_header uncached = {"Cache-Control", "no-store"};
    http_reply_problem(
        request,
        &(struct http_problem){
            .status = 403,
            .code = "frozen",
            .detail = "the hunt's boards are frozen; this is hidden until they are revealed",
            .headers = &uncached,
            .headers_count = 1});
}
