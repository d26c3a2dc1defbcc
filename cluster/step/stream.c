/* Sending a snapshot to a replica that needs entries which are gone.
 *
 * The group's leader cuts its state as it is now and sends it in chunks, one stream at a time on a
 * node. A few chunks are on their way and are kept until the receiver has taken them: what is lost
 * is sent again from there. A chunk a turn is the most, so that no heartbeat waits behind bulk.
 *
 *   begin       the first chunk goes out, again and again, until the receiver takes it, or says
 *               that it cannot now: then it is another replica's turn
 *   taken       further chunks follow, STREAM_WINDOW ahead
 *   all taken   the receiver stores it and begins anew there; its log then says so, which ends the
 *               stream
 *   given up    our leadership or term is over, the receiver has lost what it had, or nothing moves
 *
 * While it lasts the group takes no snapshot of its own: the log behind the cut stays for the
 * receiver. That is bounded in time by what moves, and in bytes by LOG_FACTOR. */
#include "cluster/step/stream.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/step/groups.h"
#include "cluster/step/snapshots.h"
#include "cluster/step/state.h"
#include "cluster/step/state_writer.h"

/* What is not taken is sent again after a timeout between these. It follows the pace of the
 * receiver, or a slow link would fill with duplicates. */
#define AGAIN_MS     250
#define AGAIN_MS_MAX 2000
/* A receiver that takes nothing for so long is given up, and it is another one's turn. */
#define PATIENCE_MS 10000
/* Nothing is begun for so long then: the group may take a snapshot of its own. */
#define PAUSE_MS 2000
/* Only to a replica that was heard of so lately. */
#define HEARD_MS 1000
/* Log behind the last snapshot, times what makes one due: then the stream has lasted too long. */
#define LOG_FACTOR 4

static void forget_chunks(struct stream *stream, uint32_t through)
{
    for (; stream->taken < through; stream->taken++) {
        struct stream_chunk *chunk = &stream->window[stream->taken % STREAM_WINDOW];
        free(chunk->data);
        *chunk = (struct stream_chunk){0};
    }
}

/* Nothing is copied for it any more. */
static void end_cut(struct cluster *cluster)
{
    struct stream *stream = &cluster->stream;
    if (stream->writer == NULL)
        return;
    state_writer_end(cluster, stream->group, stream->writer);
    stream->writer = NULL;
}

static void end(struct cluster *cluster)
{
    struct stream *stream = &cluster->stream;
    end_cut(cluster);
    forget_chunks(stream, stream->made);
    *stream = (struct stream){.in_turn = stream->in_turn, .order = stream->order};
}

static void give_up(struct cluster *cluster, const char *why)
{
    const struct stream *stream = &cluster->stream;
    cluster_note(cluster, NOTE_WARNING, "snapshot of %s for replica %llu given up: %s",
                 cluster_group_name(cluster, stream->group), (unsigned long long)stream->replica,
                 why);
    end(cluster);
}

bool stream_cuts(const struct cluster *cluster, uint32_t group)
{
    return cluster->stream.writer != NULL && cluster->stream.group == group;
}

bool stream_holds(struct cluster *cluster, uint32_t group, uint64_t bytes, uint64_t least)
{
    if (!cluster->stream.active || cluster->stream.group != group)
        return false;
    if (bytes / LOG_FACTOR < least)
        return true;
    give_up(cluster, "too much log waits for it");
    return false;
}

void stream_end_group(struct cluster *cluster, uint32_t group)
{
    if (cluster->stream.active && cluster->stream.group == group)
        end(cluster);
}

void stream_free(struct cluster *cluster)
{
    end(cluster);
}

/* --- Beginning -------------------------------------------------------------------------------- */

/* A replica of the group that waits for a snapshot, where several do one after the other; NULL:
 * none, or it cannot be had now. */
static const struct replica *who_waits(const struct cluster *cluster,
                                       const struct local_replica *ours, struct group_view *view)
{
    const struct group *group = ours->group;
    /* One that cannot commit yet sends it too: the receiver may be the voter that it lacks. */
    if (group_role(group) != GROUP_LEADER || snapshots_cuts(cluster, ours->number) ||
        !state_writer_possible(cluster, ours))
        return NULL;
    group_view(group, view);
    /* Entries may be applied before our own disk has them. */
    if (view->durable_index < view->applied_index)
        return NULL;
    for (uint32_t i = 0; i < view->replica_count; i++) {
        const uint32_t at = (cluster->stream.order.begun + i) % view->replica_count;
        const struct replica *replica = &view->replicas[at];
        const uint64_t heard_ms = group_heard_ms(group, replica->number);
        if (group_stranded(group, replica->number) && heard_ms != 0 &&
            cluster_now_ms(cluster) - heard_ms <= HEARD_MS)
            return replica;
    }
    return NULL;
}

static void begin(struct cluster *cluster, const struct local_replica *ours,
                  const struct replica *replica)
{
    struct stream *stream = &cluster->stream;
    struct group_base base;
    struct snapshot_writer *writer;
    const enum status status = state_writer_begin(cluster, ours, &base, &writer);
    if (status != STATUS_OK) {
        cluster_note(cluster, NOTE_WARNING, "no memory to send a snapshot of %s",
                     cluster_group_name(cluster, ours->number));
        return;
    }
    *stream = (struct stream){
        .active = true,
        .group = ours->number,
        .replica = replica->number,
        .node = replica->node,
        .term = group_term(ours->group),
        .base = base,
        .writer = writer,
        .moved_ms = cluster_now_ms(cluster),
        .timeout_ms = AGAIN_MS,
        .in_turn = stream->in_turn,
        .order = stream->order,
    };
}

static bool begin_for(struct cluster *cluster, const struct local_replica *ours)
{
    struct group_view view;
    const struct replica *replica = ours != NULL ? who_waits(cluster, ours, &view) : NULL;
    if (replica == NULL)
        return false;
    cluster->stream.order.begun++;
    cluster->stream.order.was_system = ours->number == GROUP_SYSTEM;
    begin(cluster, ours, replica);
    return true;
}

/* The ranges in turn, and before each of them the system group: the cluster's settings come with
 * its snapshot, and who lacks them can read no range's. */
static void look_for_one(struct cluster *cluster)
{
    struct stream_order *order = &cluster->stream.order;
    if (!order->was_system && begin_for(cluster, cluster->system_replica))
        return;
    for (uint32_t i = 0; i < cluster->range_end; i++) {
        const uint32_t range = (order->range + i) % cluster->range_end;
        if (begin_for(cluster, groups_at(cluster, range))) {
            order->range = range + 1;
            return;
        }
    }
    (void)begin_for(cluster, cluster->system_replica);
}

/* --- While it lasts --------------------------------------------------------------------------- */

static bool leads_still(const struct cluster *cluster)
{
    const struct group *group = groups_find(cluster, cluster->stream.group);
    return group_role(group) == GROUP_LEADER && group_term(group) == cluster->stream.term;
}

static void set_timeout(struct stream *stream, uint64_t ms)
{
    stream->timeout_ms = ms < AGAIN_MS ? AGAIN_MS : ms > AGAIN_MS_MAX ? AGAIN_MS_MAX : ms;
}

void stream_tick(struct cluster *cluster)
{
    struct stream *stream = &cluster->stream;
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (stream->active && (!leads_still(cluster) || cluster->stopping))
        end(cluster);
    if (stream->active &&
        group_match(groups_find(cluster, stream->group), stream->replica) >= stream->base.index) {
        groups_replica(cluster, stream->group)->snapshot.sent = true;
        end(cluster); /* the receiver has it, or what is in it */
    }
    if (stream->active && now_ms - stream->moved_ms >= PATIENCE_MS) {
        stream->order.after_ms = now_ms + PAUSE_MS;
        give_up(cluster, "it is not taken");
    }
    if (stream->active && stream->sent > stream->taken &&
        now_ms - stream->sent_ms >= stream->timeout_ms &&
        now_ms - stream->moved_ms >= stream->timeout_ms) {
        stream->sent = stream->taken;
        set_timeout(stream, 2 * stream->timeout_ms);
    }
    if (!stream->active && !cluster->stopping && now_ms >= stream->order.after_ms)
        look_for_one(cluster);
}

/* False: there was no memory. */
static bool make_chunk(struct cluster *cluster)
{
    struct stream *stream = &cluster->stream;
    uint8_t *space = arena_take(&cluster->arena, SNAPSHOT_CHUNK_BYTES_MAX);
    const uint32_t bytes = snapshot_next(stream->writer, space);
    uint8_t *data = bytes > 0 ? malloc(bytes) : NULL;
    if (data == NULL)
        return false;
    memcpy(data, space, bytes);
    const bool last = snapshot_ended(stream->writer);
    stream->window[stream->made % STREAM_WINDOW] =
        (struct stream_chunk){.data = data, .bytes = bytes, .last = last};
    stream->made++;
    if (last)
        end_cut(cluster);
    return true;
}

static void send_chunk(struct cluster *cluster)
{
    struct stream *stream = &cluster->stream;
    const struct stream_chunk *chunk = &stream->window[stream->sent % STREAM_WINDOW];
    uint8_t *copy = arena_take(&cluster->arena, chunk->bytes);
    memcpy(copy, chunk->data, chunk->bytes);
    const struct message message = {
        .kind = MESSAGE_SNAPSHOT,
        .snapshot = {.group = stream->group,
                     .to = stream->replica,
                     .from_node = cluster->config.node,
                     .raft_term = stream->term,
                     .index = stream->base.index,
                     .term = stream->base.term,
                     .chunk = stream->sent,
                     .last = chunk->last,
                     .data = copy,
                     .bytes = chunk->bytes},
    };
    cluster_send(cluster, stream->node, &message);
    stream->sent++;
    stream->sent_ms = cluster_now_ms(cluster);
    stream->in_turn = true;
}

void stream_work(struct cluster *cluster)
{
    struct stream *stream = &cluster->stream;
    /* What a page names may only be freed in a later turn. */
    if (!stream->active || stream->in_turn || cluster->page_answered || !cluster_has_room(cluster))
        return;
    const uint32_t ahead =
        stream->taken == 0 ? 1 : caps_or(cluster->config.caps.stream_window, STREAM_WINDOW);
    if (stream->sent == stream->made && stream->writer != NULL &&
        stream->made < stream->taken + ahead && !make_chunk(cluster)) {
        give_up(cluster, "no memory");
        return;
    }
    if (stream->sent < stream->made)
        send_chunk(cluster);
}

void stream_taken(struct cluster *cluster, uint64_t node,
                  const struct snapshot_taken_message *message)
{
    struct stream *stream = &cluster->stream;
    if (!stream->active || message->group != stream->group || node != stream->node ||
        message->from != stream->replica || message->index != stream->base.index ||
        message->chunks > stream->made)
        return;
    if (message->chunks == 0 && stream->taken > 0) {
        give_up(cluster, "the receiver has lost it");
        return;
    }
    if (message->chunks == 0) {
        stream->order.after_ms = cluster_now_ms(cluster) + AGAIN_MS;
        end(cluster);
        return;
    }
    if (message->chunks <= stream->taken)
        return;
    forget_chunks(stream, message->chunks);
    if (stream->sent < stream->taken)
        stream->sent = stream->taken;
    set_timeout(stream, 3 * (cluster_now_ms(cluster) - stream->moved_ms));
    stream->moved_ms = cluster_now_ms(cluster);
}

void stream_turn_end(struct cluster *cluster)
{
    cluster->stream.in_turn = false;
}
