/* GET /metrics, in the Prometheus text format.
 *
 * The values are read on the event loop in under a millisecond, so they are mutually consistent.
 * Every label but `hunt` has a fixed set of values, so cardinality does not grow with players or
 * ranges. This file has the metrics of the node, its store and its process; the other files here
 * have the others. docs/metrics.md is generated from the output. */
#include <stdlib.h>

#include "cluster/base/check.h"
#include "node/base/allocations.h"
#include "node/base/log_writer.h"
#include "node/base/metrics_text.h"
#include "node/base/vitals.h"
#include "node/photos/photos.h"
#include "node/routes/handlers/handlers.h"
#include "node/routes/metrics/page.h"
#include "node/routes/request/hunt_queue.h"
#include "node/store/store.h"
#include "node/turn/metrics.h"

static void write_node(const struct metrics_page *page)
{
    const char *reason;
    const bool draining = http_server_is_draining(http_request_server(page->call->request));
    const uint64_t up_us = page->now.monotonic_us - page->metrics->started.monotonic_us;
    metrics_text_family(page->text, "cairn_build_info", METRICS_GAUGE,
                        "Always 1; the label carries the version.");
    labelled(page, "version", CAIRN_VERSION, 1);
    gauge_seconds(page, "cairn_start_time_seconds", page->metrics->started.physical_us,
                  "Start time of the node, in Unix seconds.");
    gauge_seconds(page, "cairn_uptime_seconds", up_us, "Time since the node started.");
    gauge(page, "cairn_memory_limit_bytes", page->metrics->memory_limit_bytes,
          "Memory limit of the node's cgroup, or the machine's memory if that is less.");
    gauge(page, "cairn_ready", !draining && cluster_stays_ready(node_cluster(page->node), &reason),
          "1 if /readyz reports the node ready.");
    counter(page, "cairn_stderr_lines_dropped_total", log_writer_dropped(),
            "Log lines dropped because the reader of standard error had stalled.");
}

static void write_actions(const struct metrics_page *page)
{
    const struct metrics *metrics = page->metrics;
    metrics_text_family(page->text, "cairn_actions_total", METRICS_COUNTER,
                        "Actions answered, by outcome. Retries are counted again.");
    for (unsigned i = OUTCOME_NONE + 1; i < OUTCOME_COUNT; i++)
        labelled(page, "outcome", outcome_name((enum outcome)i), metrics->actions[i]);
    counter(page, "cairn_requests_shed_total", metrics->requests_shed,
            "Requests rejected with 503 because of overload.");
    counter(page, "cairn_requests_expired_total", metrics->requests_expired,
            "Requests that timed out waiting for the core.");
    durations(page, "cairn_parse_duration_seconds", &metrics->parse,
              "Time to parse the body of a request with actions.");
    durations(page, "cairn_commit_duration_seconds", &metrics->commit,
              "Time from submitting a request's actions until all their results are known.");
    durations(page, "cairn_apply_duration_seconds", &metrics->apply,
              "Duration of core steps that commit durable entries, apply them and build replies.");
}

static void write_queues(const struct metrics_page *page)
{
    const struct node_load load = node_load(page->node);
    gauge(page, "cairn_requests_waiting", load.requests,
          "Requests waiting for a reply from the core.");
    gauge(page, "cairn_actions_waiting", load.actions, "Actions waiting for the core.");
    gauge(page, "cairn_large_bodies_waiting", routes_readings_waiting(page->call->routes),
          "Large request bodies queued or being parsed.");
    gauge(page, "cairn_log_backlog_bytes", load.write_backlog,
          "Log bytes waiting to be written to disk.");
    gauge_seconds(page, "cairn_queue_wait_seconds", load.queue_us,
                  "Time that the latest request waited for the event loop.");
    durations(page, "cairn_tick_late_seconds", &page->metrics->tick_late,
              "Delay of the node's periodic tick, which drives heartbeats.");
    gauge_seconds(page, "cairn_tick_cpu_max_seconds",
                  peak_read(&page->metrics->tick_cpu, page->now.monotonic_us),
                  "Most CPU time that the event loop used between two ticks in the last 15 "
                  "seconds: a bound on its longest stall.");
    gauge(page, "cairn_forwards_waiting", cluster_forwards(node_cluster(page->node)),
          "Actions forwarded to leaders on other nodes and not yet answered.");
}

static void write_store(const struct metrics_page *page)
{
    struct store_measures store;
    node_measure_store(page->node, &store);
    durations(page, "cairn_log_sync_duration_seconds", &page->metrics->sync,
              "Time from submitting a log write until it is durable (fsync).");
    counter(page, "cairn_log_turns_total", store.turns,
            "Event-loop turns made durable. One fsync can cover several.");
    counter(page, "cairn_log_writes_total", store.writes, "Synced log writes.");
    counter(page, "cairn_log_written_bytes_total", store.bytes, "Bytes written to the log.");
    gauge(page, "cairn_store_memtable_bytes", store.memtable_bytes,
          "Memory for RocksDB memtables.");
    gauge(page, "cairn_store_memtables_waiting", store.memtables,
          "RocksDB memtables waiting to be flushed.");
    gauge(page, "cairn_store_level0_files", store.level0_files,
          "RocksDB level-0 table files. A high count slows writes.");
    gauge(page, "cairn_store_table_bytes", store.table_bytes, "Total size of RocksDB table files.");
    gauge(page, "cairn_store_stalled", store.stalled, "1 while RocksDB delays or stops writes.");
    metrics_text_family(page->text, "cairn_store_stalled_seconds_total", METRICS_COUNTER,
                        "Time for which RocksDB has delayed or stopped writes.");
    metrics_text_seconds(page->text, NULL, store.stalled_us);
    gauge(page, "cairn_store_table_memory_bytes", store.table_memory_bytes,
          "Memory for the indexes and filters of open RocksDB table files.");
    gauge(page, "cairn_disk_free_bytes", store.disk_free_bytes,
          "Space available to this user on the data directory's file system.");
}

static void write_budget(const struct metrics_page *page)
{
    const struct write_budget_measures budget = node_measure_budget(page->node);
    gauge(page, "cairn_disk_budget_bytes_per_second", budget.bytes_s,
          "Rate allowed to flushes, compactions, purges, snapshots and the archive together.");
    counter(page, "cairn_disk_background_bytes_total", budget.bytes,
            "Bytes written within that budget.");
    metrics_text_family(page->text, "cairn_disk_background_waited_seconds_total", METRICS_COUNTER,
                        "Time for which background writers have waited for the budget.");
    metrics_text_seconds(page->text, NULL, budget.waited_us);
}

static void write_disk(const struct metrics_page *page)
{
    const struct metrics *metrics = page->metrics;
    const struct node_disk disk = node_disk(page->node);
    const uint64_t newest_us = metrics->snapshot_stored_us != 0 ? metrics->snapshot_stored_us
                                                                : metrics->started.monotonic_us;
    gauge(page, "cairn_disk_reserve_bytes", disk.reserve_bytes,
          "Free space required for claims and hunts to be accepted.");
    gauge(page, "cairn_disk_full", disk.full,
          "1 while claims and hunts are rejected for lack of disk space.");
    gauge(page, "cairn_snapshots", disk.snapshots, "Raft groups with a snapshot on disk.");
    gauge(page, "cairn_snapshots_bytes", disk.snapshot_bytes,
          "Total size of the snapshots on disk.");
    gauge(page, "cairn_log_behind_snapshots_bytes", cluster_log_bytes(node_cluster(page->node)),
          "Log that no snapshot covers yet, which a restart must replay.");
    counter(page, "cairn_snapshots_stored_total", metrics->snapshots_stored, "Snapshots stored.");
    counter(page, "cairn_snapshots_failed_total", metrics->snapshots_failed,
            "Snapshots that failed for lack of disk space.");
    counter(page, "cairn_snapshots_written_bytes_total", metrics->snapshot_bytes,
            "Bytes written to stored snapshots.");
    gauge_seconds(page, "cairn_snapshot_age_seconds", page->now.monotonic_us - newest_us,
                  "Time since the last snapshot was stored, or since startup if none was.");
    durations(page, "cairn_snapshot_duration_seconds", &metrics->snapshot,
              "Time from a snapshot's first byte until it is durable.");
    gauge(page, "cairn_purge_pending", disk.purge_pending,
          "1 while the data directory may still hold an erased player or a deleted hunt.");
    counter(page, "cairn_purges_total", metrics->purges,
            "Rewrites of the log store that removed deleted entries from disk.");
}

/* All zero if no archive is configured. */
static void write_archive(const struct metrics_page *page)
{
    struct archive_measures archive = {0};
    (void)node_measure_archive(page->node, &archive);
    counter(page, "cairn_archive_files_total", archive.files,
            "Log segments written to the archive.");
    counter(page, "cairn_archive_written_bytes_total", archive.bytes,
            "Bytes written to the archive.");
    counter(page, "cairn_archive_gaps_total", archive.gaps,
            "Log segments that could not be archived before compaction.");
    gauge(page, "cairn_archive_failing", archive.failing, "1 while the archive cannot be written.");
}

static uint64_t growth(uint64_t before, uint64_t after)
{
    return after > before ? after - before : 0;
}

static void write_memory(const struct metrics_page *page, const struct vitals *vitals)
{
    const uint64_t resident_then = page->metrics->resident_at_ready_bytes;
    const uint64_t heap_then = page->metrics->heap_at_ready_bytes;
    const uint64_t heap_now = vitals->heap_used_bytes + vitals->heap_mapped_bytes;
    gauge(page, "cairn_resident_bytes", vitals->resident_bytes, "Resident memory of the process.");
    gauge(page, "cairn_resident_max_bytes", vitals->resident_max_bytes,
          "Peak resident memory of the process.");
    gauge(page, "cairn_resident_start_bytes", resident_then,
          "Resident memory when the node became ready; 0 until then.");
    gauge(page, "cairn_resident_growth_bytes", growth(resident_then, vitals->resident_bytes),
          "Growth of resident memory since the node became ready; 0 if it shrank.");
    gauge(
        page, "cairn_heap_growth_bytes", growth(heap_then, heap_now),
        "Growth of allocated heap memory, including mmapped blocks, since the node became ready.");
    if (ALLOCATIONS_COUNTED)
        counter(page, "cairn_heap_allocations_total", allocations_count(),
                "Heap allocations and reallocations by all threads.");
}

static void write_process(const struct metrics_page *page)
{
    struct vitals vitals;
    vitals_read(&vitals);
    write_memory(page, &vitals);
    gauge(page, "cairn_heap_arena_bytes", vitals.heap_arena_bytes,
          "Heap obtained from the system, excluding mmapped blocks.");
    gauge(page, "cairn_heap_used_bytes", vitals.heap_used_bytes,
          "Allocated part of the heap arena. The rest is free but retained.");
    gauge(page, "cairn_heap_mapped_bytes", vitals.heap_mapped_bytes,
          "Size of mmapped heap blocks, resident or not.");
    gauge(page, "cairn_heap_mapped_blocks", vitals.heap_mapped_blocks,
          "Number of mmapped heap blocks.");
    gauge(page, "cairn_descriptors_open", vitals.descriptors, "Open file descriptors.");
    gauge(page, "cairn_descriptors_max", vitals.descriptors_max, "Limit on open file descriptors.");
    metrics_text_family(page->text, "cairn_cpu_seconds_total", METRICS_COUNTER,
                        "CPU time used by all threads.");
    metrics_text_seconds(page->text, NULL, vitals.cpu_us);
}

static void write_photos(const struct metrics_page *page)
{
    struct photos_status status;
    photos_status(page->call->routes->photos, &status);
    gauge(page, "cairn_photo_requests", status.requests,
          "Reads and writes of photos that are running or queued.");
    counter(page, "cairn_photo_failures_total", status.failures,
            "Reads and writes of photos that failed.");
    counter(page, "cairn_photo_passes_total", page->metrics->photo_passes,
            "Completed comparisons of the store with the cluster's list of photos. One node makes "
            "them, and each that has photos.copy_from.");
    counter(page, "cairn_photos_deleted_total", page->metrics->photos_deleted,
            "Removed photos, unclaimed uploads and temporary files deleted from the store.");
    counter(page, "cairn_photos_copied_total", page->metrics->photos_copied,
            "Photos copied from photos.copy_from.");
    gauge(page, "cairn_photos_missing", page->metrics->photos_missing,
          "Photos that the store lacked at this node's last comparison.");
}

static void write_page(const struct metrics_page *page)
{
    write_node(page);
    write_actions(page);
    metrics_page_http(page);
    write_queues(page);
    metrics_page_cluster(page);
    metrics_page_hunts(page);
    write_store(page);
    write_budget(page);
    write_disk(page);
    write_archive(page);
    write_photos(page);
    write_process(page);
}

void routes_get_metrics(const struct call *call)
{
    struct metrics_text *text = malloc(sizeof *text);
    if (text == NULL) {
        routes_refuse_memory(call->request);
        return;
    }
    text->used = 0;
    text->overflowed = false;
    text->family = NULL;
    write_page(&(struct metrics_page){
        .text = text,
        .call = call,
        .node = call->routes->node,
        .metrics = node_metrics(call->routes->node),
        .now = node_now(call->routes->node),
    });
    CHECK(!text->overflowed);
    routes_reply_body(call->request, &(struct routes_body){.type = METRICS_CONTENT_TYPE,
                                                           .cache_control = "no-store",
                                                           .data = text->data,
                                                           .bytes = text->used});
    free(text);
}
