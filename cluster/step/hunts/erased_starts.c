#include "cluster/step/hunts/erased_starts.h"

#include "cluster/base/hash.h"
#include "cluster/hunt/route_starts.h"
#include "cluster/step/nodes/system.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/requests/leaders.h"
#include "cluster/step/state.h"

void erased_starts_received(struct cluster *cluster, const struct erased_start_message *message)
{
    if (!system_leads(cluster) || !cluster_has_capacity(cluster))
        return;
    const struct record record = {
        .kind = RECORD_HASH_START, .hunt = message->hunt, .player = message->hashed};
    uint64_t index;
    const enum status status =
        replicas_propose(cluster, cluster->system_replica->group, &record, &index);
    (void)status; /* the report is repeated */
}

static bool is_erased_here(const struct cluster *cluster, uint16_t hunt,
                           const struct player_id *player)
{
    const struct range_replica *local = cluster_range_replica(
        cluster, hash_range(hash_player(player), cluster_settings(cluster)->ranges));
    return !route_starts_is_hashed(player) && local != NULL && local->state != NULL &&
           group_leads(local->replica.group) &&
           engine_was_erased(range_state_engine(local->state), hunt, player);
}

/* Returns true if the route has an erased id. */
static bool report_route(struct cluster *cluster, uint16_t hunt, const struct hunt_route *route)
{
    bool found = false;
    for (uint16_t i = 0; i < route->start_count && cluster_has_capacity(cluster); i++) {
        if (!is_erased_here(cluster, hunt, &route->starts[i].player))
            continue;
        found = true;
        const struct message message = {
            .kind = MESSAGE_ERASED_START,
            .erased_start = {hunt, route_starts_hashed_id(&route->starts[i].player)}};
        if (!leaders_send_to_system(cluster, &message))
            erased_starts_received(cluster, &message.erased_start);
    }
    return found;
}

/* Returns false if the hunt has no starts. A report covers all versions, so one is enough. */
static bool search_hunt(struct cluster *cluster, const struct hunt *hunt)
{
    bool has_starts = false;
    for (uint32_t i = 0; i < hunt->version_count; i++) {
        const struct definition *definition = hunt->versions[i].definition;
        if (definition == NULL || definition->route.start_count == 0)
            continue;
        has_starts = true;
        if (report_route(cluster, hunt->number, &definition->route))
            break;
    }
    return has_starts;
}

void erased_starts_tick(struct cluster *cluster)
{
    struct erased_starts *search = &cluster->erased_starts;
    if (cluster_now_ms(cluster) < search->due_ms)
        return;
    search->due_ms = cluster_now_ms(cluster) + ERASED_STARTS_SEARCH_MS;
    const uint32_t hunts = system_state_hunts(cluster->system);
    for (uint32_t i = 0; i < hunts; i++) {
        search->hunt = (search->hunt + 1) % hunts;
        if (search_hunt(cluster, system_state_hunt(cluster->system, search->hunt)))
            return;
    }
}
