#include "tests/sim/lib/recover_disks.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/raft/group.h"
#include "tests/sim/lib/disk_snapshot.h"

static uint32_t group_index_of(uint32_t group)
{
    return group == GROUP_SYSTEM ? RECOVERY_SYSTEM : group;
}

struct recovery_directory *recover_look(const struct recover_disk *left)
{
    struct recovery_directory *directory = calloc(1, sizeof *directory);
    CHECK(directory != NULL);
    directory->cluster = left->cluster;
    directory->node = left->node;
    directory->made_of = left->made_of;
    for (uint32_t i = 0; i < left->disk->group_count; i++) {
        const struct disk_group *group = &left->disk->groups[i];
        const struct disk_snapshot *snapshot =
            disk_snapshot_find(left->disk, group->group, group->snapshot_index);
        struct recovery_log *log = &directory->logs[group_index_of(group->group)];
        log->term = group->hard_state.term;
        log->index = group->count;
        if (group->count > group->compacted)
            log->last_term = group->entries[group->count - 1].term;
        else if (snapshot != NULL)
            log->last_term = snapshot->term;
    }
    return directory;
}

static void read_group(struct recovery *recovery, const struct disk *disk,
                       const struct disk_group *group)
{
    const uint32_t group_index = group_index_of(group->group);
    const struct disk_snapshot *snapshot =
        group->snapshot_index > 0 ? disk_snapshot_find(disk, group->group, group->snapshot_index)
                                  : NULL;
    for (uint32_t i = 0; snapshot != NULL && i < snapshot->count; i++)
        CHECK(recovery_chunk(recovery, group_index, snapshot->chunks[i].data,
                             snapshot->chunks[i].bytes) == STATUS_OK);
    for (uint64_t index = group->compacted + 1; index <= group->count; index++)
        CHECK(recovery_entry(recovery, group_index, index, &group->entries[index - 1]) ==
              STATUS_OK);
}

/* Reads the system group first, because it has the settings. */
static void read_all(struct recovery *recovery, const struct recover_disk *left, uint32_t count,
                     const struct recovery_choice *choice)
{
    for (uint32_t i = 0; i < count; i++)
        CHECK(left[i].settings == NULL ||
              recovery_stored_settings(recovery, left[i].settings) == STATUS_OK);
    for (int pass = 0; pass < 2; pass++) {
        for (uint32_t i = 0; i < count; i++) {
            for (uint32_t j = 0; j < left[i].disk->group_count; j++) {
                const struct disk_group *group = &left[i].disk->groups[j];
                if (choice->newest[group_index_of(group->group)] == i &&
                    (group->group == GROUP_SYSTEM) == (pass == 0))
                    read_group(recovery, left[i].disk, group);
            }
        }
    }
}

static void store(struct disk *disk, const struct effect *effect)
{
    struct cluster_event report;
    disk_snapshot_add(disk, effect, 0, false);
    while (disk_snapshot_due(disk, 0, &report))
        CHECK(report.kind == EVENT_SNAPSHOT_WRITTEN || report.snapshot.status == STATUS_OK);
}

static void write_group(struct recovery *recovery, uint32_t group_index, struct disk *disk)
{
    uint8_t *chunk = malloc(SNAPSHOT_CHUNK_BYTES_MAX);
    CHECK(chunk != NULL);
    struct group_base base;
    struct snapshot_writer *writer;
    CHECK(recovery_snapshot(recovery, group_index, &base, &writer) == STATUS_OK);
    struct effect effect = {.kind = EFFECT_SNAPSHOT_BEGIN,
                            .group = group_index == RECOVERY_SYSTEM ? GROUP_SYSTEM : group_index,
                            .snapshot = {.index = base.index, .term = base.term, .data = chunk}};
    store(disk, &effect);
    effect.kind = EFFECT_SNAPSHOT_CHUNK;
    while ((effect.snapshot.bytes = snapshot_next(writer, chunk)) > 0) {
        store(disk, &effect);
        effect.snapshot.chunk++;
    }
    effect.kind = EFFECT_SNAPSHOT_COMMIT;
    store(disk, &effect);
    recovery_snapshot_end(recovery, group_index, writer);
    free(chunk);

    effect.kind = EFFECT_HARD_STATE;
    effect.hard_state =
        (struct hard_state){.term = base.term, .replica = base.replicas.list[0].number};
    disk_add(disk, &effect);
    effect.kind = EFFECT_COMPACT;
    effect.compact.index = base.index;
    effect.compact.term = base.term;
    effect.compact.through = base.index;
    disk_add(disk, &effect);
}

void recover_write(struct recovery *recovery, struct disk *disk)
{
    const uint32_t ranges = recovery_settings(recovery)->ranges;
    for (uint32_t i = 0; i <= ranges; i++)
        write_group(recovery, i < ranges ? i : RECOVERY_SYSTEM, disk);
    const struct effect mark = {.kind = EFFECT_MARK, .mark = {.level = recovery_level(recovery)}};
    disk_add(disk, &mark);
    CHECK(disk_submit(disk, 1, 0));
    CHECK(disk_sync(disk, 0) == 1);
}

static struct recovery_choice choose(const struct recover_disk *left, uint32_t count)
{
    struct recovery_directory *directories[NODES_MAX] = {NULL};
    struct recovery_choice choice;
    CHECK(count <= NODES_MAX);
    for (uint32_t i = 0; i < count; i++)
        directories[i] = recover_look(&left[i]);
    recovery_choose((const struct recovery_directory *const *)directories, count, &choice);
    for (uint32_t i = 0; i < count; i++)
        free(directories[i]);
    return choice;
}

bool recover_is_needless(const struct recover_disk *left, uint32_t count,
                         const struct recovery_config *config)
{
    uint64_t nodes[NODES_MAX];
    const struct recovery_choice choice = choose(left, count);
    struct recovery *recovery = recovery_new(config);
    CHECK(recovery != NULL);
    read_all(recovery, left, count, &choice);
    for (uint32_t i = 0; i < count; i++)
        nodes[i] = left[i].node;
    const bool needless = recovery_needless(recovery, nodes, count);
    recovery_free(recovery);
    return needless;
}

struct recovery *recover_build(const struct recover_disk *left, uint32_t count,
                               const struct recovery_config *config)
{
    const struct recovery_choice choice = choose(left, count);
    CHECK(choice.verdict == RECOVERY_POSSIBLE);
    struct recovery *recovery = recovery_new(config);
    CHECK(recovery != NULL);
    read_all(recovery, left, count, &choice);
    CHECK(recovery_finish(recovery, choice.above) == STATUS_OK);
    return recovery;
}

enum recovery_verdict recover_disks(const struct recover_disk *left, uint32_t count,
                                    const struct recovery_config *config, struct disk *disk)
{
    const enum recovery_verdict verdict = choose(left, count).verdict;
    if (verdict != RECOVERY_POSSIBLE)
        return verdict;
    struct recovery *recovery = recover_build(left, count, config);
    recover_write(recovery, disk);
    recovery_free(recovery);
    return verdict;
}

void recover_boards(const struct recover_disk *left, const struct recovery_config *config,
                    uint64_t boards[RANGES_MAX])
{
    struct recovery_choice choice = {.verdict = RECOVERY_POSSIBLE}; /* use the first disk */
    struct recovery *recovery = recovery_new(config);
    CHECK(recovery != NULL);
    read_all(recovery, left, 1, &choice);
    for (uint32_t range = 0; range < recovery_settings(recovery)->ranges; range++) {
        boards[range] = 0;
        const enum status status = recovery_boards(recovery, range, &boards[range]);
        CHECK(status == STATUS_OK || status == STATUS_NOT_FOUND);
    }
    recovery_free(recovery);
}
