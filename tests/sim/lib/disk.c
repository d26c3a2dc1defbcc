#include "tests/sim/lib/disk.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "tests/sim/lib/disk_snapshot.h"

/* One write. It owns its entries' data. */
struct disk_operation {
    struct disk_operation *next;
    enum effect_kind kind;
    uint32_t group;
    struct hard_state hard_state;
    uint64_t from; /* TRUNCATE, and the first index of APPEND */
    struct log_entry *entries;
    uint32_t count;
    uint64_t snapshot, through; /* COMPACT */
    uint32_t level;             /* MARK */
    enum remembered remembered;
    struct heard_write heard[NODES_MAX];
    uint32_t heard_count;
    uint64_t dropped_index, replaced_by;
};

struct disk_turn {
    struct disk_turn *next;
    uint64_t write_seq, done_us;
    size_t bytes; /* of entries */
    bool urgent;  /* has an operation that cannot be deferred */
    struct disk_operation *first, **end;
};

void disk_init(struct disk *disk)
{
    *disk = (struct disk){0};
    disk->end = &disk->first;
}

static void free_entries(struct log_entry *entries, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        free((void *)(uintptr_t)entries[i].data);
    free(entries);
}

static void turn_free(struct disk_turn *turn)
{
    if (turn == NULL)
        return;
    while (turn->first != NULL) {
        struct disk_operation *operation = turn->first;
        turn->first = operation->next;
        free_entries(operation->entries, operation->count);
        free(operation);
    }
    free(turn);
}

static void drop_pending(struct disk *disk)
{
    while (disk->first != NULL) {
        struct disk_turn *turn = disk->first;
        disk->first = turn->next;
        turn_free(turn);
    }
    disk->end = &disk->first;
    turn_free(disk->open);
    disk->open = NULL;
}

void disk_fini(struct disk *disk)
{
    drop_pending(disk);
    for (uint32_t i = 0; i < disk->group_count; i++)
        free_entries(disk->groups[i].entries, disk->groups[i].count);
    free(disk->groups);
    disk_snapshots_clear(disk);
    disk_init(disk);
}

static struct log_entry *copy_entries(const struct log_entry *entries, uint32_t count)
{
    struct log_entry *copies = calloc(count > 0 ? count : 1, sizeof *copies);
    CHECK(copies != NULL);
    for (uint32_t i = 0; i < count; i++) {
        uint8_t *data = malloc(entries[i].bytes > 0 ? entries[i].bytes : 1);
        CHECK(data != NULL);
        if (entries[i].bytes > 0)
            memcpy(data, entries[i].data, entries[i].bytes);
        copies[i] = entries[i];
        copies[i].data = data;
    }
    return copies;
}

/* An entry without data was skipped by an installed snapshot. It stays empty in the copy. */
static struct log_entry *copy_log(const struct disk_group *group)
{
    struct log_entry *copies = copy_entries(group->entries, group->count);
    for (uint32_t i = 0; i < group->count; i++) {
        if (group->entries[i].data != NULL)
            continue;
        free((void *)(uintptr_t)copies[i].data);
        copies[i].data = NULL;
    }
    return copies;
}

/* Like a real node, records the start before any other write. */
struct cluster_directory disk_open(struct disk *disk)
{
    struct cluster_directory directory = disk->marks;
    if (disk->group_count == 0)
        return (struct cluster_directory){.dropped_index = disk->marks.dropped_index};
    if (disk->unchecked == 0)
        disk->unchecked = disk->writes;
    directory.write = disk->unchecked;
    disk->writes++;
    return directory;
}

void disk_copy(struct disk *disk, const struct disk *from)
{
    CHECK(disk->groups == NULL);
    disk->groups = calloc(from->group_count > 0 ? from->group_count : 1, sizeof *disk->groups);
    CHECK(disk->groups != NULL);
    disk->group_count = from->group_count;
    for (uint32_t i = 0; i < from->group_count; i++) {
        disk->groups[i] = from->groups[i];
        disk->groups[i].entries = copy_log(&from->groups[i]);
        disk->groups[i].capacity = from->groups[i].count;
    }
    disk->writes = from->writes;
    disk->unchecked = from->unchecked;
    disk->level = from->level;
    disk->marks = from->marks;
    disk_snapshots_copy(disk, from);
}

void disk_add(struct disk *disk, const struct effect *effect)
{
    if (disk->open == NULL) {
        disk->open = calloc(1, sizeof *disk->open);
        CHECK(disk->open != NULL);
        disk->open->end = &disk->open->first;
    }
    struct disk_operation *operation = calloc(1, sizeof *operation);
    CHECK(operation != NULL);
    operation->kind = effect->kind;
    operation->group = effect->group;
    disk->open->urgent |= effect->kind != EFFECT_REMEMBER || !effect->remember.deferred;
    if (effect->kind == EFFECT_HARD_STATE) {
        operation->hard_state = effect->hard_state;
    } else if (effect->kind == EFFECT_TRUNCATE) {
        operation->from = effect->truncate.from;
    } else if (effect->kind == EFFECT_COMPACT) {
        operation->snapshot = effect->compact.index;
        operation->through = effect->compact.through;
    } else if (effect->kind == EFFECT_MARK) {
        operation->level = effect->mark.level;
    } else if (effect->kind == EFFECT_REMEMBER) {
        CHECK(effect->remember.count < NODES_MAX);
        operation->remembered = effect->remember.what;
        operation->dropped_index = effect->remember.index;
        operation->replaced_by = effect->remember.cluster;
        operation->heard_count = effect->remember.count;
        for (uint32_t i = 0; i < effect->remember.count; i++)
            operation->heard[i] = effect->remember.heard[i];
    } else if (effect->kind != EFFECT_DROP) {
        CHECK(effect->kind == EFFECT_APPEND);
        operation->from = effect->append.first;
        operation->entries = copy_entries(effect->append.entries, effect->append.count);
        operation->count = effect->append.count;
        for (uint32_t i = 0; i < operation->count; i++)
            disk->open->bytes += operation->entries[i].bytes;
    }
    *disk->open->end = operation;
    disk->open->end = &operation->next;
}

bool disk_submit(struct disk *disk, uint64_t write_seq, uint64_t done_us)
{
    struct disk_turn *turn = disk->open;
    if (turn == NULL || !turn->urgent)
        return false;
    disk->open = NULL;
    if (turn->bytes > disk->turn_bytes_max)
        disk->turn_bytes_max = turn->bytes;
    turn->write_seq = write_seq;
    turn->done_us = done_us;
    *disk->end = turn;
    disk->end = &turn->next;
    return true;
}

uint64_t disk_next_us(const struct disk *disk)
{
    return disk->first != NULL ? disk->first->done_us : UINT64_MAX;
}

struct disk_group *disk_find(const struct disk *disk, uint32_t group)
{
    for (uint32_t i = 0; i < disk->group_count; i++) {
        if (disk->groups[i].group == group)
            return &disk->groups[i];
    }
    return NULL;
}

static struct disk_group *find_or_add(struct disk *disk, uint32_t group)
{
    struct disk_group *found = disk_find(disk, group);
    if (found != NULL)
        return found;
    disk->groups = realloc(disk->groups, (disk->group_count + 1) * sizeof *disk->groups);
    CHECK(disk->groups != NULL);
    found = &disk->groups[disk->group_count++];
    *found = (struct disk_group){.group = group};
    return found;
}

static void truncate_group(struct disk_group *group, uint64_t from)
{
    CHECK(from > group->compacted);
    while (group->count >= from) {
        group->count--;
        free((void *)(uintptr_t)group->entries[group->count].data);
    }
}

static void append_group(struct disk_group *group, struct disk_operation *operation)
{
    /* The core must truncate before it rewrites an index, and must leave no gap. */
    CHECK(operation->from == (uint64_t)group->count + 1);
    const uint32_t count = group->count + operation->count;
    if (count > group->capacity) {
        group->capacity = 2 * count;
        group->entries = realloc(group->entries, group->capacity * sizeof *group->entries);
    }
    CHECK(group->entries != NULL);
    memcpy(group->entries + group->count, operation->entries,
           operation->count * sizeof *group->entries);
    group->count = count;
    /* The group has taken ownership of the data. */
    operation->count = 0;
}

/* Empties the log, which continues after a snapshot installed from another replica. */
static void begin_behind(struct disk *disk, struct disk_group *group,
                         const struct disk_operation *operation)
{
    CHECK(group->count == group->compacted);
    CHECK(operation->through == operation->snapshot);
    const uint32_t count = (uint32_t)operation->snapshot;
    group->capacity = 2 * count;
    group->entries = realloc(group->entries, group->capacity * sizeof *group->entries);
    CHECK(group->entries != NULL);
    memset(group->entries + group->count, 0, (count - group->count) * sizeof *group->entries);
    group->count = count;
    disk->adopted++;
}

/* The core may compact only entries that it has, and only up to a stored snapshot. */
static void compact_group(struct disk *disk, struct disk_group *group,
                          const struct disk_operation *operation)
{
    CHECK(disk_snapshot_stored(disk, group->group, operation->snapshot));
    CHECK(operation->snapshot >= group->snapshot_index);
    if (operation->snapshot > group->count)
        begin_behind(disk, group, operation);
    CHECK(operation->through <= operation->snapshot);
    CHECK(operation->through >= group->compacted);
    group->snapshot_index = operation->snapshot;
    group->compacted = operation->through;
    disk_snapshots_before(disk, group->group, operation->snapshot);
}

static void drop_group(struct disk *disk, uint32_t number)
{
    struct disk_group *group = disk_find(disk, number);
    if (group == NULL)
        return; /* nothing was written yet */
    free_entries(group->entries, group->count);
    *group = disk->groups[--disk->group_count];
    disk_snapshots_before(disk, number, UINT64_MAX);
}

bool disk_truncates(const struct disk *disk, uint32_t group)
{
    for (const struct disk_turn *turn = disk->first; turn != NULL; turn = turn->next) {
        for (const struct disk_operation *each = turn->first; each != NULL; each = each->next) {
            if (each->kind == EFFECT_TRUNCATE && each->group == group)
                return true;
        }
    }
    return false;
}

static void note_remembered(struct disk *disk, const struct disk_operation *operation)
{
    if (operation->remembered == REMEMBER_CHECKED)
        disk->unchecked = 0;
    else if (operation->remembered == REMEMBER_OLD)
        disk->marks.old = true;
    else if (operation->remembered == REMEMBER_REPLACED)
        disk->marks.replaced_by = operation->replaced_by;
    else if (operation->remembered == REMEMBER_DROPPED)
        disk->marks.dropped_index = operation->dropped_index;
    if (operation->remembered != REMEMBER_HEARD)
        return;
    memcpy(disk->marks.heard, operation->heard, sizeof operation->heard);
    disk->marks.heard_count = operation->heard_count;
}

static void make_durable(struct disk *disk)
{
    struct disk_turn *turn = disk->first;
    disk->writes++;
    for (struct disk_operation *each = turn->first; each != NULL; each = each->next) {
        if (each->kind == EFFECT_MARK) {
            CHECK(each->level > disk->level);
            disk->level = each->level;
            continue;
        }
        if (each->kind == EFFECT_REMEMBER) {
            note_remembered(disk, each);
            continue;
        }
        if (each->kind == EFFECT_DROP) {
            drop_group(disk, each->group);
            continue;
        }
        struct disk_group *group = find_or_add(disk, each->group);
        if (each->kind == EFFECT_HARD_STATE)
            group->hard_state = each->hard_state;
        else if (each->kind == EFFECT_TRUNCATE)
            truncate_group(group, each->from);
        else if (each->kind == EFFECT_COMPACT)
            compact_group(disk, group, each);
        else
            append_group(group, each);
    }
    disk->first = turn->next;
    if (disk->first == NULL)
        disk->end = &disk->first;
    turn_free(turn);
}

uint64_t disk_sync(struct disk *disk, uint64_t now_us)
{
    uint64_t write_seq = 0;
    while (disk->first != NULL && disk->first->done_us <= now_us) {
        write_seq = disk->first->write_seq;
        make_durable(disk);
    }
    return write_seq;
}

void disk_crash(struct disk *disk, struct rng *rng)
{
    while (disk->first != NULL && rng_chance(rng, 1, 2))
        make_durable(disk);
    drop_pending(disk);
    disk_snapshots_crash(disk);
}

void disk_lose(struct disk *disk)
{
    drop_pending(disk);
    disk_snapshots_crash(disk);
}

void disk_forget(struct disk_group *group)
{
    truncate_group(group, group->count);
}
