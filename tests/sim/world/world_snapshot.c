/* The invariants of snapshots: their bytes depend only on the log, and restoring one reproduces the
 * state that it was taken from (G10). */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/ranges/range_snapshot.h"
#include "tests/lib/engine_checks.h"
#include "tests/sim/lib/disk_snapshot.h"
#include "tests/sim/world/world_internal.h"

/* Intervals between comparisons, in entries of a range. Each comparison costs a snapshot. */
#define COMPARE_EVERY 32
#define RESTORE_EVERY 128

/* Returns the digests of other nodes' snapshots at this index. Valid until the next call. */
static struct seen_snapshot *find_seen(struct world *world, uint32_t group, uint64_t index)
{
    for (uint32_t i = world->snapshot_count; i-- > 0;) {
        if (world->snapshots[i].group == group && world->snapshots[i].index == index)
            return &world->snapshots[i];
    }
    if (world->snapshot_count == world->snapshot_capacity) {
        world->snapshot_capacity =
            world->snapshot_capacity == 0 ? 64 : 2 * world->snapshot_capacity;
        world->snapshots =
            realloc(world->snapshots, world->snapshot_capacity * sizeof world->snapshots[0]);
        CHECK(world->snapshots != NULL);
    }
    world->snapshots[world->snapshot_count] =
        (struct seen_snapshot){.group = group, .index = index};
    return &world->snapshots[world->snapshot_count++];
}

void snapshots_free_seen(struct world *world)
{
    free(world->snapshots);
}

static void compare(struct world *world, const struct node *node, struct seen_snapshot *seen,
                    uint64_t digest)
{
    if (seen->digest == 0)
        seen->digest = digest;
    else if (seen->digest != digest)
        world_fail(world, "G10: group %u at %" PRIu64 ": the snapshot of node %u differs",
                   seen->group, seen->index, node->number);
}

void archive_add(struct world *world, const struct node *node, uint32_t range)
{
    const struct disk_group *group = disk_find(&node->disk, range);
    const uint64_t applied = cluster_applied(node->core, range);
    uint32_t *count = &world->archive_count[range];
    if (*count >= applied || disk_truncates(&node->disk, range))
        return; /* the applied entries may have replaced the stored ones */
    while (group != NULL && *count < applied && *count < group->count &&
           group->entries[*count].data != NULL) {
        if (*count == world->archive_capacity[range]) {
            world->archive_capacity[range] = 2 * *count + 256;
            world->archive[range] =
                realloc(world->archive[range],
                        world->archive_capacity[range] * sizeof *world->archive[range]);
            CHECK(world->archive[range] != NULL);
        }
        struct log_entry entry = group->entries[*count];
        uint8_t *data = malloc(entry.bytes > 0 ? entry.bytes : 1);
        CHECK(data != NULL);
        memcpy(data, entry.data, entry.bytes);
        entry.data = data;
        world->archive[range][(*count)++] = entry;
    }
}

void archive_free(struct world *world)
{
    for (uint32_t range = 0; range < WORLD_RANGES_MAX; range++) {
        for (uint32_t i = 0; i < world->archive_count[range]; i++)
            free((void *)(uintptr_t)world->archive[range][i].data);
        free(world->archive[range]);
    }
}

void check_snapshot(struct world *world, struct node *node, uint32_t group, uint64_t index)
{
    const struct disk_snapshot *snapshot = disk_snapshot_find(&node->disk, group, index);
    CHECK(snapshot != NULL);
    world->report->snapshots++;
    uint64_t digest = 1;
    for (uint32_t i = 0; i < snapshot->count; i++)
        digest = hash_chain(digest, snapshot->chunks[i].data, snapshot->chunks[i].bytes);
    world_fold(world, digest);
    compare(world, node, find_seen(world, group, index), digest | 1);
}

/* Records the digests of the restored state, and frees it. */
static void note_made(struct seen_snapshot *seen, struct range_restore *restore)
{
    struct settings settings;
    struct group_base base;
    struct range_state *made = range_restore_finish(restore, &settings, &base);
    seen->made_state = range_state_digest(made);
    seen->made_engine = engine_digest(range_state_engine(made));
    range_state_free(made);
}

static void check_made(struct world *world, const struct node *node, uint32_t range,
                       const struct seen_snapshot *seen)
{
    struct range_state *state = cluster_range_state(node->core, range);
    if (seen->made_state != range_state_digest(state) ||
        seen->made_engine != engine_digest(range_state_engine(state)))
        world_fail(world,
                   "range %u at %" PRIu64 ": a snapshot of node %u restores to a different state",
                   range, seen->index, node->number);
}

/* Returns the chained hash of the snapshot's bytes, and feeds them to `restore` if given. Returns 0
 * if they cannot be read. */
static uint64_t write_out(struct snapshot_writer *writer, struct range_restore *restore)
{
    static uint8_t chunk[SNAPSHOT_CHUNK_BYTES_MAX];
    struct snapshot_reader reader;
    snapshot_reader_init(&reader);
    uint64_t digest = 1;
    uint32_t bytes;
    bool ok = true;
    while (ok && (bytes = snapshot_next(writer, chunk)) > 0) {
        digest = hash_chain(digest, chunk, bytes);
        struct snapshot_item item;
        ok = snapshot_read_chunk(&reader, chunk, bytes, &item) == STATUS_OK;
        if (ok && item.whole && restore != NULL)
            ok = range_restore_item(restore, &item) == STATUS_OK;
    }
    ok = ok && !snapshot_failed(writer) && reader.ended;
    snapshot_reader_fini(&reader);
    return ok ? digest | 1 : 0;
}

void check_state_bytes(struct world *world, struct node *node, uint32_t range)
{
    struct range_state *state = cluster_range_state(node->core, range);
    const uint64_t index = cluster_applied(node->core, range);
    struct cluster_snapshot own;
    /* A state supports only one snapshot at a time. */
    if (state == NULL || index == 0 || index % COMPARE_EVERY != 0 ||
        index == node->compared[range] || !cluster_snapshot(node->core, range, &own) ||
        own.under_way || range_state_is_deleting(state))
        return;
    node->compared[range] = index;
    const struct group_base base = {
        .index = index,
        .term = 1,
        .replicas_index = 1,
        .replicas = {.count = 1, .list = {{.number = 1, .node = 1, .role = REPLICA_VOTER}}},
    };
    struct snapshot_writer *writer;
    CHECK(range_snapshot_begin(state, &world->settings, &base, &writer) == STATUS_OK);
    /* Kept apart from the nodes' own snapshots, which also name the replicas. Equal bytes restore
     * to equal states, so only one node's are restored, and every node's state is compared with the
     * result. */
    struct seen_snapshot *seen = find_seen(world, WORLD_STATE_BYTES + range, index);
    const bool restores = index % RESTORE_EVERY == 0;
    struct range_restore *restore = restores && seen->made_state == 0 && seen->made_engine == 0
                                        ? range_restore_new(range, world->now_us)
                                        : NULL;
    uint64_t digest = write_out(writer, restore);
    range_snapshot_end(state, writer);
    if (digest == 0) {
        world_fail(world, "range %u at %" PRIu64 ": a snapshot of node %u cannot be read", range,
                   index, node->number);
    } else {
        if (restore != NULL)
            note_made(seen, restore);
        if (seen->digest != 0 && world_mutate(world, WORLD_ALTER_SNAPSHOT))
            digest ^= 2;
        compare(world, node, seen, digest);
        if (restores)
            check_made(world, node, range, seen);
    }
    range_restore_free(restore);
}
