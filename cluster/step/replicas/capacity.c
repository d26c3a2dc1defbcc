#include "cluster/step/replicas/capacity.h"

#include "cluster/hunt/engine_capacity.h"
#include "cluster/ranges/range_capacity.h"
#include "cluster/stalls.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

/* Any record raises a range's level, but a full range gets none until its epoch ends: its leader
 * rejects new players without proposing them. So a range whose level is still too low after a
 * migration counts too. */
static bool is_behind(const struct cluster *cluster, const struct range_replica *local)
{
    if (range_state_level(local->state) < LEVEL_CAPACITY &&
        engine_players(range_state_engine(local->state)) > 0)
        return true;
    return range_capacity_players_max(local->state) < cluster_live_settings(cluster)->players_max;
}

void capacity_tick_range(struct cluster *cluster, struct range_replica *local)
{
    if (!is_behind(cluster, local))
        return;
    const uint32_t players_max = cluster_live_settings(cluster)->players_max;
    if (local->logged.players_max >= players_max || !cluster_has_capacity(cluster))
        return;
    uint8_t body[RANGE_CAPACITY_BYTES];
    const struct record record = range_capacity_record(players_max, body);
    uint64_t index;
    if (replicas_propose(cluster, local->replica.group, &record, &index) == STATUS_OK)
        local->logged.players_max = players_max;
}

static void add_shortages(const struct engine *engine, struct shortages *shortages)
{
    for (enum resource resource = 0; resource < RESOURCE_COUNT; resource++) {
        const struct usage usage = engine_usage(engine, resource);
        const uint8_t bit = (uint8_t)(1U << resource);
        if (usage.used >= usage.capacity)
            shortages->full |= bit;
        else if (UINT64_C(100) * usage.used >= (uint64_t)CAPACITY_LOW_PERCENT * usage.capacity)
            shortages->low |= bit;
    }
}

struct shortages capacity_local_shortages(const struct cluster *cluster)
{
    struct shortages shortages = {0};
    for (uint32_t range = 0; range < cluster->range_end; range++) {
        const struct range_replica *local = cluster->range_replicas[range];
        /* Skip a replica that is behind: it may be replaying a shortage that has been fixed. */
        if (local != NULL && local->state != NULL && !is_behind(cluster, local))
            add_shortages(range_state_engine(local->state), &shortages);
    }
    return shortages;
}

struct shortages capacity_shortages(const struct cluster *cluster)
{
    struct shortages shortages = capacity_local_shortages(cluster);
    const struct members *members = cluster->membership.members;
    for (uint32_t i = 1; i < members_count(members); i++) {
        const struct members_view view = members_at(members, i);
        if (!view.routable || !view.listed)
            continue;
        shortages.low |= view.hints->shortages.low;
        shortages.full |= view.hints->shortages.full;
    }
    return shortages;
}
