#include "node/store/snapshots.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/store/snapshots_parts.h"

/* --- Open and close --------------------------------------------------------------------------- */

static enum status io_failure(const char *path, const char *doing, struct snapshots_error *error)
{
    (void)snprintf(error->text, sizeof error->text, "%s: %s: %s", path, doing, strerror(errno));
    return STATUS_IO;
}

/* A new directory is durable only after its parent has been fsynced. */
static enum status open_directory(struct snapshots *snapshots, struct snapshots_error *error)
{
    char above[PATH_MAX];
    const char *path = snapshots->path;
    const int length = snprintf(above, sizeof above, "%s/..", path);
    if (length < 0 || (size_t)length >= sizeof above)
        return STATUS_TOO_LARGE;
    if (mkdir(path, 0750) != 0 && errno != EEXIST)
        return io_failure(path, "creating the directory", error);
    snapshots->directory = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (snapshots->directory < 0)
        return io_failure(path, "opening the directory", error);
    const int fd = open(above, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const bool failed = fd < 0 || fsync(fd) != 0;
    const enum status status =
        failed ? io_failure(path, "syncing its parent directory", error) : STATUS_OK;
    if (fd >= 0)
        (void)close(fd);
    return status;
}

static struct snapshots *snapshots_new(const char *path)
{
    struct snapshots *snapshots = calloc(1, sizeof *snapshots);
    if (snapshots == NULL)
        return NULL;
    snapshots->directory = -1;
    snapshots->fd = -1;
    snapshots->writer.fd = -1;
    worker_init(&snapshots->worker);
    snapshots->path = strdup(path);
    bool made = snapshots->path != NULL;
    while (made && snapshots->slots_free < CHUNK_SLOTS) {
        uint8_t *slot = malloc(SNAPSHOT_CHUNK_BYTES_MAX);
        made = slot != NULL;
        if (made)
            snapshots->slots[snapshots->slots_free++] = slot;
    }
    if (made)
        return snapshots;
    snapshots_close(snapshots);
    return NULL;
}

enum status snapshots_open(struct snapshots **ret_snapshots, const char *path,
                           snapshot_report_fn *report, void *context, struct snapshots_error *error)
{
    CHECK(path != NULL);
    CHECK(report != NULL);
    struct snapshots *snapshots = snapshots_new(path);
    if (snapshots == NULL)
        return STATUS_NO_MEMORY;
    snapshots->report = report;
    snapshots->context = context;
    enum status status = open_directory(snapshots, error);
    if (status == STATUS_OK) {
        status =
            worker_start(&snapshots->worker, "cairn-snapshot", snapshots_worker_run, snapshots);
        if (status != STATUS_OK)
            (void)snprintf(error->text, sizeof error->text, "%s: cannot start the snapshot thread",
                           path);
    }
    if (status != STATUS_OK) {
        snapshots_close(snapshots);
        return status;
    }
    *ret_snapshots = snapshots;
    return STATUS_OK;
}

void snapshots_set_budget(struct snapshots *snapshots, struct write_budget *budget)
{
    snapshots->budget = budget;
}

void snapshots_close(struct snapshots *snapshots)
{
    if (snapshots == NULL)
        return;
    worker_stop(&snapshots->worker);
    if (snapshots->directory >= 0)
        (void)close(snapshots->directory);
    while (snapshots->slots_free > 0)
        free(snapshots->slots[--snapshots->slots_free]);
    worker_fini(&snapshots->worker);
    free(snapshots->path);
    free(snapshots);
}

/* --- The queue -------------------------------------------------------------------------------- */

/* The caller holds the mutex. */
static void enqueue(struct snapshots *snapshots, const struct snapshot_command *command)
{
    CHECK(snapshots->count < COMMANDS_MAX);
    snapshots->commands[(snapshots->first + snapshots->count) % COMMANDS_MAX] = *command;
    snapshots->count++;
    worker_wake(&snapshots->worker);
}

static void send_command(struct snapshots *snapshots, const struct snapshot_command *command)
{
    worker_lock(&snapshots->worker);
    enqueue(snapshots, command);
    worker_unlock(&snapshots->worker);
}

/* Removes a snapshot's commands from the queue, so that repeated aborts cannot fill it. Returns
 * true if they included BEGIN, so the worker never saw the snapshot. The caller holds the mutex. */
static bool withdraw_commands(struct snapshots *snapshots, uint64_t number)
{
    bool begin = false;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < snapshots->count; i++) {
        const struct snapshot_command command =
            snapshots->commands[(snapshots->first + i) % COMMANDS_MAX];
        if (command.kind == COMMAND_KEEP || command.kind == COMMAND_ABORT ||
            command.number != number) {
            snapshots->commands[(snapshots->first + kept) % COMMANDS_MAX] = command;
            kept++;
            continue;
        }
        begin = begin || command.kind == COMMAND_BEGIN;
        if (command.data != NULL)
            snapshots->slots[snapshots->slots_free++] = command.data;
    }
    snapshots->count = kept;
    return begin;
}

void snapshots_begin(struct snapshots *snapshots, const struct snapshot_id *id)
{
    CHECK(id->index > 0);
    /* Commands of a failed snapshot may still be queued. */
    worker_lock(&snapshots->worker);
    const bool unknown = withdraw_commands(snapshots, snapshots->number);
    worker_unlock(&snapshots->worker);
    CHECK(!unknown);
    snapshots->number++;
    snapshots->newest = *id;
    snapshots->current = true;
    snapshots->archive = NULL;
    const struct snapshot_command command = {.kind = COMMAND_BEGIN,
                                             .number = snapshots->number,
                                             .id = *id,
                                             .begun_us = clock_monotonic_us()};
    send_command(snapshots, &command);
}

void snapshots_archive(struct snapshots *snapshots, struct archive *archive, uint64_t before,
                       uint64_t before_term)
{
    CHECK(snapshots->current);
    CHECK(before < snapshots->newest.index);
    snapshots->archive = archive;
    snapshots->before = before;
    snapshots->before_term = before_term;
}

void snapshots_chunk(struct snapshots *snapshots, const void *data, uint32_t bytes)
{
    CHECK(snapshots->current);
    CHECK(bytes > 0);
    CHECK(bytes <= SNAPSHOT_CHUNK_BYTES_MAX);
    worker_lock(&snapshots->worker);
    CHECK(snapshots->slots_free > 0);
    uint8_t *slot = snapshots->slots[--snapshots->slots_free];
    worker_unlock(&snapshots->worker);
    memcpy(slot, data, bytes);
    const struct snapshot_command command = {
        .kind = COMMAND_CHUNK, .number = snapshots->number, .data = slot, .bytes = bytes};
    send_command(snapshots, &command);
}

void snapshots_commit(struct snapshots *snapshots)
{
    CHECK(snapshots->current);
    const struct snapshot_command command = {
        .kind = COMMAND_COMMIT,
        .number = snapshots->number,
        .archive = snapshots->archive,
        .before = snapshots->before,
        .before_term = snapshots->before_term,
    };
    send_command(snapshots, &command);
}

void snapshots_abort(struct snapshots *snapshots, uint32_t group, uint64_t index)
{
    const bool newest = snapshots->newest.group == group && snapshots->newest.index == index;
    const struct snapshot_command command = {
        .kind = COMMAND_ABORT,
        .number = newest ? snapshots->number : 0,
        .id = {.group = group, .index = index},
    };
    if (newest)
        snapshots->current = false;
    worker_lock(&snapshots->worker);
    if (!newest || !withdraw_commands(snapshots, snapshots->number))
        enqueue(snapshots, &command);
    worker_unlock(&snapshots->worker);
}

bool snapshots_is_current(const struct snapshots *snapshots, const struct snapshot_report *report)
{
    return snapshots->current && report->number == snapshots->number;
}

/* The caller holds the mutex. */
static struct snapshot_command *find_keep(struct snapshots *snapshots, uint32_t group)
{
    for (uint32_t i = 0; i < snapshots->count; i++) {
        struct snapshot_command *command =
            &snapshots->commands[(snapshots->first + i) % COMMANDS_MAX];
        if (command->kind == COMMAND_KEEP && command->id.group == group)
            return command;
    }
    return NULL;
}

void snapshots_keep(struct snapshots *snapshots, uint32_t group, uint64_t index, uint64_t through)
{
    const struct snapshot_command command = {
        .kind = COMMAND_KEEP, .id = {.group = group, .index = index}, .through = through};
    worker_lock(&snapshots->worker);
    struct snapshot_command *earlier = find_keep(snapshots, group);
    if (earlier != NULL)
        *earlier = command;
    else
        enqueue(snapshots, &command);
    snapshots->keeps += earlier == NULL;
    worker_unlock(&snapshots->worker);
}

bool snapshots_deleting(struct snapshots *snapshots)
{
    worker_lock(&snapshots->worker);
    const bool deleting = snapshots->keeps > 0;
    worker_unlock(&snapshots->worker);
    return deleting;
}
