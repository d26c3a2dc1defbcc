/* The snapshot thread, which executes the queued commands. */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/base/file_write.h"
#include "node/store/archive.h"
#include "node/store/snapshots_parts.h"

/* Running out of descriptors or memory is transient, and not a disk error. */
static enum status status_of_opening(void)
{
    if (errno == EMFILE || errno == ENFILE || errno == ENOMEM)
        return STATUS_NO_MEMORY;
    return file_write_status();
}

/* --- One snapshot ----------------------------------------------------------------------------- */

/* Returns true if the command belongs to the snapshot being written, and that has not failed. */
static bool is_active(const struct snapshots *snapshots, const struct snapshot_command *command)
{
    return !snapshots->dropped && command->number == snapshots->writing;
}

static void report(const struct snapshots *snapshots, enum snapshot_progress news,
                   enum status status, const struct snapshot_sum *sum)
{
    const struct snapshot_report update = {
        .news = news,
        .number = snapshots->writing,
        .id = snapshots->id,
        .sum = *sum,
        .status = status,
        .duration_us =
            news == SNAPSHOT_NEWS_STORED ? clock_monotonic_us() - snapshots->begun_us : 0,
    };
    snapshots->report(snapshots->context, &update);
}

/* Closes and deletes the partial file. */
static void drop_partial(struct snapshots *snapshots)
{
    char name[SNAPSHOT_NAME_BYTES];
    if (snapshots->fd < 0)
        return;
    (void)close(snapshots->fd);
    snapshots->fd = -1;
    snapshot_file_writer_fini(&snapshots->writer);
    snapshots_name_partial(name, snapshots->id.group, snapshots->id.index);
    (void)unlinkat(snapshots->directory, name, 0);
}

static void fail(struct snapshots *snapshots, enum status status)
{
    const struct snapshot_sum sum = snapshots->writer.sum;
    drop_partial(snapshots);
    snapshots->dropped = true;
    report(snapshots, SNAPSHOT_NEWS_STORED, status, &sum);
}

static void begin(struct snapshots *snapshots, const struct snapshot_command *command)
{
    char name[SNAPSHOT_NAME_BYTES];
    CHECK(snapshots->fd < 0);
    snapshots->writing = command->number;
    snapshots->id = command->id;
    snapshots->begun_us = command->begun_us;
    snapshots->dropped = false;
    snapshots->writer = (struct snapshot_file_writer){.fd = -1};
    snapshots_name_partial(name, command->id.group, command->id.index);
    snapshots->fd =
        openat(snapshots->directory, name, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0640);
    if (snapshots->fd < 0) {
        fail(snapshots, status_of_opening());
        return;
    }
    snapshots->paced = (struct paced){.fd = snapshots->fd, .budget = snapshots->budget};
    const enum status status =
        snapshot_file_writer_init(&snapshots->writer, snapshots->fd, &command->id);
    if (status != STATUS_OK)
        fail(snapshots, status);
}

static void chunk(struct snapshots *snapshots, const struct snapshot_command *command)
{
    if (!is_active(snapshots, command))
        return;
    enum status status =
        snapshot_file_writer_chunk(&snapshots->writer, command->data, command->bytes);
    if (status == STATUS_OK)
        status = paced_write_out(&snapshots->paced, snapshots->writer.sum.file_bytes);
    if (status != STATUS_OK)
        fail(snapshots, status);
}

/* Syncs the file's data, then its final name. */
static enum status make_durable(struct snapshots *snapshots)
{
    char partial[SNAPSHOT_NAME_BYTES];
    char name[SNAPSHOT_NAME_BYTES];
    snapshots_name_partial(partial, snapshots->id.group, snapshots->id.index);
    snapshots_name(name, snapshots->id.group, snapshots->id.index);
    if (fdatasync(snapshots->fd) != 0)
        return file_write_status();
    if (renameat(snapshots->directory, partial, snapshots->directory, name) != 0)
        return file_write_status();
    return fsync(snapshots->directory) == 0 ? STATUS_OK : file_write_status();
}

static void remove_whole(const struct snapshots *snapshots, const struct snapshot_id *id)
{
    char name[SNAPSHOT_NAME_BYTES];
    snapshots_name(name, id->group, id->index);
    (void)unlinkat(snapshots->directory, name, 0);
}

static void commit(struct snapshots *snapshots, const struct snapshot_command *command)
{
    struct snapshot_sum sum = {0};
    if (!is_active(snapshots, command))
        return;
    enum status status = snapshot_file_writer_end(&snapshots->writer, &sum);
    if (status == STATUS_OK)
        status = make_durable(snapshots);
    if (status != STATUS_OK) {
        remove_whole(snapshots, &snapshots->id);
        fail(snapshots, status);
        return;
    }
    /* Network file systems may report a write error only on close. */
    const bool closed = close(snapshots->fd) == 0;
    status = closed ? STATUS_OK : file_write_status();
    snapshots->fd = -1;
    snapshot_file_writer_fini(&snapshots->writer);
    snapshots->dropped = true; /* ignore any further commands for it */
    if (closed && command->archive != NULL)
        archive_add(command->archive,
                    &(struct archive_segment){.id = snapshots->id,
                                              .before = command->before,
                                              .before_term = command->before_term});
    report(snapshots, SNAPSHOT_NEWS_STORED, status, &sum);
}

static void abort_snapshot(struct snapshots *snapshots, const struct snapshot_command *command)
{
    if (snapshots->fd < 0 || command->number != snapshots->writing) {
        remove_whole(snapshots, &command->id);
        return;
    }
    drop_partial(snapshots);
    snapshots->dropped = true;
}

static bool is_not_older(void *context, uint32_t group, uint64_t index, bool partial)
{
    const struct snapshot_command *command = context;
    return partial || group != command->id.group || index >= command->id.index;
}

static void keep(struct snapshots *snapshots, struct snapshot_command *command)
{
    (void)snapshots_remove(snapshots, is_not_older, command);
    const struct snapshot_report update = {
        .news = SNAPSHOT_NEWS_KEPT, .id = command->id, .through = command->through};
    snapshots->report(snapshots->context, &update);
}

/* --- The thread ------------------------------------------------------------------------------- */

static void execute(struct snapshots *snapshots, struct snapshot_command *command)
{
    switch (command->kind) {
    case COMMAND_BEGIN:
        begin(snapshots, command);
        return;
    case COMMAND_CHUNK:
        chunk(snapshots, command);
        return;
    case COMMAND_COMMIT:
        commit(snapshots, command);
        return;
    case COMMAND_ABORT:
        abort_snapshot(snapshots, command);
        return;
    case COMMAND_KEEP:
        keep(snapshots, command);
        return;
    }
    UNREACHABLE();
}

/* The caller holds the mutex. */
static bool commit_waits(const struct snapshots *snapshots)
{
    for (uint32_t i = 0; i < snapshots->count; i++) {
        if (snapshots->commands[(snapshots->first + i) % COMMANDS_MAX].kind == COMMAND_COMMIT)
            return true;
    }
    return false;
}

/* Waits for a command, with the mutex held. Returns false on shutdown if no commit is queued. */
static bool pop_command(struct snapshots *snapshots, struct snapshot_command *ret_command)
{
    while (snapshots->count == 0 && !snapshots->worker.ending)
        worker_sleep(&snapshots->worker);
    if (snapshots->count == 0 || (snapshots->worker.ending && !commit_waits(snapshots)))
        return false;
    *ret_command = snapshots->commands[snapshots->first];
    snapshots->first = (snapshots->first + 1) % COMMANDS_MAX;
    snapshots->count--;
    return true;
}

/* Releases the buffers of commands left in the queue. The caller holds the mutex. */
static void free_slots(struct snapshots *snapshots)
{
    for (; snapshots->count > 0; snapshots->count--) {
        const struct snapshot_command *command = &snapshots->commands[snapshots->first];
        if (command->data != NULL)
            snapshots->slots[snapshots->slots_free++] = command->data;
        snapshots->first = (snapshots->first + 1) % COMMANDS_MAX;
    }
}

void snapshots_worker_run(void *context)
{
    struct snapshots *snapshots = context;
    struct snapshot_command command;
    worker_lower_priority();
    worker_lock(&snapshots->worker);
    while (pop_command(snapshots, &command)) {
        worker_unlock(&snapshots->worker);
        execute(snapshots, &command);
        worker_lock(&snapshots->worker);
        snapshots->keeps -= command.kind == COMMAND_KEEP;
        if (command.data == NULL)
            continue;
        /* Release the buffer before the report, which allows the caller to send another chunk. */
        snapshots->slots[snapshots->slots_free++] = command.data;
        if (is_active(snapshots, &command)) {
            const struct snapshot_sum sum = snapshots->writer.sum;
            worker_unlock(&snapshots->worker);
            report(snapshots, SNAPSHOT_NEWS_WRITTEN, STATUS_OK, &sum);
            worker_lock(&snapshots->worker);
        }
    }
    free_slots(snapshots);
    worker_unlock(&snapshots->worker);
    drop_partial(snapshots);
}
