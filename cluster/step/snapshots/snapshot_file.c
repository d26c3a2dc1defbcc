#include "cluster/step/snapshots/snapshot_file.h"

#include "cluster/base/check.h"
#include "cluster/step/snapshots/snapshot_recv.h"
#include "cluster/step/snapshots/snapshots.h"
#include "cluster/step/state.h"

/* The backoff after a failure, such as a full disk. */
#define RETRY_MS 5000

static struct effect *add_effect(struct cluster *cluster, enum effect_kind kind)
{
    const struct snapshot_file *file = &cluster->snapshot_file;
    struct effect *effect = effects_add(cluster->effects, kind);
    effect->group = file->group;
    effect->snapshot.index = file->base.index;
    effect->snapshot.term = file->base.term;
    return effect;
}

bool snapshot_file_can_begin(const struct cluster *cluster)
{
    const struct snapshot_file *file = &cluster->snapshot_file;
    return file->phase == SNAPSHOT_IDLE && cluster_now_ms(cluster) >= file->retry_ms;
}

bool snapshot_file_accepts_chunks(const struct cluster *cluster, enum snapshot_source source)
{
    const struct snapshot_file *file = &cluster->snapshot_file;
    return file->phase == SNAPSHOT_WRITING && file->source == source;
}

/* --- Writing ---------------------------------------------------------------------------------- */

void snapshot_file_begin(struct cluster *cluster, enum snapshot_source source, uint32_t group,
                         const struct group_base *base)
{
    struct snapshot_file *file = &cluster->snapshot_file;
    CHECK(file->phase == SNAPSHOT_IDLE);
    *file = (struct snapshot_file){
        .phase = SNAPSHOT_WRITING,
        .source = source,
        .group = group,
        .base = *base,
        .retry_ms = file->retry_ms,
    };
    add_effect(cluster, EFFECT_SNAPSHOT_BEGIN)->snapshot.ours = source == SNAPSHOT_OF_OURS;
}

bool snapshot_file_has_capacity(const struct cluster *cluster)
{
    const struct snapshot_file *file = &cluster->snapshot_file;
    return file->chunks - file->written < SNAPSHOT_CHUNKS_AHEAD;
}

void snapshot_file_chunk(struct cluster *cluster, const uint8_t *data, uint32_t bytes)
{
    struct snapshot_file *file = &cluster->snapshot_file;
    CHECK(file->phase == SNAPSHOT_WRITING);
    struct effect *effect = add_effect(cluster, EFFECT_SNAPSHOT_CHUNK);
    effect->snapshot.data = data;
    effect->snapshot.bytes = bytes;
    effect->snapshot.chunk = file->chunks++;
}

void snapshot_file_commit(struct cluster *cluster)
{
    struct snapshot_file *file = &cluster->snapshot_file;
    CHECK(file->phase == SNAPSHOT_WRITING);
    add_effect(cluster, EFFECT_SNAPSHOT_COMMIT)->snapshot.chunk = file->chunks;
    file->phase = SNAPSHOT_STORING;
}

/* --- Completion ------------------------------------------------------------------------------- */

static void end(struct cluster *cluster)
{
    struct snapshot_file *file = &cluster->snapshot_file;
    if (file->source == SNAPSHOT_OF_OURS)
        snapshots_ended(cluster);
    else
        snapshot_recv_ended(cluster);
    *file = (struct snapshot_file){.retry_ms = file->retry_ms};
}

void snapshot_file_back_off(struct cluster *cluster)
{
    cluster->snapshot_file.retry_ms = cluster_now_ms(cluster) + RETRY_MS;
}

void snapshot_file_abort(struct cluster *cluster, const char *why)
{
    const struct snapshot_file *file = &cluster->snapshot_file;
    (void)add_effect(cluster, EFFECT_SNAPSHOT_ABORT);
    cluster_note(cluster, NOTE_WARNING, "snapshot of %s at %llu aborted: %s",
                 cluster_group_name(cluster, file->group), (unsigned long long)file->base.index,
                 why);
    /* Only a local snapshot backs off, so that a leader may retry at once. */
    if (file->source == SNAPSHOT_OF_OURS)
        snapshot_file_back_off(cluster);
    end(cluster);
}

void snapshot_file_stop(struct cluster *cluster)
{
    if (cluster->snapshot_file.phase == SNAPSHOT_WRITING)
        snapshot_file_abort(cluster, "stopping");
}

/* Returns false for an event about an earlier snapshot. */
static bool is_current(const struct snapshot_file *file, const struct cluster_event *event)
{
    return file->phase != SNAPSHOT_IDLE && event->snapshot.group == file->group &&
           event->snapshot.index == file->base.index;
}

void snapshot_file_written(struct cluster *cluster, const struct cluster_event *event)
{
    struct snapshot_file *file = &cluster->snapshot_file;
    if (!is_current(file, event) || event->snapshot.chunks <= file->written ||
        event->snapshot.chunks > file->chunks)
        return;
    file->written = event->snapshot.chunks;
    if (snapshot_file_accepts_chunks(cluster, SNAPSHOT_OF_LEADER))
        snapshot_recv_written(cluster);
}

enum status snapshot_file_stored(struct cluster *cluster, const struct cluster_event *event)
{
    const struct snapshot_file *file = &cluster->snapshot_file;
    enum status status = STATUS_OK;
    if (!is_current(file, event))
        return STATUS_OK;
    if (event->snapshot.status != STATUS_OK) {
        cluster_note(cluster, NOTE_WARNING, "cannot store the snapshot of %s at %llu: %s",
                     cluster_group_name(cluster, file->group), (unsigned long long)file->base.index,
                     status_name(event->snapshot.status));
        snapshot_file_back_off(cluster);
    } else if (file->phase != SNAPSHOT_STORING) {
        return STATUS_OK;
    } else if (file->source == SNAPSHOT_OF_OURS) {
        snapshots_stored(cluster, event->snapshot.bytes);
    } else if (snapshot_recv_useful(cluster)) {
        status = snapshot_recv_stored(cluster, event->snapshot.bytes);
    } else {
        (void)add_effect(cluster, EFFECT_SNAPSHOT_ABORT);
    }
    end(cluster);
    return status;
}
