#include "cluster/step/snapshots/snapshots.h"

#include "cluster/step/snapshots/backup.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/snapshots/purge.h"
#include "cluster/step/snapshots/snapshot_file.h"
#include "cluster/step/snapshots/snapshot_policy.h"
#include "cluster/step/state.h"
#include "cluster/step/snapshots/state_writer.h"
#include "cluster/step/snapshots/snapshot_send.h"

#define TURN_CHUNKS_MAX 2

/* A restart repeats the work of the log, so that work counts towards the log's size. At this rate,
 * SNAPSHOT_LOG_BYTES is about a second. */
#define WORK_PER_BYTE 16

uint64_t snapshots_log_mark(const struct local_replica *replica)
{
    return group_applied_bytes(replica->group) + replica->applied_work / WORK_PER_BYTE;
}

static uint64_t bytes_behind(const struct local_replica *replica)
{
    return snapshots_log_mark(replica) - replica->snapshot.log_mark;
}

/* A range measures the age of its last snapshot, or of its log, in epochs, which survives restarts;
 * by the clock, every entry of a lagging log would make a snapshot due. The system group is small,
 * and simply takes an extra snapshot after a restart. */
static void measure_age(const struct cluster *cluster, const struct local_replica *replica,
                        struct snapshot_facts *facts)
{
    const struct snapshot_mark *last = &replica->snapshot;
    const struct range_state *range = cluster_range_state(cluster, replica->number);
    if (range == NULL) {
        const uint64_t now_us = cluster->now.physical_us;
        facts->age_us = now_us > last->stored_us ? now_us - last->stored_us : 0;
        return;
    }
    const struct settings *settings = cluster_settings(cluster);
    const uint64_t since = last->epoch != 0 ? last->epoch : settings->first_epoch;
    const uint64_t open = range_state_open_epoch(range);
    facts->epochs = open > since ? open - since : 0;
    facts->age_us = facts->epochs * settings->epoch_ms * 1000;
    facts->range = replica->number;
    facts->ranges = settings->ranges;
}

static struct snapshot_facts facts_of(const struct cluster *cluster, struct local_replica *replica)
{
    const struct cluster_config *config = &cluster->config;
    const bool applied = group_applied(replica->group) > group_base_index(replica->group);
    struct snapshot_facts facts = {
        .applied = applied,
        .sent = replica->snapshot.sent,
        .log_bytes = bytes_behind(replica),
        .last_bytes = replica->snapshot.bytes,
        .purge = applied ? purge_need(cluster, replica) : PURGE_NOT_DUE,
        .backup = backup_holds(cluster),
        .transfer = snapshot_send_is_active(cluster, replica->number),
        .limits = {.log_bytes = config->snapshot_bytes,
                   .age_us = config->snapshot_us,
                   .epochs = caps_or(config->caps.snapshot_epochs, SNAPSHOT_EPOCHS_MAX),
                   .hold_bytes = caps_or(config->caps.snapshot_hold_bytes, SNAPSHOT_LOG_BYTES)},
    };
    measure_age(cluster, replica, &facts);
    return facts;
}

/* --- Taking a snapshot ------------------------------------------------------------------------ */

static void begin(struct cluster *cluster, const struct local_replica *replica)
{
    struct snapshot_schedule *snapshots = &cluster->snapshots;
    struct group_base base;
    const enum status status = state_writer_begin(cluster, replica, &base, &snapshots->writer);
    if (status != STATUS_OK) {
        snapshots->writer = NULL;
        cluster_note(cluster, NOTE_WARNING, "cannot take a snapshot of %s: out of memory",
                     cluster_group_name(cluster, replica->number));
        snapshot_file_back_off(cluster);
        return;
    }
    snapshots->log_mark = snapshots_log_mark(replica);
    const struct range_state *range = cluster_range_state(cluster, replica->number);
    snapshots->epoch = range != NULL ? range_state_open_epoch(range) : 0;
    snapshot_file_begin(cluster, SNAPSHOT_OF_OURS, replica->number, &base);
}

/* Checks the groups round robin, with the system group after the last range. */
void snapshots_tick(struct cluster *cluster)
{
    struct snapshot_schedule *snapshots = &cluster->snapshots;
    if (!snapshot_file_can_begin(cluster) || cluster->config.snapshot_bytes == 0 ||
        cluster->stopping || !effects_have_space(cluster->effects, 4))
        return;
    for (uint32_t i = 0; i <= cluster->range_end; i++) {
        const uint32_t position = (snapshots->group_index + i) % (cluster->range_end + 1);
        struct local_replica *replica = replicas_at(cluster, position);
        if (replica == NULL || !state_writer_possible(cluster, replica) ||
            group_broken(replica->group))
            continue;
        const struct snapshot_facts facts = facts_of(cluster, replica);
        const enum snapshot_decision decision = snapshot_policy(&facts);
        if (decision == SNAPSHOT_WAIT)
            continue;
        if (decision == SNAPSHOT_ABORT_AND_START)
            snapshot_send_abort(cluster, replica->number,
                                facts.purge == PURGE_OVERRIDES_TRANSFER
                                    ? "erased data must be purged first"
                                    : "the log has grown too much during the transfer");
        purge_snapshot_begins(replica, decision == SNAPSHOT_ABORT_AND_START);
        snapshots->group_index = position + 1;
        begin(cluster, replica);
        return;
    }
}

bool snapshots_is_reading(const struct cluster *cluster, uint32_t group)
{
    return cluster->snapshots.writer != NULL && cluster->snapshot_file.group == group;
}

bool snapshots_is_storing(const struct cluster *cluster, uint32_t group)
{
    return cluster->snapshot_file.phase != SNAPSHOT_IDLE && cluster->snapshot_file.group == group;
}

/* Ends the copy-on-write view of the state. */
static void end_cut(struct cluster *cluster)
{
    struct snapshot_schedule *snapshots = &cluster->snapshots;
    if (snapshots->writer != NULL)
        state_writer_end(cluster, cluster->snapshot_file.group, snapshots->writer);
    snapshots->writer = NULL;
}

static void write_chunk(struct cluster *cluster)
{
    struct snapshot_schedule *snapshots = &cluster->snapshots;
    if (!snapshot_file_has_capacity(cluster) || snapshots->turn_chunks >= TURN_CHUNKS_MAX)
        return;
    uint8_t *chunk = arena_alloc(&cluster->arena, SNAPSHOT_CHUNK_BYTES_MAX);
    const uint32_t bytes = snapshot_next(snapshots->writer, chunk);
    if (snapshot_failed(snapshots->writer)) {
        snapshot_file_abort(cluster, "out of memory");
    } else if (bytes == 0) {
        end_cut(cluster);
    } else {
        snapshot_file_chunk(cluster, chunk, bytes);
        snapshots->turn_chunks++;
    }
}

/* Commits once the local log is durable to the snapshot's index: entries may be applied earlier. */
static void commit(struct cluster *cluster)
{
    const struct snapshot_file *file = &cluster->snapshot_file;
    const struct group *group = replicas_group(cluster, file->group);
    if (group_broken(group))
        snapshot_file_abort(cluster, "the replica has failed");
    else if (group_durable(group) >= file->base.index)
        snapshot_file_commit(cluster);
}

void snapshots_work(struct cluster *cluster)
{
    /* Memory that a player page points to must not be freed in this turn. */
    if (!snapshot_file_accepts_chunks(cluster, SNAPSHOT_OF_OURS) || cluster->page_answered ||
        !cluster_has_capacity(cluster))
        return;
    if (cluster->snapshots.writer != NULL)
        write_chunk(cluster);
    if (cluster->snapshots.writer == NULL &&
        snapshot_file_accepts_chunks(cluster, SNAPSHOT_OF_OURS))
        commit(cluster);
}

void snapshots_turn_end(struct cluster *cluster)
{
    cluster->snapshots.turn_chunks = 0;
}

/* --- Completion ------------------------------------------------------------------------------- */

void snapshots_mark(const struct cluster *cluster, struct local_replica *replica,
                    const struct snapshot_mark *mark)
{
    replica->snapshot = *mark;
    replica->snapshot.stored_us = cluster->now.physical_us;
}

void snapshots_stored(struct cluster *cluster, uint64_t bytes)
{
    const struct snapshot_file *file = &cluster->snapshot_file;
    struct local_replica *replica = replicas_find(cluster, file->group);
    snapshots_mark(cluster, replica,
                   &(struct snapshot_mark){.bytes = bytes,
                                           .log_mark = cluster->snapshots.log_mark,
                                           .epoch = cluster->snapshots.epoch});
    const struct group_turn turn = cluster_group_turn(cluster);
    if (group_broken(replica->group))
        return;
    group_compact(replica->group, &turn, &file->base);
    purge_stored(cluster, replica, file->base.index);
}

void snapshots_ended(struct cluster *cluster)
{
    end_cut(cluster);
}

/* --- Reading ---------------------------------------------------------------------------------- */

bool cluster_snapshot(const struct cluster *cluster, uint32_t group,
                      struct cluster_snapshot *ret_snapshot)
{
    const struct local_replica *replica = replicas_find(cluster, group);
    if (replica == NULL)
        return false;
    *ret_snapshot = (struct cluster_snapshot){
        .index = group_base_index(replica->group),
        .bytes = replica->snapshot.bytes,
        .stored_us = replica->snapshot.stored_us,
        .log_bytes = bytes_behind(replica),
        .under_way =
            snapshots_is_storing(cluster, group) || snapshot_send_is_reading(cluster, group),
    };
    return true;
}

uint64_t cluster_log_bytes(const struct cluster *cluster)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i <= cluster->range_end; i++) {
        const struct local_replica *replica = replicas_at(cluster, i);
        bytes += replica != NULL ? bytes_behind(replica) : 0;
    }
    return bytes;
}
