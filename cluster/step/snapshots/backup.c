#include "cluster/step/snapshots/backup.h"

#include "cluster/ranges/range_backup.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/hunts/rollout.h"
#include "cluster/step/snapshots/snapshots.h"
#include "cluster/step/state.h"

void backup_hold(struct cluster *cluster, uint64_t purge_epoch)
{
    cluster->backup.until_us = cluster->now.monotonic_us + UINT64_C(1000) * CLUSTER_BACKUP_MS;
    cluster->backup.purge_epoch = purge_epoch;
}

bool backup_holds(const struct cluster *cluster)
{
    return cluster->now.monotonic_us < cluster->backup.until_us;
}

bool backup_awaits_purge(const struct cluster *cluster, uint64_t first, uint64_t end)
{
    const uint64_t epoch = cluster->backup.purge_epoch;
    return backup_holds(cluster) && first <= epoch && epoch < end;
}

/* Uses the newest known stamp or the local clock, allowing for a peer's clock being ahead. */
static bool is_over(const struct cluster *cluster, uint64_t epoch, uint32_t epoch_ms)
{
    const uint64_t now = hlc_from_us(cluster->now.physical_us + HLC_MAX_OFFSET_US);
    return epoch < epoch_of(now > cluster->hlc.last ? now : cluster->hlc.last, epoch_ms);
}

/* A future epoch is rejected because it would hide every backup taken until then. */
void backup_record(struct cluster *cluster, const struct cluster_event *event)
{
    const uint64_t request_id = event->backed_up.request_id;
    const struct settings *settings = cluster_settings(cluster);
    if (settings == NULL)
        rollout_refuse(cluster, request_id, STATUS_NOT_LEADER);
    else if (!is_over(cluster, event->backed_up.epoch, settings->epoch_ms))
        rollout_refuse(cluster, request_id, STATUS_INVALID);
    else
        rollout_propose(cluster, request_id,
                        &(struct record){.kind = RECORD_BACKUP, .epoch = event->backed_up.epoch});
}

bool cluster_backup(const struct cluster *cluster, uint32_t group, uint64_t epoch,
                    struct cluster_backup *ret_backup)
{
    const struct local_replica *replica = replicas_find(cluster, group);
    if (replica == NULL || !replica->readable || snapshots_is_storing(cluster, group))
        return false;
    struct cluster_backup backup = {
        .through = group_applied(replica->group),
        .leads = group_role(replica->group) == GROUP_LEADER,
        .purge_epoch = replica->purge.oldest,
    };
    if (group_durable(replica->group) < backup.through)
        return false;
    if (group != GROUP_SYSTEM && epoch != 0) {
        const struct range_state *state = cluster_range_state(cluster, group);
        if (range_state_open_epoch(state) <= epoch)
            return false;
        /* A later snapshot was received or taken meanwhile, so that epoch's state is gone. */
        if (replica->snapshot.epoch > epoch)
            return false;
        backup.boards_known = range_backup_boards(state, epoch, &backup.boards);
    }
    *ret_backup = backup;
    return true;
}
