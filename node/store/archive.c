#include "node/store/archive.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/store/archive_parts.h"

/* Interval between expiry scans. Files expire early by this much, so that none is kept too long. */
#define SCAN_INTERVAL_MS 3600000

/* Time that a snapshot waits for its segment after an earlier segment timed out. */
#define SHORT_WAIT_MS 1000

/* Limits how long a hung disk can delay shutdown. */
#define CLOSE_MS 2000

uint64_t archive_run_us(uint32_t keep_days)
{
    const uint64_t part_us = keep_days * ARCHIVE_DAY_US / 8;
    return part_us < ARCHIVE_DAY_US ? part_us : ARCHIVE_DAY_US;
}

/* Time since boot, including suspend. */
static uint64_t up_us(void)
{
    return clock_system_us(CLOCK_BOOTTIME);
}

uint64_t archive_now_us(const struct archive *archive)
{
    return archive->boot_us != 0 ? archive->boot_us + up_us() : 0;
}

void archive_observe_stamp(struct archive *archive, uint64_t stamp_us)
{
    if (stamp_us > archive_now_us(archive))
        archive->boot_us = stamp_us - up_us();
}

/* --- The store -------------------------------------------------------------------------------- */

enum status archive_read_store(struct archive *archive, const struct store_span *span,
                               struct store_entries *ret_entries, struct store_error *error)
{
    worker_lock(&archive->worker);
    archive->reading = !archive->stopped;
    const bool allowed = archive->reading;
    worker_unlock(&archive->worker);
    if (!allowed)
        return STATUS_CONFLICT;
    const enum status status = store_read(archive->store, span, ret_entries, error);
    worker_lock(&archive->worker);
    archive->reading = false;
    worker_notify(&archive->worker);
    worker_unlock(&archive->worker);
    return status;
}

/* --- The thread ------------------------------------------------------------------------------- */

static void log_gap(const struct archive *archive, const struct archive_segment *segment,
                    const char *why)
{
    log_write(LOG_LEVEL_WARNING,
              "a piece of the log could not be archived; the archive has a gap unless the next "
              "snapshot still finds it",
              LOG_FIELDS(log_number("group", segment->id.group),
                         log_number("last", segment->id.index),
                         log_text("archive", archive->directory), log_text("why", why)));
}

static void archive_one(struct archive *archive, const struct archive_segment *segment)
{
    struct archive_outcome outcome = {.bytes = 0};
    const enum status status = archive_write_segment(archive, segment, &outcome);
    worker_lock(&archive->worker);
    struct archive_measures *measures = &archive->measures;
    /* If the log vanished while its snapshot was waiting, the replica has left this node. */
    const bool missed =
        status != STATUS_OK && !archive->stopped && (status != STATUS_NOT_FOUND || archive->late);
    if (status == STATUS_OK)
        archive->short_waits_until_us = 0;
    archive->pending = false;
    worker_notify(&archive->worker);
    measures->files += status == STATUS_OK && outcome.bytes > 0;
    measures->bytes += outcome.bytes;
    measures->gaps += missed;
    measures->failing = missed;
    worker_unlock(&archive->worker);
    if (missed)
        log_gap(archive, segment, outcome.why);
}

/* Writes the pending segment, if any. Returns false once the archive is stopped. */
static bool write_pending(void *context)
{
    struct archive *archive = context;
    worker_lock(&archive->worker);
    if (archive->pending && !archive->stopped) {
        const struct archive_segment segment = archive->segment;
        worker_unlock(&archive->worker);
        archive_one(archive, &segment);
        worker_lock(&archive->worker);
    }
    const bool goes_on = !archive->stopped;
    worker_unlock(&archive->worker);
    return goes_on;
}

/* Deletes expired files, and detects a missing directory. Pending segments are written during the
 * scan, which can be long: it may open one file per day, range and node. */
static void remove_expired(struct archive *archive)
{
    uint32_t removed = 0;
    const struct archive_retention look = {
        .directory = archive->directory,
        .node = archive->node,
        .keep_days = archive->keep_days,
        .now_us = archive_now_us(archive) + SCAN_INTERVAL_MS * UINT64_C(1000),
        .go_on = write_pending,
        .context = archive,
    };
    const enum status status = archive_remove_old(&look, &removed);
    if (status != STATUS_OK)
        log_write(LOG_LEVEL_WARNING,
                  "cannot read the archive directory or remove expired files from it",
                  LOG_FIELDS(log_text("archive", archive->directory),
                             log_text("why", status == STATUS_IO ? strerror(errno)
                                                                 : status_name(status))));
    if (removed > 0)
        log_write(LOG_LEVEL_INFO, "removed expired archive files",
                  LOG_FIELDS(log_text("archive", archive->directory), log_number("files", removed),
                             log_number("keep_days", archive->keep_days)));
    worker_lock(&archive->worker);
    archive->measures.failing = archive->measures.failing || status != STATUS_OK;
    worker_unlock(&archive->worker);
}

static void run(void *context)
{
    struct archive *archive = context;
    uint64_t look_us = 0;
    worker_lower_priority();
    while (write_pending(archive)) {
        const uint64_t now_us = clock_monotonic_us();
        if (now_us >= look_us) {
            look_us = now_us + SCAN_INTERVAL_MS * UINT64_C(1000);
            remove_expired(archive);
            continue;
        }
        worker_lock(&archive->worker);
        if (!archive->pending && !archive->stopped)
            (void)worker_sleep_ms(&archive->worker, (uint32_t)((look_us - now_us) / 1000 + 1));
        worker_unlock(&archive->worker);
    }
    worker_lock(&archive->worker);
    archive->over = true;
    worker_notify(&archive->worker);
    worker_unlock(&archive->worker);
}

/* --- Waiting ---------------------------------------------------------------------------------- */

static bool is_done(const struct archive *archive)
{
    return !archive->pending || archive->stopped;
}

static bool is_over(const struct archive *archive)
{
    return archive->over;
}

/* Waits up to `ms` for the condition. The caller holds the mutex. */
static void wait_until(struct archive *archive, bool (*condition)(const struct archive *archive),
                       uint32_t ms)
{
    const uint64_t until_us = clock_monotonic_us() + ms * UINT64_C(1000);
    uint64_t now_us = clock_monotonic_us();
    while (!condition(archive) && now_us < until_us) {
        worker_await_ms(&archive->worker, (uint32_t)((until_us - now_us) / 1000 + 1));
        now_us = clock_monotonic_us();
    }
}

void archive_add(struct archive *archive, const struct archive_segment *segment)
{
    worker_lock(&archive->worker);
    const bool busy = archive->pending;
    const bool patient = clock_monotonic_us() >= archive->short_waits_until_us;
    if (!busy && !archive->stopped) {
        archive->segment = *segment;
        archive->pending = true;
        archive->late = false;
        worker_wake(&archive->worker);
        wait_until(archive, is_done, patient ? archive->patience_ms : SHORT_WAIT_MS);
        archive->late = archive->pending;
        /* Otherwise a persistently slow disk would delay every snapshot, and the log would grow. */
        if (archive->late && patient)
            archive->short_waits_until_us =
                clock_monotonic_us() + SCAN_INTERVAL_MS * UINT64_C(1000);
    }
    /* The write may still succeed, but no other segment is accepted until it ends. */
    const bool late = archive->pending && !archive->stopped && (busy || patient);
    archive->measures.failing = archive->measures.failing || late;
    archive->measures.gaps += busy && late;
    worker_unlock(&archive->worker);
    if (late)
        log_gap(archive, segment,
                busy ? "an earlier segment is still being written" : "the write timed out");
}

void archive_reserve(struct archive *archive, uint64_t free_bytes)
{
    worker_lock(&archive->worker);
    archive->reserve_bytes = free_bytes;
    worker_unlock(&archive->worker);
}

void archive_measure(struct archive *archive, struct archive_measures *ret_measures)
{
    worker_lock(&archive->worker);
    *ret_measures = archive->measures;
    worker_unlock(&archive->worker);
}

/* --- Lifecycle -------------------------------------------------------------------------------- */

static void free_all(struct archive *archive)
{
    worker_fini(&archive->worker);
    free(archive->directory);
    free(archive->snapshots);
    free(archive);
}

enum status archive_open(struct archive **ret_archive, const struct archive_settings *settings)
{
    CHECK(settings->keep_days > 0);
    struct archive *archive = calloc(1, sizeof *archive);
    if (archive == NULL)
        return STATUS_NO_MEMORY;
    worker_init(&archive->worker);
    archive->directory = strdup(settings->directory);
    archive->snapshots = strdup(settings->snapshots);
    archive->store = settings->store;
    archive->budget = settings->budget;
    archive->node = settings->node;
    archive->keep_days = settings->keep_days;
    archive->patience_ms = settings->patience_ms != 0 ? settings->patience_ms : ARCHIVE_PATIENCE_MS;
    archive_observe_stamp(archive, settings->newest_us);
    enum status status = STATUS_NO_MEMORY;
    if (archive->directory != NULL && archive->snapshots != NULL)
        status = worker_start(&archive->worker, "cairn-archive", run, archive);
    if (status != STATUS_OK) {
        free_all(archive);
        return status;
    }
    *ret_archive = archive;
    return STATUS_OK;
}

void archive_stop(struct archive *archive)
{
    if (archive == NULL)
        return;
    worker_lock(&archive->worker);
    archive->stopped = true;
    worker_wake(&archive->worker);
    worker_notify(&archive->worker);
    while (archive->reading)
        worker_await(&archive->worker);
    worker_unlock(&archive->worker);
}

/* A thread stuck in disk I/O is detached and its memory leaked; the process is about to exit. */
bool archive_close(struct archive *archive)
{
    if (archive == NULL)
        return true;
    archive_stop(archive);
    worker_lock(&archive->worker);
    wait_until(archive, is_over, CLOSE_MS);
    const bool over = archive->over;
    worker_unlock(&archive->worker);
    if (!over) {
        worker_abandon(&archive->worker);
        return false;
    }
    worker_stop(&archive->worker);
    free_all(archive);
    return true;
}
