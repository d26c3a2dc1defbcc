#include "cluster/step/replicas/rank_upkeep.h"

#include "cluster/hunt/engine_rank.h"
#include "cluster/step/replicas/quiesce.h"
#include "cluster/step/state.h"

void rank_upkeep_applied(struct cluster *cluster, uint32_t actions)
{
    cluster->rank_upkeep.actions += actions;
}

void rank_upkeep_tick(struct cluster *cluster)
{
    struct rank_upkeep *upkeep = &cluster->rank_upkeep;
    const bool busy = upkeep->actions > RANK_UPKEEP_BUSY_ACTIONS;
    upkeep->actions = 0;
    if (busy)
        return;
    uint32_t left = RANK_UPKEEP_PLAYERS;
    for (uint32_t i = 0; i < RANK_UPKEEP_RANGES && i < cluster->range_end; i++) {
        struct range_state *state = cluster_range_state(cluster, upkeep->range);
        if (state != NULL)
            left -= engine_rank_update(range_state_engine(state), left);
        if (left == 0) {
            quiesce_wake(cluster); /* an idle node ticks less often */
            return;
        }
        upkeep->range = (upkeep->range + 1) % cluster->range_end;
    }
}
