#include "node/recover/leftover.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster/raft/group.h"
#include "cluster/values/record.h"
#include "node/base/log.h"

#define PATH_BYTES 4096

uint32_t leftover_place(uint32_t group)
{
    if (group == GROUP_SYSTEM)
        return RECOVERY_SYSTEM;
    return group < RANGES_MAX ? group : RECOVERY_PLACES;
}

/* --- How far the logs go ---------------------------------------------------------------------- */

struct scan {
    struct leftover *leftover;
    struct recovery_log *log;
    struct store_error error;
};

static enum status scan_entry(void *context, uint64_t index, const struct store_entry *entry)
{
    const struct scan *scan = context;
    if (index > scan->log->index) {
        scan->log->index = index;
        scan->log->last_term = entry->term;
    }
    return STATUS_OK;
}

static enum status scan_group(void *context, const struct store_group *group)
{
    struct scan *scan = context;
    const uint32_t place = leftover_place(group->group);
    if (place == RECOVERY_PLACES)
        return STATUS_CORRUPT;
    scan->log = &scan->leftover->says.logs[place];
    *scan->log = (struct recovery_log){
        .term = group->term,
        .index = group->snapshot.index,
        .last_term = group->snapshot.term,
    };
    return store_restore(scan->leftover->store, group, &scan->error, scan_entry, scan);
}

/* --- Opening ---------------------------------------------------------------------------------- */

static void on_written(void *context, uint64_t ticket, enum status status)
{
    (void)context;
    (void)ticket;
    (void)status; /* store_drain says it */
}

static enum status refuse(const struct leftover *leftover, enum status status, const char *why)
{
    log_write(LOG_LEVEL_ERROR, "cannot read what is left in this data directory",
              LOG_FIELDS(log_text("data", leftover->data), log_text("status", status_name(status)),
                         log_text("why", why)));
    return status;
}

static enum status open_store(struct leftover *leftover)
{
    char path[PATH_BYTES];
    struct stat about;
    struct store_error error = {.text = ""};
    const int length = snprintf(path, sizeof path, "%s/log", leftover->data);
    /* Opening would make what is missing. */
    if (length < 0 || (size_t)length >= sizeof path || stat(path, &about) != 0)
        return refuse(leftover, STATUS_NOT_FOUND, "it is none, or was never used");
    const struct store_settings settings = {
        .path = path, .level = RULES_NEWEST, .completed = on_written};
    const enum status status = store_open(&leftover->store, &settings, &error);
    if (status == STATUS_CONFLICT)
        return refuse(leftover, status, "a process uses it: stop that first");
    return status == STATUS_OK ? status : refuse(leftover, status, error.text);
}

static enum status open_snapshots(struct leftover *leftover, snapshot_report_fn *report,
                                  void *context)
{
    char path[PATH_BYTES];
    struct snapshots_error error = {.text = ""};
    (void)snprintf(path, sizeof path, "%s/snapshots", leftover->data);
    const enum status status = snapshots_open(&leftover->snapshots, path, report, context, &error);
    return status == STATUS_OK ? status : refuse(leftover, status, error.text);
}

enum status leftover_open(struct leftover *leftover, const char *data, snapshot_report_fn *report,
                          void *context)
{
    *leftover = (struct leftover){.data = data};
    enum status status = open_store(leftover);
    if (status == STATUS_OK)
        status = open_snapshots(leftover, report, context);
    if (status != STATUS_OK)
        return status;
    status = identity_look(&leftover->identity, leftover->store);
    if (status != STATUS_OK)
        return refuse(leftover, status, "it does not tell whose it is");
    leftover->says.cluster = leftover->identity.cluster;
    leftover->says.node = leftover->identity.node;
    leftover->says.made_of = leftover->identity.made_of;
    struct scan scan = {.leftover = leftover};
    status = store_each_group(leftover->store, &scan.error, scan_group, &scan);
    return status == STATUS_OK ? status : refuse(leftover, status, scan.error.text);
}

void leftover_close(struct leftover *leftover)
{
    snapshots_close(leftover->snapshots);
    store_close(leftover->store);
    *leftover = (struct leftover){0};
}

/* --- Reading ---------------------------------------------------------------------------------- */

enum status leftover_tell_settings(const struct leftover *leftover, struct recovery *recovery)
{
    const struct settings *settings = &leftover->identity.settings;
    const enum status status =
        settings->ranges != 0 ? recovery_stored_settings(recovery, settings) : STATUS_OK;
    return status == STATUS_OK
               ? status
               : refuse(leftover, status, "its settings differ from those of another directory");
}

struct reading {
    struct leftover *leftover;
    enum leftover_part part;
    const struct recovery_choice *choice;
    uint32_t directory;
    struct recovery *recovery;
    uint32_t place; /* of the group that is read */
    const char *why;
    struct store_error error;
    struct snapshots_error snapshot_error;
};

static enum status note(struct reading *reading, enum status status)
{
    if (status == STATUS_NOT_FOUND)
        reading->why = "nothing that is left tells the cluster's settings";
    else if (status != STATUS_OK)
        reading->why = "it is no log of this cluster";
    return status;
}

static enum status read_chunk(void *context, uint32_t chunk, bool last, const uint8_t *data,
                              uint32_t bytes)
{
    struct reading *reading = context;
    (void)chunk;
    (void)last;
    return note(reading, recovery_chunk(reading->recovery, reading->place, data, bytes));
}

static enum status read_entry(void *context, uint64_t index, const struct store_entry *stored)
{
    struct reading *reading = context;
    if (stored->type < ENTRY_COMMAND || stored->type > ENTRY_CHANGE)
        return note(reading, STATUS_CORRUPT);
    const struct log_entry entry = {
        .term = stored->term,
        .type = (enum entry_type)stored->type,
        .data = stored->data,
        .bytes = (uint32_t)stored->bytes,
    };
    return note(reading, recovery_entry(reading->recovery, reading->place, index, &entry));
}

static enum status read_snapshot(struct reading *reading, const struct store_group *group)
{
    const struct leftover *leftover = reading->leftover;
    const struct snapshot_id id = {
        .cluster = leftover->identity.cluster,
        .node = leftover->identity.node,
        .group = group->group,
        .index = group->snapshot.index,
        .term = group->snapshot.term,
    };
    const struct snapshot_sum sum = {
        .file_bytes = group->snapshot.bytes,
        .digest = group->snapshot.digest,
    };
    return snapshots_read(leftover->snapshots, &id, &sum, &reading->snapshot_error, read_chunk,
                          reading);
}

static enum status read_group(void *context, const struct store_group *group)
{
    struct reading *reading = context;
    const bool snapshot = group->snapshot.index > 0;
    const enum leftover_part part = group->group == GROUP_SYSTEM ? LEFTOVER_SYSTEM
                                    : snapshot                   ? LEFTOVER_SNAPSHOT
                                                                 : LEFTOVER_LOG;
    reading->place = leftover_place(group->group);
    if (part != reading->part || reading->choice->newest[reading->place] != reading->directory)
        return STATUS_OK;
    const enum status status = snapshot ? read_snapshot(reading, group) : STATUS_OK;
    if (status != STATUS_OK)
        return status;
    return store_restore(reading->leftover->store, group, &reading->error, read_entry, reading);
}

enum status leftover_read(struct leftover *leftover, enum leftover_part part,
                          const struct recovery_choice *choice, uint32_t place,
                          struct recovery *recovery)
{
    struct reading reading = {
        .leftover = leftover,
        .part = part,
        .choice = choice,
        .directory = place,
        .recovery = recovery,
    };
    const enum status status =
        store_each_group(leftover->store, &reading.error, read_group, &reading);
    if (status == STATUS_OK)
        return status;
    const char *snapshot = reading.snapshot_error.text;
    return refuse(leftover, status,
                  reading.why != NULL   ? reading.why
                  : snapshot[0] != '\0' ? snapshot
                                        : reading.error.text);
}
