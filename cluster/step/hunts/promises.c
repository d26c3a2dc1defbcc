#include "cluster/step/hunts/promises.h"

#include "cluster/legacy/range_promises.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

uint64_t promises_limit(const struct range_replica *local)
{
    return range_state_promise(local->state);
}

/* This node's system state may be old, and lack the version or its decision. */
static bool is_decided(const struct hunt *hunt, uint32_t version)
{
    return hunt != nullptr &&
           (version < hunt->newest || (version == hunt->newest && hunt_undecided(hunt) == nullptr));
}

void promises_tick_range(struct cluster *cluster, struct range_replica *local)
{
    struct range_learned learned;
    for (uint32_t at = 0; range_state_unresolved(local->state, at, &learned); at++) {
        const struct hunt *hunt = system_state_hunt(cluster->system, learned.hunt);
        uint32_t *resolved = &local->logged.promises.resolve_version[learned.hunt];
        if (*resolved >= learned.version || !is_decided(hunt, learned.version))
            continue;
        const struct record record = range_promises_resolution(hunt, &learned);
        uint64_t index;
        if (!cluster_has_capacity(cluster) ||
            replicas_propose(cluster, local->replica.group, &record, &index) != STATUS_OK)
            return;
        *resolved = learned.version;
    }
}
