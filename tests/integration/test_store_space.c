/* tests/integration/test_store_space.c -- Compacting the log frees disk space. RocksDB only marks a
 * deleted range, and removes it when it merges the tables that hold it. The directory must stay
 * within a bound that does not depend on how much was written. Memtables, levels and the retained
 * log are scaled to 1/64 of a node's. */
#include <dirent.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster/base/rng.h"
#include "node/store/store_parts.h"
#include "tests/lib/scratch.h"
#include "tests/lib/test.h"

#define GROUPS         17
#define MEMTABLE_BYTES (STORE_MEMTABLE_BYTES / 64)
#define KEPT_BYTES     (UINT64_C(1) << 20) /* of a group's log */
#define WRITTEN_BYTES  (UINT64_C(300) << 20)
#define ENTRY_BYTES    8192

/* A merge temporarily doubles the space of its input, and level 0 grows meanwhile. */
#define BOUND_BYTES (3 * GROUPS * KEPT_BYTES + STORE_LEVEL0_SLOW * (uint64_t)MEMTABLE_BYTES)

struct group {
    uint64_t index, behind; /* bytes since its compaction */
};

struct fixture {
    struct scratch scratch;
    struct group groups[GROUPS];
    uint8_t data[ENTRY_BYTES];
    struct rng rng;
    uint64_t written, largest;
};

/* Returns the disk usage of the directory's files. */
static uint64_t used_bytes(const char *path)
{
    uint64_t used = 0;
    DIR *directory = opendir(path);
    assert_non_null(directory);
    const struct dirent *entry = NULL;
    while ((entry = readdir(directory)) != NULL) {
        char file[400];
        struct stat about;
        (void)snprintf(file, sizeof file, "%s/%s", path, entry->d_name);
        if (stat(file, &about) == 0 && S_ISREG(about.st_mode))
            used += (uint64_t)about.st_blocks * 512;
    }
    (void)closedir(directory);
    return used;
}

static void append_random(struct fixture *fixture, uint32_t number)
{
    struct group *group = &fixture->groups[number];
    const struct store_entry entry = {
        .term = 1,
        .type = 1,
        .data = fixture->data,
        .bytes = rng_between(&fixture->rng, ENTRY_BYTES / 2, ENTRY_BYTES),
    };
    store_append(fixture->scratch.store, number, ++group->index, &entry, 1);
    group->behind += entry.bytes;
    fixture->written += entry.bytes;
}

/* Compacts the first group that has reached its quota, keeping the last entry. Returns it, or
 * GROUPS if there is none. */
static uint32_t compact_one(struct fixture *fixture)
{
    for (uint32_t i = 0; i < GROUPS; i++) {
        struct group *group = &fixture->groups[i];
        if (group->behind < KEPT_BYTES)
            continue;
        const struct store_compaction compaction = {
            .through = group->index - 1,
            .snapshot = {.index = group->index, .term = 1, .bytes = 1, .digest = 1},
        };
        store_compact(fixture->scratch.store, i, &compaction);
        group->behind = 0;
        return i;
    }
    return GROUPS;
}

/* Merges get only spare CPU time. Without this wait, the space would depend on how busy the machine
 * is. */
static void await_merges(struct store *store)
{
    struct store_measures measures;
    do
        store_measure(store, &measures);
    while (measures.level0_files > STORE_LEVEL0_COMPACT && poll(NULL, 0, 10) == 0);
}

static void write_turn(struct fixture *fixture)
{
    await_merges(fixture->scratch.store);
    for (uint32_t i = 0; i < GROUPS; i++)
        append_random(fixture, i);
    const uint32_t compacted = compact_one(fixture);
    scratch_submit(&fixture->scratch);
    if (compacted == GROUPS)
        return;
    store_reclaim(fixture->scratch.store, compacted, fixture->groups[compacted].index - 1);
    const uint64_t used = used_bytes(fixture->scratch.path);
    if (used > fixture->largest)
        fixture->largest = used;
}

static enum status count_entry(void *context, uint64_t index, const struct store_entry *entry)
{
    uint64_t *next = context;
    (void)entry;
    assert_int_equal(index, *next);
    (*next)++;
    return STATUS_OK;
}

static enum status check_group(void *context, const struct store_group *group)
{
    struct fixture *fixture = context;
    struct store_error error = {.text = ""};
    uint64_t next = group->compacted_through + 1;
    assert_int_equal(store_restore(fixture->scratch.store, group, &error, count_entry, &next),
                     STATUS_OK);
    assert_int_equal(next, fixture->groups[group->group].index + 1);
    return STATUS_OK;
}

TEST(compaction_frees_disk_space)
{
    struct fixture *fixture = *state;
    struct store_error error = {.text = ""};
    fixture->scratch.settings.memtable_bytes = MEMTABLE_BYTES;
    scratch_open(&fixture->scratch);
    rng_init(&fixture->rng, 1);
    for (size_t i = 0; i < ENTRY_BYTES; i++)
        fixture->data[i] = (uint8_t)rng_below(&fixture->rng, 256);
    for (uint32_t i = 0; i < GROUPS; i++) {
        store_hard_state(fixture->scratch.store, i, 1, 1, 1);
        fixture->groups[i].behind = i * (KEPT_BYTES / GROUPS); /* staggers the compactions */
    }
    while (fixture->written < WRITTEN_BYTES)
        write_turn(fixture);
    print_message("written %llu MB, kept at most %llu MB, on the disk at most %llu MB\n",
                  (unsigned long long)(fixture->written >> 20),
                  (unsigned long long)(GROUPS * KEPT_BYTES >> 20),
                  (unsigned long long)(fixture->largest >> 20));
    assert_true(fixture->largest > KEPT_BYTES);
    assert_true(fixture->largest <= BOUND_BYTES);

    /* Only compacted entries were deleted. */
    scratch_open(&fixture->scratch);
    assert_int_equal(store_each_group(fixture->scratch.store, &error, check_group, fixture),
                     STATUS_OK);
}

static int setup(void **state)
{
    static struct fixture fixture;
    scratch_init(&fixture.scratch, "space");
    *state = &fixture;
    return 0;
}

static int teardown(void **state)
{
    struct fixture *fixture = *state;
    return scratch_fini(&fixture->scratch);
}

TEST_FIXTURE(setup, teardown);
