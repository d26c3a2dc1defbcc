#include "cluster/step/snapshots/purge.h"

#include "cluster/purge.h"
#include "cluster/ranges/range_purge.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/snapshots/backup.h"
#include "cluster/step/snapshots/state_reader.h"
#include "cluster/step/state.h"

#define NOTHING_STALE UINT64_MAX

static uint64_t period_end_ms(const struct cluster *cluster)
{
    const uint64_t ms = (uint64_t)PURGE_PERIOD_EPOCHS * cluster_settings(cluster)->epoch_ms;
    return cluster_now_ms(cluster) + (ms < PURGE_PERIOD_MS ? ms : PURGE_PERIOD_MS);
}

/* --- Removals --------------------------------------------------------------------------------- */

void purge_note(struct local_replica *replica, uint64_t epoch)
{
    struct replica_purge *purge = &replica->purge;
    if (purge->oldest == 0) {
        purge->oldest = purge->newest = purge->first_stale = epoch;
        purge->checked_epoch = 0;
    }
    purge->oldest = epoch < purge->oldest ? epoch : purge->oldest;
    purge->newest = epoch > purge->newest ? epoch : purge->newest;
    purge->first_stale = epoch < purge->first_stale ? epoch : purge->first_stale;
}

/* Returns true if a deletion that an earlier step admitted is not applied yet. Admitting more while
 * the log is slow would make them commit together. The range's later settlements do not count: if a
 * commit takes longer than an epoch, one of them is always in flight. */
static bool awaits_deletion(const struct cluster *cluster)
{
    const struct purges *purges = &cluster->purges;
    const struct range_replica *last = cluster_range_replica(cluster, purges->last_range);
    if (purges->last_us == cluster->now.monotonic_us || last == NULL ||
        !group_leads(last->replica.group))
        return false;
    const struct settle_run *run = &last->logged.settle_run;
    const bool in_flight =
        run->through == purges->last_through && run->index > group_applied(last->replica.group);
    return in_flight || (last->state != NULL && range_state_is_deleting(last->state));
}

bool purge_admit_settlement(struct cluster *cluster, const struct range_replica *local,
                            uint64_t through)
{
    struct purges *purges = &cluster->purges;
    const uint64_t now_us = cluster->now.monotonic_us, burst_us = PURGE_BURST_MS * UINT64_C(1000);
    if (!range_purge_deletes_hunt(local->state, through))
        return true;
    if (now_us < purges->paced_us || awaits_deletion(cluster))
        return false;
    purges->last_range = local->replica.number;
    purges->last_through = through;
    purges->last_us = now_us;
    if (now_us - purges->paced_us > burst_us)
        purges->paced_us = now_us - burst_us;
    const uint64_t players = engine_players(range_state_engine(local->state));
    purges->paced_us += players * cluster_replicas(cluster) * 1000 / PURGE_PLAYERS_PER_MS;
    return true;
}

void purge_note_deletion(struct range_replica *local, uint32_t players)
{
    const uint64_t removed = players - engine_players(range_state_engine(local->state));
    if (removed > 0 && removed * PURGE_SHRINK_PART >= players)
        local->replica.purge.shrink_index = group_applied(local->replica.group);
}

static bool is_retained(const struct hunt *hunt)
{
    return hunt->ended_from != 0 && !hunt->freed;
}

static void note_system(struct local_replica *replica, const struct system_state *state)
{
    for (uint32_t i = 0; i < system_state_hunts(state); i++) {
        if (is_retained(system_state_hunt(state, i)))
            purge_note(replica, hunt_removal_epoch(system_state_hunt(state, i)));
    }
}

/* A snapshot does not say when its removals happened, so both bounds are noted: the oldest summary
 * that predates one, and the open epoch. */
static void note_range(struct local_replica *replica, const struct range_state *state)
{
    const uint64_t first_stale = range_purge_first_stale(state, SIZE_MAX);
    if (first_stale == NOTHING_STALE)
        return;
    purge_note(replica, first_stale);
    purge_note(replica, range_state_open_epoch(state));
}

static void start_from(struct local_replica *replica, const struct read_state *state)
{
    replica->purge = (struct replica_purge){0};
    if (state->system != NULL)
        note_system(replica, state->system);
    else
        note_range(replica, state->range);
}

void purge_restored(const struct cluster *cluster, struct local_replica *replica,
                    const struct read_state *state)
{
    start_from(replica, state);
    if (cluster->config.directory.purging)
        replica->purge.trim_index = state->base.index;
}

/* The snapshot may skip removals of data that is in the discarded log, so that log counts as
 * a deletion. */
void purge_adopting(struct cluster *cluster, struct local_replica *replica,
                    const struct read_state *state)
{
    struct group_view view;
    group_view(replica->group, &view);
    cluster->purges.deletions += view.last_index > 0;
    start_from(replica, state);
}

void purge_dropped(struct cluster *cluster)
{
    cluster->purges.deletions++;
}

/* --- The snapshot ----------------------------------------------------------------------------- */

static uint64_t system_first_stale(const struct system_state *state)
{
    uint64_t first = NOTHING_STALE;
    for (uint32_t i = 0; i < system_state_hunts(state); i++) {
        const struct hunt *hunt = system_state_hunt(state, i);
        if (is_retained(hunt) && hunt_removal_epoch(hunt) < first)
            first = hunt_removal_epoch(hunt);
    }
    return first;
}

/* A range is searched once per epoch, because closing one is what ages its summaries. */
static void check_state(const struct cluster *cluster, struct local_replica *replica)
{
    struct replica_purge *purge = &replica->purge;
    const struct range_state *range = cluster_range_state(cluster, replica->number);
    if (range == NULL) {
        purge->first_stale = system_first_stale(cluster->system);
    } else if (purge->checked_epoch != range_state_open_epoch(range)) {
        purge->checked_epoch = range_state_open_epoch(range);
        purge->first_stale = range_purge_first_stale(range, PURGE_LEDGER_BYTES_MAX);
    }
    if (purge->first_stale > purge->newest)
        purge->first_stale = NOTHING_STALE;
}

enum purge_need purge_need(const struct cluster *cluster, struct local_replica *replica)
{
    struct replica_purge *purge = &replica->purge;
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (purge->oldest == 0)
        return PURGE_NOT_DUE;
    check_state(cluster, replica);
    if (purge->first_stale <= purge->oldest)
        return purge->shrink_index != 0 && purge->trim_index == 0 ? PURGE_DUE : PURGE_NOT_DUE;
    /* Another snapshot would trim the log early, under a replica that is catching up. */
    const bool resting = now_ms < purge->next_ms || purge->trim_index != 0;
    const bool awaited = backup_awaits_purge(cluster, purge->oldest, purge->first_stale);
    if (resting && !awaited)
        return PURGE_NOT_DUE;
    if (purge->overdue_ms == 0)
        purge->overdue_ms = now_ms + PURGE_PATIENCE_MS;
    if (now_ms < purge->overdue_ms)
        return awaited ? PURGE_OVERRIDES_BACKUP : PURGE_DUE;
    return purge->interrupted ? PURGE_OVERRIDES_BACKUP : PURGE_OVERRIDES_TRANSFER;
}

void purge_snapshot_begins(struct local_replica *replica, bool aborted_transfer)
{
    replica->purge.interrupted = aborted_transfer;
}

/* `first_stale` describes the snapshot: since it began, only new removals have lowered it. */
void purge_stored(struct cluster *cluster, struct local_replica *replica, uint64_t index)
{
    struct replica_purge *purge = &replica->purge;
    /* Compaction deletes the entries through the previous snapshot, so a pending trim is done. */
    cluster->purges.deletions += purge->trim_index != 0;
    purge->trim_index = 0;
    purge->overdue_ms = 0;
    if (purge->oldest == 0)
        return;
    const bool forgotten = purge->first_stale > purge->oldest;
    const bool shrunk = purge->shrink_index != 0 && purge->shrink_index <= index;
    /* A snapshot that only releases space does not postpone the one that purges. */
    if (forgotten || !shrunk)
        purge->next_ms = period_end_ms(cluster);
    if (forgotten)
        purge->oldest = purge->first_stale != NOTHING_STALE ? purge->first_stale : 0;
    if (shrunk)
        purge->shrink_index = 0;
    if (forgotten || shrunk) {
        purge->trim_index = index;
        purge->trim_ms = period_end_ms(cluster);
    }
}

/* --- Trimming the log ------------------------------------------------------------------------- */

static void trim(struct cluster *cluster, struct local_replica *replica)
{
    struct replica_purge *purge = &replica->purge;
    if (purge->trim_ms == 0)
        purge->trim_ms = period_end_ms(cluster);
    const struct group_turn turn = cluster_group_turn(cluster);
    if (!group_trim(replica->group, &turn, cluster_now_ms(cluster) >= purge->trim_ms))
        return;
    purge->trim_index = 0;
    cluster->purges.deletions++;
}

void purge_tick(struct cluster *cluster)
{
    if (cluster_settings(cluster) == NULL)
        return;
    for (uint32_t position = 0; position <= cluster->range_end; position++) {
        struct local_replica *replica = replicas_at(cluster, position);
        if (replica != NULL && replica->purge.trim_index != 0 && cluster_has_capacity(cluster))
            trim(cluster, replica);
    }
}

struct cluster_purge cluster_purge(const struct cluster *cluster)
{
    struct cluster_purge progress = {.deletions = cluster->purges.deletions};
    for (uint32_t position = 0; position <= cluster->range_end; position++) {
        const struct local_replica *replica = replicas_at(cluster, position);
        progress.replicas +=
            replica != NULL && (replica->purge.oldest != 0 || replica->purge.trim_index != 0);
        progress.replaying |= replica != NULL && !replica->readable;
    }
    return progress;
}
