#include "cluster/step/snapshots/snapshot_send.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/step/replicas/replicas.h"
#include "cluster/step/snapshots/snapshots.h"
#include "cluster/step/state.h"
#include "cluster/step/snapshots/state_writer.h"

/* The bounds of the retransmission timeout. It adapts to the receiver's pace, or a slow link would
 * fill with duplicates. */
#define AGAIN_MS     250
#define AGAIN_MS_MAX 2000
/* The bounds of the pause after a receiver has declined. */
#define DECLINED_MS     10
#define DECLINED_MS_MAX 250
/* A transfer without progress for this long is aborted. */
#define PATIENCE_MS 10000
/* The pause after that, in which the group can take a local snapshot. */
#define PAUSE_MS 2000
/* A transfer begins only if the replica has responded this recently. */
#define HEARD_MS 1000

static void forget_chunks(struct snapshot_send *send, uint32_t through)
{
    for (; send->acked < through; send->acked++) {
        struct snapshot_send_chunk *chunk = &send->window[send->acked % SNAPSHOT_SEND_WINDOW];
        free(chunk->data);
        *chunk = (struct snapshot_send_chunk){0};
    }
}

/* Ends the copy-on-write view of the state. */
static void end_cut(struct cluster *cluster, struct snapshot_send *send)
{
    if (send->writer == NULL)
        return;
    state_writer_end(cluster, send->group, send->writer);
    send->writer = NULL;
}

static void end(struct cluster *cluster, struct snapshot_send *send)
{
    end_cut(cluster, send);
    forget_chunks(send, send->made);
    *send = (struct snapshot_send){.in_turn = send->in_turn, .rotation = send->rotation};
}

static void abort_transfer(struct cluster *cluster, struct snapshot_send *send, const char *why)
{
    cluster_note(cluster, NOTE_WARNING, "snapshot of %s for replica %llu aborted: %s",
                 cluster_group_name(cluster, send->group), (unsigned long long)send->replica, why);
    end(cluster, send);
}

/* Returns the lane in which the group's state is being transferred, or SNAPSHOT_SENDS. */
static uint32_t lane_of(const struct cluster *cluster, uint32_t group)
{
    uint32_t lane = 0;
    while (lane < SNAPSHOT_SENDS &&
           !(cluster->snapshot_sends[lane].active && cluster->snapshot_sends[lane].group == group))
        lane++;
    return lane;
}

void snapshot_send_abort(struct cluster *cluster, uint32_t group, const char *why)
{
    abort_transfer(cluster, &cluster->snapshot_sends[lane_of(cluster, group)], why);
}

bool snapshot_send_any(const struct cluster *cluster)
{
    return cluster->snapshot_sends[SNAPSHOT_SEND_QUORUM].active ||
           cluster->snapshot_sends[SNAPSHOT_SEND_OTHER].active;
}

bool snapshot_send_is_active(const struct cluster *cluster, uint32_t group)
{
    return lane_of(cluster, group) < SNAPSHOT_SENDS;
}

bool snapshot_send_is_reading(const struct cluster *cluster, uint32_t group)
{
    const uint32_t lane = lane_of(cluster, group);
    return lane < SNAPSHOT_SENDS && cluster->snapshot_sends[lane].writer != NULL;
}

void snapshot_send_end_group(struct cluster *cluster, uint32_t group)
{
    const uint32_t lane = lane_of(cluster, group);
    if (lane < SNAPSHOT_SENDS)
        end(cluster, &cluster->snapshot_sends[lane]);
}

void snapshot_send_free(struct cluster *cluster)
{
    for (uint32_t lane = 0; lane < SNAPSHOT_SENDS; lane++)
        end(cluster, &cluster->snapshot_sends[lane]);
}

/* --- Starting --------------------------------------------------------------------------------- */

static bool responds(const struct cluster *cluster, const struct group *group, uint64_t replica)
{
    const uint64_t heard_ms = group_heard_ms(group, replica);
    return heard_ms != 0 && cluster_raft_ms(cluster) - heard_ms <= HEARD_MS;
}

/* Returns true if a leader can commit again only when a voter has installed a snapshot. */
static bool awaits_voter(const struct cluster *cluster, const struct group *group,
                         const struct group_view *view)
{
    uint32_t voters = 0, following = 0, stranded = 0;
    for (uint32_t i = 0; i < view->replica_count; i++) {
        const uint64_t number = view->replicas[i].number;
        if (view->replicas[i].role != REPLICA_VOTER)
            continue;
        voters++;
        if (number == group_replica(group))
            following++;
        else if (responds(cluster, group, number))
            *(group_stranded(group, number) ? &stranded : &following) += 1;
    }
    return stranded > 0 && 2 * following <= voters;
}

/* Returns the next replica, round robin, that needs a snapshot from this lane. NULL if there is
 * none or none can be made yet. */
static const struct replica *next_receiver(const struct cluster *cluster,
                                           const struct snapshot_send *send,
                                           const struct local_replica *ours,
                                           struct group_view *view)
{
    const struct group *group = ours->group;
    /* A leader that cannot commit yet sends too: the receiver may be the voter that it lacks. */
    if (group_role(group) != GROUP_LEADER || snapshots_is_reading(cluster, ours->number) ||
        snapshot_send_is_active(cluster, ours->number) || !state_writer_possible(cluster, ours))
        return NULL;
    group_view(group, view);
    /* Entries may be applied before they are locally durable, so wait until the state is. */
    if (view->durable_index < view->applied_index)
        return NULL;
    const bool for_quorum = send == &cluster->snapshot_sends[SNAPSHOT_SEND_QUORUM];
    for (uint32_t i = 0; i < view->replica_count; i++) {
        const struct replica *replica =
            &view->replicas[(send->rotation.begun + i) % view->replica_count];
        if (group_stranded(group, replica->number) && responds(cluster, group, replica->number) &&
            (replica->role == REPLICA_VOTER || !for_quorum))
            return awaits_voter(cluster, group, view) == for_quorum ? replica : NULL;
    }
    return NULL;
}

static void begin(struct cluster *cluster, struct snapshot_send *send,
                  const struct local_replica *ours, const struct replica *replica)
{
    struct group_base base;
    struct snapshot_writer *writer;
    const enum status status = state_writer_begin(cluster, ours, &base, &writer);
    if (status != STATUS_OK) {
        cluster_note(cluster, NOTE_WARNING, "cannot send a snapshot of %s: out of memory",
                     cluster_group_name(cluster, ours->number));
        return;
    }
    *send = (struct snapshot_send){
        .active = true,
        .group = ours->number,
        .replica = replica->number,
        .node = replica->node,
        .term = group_term(ours->group),
        .base = base,
        .writer = writer,
        .moved_ms = cluster_now_ms(cluster),
        .timeout_ms = timeouts_extend(&cluster->timeouts, AGAIN_MS, 2),
        .in_turn = send->in_turn,
        .rotation = send->rotation,
    };
}

static bool begin_for(struct cluster *cluster, struct snapshot_send *send,
                      const struct local_replica *ours)
{
    struct group_view view;
    const struct replica *replica = ours != NULL ? next_receiver(cluster, send, ours, &view) : NULL;
    if (replica == NULL)
        return false;
    send->rotation.begun++;
    send->rotation.was_system = ours->number == GROUP_SYSTEM;
    begin(cluster, send, ours, replica);
    return true;
}

/* Tries the ranges round robin, alternating with the system group, whose snapshot carries the
 * settings needed to read a range's. */
static void look_for_one(struct cluster *cluster, struct snapshot_send *send)
{
    struct snapshot_send_rotation *rotation = &send->rotation;
    if (!rotation->was_system && begin_for(cluster, send, cluster->system_replica))
        return;
    for (uint32_t i = 0; i < cluster->range_end; i++) {
        const uint32_t range = (rotation->range + i) % cluster->range_end;
        if (begin_for(cluster, send, replicas_at(cluster, range))) {
            rotation->range = range + 1;
            return;
        }
    }
    (void)begin_for(cluster, send, cluster->system_replica);
}

/* --- Transfer --------------------------------------------------------------------------------- */

static bool leads_still(const struct cluster *cluster, const struct snapshot_send *send)
{
    const struct group *group = replicas_group(cluster, send->group);
    return group_role(group) == GROUP_LEADER && group_term(group) == send->term;
}

static void set_timeout(struct cluster *cluster, struct snapshot_send *send, uint64_t ms)
{
    const uint64_t min_ms = timeouts_extend(&cluster->timeouts, AGAIN_MS, 2);
    const uint64_t max_ms = timeouts_extend(&cluster->timeouts, AGAIN_MS_MAX, 8);
    send->timeout_ms = ms < min_ms ? min_ms : ms > max_ms ? max_ms : ms;
}

/* Returns true if the receiver is a learner, and keeps a voter from the state that it needs. */
static bool delays_quorum(const struct cluster *cluster, const struct snapshot_send *send)
{
    const struct group *group = replicas_group(cluster, send->group);
    struct group_view view;
    group_view(group, &view);
    for (uint32_t i = 0; i < view.replica_count; i++) {
        if (view.replicas[i].number == send->replica && view.replicas[i].role == REPLICA_VOTER)
            return false;
    }
    return awaits_voter(cluster, group, &view);
}

static void tick_lane(struct cluster *cluster, struct snapshot_send *send)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (send->active &&
        (!leads_still(cluster, send) || cluster->stopping || delays_quorum(cluster, send)))
        end(cluster, send);
    if (send->active &&
        group_match(replicas_group(cluster, send->group), send->replica) >= send->base.index) {
        replicas_find(cluster, send->group)->snapshot.sent = true;
        end(cluster, send); /* the receiver has caught up */
    }
    if (send->active && now_ms - send->moved_ms >= PATIENCE_MS) {
        send->rotation.after_ms = now_ms + PAUSE_MS;
        abort_transfer(cluster, send, "the receiver timed out");
    }
    if (send->active && send->sent > send->acked && now_ms - send->sent_ms >= send->timeout_ms &&
        now_ms - send->moved_ms >= send->timeout_ms) {
        send->sent = send->acked;
        set_timeout(cluster, send, 2 * send->timeout_ms);
    }
    if (!send->active && !cluster->stopping && now_ms >= send->rotation.after_ms)
        look_for_one(cluster, send);
}

void snapshot_send_tick(struct cluster *cluster)
{
    for (uint32_t lane = 0; lane < SNAPSHOT_SENDS; lane++)
        tick_lane(cluster, &cluster->snapshot_sends[lane]);
}

/* Returns false if out of memory. */
static bool make_chunk(struct cluster *cluster, struct snapshot_send *send)
{
    uint8_t *space = arena_alloc(&cluster->arena, SNAPSHOT_CHUNK_BYTES_MAX);
    const uint32_t bytes = snapshot_next(send->writer, space);
    uint8_t *data = bytes > 0 ? malloc(bytes) : NULL;
    if (data == NULL)
        return false;
    memcpy(data, space, bytes);
    const bool last = snapshot_ended(send->writer);
    send->window[send->made % SNAPSHOT_SEND_WINDOW] =
        (struct snapshot_send_chunk){.data = data, .bytes = bytes, .last = last};
    send->made++;
    if (last)
        end_cut(cluster, send);
    return true;
}

static void send_chunk(struct cluster *cluster, struct snapshot_send *send)
{
    const struct snapshot_send_chunk *chunk = &send->window[send->sent % SNAPSHOT_SEND_WINDOW];
    uint8_t *copy = arena_alloc(&cluster->arena, chunk->bytes);
    memcpy(copy, chunk->data, chunk->bytes);
    const struct message message = {
        .kind = MESSAGE_SNAPSHOT,
        .snapshot = {.group = send->group,
                     .to = send->replica,
                     .from_node = cluster->config.node,
                     .raft_term = send->term,
                     .index = send->base.index,
                     .term = send->base.term,
                     .chunk = send->sent,
                     .last = chunk->last,
                     .data = copy,
                     .bytes = chunk->bytes},
    };
    cluster_send(cluster, send->node, &message);
    send->sent++;
    send->sent_ms = cluster_now_ms(cluster);
    send->in_turn = true;
}

static void work_lane(struct cluster *cluster, struct snapshot_send *send)
{
    const uint32_t ahead =
        send->acked == 0 ? 1
                         : caps_or(cluster->config.caps.snapshot_send_window, SNAPSHOT_SEND_WINDOW);
    if (send->sent == send->made && send->writer != NULL && send->made < send->acked + ahead &&
        !make_chunk(cluster, send)) {
        abort_transfer(cluster, send, "out of memory");
        return;
    }
    if (send->sent < send->made)
        send_chunk(cluster, send);
}

void snapshot_send_work(struct cluster *cluster)
{
    struct snapshot_send *sends = cluster->snapshot_sends;
    for (uint32_t lane = 0; lane < SNAPSHOT_SENDS; lane++) {
        /* Memory that a player page points to must not be freed in this turn. */
        if (sends[lane].active && !sends[SNAPSHOT_SEND_QUORUM].in_turn &&
            !sends[SNAPSHOT_SEND_OTHER].in_turn && !cluster->page_answered &&
            cluster_has_capacity(cluster))
            work_lane(cluster, &sends[lane]);
    }
}

/* A receiver that declines is usually busy with a small snapshot, so the first pauses are short. */
static void back_off(const struct cluster *cluster, struct snapshot_send *send)
{
    struct snapshot_send_rotation *rotation = &send->rotation;
    const uint32_t next_ms = rotation->backoff_ms == 0 ? DECLINED_MS : 2 * rotation->backoff_ms;
    rotation->backoff_ms = next_ms < DECLINED_MS_MAX ? next_ms : DECLINED_MS_MAX;
    rotation->after_ms = cluster_now_ms(cluster) + rotation->backoff_ms;
}

void snapshot_send_acked(struct cluster *cluster, uint64_t node,
                         const struct snapshot_ack_message *message)
{
    const uint32_t lane = lane_of(cluster, message->group);
    if (lane == SNAPSHOT_SENDS)
        return;
    struct snapshot_send *send = &cluster->snapshot_sends[lane];
    if (node != send->node || message->from != send->replica ||
        message->index != send->base.index || message->chunks > send->made)
        return;
    if (message->chunks == 0 && send->acked > 0) {
        abort_transfer(cluster, send, "the receiver lost its progress");
        return;
    }
    if (message->chunks == 0) {
        back_off(cluster, send);
        end(cluster, send);
        return;
    }
    send->rotation.backoff_ms = 0;
    if (message->chunks <= send->acked)
        return;
    forget_chunks(send, message->chunks);
    if (send->sent < send->acked)
        send->sent = send->acked;
    set_timeout(cluster, send, 3 * (cluster_now_ms(cluster) - send->moved_ms));
    send->moved_ms = cluster_now_ms(cluster);
}

void snapshot_send_turn_end(struct cluster *cluster)
{
    for (uint32_t lane = 0; lane < SNAPSHOT_SENDS; lane++)
        cluster->snapshot_sends[lane].in_turn = false;
}
