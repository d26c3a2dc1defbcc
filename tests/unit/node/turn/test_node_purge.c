/* tests/unit/node/turn/test_node_purge.c -- When a node rewrites its log store: the pause between
 * rewrites, and the free space that one needs. The store is real; the clock and the sizes are fake.
 */
#include <rocksdb/c.h>
#include <stdio.h>
#include <string.h>
#include <sys/statvfs.h>

#include "node/turn/node_parts.h"
#include "tests/lib/capture.h"
#include "tests/lib/folder.h"
#include "tests/lib/test.h"

#define GIB     (UINT64_C(1) << 30)
#define TICK_MS 100

static struct {
    char folder[FOLDER_BYTES];
    struct config config;
    struct node node;
    uint64_t now_ms;
    _Atomic uint64_t table_bytes, free_bytes;
} stage;

/* These two replace the libraries' in this program. */
int statvfs(const char *restrict path, struct statvfs *restrict ret_space)
{
    (void)path;
    *ret_space = (struct statvfs){
        .f_bsize = 1, .f_frsize = 1, .f_bfree = stage.free_bytes, .f_bavail = stage.free_bytes};
    return 0;
}

int rocksdb_property_int(rocksdb_t *db, const char *propname, uint64_t *out_val)
{
    (void)db;
    *out_val = strcmp(propname, "rocksdb.total-sst-files-size") == 0 ? stage.table_bytes : 0;
    return 0;
}

static void ignore_write(void *context, uint64_t write_seq, enum status status)
{
    (void)context;
    (void)write_seq;
    (void)status;
}

static void ignore_report(void *context, const struct snapshot_report *report)
{
    (void)context;
    (void)report;
}

static int set_up(void **state)
{
    (void)state;
    char path[FOLDER_BYTES + 16];
    struct store_error store_error;
    struct snapshots_error snapshots_error;
    struct node *node = &stage.node;
    memset(node, 0, sizeof *node);
    folder_make(stage.folder, "purge");
    stage.config.node.data = stage.folder;
    stage.now_ms = 1000;
    stage.table_bytes = 0;
    stage.free_bytes = GIB;
    node->config = &stage.config;
    node->cluster = cluster_new(&(struct cluster_config){
        .node = 1, .tail_bytes_max = TAIL_BYTES_MAX, .self = {.id = 1, .boot = 1}});
    (void)snprintf(path, sizeof path, "%s/log", stage.folder);
    const struct store_settings settings = {.path = path,
                                            .backlog_bytes_max = 1 << 20,
                                            .memtable_bytes = 1 << 20,
                                            .completed = ignore_write};
    assert_int_equal(store_open(&node->store, &settings, &store_error), STATUS_OK);
    (void)snprintf(path, sizeof path, "%s/snapshots", stage.folder);
    assert_int_equal(snapshots_open(&node->snapshots, path, ignore_report, NULL, &snapshots_error),
                     STATUS_OK);
    worker_init(&node->purge.worker);
    node->running = true;
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    node_purge_close(&stage.node);
    snapshots_close(stage.node.snapshots);
    store_close(stage.node.store);
    cluster_free(stage.node.cluster);
    return folder_remove(stage.folder);
}

TEST_FIXTURE(set_up, tear_down);

static void pass(uint64_t ms)
{
    stage.now_ms += ms;
    node_purge_tick(&stage.node, stage.now_ms * 1000);
}

/* Makes a rewrite due, and returns how long the node waits before it begins. */
static uint64_t begin_rewrite(void)
{
    const uint64_t from_ms = stage.now_ms;
    stage.node.purge.unfinished = true;
    while (!stage.node.purge.worker.running) {
        assert_true(stage.now_ms - from_ms < 3600000);
        pass(TICK_MS);
    }
    return stage.now_ms - from_ms;
}

/* Lets the rewrite take that long. Returns false if it lacked space. */
static bool finish_rewrite(uint64_t took_ms)
{
    struct node_purge *purge = &stage.node.purge;
    struct capture capture;
    char said[1024];
    worker_lock(&purge->worker);
    while (!purge->finished)
        worker_await_ms(&purge->worker, 1);
    worker_unlock(&purge->worker);
    capture_begin(&capture);
    pass(took_ms);
    capture_end(&capture, said, sizeof said);
    assert_false(purge->worker.running);
    return strstr(said, "not enough free disk space") == NULL;
}

TEST(the_pause_is_four_times_the_rewrite_but_from_1_to_30_seconds)
{
    static const struct {
        uint64_t took_ms, pause_ms;
    } cases[] = {{100, 1000}, {2000, 8000}, {7600, 30000}, {600000, 30000}};
    (void)begin_rewrite();
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_true(finish_rewrite(cases[i].took_ms));
        assert_int_equal(begin_rewrite(), cases[i].pause_ms);
    }
}

static bool has_space(uint64_t table_bytes, uint64_t free_bytes)
{
    stage.table_bytes = table_bytes;
    stage.free_bytes = free_bytes;
    (void)begin_rewrite();
    return finish_rewrite(TICK_MS);
}

TEST(a_rewrite_needs_twice_the_tables_but_counts_at_most_1_gib_of_them)
{
    assert_false(has_space(GIB / 2, GIB));
    assert_true(has_space(GIB / 2, GIB + STORE_MEMTABLE_BYTES));
    assert_false(has_space(100 * GIB, 2 * GIB));
    assert_true(has_space(100 * GIB, 2 * GIB + STORE_MEMTABLE_BYTES));
}
