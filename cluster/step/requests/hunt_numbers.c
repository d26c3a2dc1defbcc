#include "cluster/hunt_numbers.h"

#include "cluster/base/hash.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

#define CURRENT_MS 1000

bool cluster_system_current(const struct cluster *cluster)
{
    return stale_reads_system_within(cluster, CURRENT_MS);
}

/* Half the delay before reuse; the rest is the margin for detecting a partition. */
static bool has_lease(const struct cluster *cluster)
{
    const uint64_t epoch_ms = cluster_settings(cluster)->epoch_ms;
    return stale_reads_system_within(cluster, epoch_ms * BOARDS_KEPT / 2);
}

/* A replica that merely lags behind the system state proves nothing. */
static bool contradicts(const struct range_state *range, const struct hunt *hunt)
{
    const uint32_t learned = range_state_learned(range, hunt->number);
    if (learned < hunt->newest || (learned == hunt->newest && hunt_undecided(hunt) == NULL))
        return false;
    const struct name *id = range_state_hunt_id(range, hunt->number);
    return id == NULL || !name_equal(id, &hunt->name);
}

bool cluster_hunt_outdated(const struct cluster *cluster, const struct hunt *hunt)
{
    for (uint32_t range = 0; range < cluster->range_end; range++) {
        const struct range_replica *local = cluster->range_replicas[range];
        if (local != NULL && local->state != NULL && contradicts(local->state, hunt))
            return true;
    }
    return !has_lease(cluster) && stale_reads_reconnected(cluster);
}

bool cluster_may_hold_write(const struct cluster *cluster, const struct player_id *player)
{
    return has_lease(cluster) ||
           !stale_reads_cut_off(cluster,
                                hash_range(hash_player(player), cluster_settings(cluster)->ranges));
}
