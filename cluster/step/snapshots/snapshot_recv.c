#include "cluster/step/snapshots/snapshot_recv.h"

#include <string.h>

#include "cluster/step/hunts/epochs.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/snapshots/purge.h"
#include "cluster/step/snapshots/snapshot_file.h"
#include "cluster/step/snapshots/snapshots.h"
#include "cluster/step/state.h"
#include "cluster/step/snapshots/state_reader.h"
#include "cluster/step/snapshots/snapshot_send.h"
#include "cluster/step/nodes/system.h"

/* The timeout for the sender's next chunk, long enough to survive a brief disconnection. */
#define PATIENCE_MS 5000

/* --- Chunks ----------------------------------------------------------------------------------- */

static void acknowledge(struct cluster *cluster, const struct snapshot_message *message,
                        uint64_t node, uint32_t chunks)
{
    const struct group *group = replicas_group(cluster, message->group);
    struct group_view view;
    group_view(group, &view);
    const struct message answer = {
        .kind = MESSAGE_SNAPSHOT_ACK,
        .snapshot_ack = {.group = message->group,
                         .from = group_replica(group),
                         .to = view.leader,
                         .index = message->index,
                         .chunks = chunks},
    };
    cluster_send(cluster, node, &answer);
}

void snapshot_recv_written(struct cluster *cluster)
{
    const struct snapshot_file *file = &cluster->snapshot_file;
    const struct snapshot_message about = {.group = file->group, .index = file->base.index};
    acknowledge(cluster, &about, cluster->snapshot_recv.node, file->written);
}

static bool is_of_this(const struct cluster *cluster, uint64_t node,
                       const struct snapshot_message *message)
{
    const struct snapshot_file *file = &cluster->snapshot_file;
    return file->phase != SNAPSHOT_IDLE && file->source == SNAPSHOT_OF_LEADER &&
           file->group == message->group && file->base.index == message->index &&
           file->base.term == message->term && cluster->snapshot_recv.node == node &&
           cluster->snapshot_recv.raft_term == message->raft_term;
}

/* A voter's group may have no quorum until it has the snapshot; a learner's only waits to move. So
 * a voter's snapshot displaces a learner's. */
static bool outranks_present(const struct cluster *cluster, uint32_t group)
{
    const struct snapshot_file *file = &cluster->snapshot_file;
    return cluster_settings(cluster) != NULL && cluster_now_ms(cluster) >= file->retry_ms &&
           group_votes(replicas_group(cluster, group)) &&
           !group_votes(replicas_group(cluster, file->group));
}

/* A new snapshot of the same group replaces an unfinished one. */
static bool begin(struct cluster *cluster, uint64_t node, const struct snapshot_message *message)
{
    if (snapshot_file_accepts_chunks(cluster, SNAPSHOT_OF_LEADER) &&
        (cluster->snapshot_file.group == message->group ||
         outranks_present(cluster, message->group)))
        snapshot_file_abort(cluster, "superseded by another snapshot");
    /* A range's snapshot needs the settings. A restarted node gets them from the system group's
     * first commit, or from that group's snapshot. */
    const bool settings = message->group == GROUP_SYSTEM || cluster_settings(cluster) != NULL;
    if (!snapshot_file_can_begin(cluster) || !settings)
        return false;
    struct snapshot_recv *recv = &cluster->snapshot_recv;
    if (state_reader_begin(&recv->reader, message->group, cluster->config.index_secret,
                           &cluster->hunt_pool) != STATUS_OK)
        return false;
    recv->node = node;
    recv->raft_term = message->raft_term;
    const struct group_base announced = {.index = message->index, .term = message->term};
    snapshot_file_begin(cluster, SNAPSHOT_OF_LEADER, message->group, &announced);
    return true;
}

/* Checks that the complete snapshot matches its announcement. */
static enum status finish_reading(struct cluster *cluster)
{
    struct read_state *state = &cluster->snapshot_recv.state;
    state_reader_finish(&cluster->snapshot_recv.reader, state);
    const struct settings *known = cluster_settings(cluster);
    const struct group_base *announced = &cluster->snapshot_file.base;
    const bool fits = (known == NULL || settings_equal(known, &state->settings)) &&
                      state->base.index == announced->index && state->base.term == announced->term;
    return fits ? STATUS_OK : STATUS_CORRUPT;
}

static enum status read_chunk(struct cluster *cluster, const struct snapshot_message *message)
{
    bool ended;
    const enum status status =
        state_reader_feed(&cluster->snapshot_recv.reader, message->data, message->bytes, &ended);
    if (status != STATUS_OK)
        return status;
    if (ended != message->last)
        return STATUS_CORRUPT;
    return ended ? finish_reading(cluster) : STATUS_OK;
}

static void accept_chunk(struct cluster *cluster, const struct snapshot_message *message)
{
    const enum status status = read_chunk(cluster, message);
    if (status != STATUS_OK) {
        snapshot_file_abort(cluster,
                            status == STATUS_CORRUPT ? "corrupted in transit" : "out of memory");
        return;
    }
    cluster->snapshot_recv.heard_ms = cluster_now_ms(cluster);
    uint8_t *copy = arena_alloc(&cluster->arena, message->bytes);
    memcpy(copy, message->data, message->bytes);
    snapshot_file_chunk(cluster, copy, message->bytes);
    if (message->last)
        snapshot_file_commit(cluster);
}

void snapshot_recv_chunk(struct cluster *cluster, uint64_t node,
                         const struct snapshot_message *message)
{
    const struct group *group = replicas_group(cluster, message->group);
    if (group == NULL || !cluster->started || cluster->stopping || message->from_node != node ||
        message->to != group_replica(group) || message->index >= RAFT_NUMBER_LIMIT ||
        !group_follows(group, node, message->raft_term) || !cluster_has_capacity(cluster))
        return;
    const struct group_base announced = {.index = message->index, .term = message->term};
    if (!group_needs_snapshot(group, &announced))
        return;
    const struct snapshot_file *file = &cluster->snapshot_file;
    if (!is_of_this(cluster, node, message)) {
        /* Acknowledging 0 chunks declines, which frees the sender for other replicas. */
        if (message->chunk > 0 || !begin(cluster, node, message))
            acknowledge(cluster, message, node, 0);
        else
            accept_chunk(cluster, message);
        return;
    }
    /* A duplicate suggests that an acknowledgement was lost. */
    if (message->chunk < file->chunks && file->written > 0)
        acknowledge(cluster, message, node, file->written);
    if (snapshot_file_accepts_chunks(cluster, SNAPSHOT_OF_LEADER) &&
        message->chunk == file->chunks && snapshot_file_has_capacity(cluster))
        accept_chunk(cluster, message);
}

void snapshot_recv_tick(struct cluster *cluster)
{
    if (!snapshot_file_accepts_chunks(cluster, SNAPSHOT_OF_LEADER))
        return;
    const struct snapshot_recv *recv = &cluster->snapshot_recv;
    const struct snapshot_file *file = &cluster->snapshot_file;
    const struct group *group = replicas_group(cluster, file->group);
    if (!group_needs_snapshot(group, &file->base))
        snapshot_file_abort(cluster, "the log has caught up");
    else if (group_term(group) != recv->raft_term)
        snapshot_file_abort(cluster, "the sender's term has ended");
    else if (cluster_now_ms(cluster) - recv->heard_ms >= PATIENCE_MS)
        snapshot_file_abort(cluster, "the sender timed out");
}

/* --- Installing ------------------------------------------------------------------------------- */

static enum status adopt_range(struct cluster *cluster, struct range_replica *local)
{
    range_state_free(local->state);
    local->state = cluster->snapshot_recv.state.range;
    cluster->snapshot_recv.state.range = NULL;
    learning_snapshot_installed(local);
    hlc_restore(&cluster->hlc, range_state_last_hlc(local->state));
    return epochs_adopted(cluster, local);
}

static enum status adopt_system(struct cluster *cluster, uint64_t index)
{
    struct system_state *state = cluster->snapshot_recv.state.system;
    cluster->snapshot_recv.state.system = NULL;
    return system_replica_adopted(cluster, state, index);
}

bool snapshot_recv_useful(const struct cluster *cluster)
{
    return group_needs_snapshot(replicas_group(cluster, cluster->snapshot_file.group),
                                &cluster->snapshot_recv.state.base);
}

enum status snapshot_recv_stored(struct cluster *cluster, uint64_t bytes)
{
    struct local_replica *replica = replicas_find(cluster, cluster->snapshot_file.group);
    const struct group_base *base = &cluster->snapshot_recv.state.base;
    const struct range_state *range = cluster->snapshot_recv.state.range;
    struct snapshot_mark mark = {.bytes = bytes};
    mark.epoch = range != NULL ? range_state_open_epoch(range) : 0;
    snapshot_send_end_group(cluster, replica->number);
    purge_adopting(cluster, replica, &cluster->snapshot_recv.state);
    const struct group_turn turn = cluster_group_turn(cluster);
    group_adopt(replica->group, &turn, base);
    cluster_note(cluster, NOTE_INFO, "%s installed its leader's snapshot at %llu",
                 cluster_group_name(cluster, replica->number), (unsigned long long)base->index);
    const enum status status = replica->number == GROUP_SYSTEM
                                   ? adopt_system(cluster, base->index)
                                   : adopt_range(cluster, cluster->range_replicas[replica->number]);
    mark.log_mark = snapshots_log_mark(replica);
    snapshots_mark(cluster, replica, &mark);
    return status;
}

void snapshot_recv_ended(struct cluster *cluster)
{
    struct snapshot_recv *recv = &cluster->snapshot_recv;
    state_reader_end(&recv->reader);
    read_state_free(&recv->state);
    *recv = (struct snapshot_recv){0};
}
