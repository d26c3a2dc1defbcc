#include "cluster/step/snapshots/state_writer.h"

#include "cluster/step/state.h"
#include "cluster/step/nodes/system.h"

bool state_writer_possible(const struct cluster *cluster, const struct local_replica *replica)
{
    if (cluster_settings(cluster) == NULL)
        return false;
    if (replica->number == GROUP_SYSTEM)
        return system_is_ours(cluster);
    const struct range_state *state = cluster->range_replicas[replica->number]->state;
    return state != NULL && !range_state_is_deleting(state);
}

enum status state_writer_begin(struct cluster *cluster, const struct local_replica *replica,
                               struct group_base *ret_base, struct snapshot_writer **ret_writer)
{
    const uint32_t number = replica->number;
    group_snapshot_point(replica->group, ret_base);
    if (number == GROUP_SYSTEM)
        return system_snapshot_begin(cluster->system, number, ret_base, ret_writer);
    return range_snapshot_begin(cluster->range_replicas[number]->state, cluster_settings(cluster),
                                ret_base, ret_writer);
}

void state_writer_end(struct cluster *cluster, uint32_t group, struct snapshot_writer *writer)
{
    if (group == GROUP_SYSTEM)
        system_snapshot_end(cluster->system, writer);
    else
        range_snapshot_end(cluster->range_replicas[group]->state, writer);
}
