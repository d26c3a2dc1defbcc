/* Coordinates snapshots between the core, the snapshot thread and the log store. Per group, it
 * tracks the file the log store refers to, any newer stored file, and the `write_seq` of the write
 * with the latest reference. Once that is durable, older files and the compacted log are deleted.
 */
#include <stdlib.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"
#include "node/turn/node_parts.h"

/* --- State of each group ---------------------------------------------------------------------- */

static struct held_snapshot *find(struct node_snapshots *held, uint32_t group)
{
    for (uint32_t i = 0; i < held->count; i++) {
        if (held->list[i].group == group)
            return &held->list[i];
    }
    return NULL;
}

static struct held_snapshot *find_or_add(struct node_snapshots *held, uint32_t group)
{
    struct held_snapshot *known = find(held, group);
    if (known != NULL)
        return known;
    struct held_snapshot *list =
        array_reserve(held->list, sizeof *list, held->count, &held->capacity, 32);
    if (list == NULL)
        node_die(EXIT_FAILURE, "out of memory", NULL);
    held->list = list;
    held->list[held->count] = (struct held_snapshot){.group = group};
    return &held->list[held->count++];
}

static uint64_t largest_file(const struct node_snapshots *held)
{
    uint64_t largest = 0;
    for (uint32_t i = 0; i < held->count; i++) {
        if (held->list[i].reference.bytes > largest)
            largest = held->list[i].reference.bytes;
    }
    return largest;
}

/* The next snapshot is written while the previous one still exists, and may be larger. */
static uint64_t reserve(const struct node *node)
{
    return node->config->disk.reserve_bytes + 2 * largest_file(&node->held);
}

void node_snapshots_restored(struct node *node, const struct store_group *group)
{
    struct held_snapshot *held = find_or_add(&node->held, group->group);
    held->reference = group->snapshot;
}

static bool is_referred_to(void *context, uint32_t group, uint64_t index)
{
    struct node *node = context;
    const struct held_snapshot *held = find(&node->held, group);
    return held != NULL && held->reference.index == index;
}

void node_snapshots_clean(struct node *node)
{
    const uint32_t removed = snapshots_clean(node->snapshots, is_referred_to, node);
    if (removed > 0)
        log_write(LOG_LEVEL_INFO, "removed unfinished or obsolete snapshots",
                  LOG_FIELDS(log_number("files", removed)));
}

/* --- Effects ---------------------------------------------------------------------------------- */

static struct snapshot_id id_of(const struct node *node, const struct effect *effect)
{
    return (struct snapshot_id){
        .cluster = node->identity.cluster,
        .node = node->identity.node,
        .group = effect->group,
        .index = effect->snapshot.index,
        .term = effect->snapshot.term,
    };
}

static void compact(struct node *node, const struct effect *effect)
{
    struct held_snapshot *held = find_or_add(&node->held, effect->group);
    if (effect->compact.index != held->reference.index) {
        CHECK(effect->compact.index == held->stored.index);
        CHECK(effect->compact.index > held->reference.index);
        held->reference = held->stored;
    }
    CHECK(effect->compact.term == held->reference.term);
    const struct store_compaction compaction = {
        .through = effect->compact.through,
        .snapshot = held->reference,
    };
    store_compact(node->store, effect->group, &compaction);
    held->through = effect->compact.through;
    held->dropped = false;
    held->write_seq = cluster_write_seq(node->cluster);
    node->wrote = true;
}

/* Drops a group. All its snapshot files are deleted once the write is durable; a purge
 * reclaims the log. */
static void drop(struct node *node, uint32_t group)
{
    struct held_snapshot *held = find_or_add(&node->held, group);
    *held = (struct held_snapshot){
        .group = group,
        .dropped = true,
        .write_seq = cluster_write_seq(node->cluster),
    };
    store_drop(node->store, group);
    node->wrote = true;
}

static void forget_stored(struct node *node, const struct snapshot_id *id)
{
    struct held_snapshot *held = find(&node->held, id->group);
    if (held != NULL && held->stored.index == id->index)
        held->stored = (struct store_snapshot){.index = 0};
}

static void begin(struct node *node, const struct effect *effect)
{
    const struct snapshot_id id = id_of(node, effect);
    const struct held_snapshot *held = find(&node->held, id.group);
    snapshots_begin(node->snapshots, &id);
    if (node->archive == NULL || !effect->snapshot.ours)
        return;
    /* Twice the reserve, so that archiving stops long before claims are rejected. */
    archive_reserve(node->archive, 2 * reserve(node));
    snapshots_archive(node->snapshots, node->archive, held != NULL ? held->reference.index : 0,
                      held != NULL ? held->reference.term : 0);
}

void node_snapshots_effect(struct node *node, const struct effect *effect)
{
    const struct snapshot_id id = id_of(node, effect);
    switch (effect->kind) {
    case EFFECT_SNAPSHOT_BEGIN:
        begin(node, effect);
        return;
    case EFFECT_SNAPSHOT_CHUNK:
        snapshots_chunk(node->snapshots, effect->snapshot.data, effect->snapshot.bytes);
        return;
    case EFFECT_SNAPSHOT_COMMIT:
        snapshots_commit(node->snapshots);
        return;
    case EFFECT_SNAPSHOT_ABORT:
        forget_stored(node, &id);
        snapshots_abort(node->snapshots, id.group, id.index);
        return;
    case EFFECT_COMPACT:
        compact(node, effect);
        node_purge_deleting(node);
        return;
    case EFFECT_DROP:
        drop(node, effect->group);
        node_purge_deleting(node);
        return;
    default:
        UNREACHABLE();
    }
}

/* --- Reports from worker threads -------------------------------------------------------------- */

/* Runs on the snapshot thread. */
void node_snapshots_report(void *context, const struct snapshot_report *report)
{
    struct node *node = context;
    if (report->news == SNAPSHOT_NEWS_KEPT)
        store_reclaim(node->store, report->id.group, report->through);
    else
        inbox_snapshot(&node->inbox, report);
}

/* The failed pages may include the log's, and the kernel reports an error only once per file. So
 * this is as fatal as a failed log write, even for an aborted snapshot. */
static void check_disk(const struct node *node, const struct snapshot_report *report)
{
    if (report->status == STATUS_IO)
        node_die(EXIT_DISK,
                 "the disk refused a snapshot; the outcome of unanswered requests is unknown",
                 LOG_FIELDS(log_number("group", report->id.group),
                            log_text("data", node->config->node.data)));
}

static void handle_stored(struct node *node, const struct snapshot_report *report)
{
    struct metrics *metrics = &node->metrics;
    if (report->status == STATUS_OK) {
        struct held_snapshot *held = find_or_add(&node->held, report->id.group);
        held->stored = (struct store_snapshot){
            .index = report->id.index,
            .term = report->id.term,
            .bytes = report->sum.file_bytes,
            .digest = report->sum.digest,
        };
        metrics->snapshots_stored++;
        metrics->snapshot_bytes += report->sum.file_bytes;
        metrics->snapshot_stored_us = node_now(node).monotonic_us;
        histogram_add(&metrics->snapshot, report->duration_us, 1);
    } else {
        metrics->snapshots_failed++;
        log_write(LOG_LEVEL_WARNING, "a snapshot could not be stored; the log is kept until one is",
                  LOG_FIELDS(log_number("group", report->id.group),
                             log_text("status", status_name(report->status)),
                             log_text("why", report->status == STATUS_NO_MEMORY
                                                 ? "out of memory or file descriptors"
                                                 : status_name(report->status))));
    }
    node->held.stored = *report;
    node->held.stored_due = true;
}

void node_snapshots_handle(struct node *node, const struct inbox_updates *news)
{
    if (news->written_any && snapshots_is_current(node->snapshots, &news->written)) {
        node->held.written = news->written;
        node->held.written_due = true;
    }
    if (news->stored_any)
        check_disk(node, &news->stored);
    if (news->stored_any && snapshots_is_current(node->snapshots, &news->stored))
        handle_stored(node, &news->stored);
}

bool node_snapshots_event(struct node *node, struct cluster_event *ret_event)
{
    struct node_snapshots *held = &node->held;
    const bool written = held->written_due && snapshots_is_current(node->snapshots, &held->written);
    const bool stored = held->stored_due && snapshots_is_current(node->snapshots, &held->stored);
    const struct snapshot_report *report = written ? &held->written : &held->stored;
    held->written_due = false;
    held->stored_due = stored && written; /* returned by the next call */
    if (!written && !stored)
        return false;
    *ret_event = (struct cluster_event){
        .kind = written ? EVENT_SNAPSHOT_WRITTEN : EVENT_SNAPSHOT_STORED,
        .snapshot =
            {
                .group = report->id.group,
                .index = report->id.index,
                .chunks = report->sum.chunks,
                .bytes = report->sum.file_bytes,
                .status = report->status,
            },
    };
    return true;
}

void node_snapshots_durable(struct node *node)
{
    for (uint32_t i = 0; i < node->held.count; i++) {
        struct held_snapshot *held = &node->held.list[i];
        if (held->write_seq == 0 || held->write_seq > node->durable)
            continue;
        const uint64_t first = held->dropped ? UINT64_MAX : held->reference.index;
        const uint64_t through = held->dropped ? UINT64_MAX : held->through;
        held->write_seq = 0;
        held->dropped = false;
        snapshots_keep(node->snapshots, held->group, first, through);
    }
}

bool node_snapshots_deleting(const struct node *node)
{
    for (uint32_t i = 0; i < node->held.count; i++) {
        if (node->held.list[i].write_seq != 0)
            return true;
    }
    return snapshots_deleting(node->snapshots);
}

/* --- Backups ---------------------------------------------------------------------------------- */

bool node_backup(const struct node *node, uint32_t group, uint64_t epoch,
                 struct node_backup *ret_backup)
{
    struct node_backup backup = {0};
    if (!cluster_backup(node->cluster, group, epoch, &backup.core))
        return false;
    for (uint32_t i = 0; i < node->held.count; i++) {
        if (node->held.list[i].group == group)
            backup.snapshot = node->held.list[i].reference;
    }
    *ret_backup = backup;
    return true;
}

/* --- Disk space ------------------------------------------------------------------------------- */

void node_watch_disk_space(struct node *node)
{
    /* Writes to deleted files succeed, so the node would go on acknowledging claims. */
    if (disk_space_is_gone(node->disk_space))
        node_die(EXIT_DISK, "the data directory was deleted or moved while the node was running",
                 LOG_FIELDS(log_text("data", node->config->node.data)));
    const uint64_t free_bytes = disk_space_left(node->disk_space);
    const uint64_t reserve_bytes = reserve(node);
    const bool full = disk_space_is_full(node->disk_full, free_bytes, reserve_bytes);
    if (full == node->disk_full)
        return;
    node->disk_full = full;
    log_write(full ? LOG_LEVEL_ERROR : LOG_LEVEL_INFO,
              full ? "the disk is nearly full: claims and hunts are refused"
                   : "disk space is available again: claims and hunts are accepted",
              LOG_FIELDS(log_number("free_bytes", free_bytes),
                         log_number("reserve_bytes", reserve_bytes),
                         log_text("data", node->config->node.data)));
}

bool node_measure_archive(const struct node *node, struct archive_measures *ret_measures)
{
    if (node->archive != NULL)
        archive_measure(node->archive, ret_measures);
    return node->archive != NULL;
}

bool node_disk_full(const struct node *node)
{
    return node->disk_full;
}

struct node_disk node_disk(const struct node *node)
{
    struct node_disk disk = {
        .reserve_bytes = reserve(node),
        .full = node->disk_full,
        .purge_pending = node_purge_pending(node),
    };
    for (uint32_t i = 0; i < node->held.count; i++) {
        disk.snapshots += node->held.list[i].reference.index > 0;
        disk.snapshot_bytes += node->held.list[i].reference.bytes;
    }
    return disk;
}
