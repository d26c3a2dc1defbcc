#include "cluster/step/nodes/system_copy.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/step/nodes/join.h"
#include "cluster/step/nodes/last_addresses.h"
#include "cluster/step/nodes/links.h"
#include "cluster/step/replicas/moves.h"
#include "cluster/step/snapshots/snapshots.h"
#include "cluster/step/state.h"
#include "cluster/step/snapshots/state_reader.h"
#include "cluster/step/snapshots/snapshot_send.h"
#include "cluster/step/nodes/system.h"

/* Chunks per response. */
#define ANSWER_CHUNKS 8

/* The timeout for a sender's next chunk. */
#define SENDER_SILENT_MS 1000

/* An encoded state is freed after this long without a request. */
#define UNUSED_MS 10000

/* Transfers that stall are logged at most this often. */
#define STALLED_NOTE_MS 10000

static uint64_t silence_ms(const struct cluster *cluster)
{
    return timeouts_extend(&cluster->timeouts, SENDER_SILENT_MS, 4);
}

/* --- Sending ---------------------------------------------------------------------------------- */

static void forget(struct system_copy *copy)
{
    for (uint32_t i = 0; i < copy->chunk_count; i++)
        free(copy->chunks[i].data);
    free(copy->chunks);
    copy->chunks = NULL;
    copy->chunk_count = 0;
    copy->index = 0;
    copy->members_changed = false;
    copy->requested = UINT32_MAX;
    copy->pinned_ms = 0;
}

static enum status add_chunk(struct system_copy *copy, const uint8_t *data, uint32_t bytes)
{
    struct system_copy_chunk *chunks =
        realloc(copy->chunks, (copy->chunk_count + 1) * sizeof *chunks);
    if (chunks == NULL)
        return STATUS_NO_MEMORY;
    copy->chunks = chunks;
    uint8_t *kept = malloc(bytes);
    if (kept == NULL)
        return STATUS_NO_MEMORY;
    memcpy(kept, data, bytes);
    chunks[copy->chunk_count++] = (struct system_copy_chunk){.data = kept, .bytes = bytes};
    return STATUS_OK;
}

static enum status encode_state(struct cluster *cluster)
{
    struct system_copy *copy = &cluster->system_copy;
    /* The format needs a Raft term and configuration. A copy reads neither, so dummies will do. */
    struct group_base base = {
        .index = system_known_index(cluster),
        .term = 1,
        .replicas_index = 1,
        .replicas = {.count = 1, .list = {{.number = 1, .node = 1, .role = REPLICA_VOTER}}},
    };
    struct snapshot_writer *writer;
    forget(copy);
    if (system_is_ours(cluster))
        group_snapshot_point(cluster->system_replica->group, &base);
    enum status status = system_snapshot_begin_copy(cluster->system, GROUP_SYSTEM, &base, &writer);
    if (status != STATUS_OK)
        return status;
    uint8_t *chunk = malloc(SNAPSHOT_CHUNK_BYTES_MAX);
    uint32_t bytes = chunk != NULL ? snapshot_next(writer, chunk) : 0;
    for (; bytes > 0 && status == STATUS_OK; bytes = snapshot_next(writer, chunk))
        status = add_chunk(copy, chunk, bytes);
    if (chunk == NULL || snapshot_failed(writer))
        status = STATUS_NO_MEMORY;
    system_snapshot_end(cluster->system, writer);
    free(chunk);
    if (status != STATUS_OK)
        forget(copy);
    else
        copy->index = system_known_index(cluster);
    return status;
}

static void send_chunk(struct cluster *cluster, uint64_t node, uint32_t at)
{
    const struct system_copy *copy = &cluster->system_copy;
    const struct system_copy_chunk *chunk = &copy->chunks[at];
    uint8_t *data = arena_alloc(&cluster->arena, chunk->bytes);
    memcpy(data, chunk->data, chunk->bytes);
    const struct message message = {
        .kind = MESSAGE_SNAPSHOT,
        .snapshot = {.group = GROUP_SYSTEM,
                     .index = copy->index,
                     .chunk = at,
                     .last = at + 1 == copy->chunk_count,
                     .data = data,
                     .bytes = chunk->bytes},
    };
    cluster_send(cluster, node, &message);
}

/* Returns true if the encoded state can start a transfer to a node with this index, after encoding
 * the present state if necessary. */
static bool prepare(struct cluster *cluster, uint64_t have)
{
    const struct system_copy *copy = &cluster->system_copy;
    if (copy->index == system_known_index(cluster))
        return true;
    if (cluster_now_ms(cluster) < copy->pinned_ms)
        return copy->index > have && !copy->members_changed;
    return !snapshots_is_reading(cluster, GROUP_SYSTEM) &&
           !snapshot_send_is_reading(cluster, GROUP_SYSTEM) && encode_state(cluster) == STATUS_OK;
}

void system_copy_send(struct cluster *cluster, uint64_t node,
                      const struct system_pull_message *wanted)
{
    struct system_copy *copy = &cluster->system_copy;
    if (cluster_settings(cluster) == NULL || wanted->have >= system_known_index(cluster))
        return;
    const bool has = wanted->index != 0 && wanted->index == copy->index;
    if (!has && !prepare(cluster, wanted->have))
        return;
    /* A transfer can resume from another sender. If its bytes differ, the digests end it. */
    const uint32_t first = wanted->index == copy->index ? wanted->chunk : 0;
    const uint32_t most = caps_or(cluster->config.caps.system_copy_chunks, ANSWER_CHUNKS);
    uint32_t at = first;
    for (; at - first < most && at < copy->chunk_count && cluster_has_capacity(cluster); at++)
        send_chunk(cluster, node, at);
    copy->used_ms = cluster_now_ms(cluster);
    /* A repeated request does not renew the pin, so a stuck receiver cannot hold up the others. */
    if (at < copy->chunk_count && first != copy->requested)
        copy->pinned_ms = copy->used_ms + silence_ms(cluster);
    copy->requested = first;
}

void system_copy_members_changed(struct cluster *cluster)
{
    cluster->system_copy.members_changed = true;
}

void system_copy_tick(struct cluster *cluster)
{
    struct system_copy *copy = &cluster->system_copy;
    if (copy->index != 0 && cluster_now_ms(cluster) - copy->used_ms >= UNUSED_MS)
        forget(copy);
}

/* --- Receiving -------------------------------------------------------------------------------- */

void system_copy_request(struct cluster *cluster, uint64_t node)
{
    struct system_copy *copy = &cluster->system_copy;
    copy->pulled = copy->reader.snapshot.chunks;
    const struct message message = {
        .kind = MESSAGE_SYSTEM_PULL,
        .system_pull = {.have = system_known_index(cluster),
                        .index = copy->reading_index,
                        .chunk = copy->reader.snapshot.chunks,
                        /* Changes need a state to apply to, and a replica's own changes only
                         * through its log. */
                        .changes =
                            cluster_settings(cluster) != nullptr && !system_is_ours(cluster)},
    };
    cluster_send(cluster, node, &message);
}

void system_copy_pull(struct cluster *cluster, uint64_t node)
{
    if (cluster->started && !system_is_ours(cluster) && !system_copy_coming(cluster))
        system_copy_request(cluster, node);
}

bool system_copy_resume(struct cluster *cluster)
{
    const struct system_copy *copy = &cluster->system_copy;
    if (!system_copy_coming(cluster))
        return false;
    const struct member *sender = system_restore_member(copy->reader.system, copy->sender);
    if (sender != NULL && sender->id != cluster->config.node &&
        system_state_find_member(cluster->system, sender->id) == NULL) {
        /* No new address is logged during a migration, or without a quorum. */
        const char *newer = last_addresses_after(cluster, sender->id, sender->boot);
        links_dial(cluster, sender->id, newer != nullptr ? newer : sender->peer);
    }
    system_copy_request(cluster, copy->sender);
    return true;
}

/* Installs the completed copy. */
static enum status adopt(struct cluster *cluster)
{
    struct system_copy *copy = &cluster->system_copy;
    struct read_state read;
    state_reader_finish(&copy->reader, &read);
    const uint64_t index = copy->reading_index;
    copy->reading_index = 0;
    const struct settings *known = cluster_settings(cluster);
    if (known == NULL || known->cluster_id == read.settings.cluster_id)
        return system_copied(cluster, read.system, index);
    read_state_free(&read); /* from another cluster */
    return STATUS_OK;
}

static void stop_reading(struct system_copy *copy)
{
    state_reader_end(&copy->reader);
    copy->reading_index = 0;
}

void system_copy_abandon(struct cluster *cluster)
{
    stop_reading(&cluster->system_copy);
}

static void note_stalled(struct cluster *cluster)
{
    struct system_copy *copy = &cluster->system_copy;
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (copy->reading_index == 0 || system_copy_coming(cluster) || now_ms < copy->note_ms)
        return;
    copy->note_ms = now_ms + STALLED_NOTE_MS;
    const struct member *sender = system_restore_member(copy->reader.system, copy->sender);
    cluster_note(cluster, NOTE_WARNING,
                 "the transfer of the cluster's state stalled after %u chunks and starts again: "
                 "check that this node can reach %s",
                 (unsigned)copy->reader.snapshot.chunks,
                 sender != NULL ? sender->peer : "the other nodes");
}

/* If out of memory, the next pull starts over. */
static void begin_reading(struct system_copy *copy, uint64_t node, uint64_t index)
{
    copy->sender = node;
    copy->pulled = 0;
    const enum status begun = state_reader_begin(&copy->reader, GROUP_SYSTEM, 0, NULL);
    copy->reading_index = begun == STATUS_OK ? index : 0;
    if (begun == STATUS_OK)
        system_restore_expect_copy(copy->reader.system);
}

bool system_copy_coming(const struct cluster *cluster)
{
    const struct system_copy *copy = &cluster->system_copy;
    return copy->reading_index != 0 &&
           cluster_now_ms(cluster) - copy->received_ms < silence_ms(cluster);
}

/* Returns true if the local replica may have been removed and no snapshot is reading its state. */
static bool can_do_without_ours(const struct cluster *cluster)
{
    return moves_system_replica_isolated(cluster) && !snapshots_is_reading(cluster, GROUP_SYSTEM) &&
           !snapshot_send_is_reading(cluster, GROUP_SYSTEM);
}

enum status system_copy_received(struct cluster *cluster, uint64_t node,
                                 const struct snapshot_message *message)
{
    struct system_copy *copy = &cluster->system_copy;
    if ((system_is_ours(cluster) && !can_do_without_ours(cluster)) ||
        message->index <= system_known_index(cluster) ||
        message->index < system_held_index(cluster))
        return STATUS_OK;
    /* A transfer starts again only if it has stalled, or its sender has replaced the state. */
    if (message->chunk == 0 && ((node == copy->sender && message->index > copy->reading_index) ||
                                !system_copy_coming(cluster))) {
        note_stalled(cluster);
        begin_reading(copy, node, message->index);
    }
    if (!state_reader_active(&copy->reader) || message->index != copy->reading_index)
        return STATUS_OK;
    /* After a gap, pull again from the first missing chunk. */
    if (message->chunk != copy->reader.snapshot.chunks) {
        if (message->chunk > copy->reader.snapshot.chunks)
            join_pull_soon(cluster);
        return STATUS_OK;
    }
    copy->sender = node;
    copy->received_ms = cluster_now_ms(cluster);
    bool ended;
    const enum status status =
        state_reader_feed(&copy->reader, message->data, message->bytes, &ended);
    if (ended)
        return adopt(cluster);
    if (status != STATUS_OK)
        stop_reading(copy);
    else if (copy->reader.snapshot.chunks - copy->pulled >=
             caps_or(cluster->config.caps.system_copy_chunks, ANSWER_CHUNKS))
        join_pull_soon(cluster);
    return status == STATUS_NO_MEMORY ? status : STATUS_OK;
}

void system_copy_free(struct cluster *cluster)
{
    forget(&cluster->system_copy);
    stop_reading(&cluster->system_copy);
}
