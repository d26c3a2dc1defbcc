/* tests/unit/node/store/test_store.c -- The log store's guarantees on a healthy disk, and that it
 * stops after a disk error. Corruption is tested in tests/integration/test_store_flip.c. */
#include <glob.h>
#include <limits.h>
#include <pthread.h>
#include <rocksdb/c.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/base/rng.h"
#include "node/base/clock.h"
#include "node/store/store.h"
#include "node/store/store_framing.h"
#include "node/store/store_parts.h"
#include "node/store/write_budget.h"
#include "node/store/write_rate.h"
#include "tests/lib/folder.h"
#include "tests/lib/test.h"

/* The log thread's reports; `held` blocks it in its callback. */
struct observer {
    pthread_mutex_t mutex;
    pthread_cond_t changed;
    uint64_t write_seq;
    enum status status;
    unsigned calls;
    bool held;
    bool waiting; /* in the callback, while held */
};

struct fixture {
    char folder[FOLDER_BYTES]; /* removed at the end */
    char path[80];
    struct store_settings settings;
    struct store *store;
    struct observer observer;
    struct store_error error;
};

static void note_completed(void *context, uint64_t write_seq, enum status status)
{
    struct observer *observer = context;
    (void)pthread_mutex_lock(&observer->mutex);
    observer->write_seq = write_seq;
    observer->status = status;
    observer->calls++;
    (void)pthread_cond_broadcast(&observer->changed);
    while (observer->held) {
        observer->waiting = true;
        (void)pthread_cond_broadcast(&observer->changed);
        (void)pthread_cond_wait(&observer->changed, &observer->mutex);
    }
    observer->waiting = false;
    (void)pthread_mutex_unlock(&observer->mutex);
}

static void observer_hold(struct observer *observer)
{
    (void)pthread_mutex_lock(&observer->mutex);
    observer->held = true;
    (void)pthread_mutex_unlock(&observer->mutex);
}

static void observer_wait_until_held(struct observer *observer)
{
    (void)pthread_mutex_lock(&observer->mutex);
    while (!observer->waiting)
        (void)pthread_cond_wait(&observer->changed, &observer->mutex);
    (void)pthread_mutex_unlock(&observer->mutex);
}

static void observer_release(struct observer *observer)
{
    (void)pthread_mutex_lock(&observer->mutex);
    observer->held = false;
    (void)pthread_cond_broadcast(&observer->changed);
    (void)pthread_mutex_unlock(&observer->mutex);
}

static enum status fixture_open(struct fixture *fixture)
{
    memset(fixture->error.text, 0, sizeof fixture->error.text);
    return store_open(&fixture->store, &fixture->settings, &fixture->error);
}

static void fixture_close(struct fixture *fixture)
{
    store_close(fixture->store);
    fixture->store = NULL;
}

static void fixture_reopen(struct fixture *fixture)
{
    fixture_close(fixture);
    assert_int_equal(fixture_open(fixture), STATUS_OK);
}

static int setup(void **state)
{
    struct fixture *fixture = calloc(1, sizeof *fixture);
    if (fixture == NULL)
        return -1;
    folder_make(fixture->folder, "store");
    (void)snprintf(fixture->path, sizeof fixture->path, "%s/log", fixture->folder);
    (void)pthread_mutex_init(&fixture->observer.mutex, NULL);
    (void)pthread_cond_init(&fixture->observer.changed, NULL);
    fixture->settings = (struct store_settings){
        .path = fixture->path,
        .backlog_bytes_max = 1 << 20,
        .memtable_bytes = 1 << 20,
        .completed = note_completed,
        .context = &fixture->observer,
    };
    *state = fixture;
    return fixture_open(fixture) == STATUS_OK ? 0 : -1;
}

static int teardown(void **state)
{
    struct fixture *fixture = *state;
    fixture_close(fixture);
    (void)folder_remove(fixture->folder);
    (void)pthread_cond_destroy(&fixture->observer.changed);
    (void)pthread_mutex_destroy(&fixture->observer.mutex);
    free(fixture);
    return 0;
}

TEST_FIXTURE(setup, teardown);

static void submit_and_wait(struct fixture *fixture, uint64_t write_seq)
{
    assert_int_equal(store_submit(fixture->store, write_seq), STATUS_OK);
    assert_int_equal(store_drain(fixture->store), STATUS_OK);
}

static void append_text(struct store *store, uint32_t group, uint64_t index, uint64_t term,
                        const char *text)
{
    const struct store_entry entry = {.term = term, .type = 1, .data = text, .bytes = strlen(text)};
    store_append(store, group, index, &entry, 1);
}

/* Compacts the log for a snapshot at `through`. */
static void compact(struct store *store, uint32_t group, uint64_t through)
{
    const struct store_compaction compaction = {
        .through = through,
        .snapshot = {.index = through, .term = 1, .bytes = 100, .digest = 7},
    };
    store_compact(store, group, &compaction);
}

/* All groups and entries as text: "7: term 3 vote 2 replica 11 after 0: 1:1=a 2:1=b\n". */
struct dump {
    struct store *store;
    char text[4096];
    size_t used;
};

static void dump_add(struct dump *dump, const char *format, ...) PRINTF_LIKE(2, 3);
static void dump_add(struct dump *dump, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const int length =
        vsnprintf(dump->text + dump->used, sizeof dump->text - dump->used, format, arguments);
    va_end(arguments);
    assert_true(length >= 0 && (size_t)length < sizeof dump->text - dump->used);
    dump->used += (size_t)length;
}

static enum status dump_entry(void *context, uint64_t index, const struct store_entry *entry)
{
    dump_add(context, " %llu:%llu=%.*s", (unsigned long long)index, (unsigned long long)entry->term,
             (int)entry->bytes, (const char *)entry->data);
    return STATUS_OK;
}

static enum status dump_group(void *context, const struct store_group *group)
{
    struct dump *dump = context;
    dump_add(dump, "%u: term %llu vote %llu replica %llu after %llu:", group->group,
             (unsigned long long)group->term, (unsigned long long)group->vote,
             (unsigned long long)group->replica, (unsigned long long)group->compacted_through);
    struct store_error error;
    const enum status status = store_restore(dump->store, group, &error, dump_entry, dump);
    dump_add(dump, "\n");
    return status;
}

static void assert_holds(struct fixture *fixture, const char *expected)
{
    struct dump dump = {.store = fixture->store};
    assert_int_equal(store_each_group(fixture->store, &fixture->error, dump_group, &dump),
                     STATUS_OK);
    assert_string_equal(dump.text, expected);
}

static enum status no_entry(void *context, uint64_t index, const struct store_entry *entry)
{
    (void)context;
    (void)index;
    (void)entry;
    return STATUS_OK;
}

static enum status restore(struct fixture *fixture, uint32_t group, uint64_t compacted_through)
{
    const struct store_group about = {.group = group, .compacted_through = compacted_through};
    return store_restore(fixture->store, &about, &fixture->error, no_entry, NULL);
}

/* --- Turns ------------------------------------------------------------------------------------ */

TEST(a_new_store_is_empty)
{
    assert_holds(*state, "");
}

TEST(submitted_writes_survive_reopening)
{
    struct fixture *fixture = *state;
    store_hard_state(fixture->store, 7, 3, 2, 11);
    append_text(fixture->store, 7, 1, 1, "a");
    append_text(fixture->store, 7, 2, 3, "b");
    store_hard_state(fixture->store, 900, 1, UINT64_MAX, UINT64_MAX - 1);
    submit_and_wait(fixture, 1);
    store_hard_state(fixture->store, 7, 4, 0, 11);
    append_text(fixture->store, 7, 3, 4, "c");
    submit_and_wait(fixture, 2);
    fixture_reopen(fixture);

    assert_holds(fixture,
                 "7: term 4 vote 0 replica 11 after 0: 1:1=a 2:3=b 3:4=c\n"
                 "900: term 1 vote 18446744073709551615 replica 18446744073709551614 after 0:\n");
}

TEST(closing_writes_what_was_submitted_and_drops_what_was_not)
{
    struct fixture *fixture = *state;
    store_hard_state(fixture->store, 1, 1, 1, 11);
    assert_int_equal(store_submit(fixture->store, 1), STATUS_OK);
    store_hard_state(fixture->store, 1, 2, 2, 11);
    fixture_reopen(fixture);

    assert_holds(fixture, "1: term 1 vote 1 replica 11 after 0:\n");
}

TEST(an_append_after_a_truncation_in_one_turn_leaves_the_new_entry)
{
    struct fixture *fixture = *state;
    store_hard_state(fixture->store, 1, 1, 1, 11);
    append_text(fixture->store, 1, 1, 1, "a");
    append_text(fixture->store, 1, 2, 1, "old");
    append_text(fixture->store, 1, 3, 1, "gone");
    submit_and_wait(fixture, 1);
    store_truncate(fixture->store, 1, 2);
    append_text(fixture->store, 1, 2, 2, "new");
    submit_and_wait(fixture, 2);

    assert_holds(fixture, "1: term 1 vote 1 replica 11 after 0: 1:1=a 2:2=new\n");
    fixture_reopen(fixture);
    assert_holds(fixture, "1: term 1 vote 1 replica 11 after 0: 1:1=a 2:2=new\n");
}

TEST(a_truncation_after_an_append_in_one_turn_drops_it)
{
    struct fixture *fixture = *state;
    store_hard_state(fixture->store, 1, 1, 1, 11);
    append_text(fixture->store, 1, 1, 1, "a");
    append_text(fixture->store, 1, 2, 1, "b");
    store_truncate(fixture->store, 1, 2);
    submit_and_wait(fixture, 1);

    assert_holds(fixture, "1: term 1 vote 1 replica 11 after 0: 1:1=a\n");
}

TEST(a_truncation_leaves_other_groups_alone)
{
    struct fixture *fixture = *state;
    for (uint32_t group = 1; group <= 3; group++) {
        store_hard_state(fixture->store, group, 1, 1, 11);
        append_text(fixture->store, group, 1, 1, "a");
    }
    store_truncate(fixture->store, 2, 1);
    submit_and_wait(fixture, 1);

    assert_holds(fixture, "1: term 1 vote 1 replica 11 after 0: 1:1=a\n"
                          "2: term 1 vote 1 replica 11 after 0:\n"
                          "3: term 1 vote 1 replica 11 after 0: 1:1=a\n");
}

/* RocksDB 7.8 fails this if it is given an insert hint (store_open.c). */
TEST(appends_and_deletions_of_many_groups_share_a_memtable)
{
    enum { GROUPS = 8 };
    struct fixture *fixture = *state;
    uint64_t last[GROUPS] = {0}, compacted[GROUPS] = {0};
    struct rng rng;
    rng_init(&rng, 1);
    for (int i = 0; i < 5000; i++) {
        const uint32_t group = (uint32_t)rng_below(&rng, GROUPS);
        const uint64_t kind = last[group] > compacted[group] + 3 ? rng_below(&rng, 20) : 2;
        if (kind == 0)
            compact(fixture->store, group, compacted[group] += 2);
        else if (kind == 1)
            store_truncate(fixture->store, group, (last[group] -= 2) + 1);
        else
            append_text(fixture->store, group, ++last[group], 1, "entry");
    }
    submit_and_wait(fixture, 1);
    for (uint32_t pass = 0; pass < 2 * GROUPS; pass++) {
        const uint32_t group = pass % GROUPS;
        struct store_span span = {group, compacted[group], SIZE_MAX};
        struct store_entries read;
        if (pass == GROUPS)
            fixture_reopen(fixture);
        assert_int_equal(store_read(fixture->store, &span, &read, NULL), STATUS_NOT_FOUND);
        span.first_index++;
        assert_int_equal(store_read(fixture->store, &span, &read, NULL), STATUS_OK);
        assert_int_equal(read.count, last[group] - compacted[group]);
        store_entries_free(&read);
    }
}

TEST(a_compaction_drops_the_entries_up_to_its_index)
{
    struct fixture *fixture = *state;
    store_hard_state(fixture->store, 1, 1, 1, 11);
    append_text(fixture->store, 1, 1, 1, "a");
    append_text(fixture->store, 1, 2, 1, "b");
    append_text(fixture->store, 1, 3, 1, "c");
    submit_and_wait(fixture, 1);
    compact(fixture->store, 1, 2);
    submit_and_wait(fixture, 2);
    fixture_reopen(fixture);

    assert_holds(fixture, "1: term 1 vote 1 replica 11 after 2: 3:1=c\n");
}

TEST(a_compaction_index_may_lie_beyond_the_last_entry)
{
    struct fixture *fixture = *state;
    store_hard_state(fixture->store, 1, 1, 1, 11);
    append_text(fixture->store, 1, 1, 1, "a");
    compact(fixture->store, 1, 50);
    append_text(fixture->store, 1, 51, 9, "z");
    submit_and_wait(fixture, 1);

    assert_holds(fixture, "1: term 1 vote 1 replica 11 after 50: 51:9=z\n");
}

static enum status copy_group(void *context, const struct store_group *group)
{
    struct store_group *copy = context;
    *copy = *group;
    return STATUS_OK;
}

TEST(a_reference_to_a_snapshot_comes_back)
{
    struct fixture *fixture = *state;
    const struct store_compaction first = {
        .through = 0, .snapshot = {.index = 2, .term = 5, .bytes = 4711, .digest = UINT64_MAX}};
    const struct store_compaction second = {
        .through = 1, .snapshot = {.index = 3, .term = 6, .bytes = 4712, .digest = 1}};
    struct store_group group = {0};
    store_hard_state(fixture->store, 1, 1, 1, 11);
    for (uint64_t index = 1; index <= 3; index++)
        append_text(fixture->store, 1, index, 1, "a");
    submit_and_wait(fixture, 1);
    assert_int_equal(store_each_group(fixture->store, &fixture->error, copy_group, &group),
                     STATUS_OK);
    assert_int_equal(group.snapshot.index, 0);
    assert_int_equal(group.compacted_through, 0);

    /* A compaction may keep the whole log. */
    store_compact(fixture->store, 1, &first);
    submit_and_wait(fixture, 2);
    fixture_reopen(fixture);
    assert_int_equal(store_each_group(fixture->store, &fixture->error, copy_group, &group),
                     STATUS_OK);
    assert_memory_equal(&group.snapshot, &first.snapshot, sizeof first.snapshot);
    assert_holds(fixture, "1: term 1 vote 1 replica 11 after 0: 1:1=a 2:1=a 3:1=a\n");

    store_compact(fixture->store, 1, &second);
    submit_and_wait(fixture, 3);
    assert_int_equal(store_each_group(fixture->store, &fixture->error, copy_group, &group),
                     STATUS_OK);
    assert_memory_equal(&group.snapshot, &second.snapshot, sizeof second.snapshot);
    assert_holds(fixture, "1: term 1 vote 1 replica 11 after 1: 2:1=a 3:1=a\n");
}

TEST(a_dropped_group_can_be_recreated)
{
    struct fixture *fixture = *state;
    for (uint32_t group = 0; group < 3; group++) {
        store_hard_state(fixture->store, group, 1, 1, 11);
        append_text(fixture->store, group, 1, 1, "a");
        append_text(fixture->store, group, 2, 1, "b");
    }
    compact(fixture->store, 1, 1);
    submit_and_wait(fixture, 1);
    /* The same turn may already have writes for the group. */
    append_text(fixture->store, 1, 3, 1, "c");
    store_drop(fixture->store, 1);
    submit_and_wait(fixture, 2);
    fixture_reopen(fixture);
    assert_holds(fixture, "0: term 1 vote 1 replica 11 after 0: 1:1=a 2:1=b\n"
                          "2: term 1 vote 1 replica 11 after 0: 1:1=a 2:1=b\n");

    store_hard_state(fixture->store, 1, 7, 0, 12);
    append_text(fixture->store, 1, 1, 7, "d");
    store_drop(fixture->store, UINT32_MAX); /* never existed */
    submit_and_wait(fixture, 3);
    fixture_reopen(fixture);
    assert_holds(fixture, "0: term 1 vote 1 replica 11 after 0: 1:1=a 2:1=b\n"
                          "1: term 7 vote 0 replica 12 after 0: 1:7=d\n"
                          "2: term 1 vote 1 replica 11 after 0: 1:1=a 2:1=b\n");
}

TEST(bytes_are_counted_once_they_are_submitted)
{
    struct fixture *fixture = *state;
    const uint64_t before = store_submitted_bytes(fixture->store);
    append_text(fixture->store, 1, 1, 1, "some text");
    assert_int_equal(store_submitted_bytes(fixture->store), before);
    submit_and_wait(fixture, 1);
    assert_in_range(store_submitted_bytes(fixture->store), before + strlen("some text"),
                    before + 100);
}

/* Only compacted entries are reclaimed. */
TEST(reclaiming_removes_only_compacted_entries)
{
    struct fixture *fixture = *state;
    for (uint32_t group = 0; group <= 2; group++) {
        store_hard_state(fixture->store, group, 1, 1, 11);
        append_text(fixture->store, group, 1, 1, "a");
        append_text(fixture->store, group, 2, 1, "b");
    }
    submit_and_wait(fixture, 1);
    fixture_reopen(fixture); /* recovery flushes the log into tables */
    compact(fixture->store, 1, 1);
    submit_and_wait(fixture, 2);
    fixture_reopen(fixture);
    store_reclaim(fixture->store, 1, 1);
    fixture_reopen(fixture);

    assert_holds(fixture, "0: term 1 vote 1 replica 11 after 0: 1:1=a 2:1=b\n"
                          "1: term 1 vote 1 replica 11 after 1: 2:1=b\n"
                          "2: term 1 vote 1 replica 11 after 0: 1:1=a 2:1=b\n");
}

/* Returns the number of the store's files that contain the text. */
static unsigned files_with(const struct fixture *fixture, const char *text)
{
    static char data[4 << 20];
    char pattern[PATH_MAX];
    glob_t found;
    unsigned count = 0;
    (void)snprintf(pattern, sizeof pattern, "%s/*", fixture->path);
    assert_int_equal(glob(pattern, 0, NULL, &found), 0);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        FILE *file = fopen(found.gl_pathv[i], "rb");
        assert_non_null(file);
        const size_t bytes = fread(data, 1, sizeof data, file);
        assert_true(bytes < sizeof data);
        count += memmem(data, bytes, text, strlen(text)) != NULL;
        (void)fclose(file);
    }
    globfree(&found);
    return count;
}

/* RocksDB's threads may delete a file just after the call has looked. */
static void purge(struct fixture *fixture)
{
    enum status status = STATUS_CONFLICT;
    for (int i = 0; i < 100 && status == STATUS_CONFLICT; i++)
        status = store_purge(fixture->store);
    assert_int_equal(status, STATUS_OK);
}

TEST(a_purge_removes_deleted_entries_from_every_file)
{
    static const char *const deleted[] = {"in the last level", "in a table", "in the log",
                                          "truncated", "dropped"};
    struct fixture *fixture = *state;
    for (uint32_t group = 0; group <= 2; group++)
        store_hard_state(fixture->store, group, 1, 1, 11);
    append_text(fixture->store, 0, 1, 1, "untouched");
    append_text(fixture->store, 1, 1, 1, deleted[0]);
    append_text(fixture->store, 2, 1, 1, deleted[4]);
    submit_and_wait(fixture, 1);
    purge(fixture);
    append_text(fixture->store, 1, 2, 1, deleted[1]);
    submit_and_wait(fixture, 2);
    fixture_reopen(fixture); /* recovery flushes the log into tables */
    append_text(fixture->store, 1, 3, 1, deleted[2]);
    append_text(fixture->store, 1, 4, 1, "kept");
    append_text(fixture->store, 1, 5, 1, deleted[3]);
    submit_and_wait(fixture, 3);
    compact(fixture->store, 1, 3);
    store_truncate(fixture->store, 1, 5);
    store_drop(fixture->store, 2);
    submit_and_wait(fixture, 4);
    store_reclaim(fixture->store, 1, 3);
    for (size_t i = 0; i < sizeof deleted / sizeof deleted[0]; i++)
        assert_int_equal(files_with(fixture, deleted[i]), 1);

    purge(fixture);
    for (size_t i = 0; i < sizeof deleted / sizeof deleted[0]; i++)
        assert_int_equal(files_with(fixture, deleted[i]), 0);
    fixture_reopen(fixture);
    assert_holds(fixture, "0: term 1 vote 1 replica 11 after 0: 1:1=untouched\n"
                          "1: term 1 vote 1 replica 11 after 3: 4:1=kept\n");
}

TEST(flushes_and_compactions_are_written_within_the_budget)
{
    enum { BYTES = 600000, BYTES_S = 4000000 };
    static const char data[BYTES];
    struct fixture *fixture = *state;
    struct write_budget *budget = fixture->settings.budget = write_budget_new(BYTES_S);
    fixture_reopen(fixture);
    write_budget_enforce(budget, true);
    store_append(fixture->store, 1, 1, &(struct store_entry){1, 1, data, BYTES}, 1);
    submit_and_wait(fixture, 1);
    assert_int_equal(write_budget_measure(budget, 0).bytes, 0); /* the log is not charged */

    const uint64_t began_us = clock_monotonic_us();
    purge(fixture);
    const uint64_t bytes = write_budget_measure(budget, 0).bytes;
    assert_true(bytes >= UINT64_C(2) * (BYTES - WRITE_BUDGET_PORTION_BYTES));
    assert_true(clock_monotonic_us() - began_us >= bytes * 900000 / BYTES_S);
    fixture_close(fixture);
    write_budget_free(budget);
}

TEST(the_backlog_is_at_its_highest_before_rocksdb_slows_writes_down)
{
    assert_int_equal(store_backlog_step(1, STORE_LEVEL0_COMPACT + 10), 0);
    assert_int_equal(store_backlog_step(2, 0), 1);
    assert_int_equal(store_backlog_step(4, 0), 3);
    assert_int_equal(store_backlog_step(2, STORE_LEVEL0_COMPACT + 20), 2);
    assert_int_equal(store_backlog_step(0, STORE_LEVEL0_SLOW - 10), WRITE_RATE_BACKLOG_MAX);
    assert_int_equal(store_backlog_step(2, STORE_LEVEL0_STOP), WRITE_RATE_BACKLOG_MAX);
}

TEST(a_purge_is_not_done_while_a_reader_keeps_an_old_table)
{
    struct fixture *fixture = *state;
    store_hard_state(fixture->store, 1, 1, 1, 11);
    append_text(fixture->store, 1, 1, 1, "deleted");
    submit_and_wait(fixture, 1);
    fixture_reopen(fixture);
    rocksdb_iterator_t *reader =
        rocksdb_create_iterator(fixture->store->db, fixture->store->get_options);
    compact(fixture->store, 1, 1);
    submit_and_wait(fixture, 2);
    assert_int_equal(store_purge(fixture->store), STATUS_CONFLICT);
    rocksdb_iter_destroy(reader);
    purge(fixture);
    assert_int_equal(files_with(fixture, "deleted"), 0);
    store_purge_stop(fixture->store);
    assert_int_equal(store_purge(fixture->store), STATUS_CONFLICT);
}

struct purger {
    struct store *store;
    atomic_uint done;
    unsigned succeeded;
};

static void *purge_repeatedly(void *context)
{
    struct purger *purger = context;
    for (; atomic_load(&purger->done) < 5; atomic_fetch_add(&purger->done, 1))
        purger->succeeded += store_purge(purger->store) == STATUS_OK;
    return NULL;
}

/* Each purge switches to a new write-ahead log while the log thread is preallocating one. */
TEST(writes_during_purges_are_all_recovered)
{
    struct fixture *fixture = *state;
    fixture->settings.level = LEVEL_NEWEST;
    fixture_reopen(fixture);
    store_put_meta(fixture->store, STORE_BOOT_NAME, "1", 1);
    store_hard_state(fixture->store, 1, 1, 1, 11);
    submit_and_wait(fixture, 1);
    assert_int_equal(store_put_level(fixture->store, LEVEL_NEWEST), STATUS_OK);
    struct purger purger = {.store = fixture->store};
    pthread_t thread;
    uint64_t last = 0;
    assert_int_equal(pthread_create(&thread, NULL, purge_repeatedly, &purger), 0);
    do {
        append_text(fixture->store, 1, ++last, 1, "a");
        submit_and_wait(fixture, last + 1);
    } while (atomic_load(&purger.done) < 5);
    assert_int_equal(pthread_join(thread, NULL), 0);
    fixture_reopen(fixture);
    assert_int_equal(restore(fixture, 1, 0), STATUS_OK);
    assert_true(purger.succeeded > 0);
    struct store_entries read;
    const struct store_span span = {.group = 1, .first_index = last, .bytes_max = 1};
    assert_int_equal(store_read(fixture->store, &span, &read, &fixture->error), STATUS_OK);
    store_entries_free(&read);
}

TEST(turns_that_wait_together_are_one_write)
{
    struct fixture *fixture = *state;
    store_hard_state(fixture->store, 1, 1, 1, 11);
    observer_hold(&fixture->observer);
    assert_int_equal(store_submit(fixture->store, 1), STATUS_OK);
    observer_wait_until_held(&fixture->observer);
    for (uint64_t index = 1; index <= 5; index++) {
        append_text(fixture->store, 1, index, 1, "x");
        assert_int_equal(store_submit(fixture->store, 1 + index), STATUS_OK);
    }
    assert_true(store_backlog(fixture->store) > 0);
    observer_release(&fixture->observer);
    assert_int_equal(store_drain(fixture->store), STATUS_OK);

    struct store_measures measures;
    store_measure(fixture->store, &measures);
    assert_int_equal(measures.turns, 6);
    assert_int_equal(measures.writes, 2);
    assert_int_equal(measures.backlog_bytes, 0);
    assert_int_equal(fixture->observer.calls, 2);
    assert_int_equal(fixture->observer.write_seq, 6);
    assert_int_equal(fixture->observer.status, STATUS_OK);
    assert_holds(fixture, "1: term 1 vote 1 replica 11 after 0: 1:1=x 2:1=x 3:1=x 4:1=x 5:1=x\n");
}

TEST(a_level_takes_effect_from_any_turn_of_a_write)
{
    struct fixture *fixture = *state;
    store_put_meta(fixture->store, STORE_BOOT_NAME, "1", 1);
    observer_hold(&fixture->observer);
    assert_int_equal(store_submit(fixture->store, 1), STATUS_OK);
    observer_wait_until_held(&fixture->observer);
    assert_int_equal(store_submit(fixture->store, 2), STATUS_OK);
    assert_int_equal(store_put_level(fixture->store, 2), STATUS_OK);
    assert_int_equal(store_submit(fixture->store, 3), STATUS_OK);
    assert_int_equal(store_submit(fixture->store, 4), STATUS_OK);
    observer_release(&fixture->observer);
    assert_int_equal(store_drain(fixture->store), STATUS_OK);
    assert_int_equal(store_level(fixture->store), 2);
}

TEST(an_empty_turn_is_reported_without_a_write)
{
    struct fixture *fixture = *state;
    submit_and_wait(fixture, 12);

    struct store_measures measures;
    store_measure(fixture->store, &measures);
    assert_int_equal(measures.writes, 0);
    assert_int_equal(fixture->observer.write_seq, 12);
}

TEST(the_stall_time_is_parsed_from_rocksdbs_statistics)
{
    const struct fixture *fixture = *state;
    uint64_t stalled_us = 7;
    assert_false(store_stall_us("\nCumulative stall: nothing H:M:S", &stalled_us));
    assert_false(store_stall_us("\nInterval stall: 00:00:1.000 H:M:S", &stalled_us));
    assert_int_equal(stalled_us, 7);
    assert_true(store_stall_us("** DB Stats **\nUptime(secs): 0.0 total\n"
                               "Cumulative stall: 102:03:4.056 H:M:S, 0.1 percent\n"
                               "Interval stall: 00:00:1.000 H:M:S, 0.0 percent\n",
                               &stalled_us));
    assert_int_equal(stalled_us, ((102 * UINT64_C(60) + 3) * 60 + 4) * 1000000 + 56000);

    char *text = rocksdb_property_value(fixture->store->db, "rocksdb.dbstats");
    assert_true(store_stall_us(text, &stalled_us));
    assert_int_equal(stalled_us, 0);
    rocksdb_free(text);
}

TEST(an_append_copies_the_callers_data)
{
    struct fixture *fixture = *state;
    char text[] = "before";
    store_hard_state(fixture->store, 1, 1, 1, 11);
    append_text(fixture->store, 1, 1, 1, text);
    memcpy(text, "after!", sizeof text);
    submit_and_wait(fixture, 1);

    assert_holds(fixture, "1: term 1 vote 1 replica 11 after 0: 1:1=before\n");
}

/* --- Bounds ----------------------------------------------------------------------------------- */

static void append_zeros(struct store *store, uint64_t index, size_t bytes)
{
    void *zeros = calloc(1, bytes);
    assert_non_null(zeros);
    const struct store_entry entry = {.term = 1, .type = 1, .data = zeros, .bytes = bytes};
    store_append(store, 1, index, &entry, 1);
    free(zeros);
}

TEST(a_full_store_keeps_the_turn_for_a_later_submit)
{
    struct fixture *fixture = *state;
    store_hard_state(fixture->store, 1, 1, 1, 11);
    observer_hold(&fixture->observer);
    assert_int_equal(store_submit(fixture->store, 1), STATUS_OK);
    observer_wait_until_held(&fixture->observer);
    append_zeros(fixture->store, 1, 600000);
    assert_int_equal(store_submit(fixture->store, 2), STATUS_OK);
    append_zeros(fixture->store, 2, 600000);
    assert_int_equal(store_submit(fixture->store, 3), STATUS_FULL);
    assert_int_equal(store_submit(fixture->store, 3), STATUS_FULL);
    observer_release(&fixture->observer);
    assert_int_equal(store_drain(fixture->store), STATUS_OK);
    assert_int_equal(fixture->observer.write_seq, 2);

    append_zeros(fixture->store, 3, 10);
    submit_and_wait(fixture, 3);
    assert_int_equal(fixture->observer.write_seq, 3);
    const struct store_span span = {.group = 1, .first_index = 1, .bytes_max = 2 << 20};
    struct store_entries entries;
    assert_int_equal(store_read(fixture->store, &span, &entries, NULL), STATUS_OK);
    assert_int_equal(entries.count, 3);
    assert_int_equal(entries.entries[1].bytes, 600000);
    store_entries_free(&entries);
}

TEST(a_turn_over_the_bound_is_never_written_in_part)
{
    struct fixture *fixture = *state;
    store_hard_state(fixture->store, 1, 1, 1, 11);
    append_zeros(fixture->store, 1, 1 << 20);
    append_text(fixture->store, 1, 2, 1, "small");
    assert_int_equal(store_submit(fixture->store, 1), STATUS_TOO_LARGE);
    assert_int_equal(store_submit(fixture->store, 2), STATUS_IO);
    assert_int_equal(store_drain(fixture->store), STATUS_IO);
    fixture_reopen(fixture);

    assert_holds(fixture, "");
}

/* --- Reading ---------------------------------------------------------------------------------- */

TEST(a_read_returns_aligned_entries_up_to_its_byte_limit)
{
    struct fixture *fixture = *state;
    append_text(fixture->store, 1, 1, 1, "");
    append_text(fixture->store, 1, 2, 1, "seven77");
    append_text(fixture->store, 1, 3, 2, "nine99999");
    append_text(fixture->store, 1, 4, 2, "more");
    submit_and_wait(fixture, 1);

    const struct store_span span = {.group = 1, .first_index = 1, .bytes_max = 16};
    struct store_entries entries;
    assert_int_equal(store_read(fixture->store, &span, &entries, NULL), STATUS_OK);
    assert_int_equal(entries.count, 3);
    assert_int_equal(entries.entries[0].bytes, 0);
    assert_memory_equal(entries.entries[1].data, "seven77", 7);
    assert_memory_equal(entries.entries[2].data, "nine99999", 9);
    assert_int_equal(entries.entries[2].term, 2);
    assert_int_equal((uintptr_t)entries.entries[2].data % 8, 0);
    store_entries_free(&entries);
}

TEST(the_first_entry_comes_even_if_it_is_over_the_bound)
{
    struct fixture *fixture = *state;
    append_text(fixture->store, 1, 1, 1, "long enough");
    append_text(fixture->store, 1, 2, 1, "b");
    submit_and_wait(fixture, 1);

    const struct store_span span = {.group = 1, .first_index = 1, .bytes_max = 3};
    struct store_entries entries;
    assert_int_equal(store_read(fixture->store, &span, &entries, NULL), STATUS_OK);
    assert_int_equal(entries.count, 1);
    store_entries_free(&entries);
}

TEST(a_read_of_what_is_not_there_is_not_found)
{
    struct fixture *fixture = *state;
    append_text(fixture->store, 1, 1, 1, "a");
    append_text(fixture->store, 1, 2, 1, "b");
    compact(fixture->store, 1, 1);
    append_text(fixture->store, 3, 5, 1, "another group's");
    submit_and_wait(fixture, 1);

    struct store_entries entries;
    struct store_span span = {.group = 1, .first_index = 1, .bytes_max = 100};
    assert_int_equal(store_read(fixture->store, &span, &entries, NULL), STATUS_NOT_FOUND);
    span.first_index = 3;
    assert_int_equal(store_read(fixture->store, &span, &entries, NULL), STATUS_NOT_FOUND);
    span = (struct store_span){.group = 2, .first_index = 5, .bytes_max = 100};
    assert_int_equal(store_read(fixture->store, &span, &entries, NULL), STATUS_NOT_FOUND);
}

TEST(meta_values_come_back)
{
    struct fixture *fixture = *state;
    char value[16];
    size_t bytes = 0;
    assert_int_equal(store_get_meta(fixture->store, "node", value, sizeof value, &bytes),
                     STATUS_NOT_FOUND);
    store_put_meta(fixture->store, "node", "first", 5);
    store_put_meta(fixture->store, "node", "second", 6);
    store_put_meta(fixture->store, "nodes", NULL, 0);
    submit_and_wait(fixture, 1);
    fixture_reopen(fixture);

    assert_int_equal(store_get_meta(fixture->store, "node", value, sizeof value, &bytes),
                     STATUS_OK);
    assert_int_equal(bytes, 6);
    assert_memory_equal(value, "second", 6);
    assert_int_equal(store_get_meta(fixture->store, "node", value, 5, &bytes), STATUS_TOO_LARGE);
    assert_int_equal(store_get_meta(fixture->store, "nodes", value, 0, &bytes), STATUS_OK);
    assert_int_equal(bytes, 0);
}

/* --- Faults ----------------------------------------------------------------------------------- */

TEST(a_second_opening_is_a_conflict)
{
    struct fixture *fixture = *state;
    struct store *second = NULL;
    assert_int_equal(store_open(&second, &fixture->settings, &fixture->error), STATUS_CONFLICT);
    assert_null(second);
    assert_non_null(strstr(fixture->error.text, "in use"));
}

TEST(a_missing_entry_is_named)
{
    struct fixture *fixture = *state;
    store_hard_state(fixture->store, 4, 1, 1, 11);
    append_text(fixture->store, 4, 1, 1, "a");
    append_text(fixture->store, 4, 3, 1, "c");
    submit_and_wait(fixture, 1);

    assert_int_equal(restore(fixture, 4, 0), STATUS_CORRUPT);
    assert_non_null(strstr(fixture->error.text, "group 4: entry 2 is missing"));
    const struct store_span span = {.group = 4, .first_index = 1, .bytes_max = 100};
    struct store_entries entries;
    assert_int_equal(store_read(fixture->store, &span, &entries, NULL), STATUS_CORRUPT);
}

TEST(a_missing_first_entry_is_corruption)
{
    struct fixture *fixture = *state;
    append_text(fixture->store, 4, 2, 1, "b");
    submit_and_wait(fixture, 1);

    assert_int_equal(restore(fixture, 4, 0), STATUS_CORRUPT);
    assert_int_equal(restore(fixture, 4, 1), STATUS_OK);
    assert_int_equal(restore(fixture, 4, 2), STATUS_CORRUPT);
}

static enum status any_group(void *context, const struct store_group *group)
{
    (void)context;
    (void)group;
    return STATUS_OK;
}

TEST(entries_without_a_hard_state_are_corruption)
{
    struct fixture *fixture = *state;
    store_hard_state(fixture->store, 4, 1, 1, 11);
    store_hard_state(fixture->store, 6, 1, 1, 11);
    append_text(fixture->store, 5, 1, 1, "a");
    submit_and_wait(fixture, 1);

    assert_int_equal(store_each_group(fixture->store, &fixture->error, any_group, NULL),
                     STATUS_CORRUPT);
}

static enum status refuse_group(void *context, const struct store_group *group)
{
    unsigned *calls = context;
    (void)group;
    ++*calls;
    return STATUS_CONFLICT;
}

TEST(a_callbacks_error_ends_the_read_and_is_returned)
{
    struct fixture *fixture = *state;
    store_hard_state(fixture->store, 4, 1, 1, 11);
    store_hard_state(fixture->store, 5, 1, 1, 11);
    submit_and_wait(fixture, 1);

    unsigned calls = 0;
    assert_int_equal(store_each_group(fixture->store, NULL, refuse_group, &calls), STATUS_CONFLICT);
    assert_int_equal(calls, 1);
}

/* Changes one byte of the value under `key`, bypassing the store. */
static void damage_value(const char *path, const char *key, size_t key_bytes, size_t at)
{
    char *message = NULL;
    rocksdb_options_t *options = rocksdb_options_create();
    rocksdb_readoptions_t *reading = rocksdb_readoptions_create();
    rocksdb_writeoptions_t *writing = rocksdb_writeoptions_create();
    rocksdb_t *db = rocksdb_open(options, path, &message);
    assert_null(message);
    size_t bytes = 0;
    char *value = rocksdb_get(db, reading, key, key_bytes, &bytes, &message);
    assert_non_null(value);
    assert_true(at < bytes);
    value[at] = (char)(value[at] ^ 0x10);
    rocksdb_put(db, writing, key, key_bytes, value, bytes, &message);
    assert_null(message);
    rocksdb_flushoptions_t *flushing = rocksdb_flushoptions_create();
    rocksdb_flush(db, flushing, &message);
    assert_null(message);
    rocksdb_flushoptions_destroy(flushing);
    rocksdb_free(value);
    rocksdb_close(db);
    rocksdb_writeoptions_destroy(writing);
    rocksdb_readoptions_destroy(reading);
    rocksdb_options_destroy(options);
}

TEST(a_damaged_entry_is_named)
{
    struct fixture *fixture = *state;
    static const char key[] = "e\0\0\0\4\0\0\0\0\0\0\0\2";
    store_hard_state(fixture->store, 4, 1, 1, 11);
    append_text(fixture->store, 4, 1, 1, "a");
    append_text(fixture->store, 4, 2, 1, "b");
    submit_and_wait(fixture, 1);
    fixture_close(fixture);

    for (size_t at = 0; at < 25; at++) {
        damage_value(fixture->path, key, sizeof key - 1, at);
        assert_int_equal(fixture_open(fixture), STATUS_OK);
        assert_int_equal(restore(fixture, 4, 0), STATUS_CORRUPT);
        assert_non_null(strstr(fixture->error.text, "group 4: entry 2 is damaged"));
        fixture_close(fixture);
        damage_value(fixture->path, key, sizeof key - 1, at);
    }
    assert_int_equal(fixture_open(fixture), STATUS_OK);
    assert_int_equal(restore(fixture, 4, 0), STATUS_OK);
}

/* Changes one byte of the text in the table that has it, so that its block cannot be read. */
static void damage_table(const struct fixture *fixture, const char *text)
{
    static char data[1 << 20];
    char pattern[PATH_MAX];
    glob_t found;
    (void)snprintf(pattern, sizeof pattern, "%s/*.sst", fixture->path);
    assert_int_equal(glob(pattern, 0, NULL, &found), 0);
    assert_int_equal(found.gl_pathc, 1);
    FILE *file = fopen(found.gl_pathv[0], "r+b");
    assert_non_null(file);
    const char *at = memmem(data, fread(data, 1, sizeof data, file), text, strlen(text));
    assert_non_null(at);
    assert_int_equal(fseek(file, at - data, SEEK_SET), 0);
    assert_int_equal(fputc('!', file), '!');
    assert_int_equal(fclose(file), 0);
    globfree(&found);
}

/* Each entry fills a block of its own. Otherwise a replica would start without the entries that it
 * has acknowledged. */
TEST(an_unreadable_table_is_not_mistaken_for_the_end_of_a_log)
{
    static const char *const names[] = {"first entry", "second entry", "third entry", "last entry"};
    static char data[16 << 10];
    struct fixture *fixture = *state;
    struct store_entries read;
    store_hard_state(fixture->store, 4, 1, 1, 11);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        (void)snprintf(data, sizeof data, "%s", names[i]);
        store_append(fixture->store, 4, i + 1, &(struct store_entry){1, 1, data, sizeof data}, 1);
    }
    submit_and_wait(fixture, 1);
    fixture_reopen(fixture); /* recovery flushes the log into a table */
    fixture_close(fixture);
    damage_table(fixture, "third entry");
    assert_int_equal(fixture_open(fixture), STATUS_OK);

    assert_int_equal(restore(fixture, 4, 0), STATUS_CORRUPT);
    assert_non_null(strstr(fixture->error.text, "checksum mismatch"));
    for (uint64_t first = 1; first <= 3; first++) {
        const struct store_span span = {4, first, 1 << 20};
        assert_int_equal(store_read(fixture->store, &span, &read, NULL), STATUS_CORRUPT);
    }
}

/* Otherwise a node would start without its replicas, and so without their votes. */
TEST(an_unreadable_table_is_not_mistaken_for_the_end_of_the_groups)
{
    struct fixture *fixture = *state;
    uint64_t vote = 0;
    memcpy(&vote, "the vote", sizeof vote);
    for (uint32_t group = 0; group < 1000; group++)
        store_hard_state(fixture->store, group, 1, group == 500 ? vote : 1, 11);
    submit_and_wait(fixture, 1);
    fixture_reopen(fixture);
    fixture_close(fixture);
    damage_table(fixture, "the vote");
    assert_int_equal(fixture_open(fixture), STATUS_OK);
    assert_int_equal(store_each_group(fixture->store, &fixture->error, any_group, NULL),
                     STATUS_CORRUPT);
}

TEST(a_damaged_hard_state_is_corruption)
{
    struct fixture *fixture = *state;
    static const char key[] = "h\0\0\0\4";
    store_hard_state(fixture->store, 4, 1, 1, 11);
    submit_and_wait(fixture, 1);
    fixture_close(fixture);
    damage_value(fixture->path, key, sizeof key - 1, 3);

    assert_int_equal(fixture_open(fixture), STATUS_OK);
    assert_int_equal(store_each_group(fixture->store, &fixture->error, any_group, NULL),
                     STATUS_CORRUPT);
    assert_non_null(strstr(fixture->error.text, "group 4: its hard state"));
}

TEST(a_database_without_its_manifest_is_not_recreated)
{
    struct fixture *fixture = *state;
    char current[PATH_MAX];
    store_hard_state(fixture->store, 4, 1, 1, 11);
    submit_and_wait(fixture, 1);
    fixture_close(fixture);
    (void)snprintf(current, sizeof current, "%s/CURRENT", fixture->path);
    assert_int_equal(unlink(current), 0);

    assert_int_equal(fixture_open(fixture), STATUS_CORRUPT);
}

static off_t info_log_bytes(const struct fixture *fixture)
{
    char path[PATH_MAX];
    struct stat about;
    (void)snprintf(path, sizeof path, "%s/LOG", fixture->path);
    assert_int_equal(stat(path, &about), 0);
    return about.st_size;
}

/* On a full disk, RocksDB 7.8 would abort while logging the failure. */
TEST(a_failed_flush_is_reported_without_writing_to_the_info_log)
{
    struct fixture *fixture = *state;
    struct rlimit before;
    store_hard_state(fixture->store, 1, 1, 1, 11);
    append_zeros(fixture->store, 1, 30000);
    append_zeros(fixture->store, 2, 30000);
    submit_and_wait(fixture, 1);
    const off_t bytes = info_log_bytes(fixture);
    (void)signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &before), 0);
    const struct rlimit small = {.rlim_cur = 50000, .rlim_max = before.rlim_max};
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &small), 0);
    const enum status status = store_purge(fixture->store);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &before), 0);
    assert_int_equal(status, STATUS_IO);
    fixture_close(fixture);
    assert_int_equal(info_log_bytes(fixture), bytes);
}

/* The file system refuses to let a file grow, as a full disk does. */
TEST(a_failed_write_kills_the_store_and_loses_nothing_acknowledged)
{
    struct fixture *fixture = *state;
    struct rlimit before;
    (void)signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &before), 0);
    const struct rlimit small = {.rlim_cur = 100000, .rlim_max = before.rlim_max};
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &small), 0);
    store_hard_state(fixture->store, 1, 1, 1, 11);
    uint64_t acknowledged = 0;
    for (uint64_t index = 1; index <= 10; index++) {
        append_zeros(fixture->store, index, 30000);
        if (store_submit(fixture->store, index) != STATUS_OK ||
            store_drain(fixture->store) != STATUS_OK)
            break;
        acknowledged = index;
    }
    assert_int_equal(acknowledged, 3);
    assert_int_equal(fixture->observer.status, STATUS_IO);
    assert_int_equal(fixture->observer.write_seq, 4);
    assert_int_equal(fixture->observer.calls, 4);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &before), 0);

    /* The disk works again, but the store stays dead. */
    assert_int_equal(store_submit(fixture->store, 11), STATUS_IO);
    assert_int_equal(store_drain(fixture->store), STATUS_IO);
    assert_int_equal(fixture->observer.calls, 4);
    fixture_reopen(fixture);
    const struct store_span span = {.group = 1, .first_index = 1, .bytes_max = 1 << 20};
    struct store_entries entries;
    assert_int_equal(store_read(fixture->store, &span, &entries, NULL), STATUS_OK);
    assert_int_equal(entries.count, 3);
    store_entries_free(&entries);
}

TEST(a_path_that_cannot_be_made_is_an_io_error)
{
    struct fixture *fixture = *state;
    fixture_close(fixture);
    fixture->settings.path = "/proc/nowhere/log";
    assert_int_equal(fixture_open(fixture), STATUS_IO);
    assert_non_null(strstr(fixture->error.text, "/proc/nowhere/log"));
}

TEST_WITH(the_checksum_is_castagnolis, NULL, NULL)
{
    static struct framing_crc crc;
    framing_crc_init(&crc);
    const uint8_t digits[] = "123456789";
    assert_int_equal(framing_crc32c(&crc, 0, digits, 9), 0xe3069283);
    const uint32_t half = framing_crc32c(&crc, 0, digits, 4);
    assert_int_equal(framing_crc32c(&crc, half, digits + 4, 5), 0xe3069283);
}

/* A table ends with its format version and a magic number. */
TEST(tables_have_the_format_that_rocksdb_7_reads)
{
    struct fixture *fixture = *state;
    char pattern[sizeof fixture->path + 8];
    uint8_t version[4] = {0};
    glob_t tables;
    store_put_meta(fixture->store, "name", "value", 5);
    assert_int_equal(store_submit(fixture->store, 1), STATUS_OK);
    fixture_reopen(fixture); /* moves the log into a table */
    (void)snprintf(pattern, sizeof pattern, "%s/*.sst", fixture->path);
    assert_int_equal(glob(pattern, 0, NULL, &tables), 0);
    FILE *file = fopen(tables.gl_pathv[0], "rb");
    globfree(&tables);
    assert_non_null(file);
    assert_int_equal(fseek(file, -12, SEEK_END), 0);
    assert_int_equal(fread(version, 1, sizeof version, file), sizeof version);
    (void)fclose(file);
    assert_memory_equal(version, "\5\0\0\0", sizeof version);
}
