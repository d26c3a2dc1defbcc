#include "node/recover/survivor.h"

#include <stdio.h>
#include <sys/stat.h>

#include "cluster/raft/group.h"
#include "node/base/log.h"

#define PATH_BYTES 4096

/* Returns a group's index in the recovery's arrays, or RECOVERY_GROUPS if its id is invalid. */
static uint32_t survivor_group_index(uint32_t group)
{
    if (group == GROUP_SYSTEM)
        return RECOVERY_SYSTEM;
    return group < RANGES_MAX ? group : RECOVERY_GROUPS;
}

/* --- Finding the end of each log -------------------------------------------------------------- */

struct survivor_scan {
    struct survivor *survivor;
    struct recovery_log *log;
    struct store_error error;
};

static enum status scan_entry(void *context, uint64_t index, const struct store_entry *entry)
{
    const struct survivor_scan *scan = context;
    if (index > scan->log->index) {
        scan->log->index = index;
        scan->log->last_term = entry->term;
    }
    return STATUS_OK;
}

static enum status scan_group(void *context, const struct store_group *group)
{
    struct survivor_scan *scan = context;
    const uint32_t group_index = survivor_group_index(group->group);
    if (group_index == RECOVERY_GROUPS)
        return STATUS_CORRUPT;
    scan->log = &scan->survivor->summary.logs[group_index];
    *scan->log = (struct recovery_log){
        .term = group->term,
        .index = group->snapshot.index,
        .last_term = group->snapshot.term,
    };
    return store_restore(scan->survivor->store, group, &scan->error, scan_entry, scan);
}

/* --- Opening ---------------------------------------------------------------------------------- */

static void on_written(void *context, uint64_t write_seq, enum status status)
{
    (void)context;
    (void)write_seq;
    (void)status; /* reported by store_drain() */
}

static enum status refuse(const struct survivor *survivor, enum status status, const char *why)
{
    log_write(LOG_LEVEL_ERROR, "cannot read this data directory",
              LOG_FIELDS(log_text("data", survivor->data), log_text("status", status_name(status)),
                         log_text("why", why)));
    return status;
}

static enum status open_store(struct survivor *survivor)
{
    char path[PATH_BYTES];
    struct stat about;
    struct store_error error = {.text = ""};
    const int length = snprintf(path, sizeof path, "%s/log", survivor->data);
    /* store_open() would create a missing store. */
    if (length < 0 || (size_t)length >= sizeof path || stat(path, &about) != 0)
        return refuse(survivor, STATUS_NOT_FOUND, "it is not a data directory, or was never used");
    const struct store_settings settings = {
        .path = path, .level = LEVEL_NEWEST, .read_only = true, .completed = on_written};
    const enum status status = store_open(&survivor->store, &settings, &error);
    if (status == STATUS_CONFLICT)
        return refuse(survivor, status, "another process is using it: stop that process first");
    return status == STATUS_OK ? status : refuse(survivor, status, error.text);
}

static enum status open_snapshots(struct survivor *survivor, snapshot_report_fn *report,
                                  void *context)
{
    char path[PATH_BYTES];
    struct snapshots_error error = {.text = ""};
    (void)snprintf(path, sizeof path, "%s/snapshots", survivor->data);
    const enum status status = snapshots_open(&survivor->snapshots, path, report, context, &error);
    return status == STATUS_OK ? status : refuse(survivor, status, error.text);
}

enum status survivor_open(struct survivor *survivor, const char *data, snapshot_report_fn *report,
                          void *context)
{
    *survivor = (struct survivor){.data = data};
    enum status status = open_store(survivor);
    if (status == STATUS_OK)
        status = open_snapshots(survivor, report, context);
    if (status != STATUS_OK)
        return status;
    status = identity_inspect(&survivor->identity, survivor->store);
    if (status != STATUS_OK)
        return refuse(survivor, status, "cannot read the node's identity");
    survivor->summary.cluster = survivor->identity.cluster;
    survivor->summary.node = survivor->identity.node;
    survivor->summary.made_of = survivor->identity.made_of;
    struct survivor_scan scan = {.survivor = survivor};
    status = store_each_group(survivor->store, &scan.error, scan_group, &scan);
    return status == STATUS_OK ? status : refuse(survivor, status, scan.error.text);
}

enum status survivor_allow_writes(struct survivor *survivor)
{
    struct store_error error = {.text = ""};
    const enum status status = store_allow_writes(survivor->store, &error);
    if (status != STATUS_OK)
        log_write(LOG_LEVEL_ERROR, "cannot write to this data directory",
                  LOG_FIELDS(log_text("data", survivor->data), log_text("why", error.text)));
    return status;
}

void survivor_close(struct survivor *survivor)
{
    snapshots_close(survivor->snapshots);
    store_close(survivor->store);
    *survivor = (struct survivor){0};
}

/* --- Reading ---------------------------------------------------------------------------------- */

enum status survivor_load_settings(const struct survivor *survivor, struct recovery *recovery)
{
    const struct settings *settings = &survivor->identity.settings;
    const enum status status =
        settings->ranges != 0 ? recovery_stored_settings(recovery, settings) : STATUS_OK;
    return status == STATUS_OK
               ? status
               : refuse(survivor, status, "its settings differ from those of another directory");
}

struct survivor_reading {
    struct survivor *survivor;
    enum survivor_part part;
    const struct recovery_choice *choice;
    uint32_t directory;
    struct recovery *recovery;
    uint32_t group_index; /* recovery index of the current group */
    const char *why;
    struct store_error error;
    struct snapshots_error snapshot_error;
};

static enum status note(struct survivor_reading *reading, enum status status)
{
    if (status == STATUS_NOT_FOUND)
        reading->why = "the surviving data does not contain the cluster's settings";
    else if (status != STATUS_OK)
        reading->why = "its log is not valid for this cluster";
    return status;
}

static enum status read_chunk(void *context, uint32_t chunk, bool last, const uint8_t *data,
                              uint32_t bytes)
{
    struct survivor_reading *reading = context;
    (void)chunk;
    (void)last;
    return note(reading, recovery_chunk(reading->recovery, reading->group_index, data, bytes));
}

static enum status read_entry(void *context, uint64_t index, const struct store_entry *stored)
{
    struct survivor_reading *reading = context;
    if (stored->type < ENTRY_COMMAND || stored->type > ENTRY_CHANGE)
        return note(reading, STATUS_CORRUPT);
    const struct log_entry entry = {
        .term = stored->term,
        .type = (enum entry_type)stored->type,
        .data = stored->data,
        .bytes = (uint32_t)stored->bytes,
    };
    return note(reading, recovery_entry(reading->recovery, reading->group_index, index, &entry));
}

static enum status read_group(void *context, const struct store_group *group)
{
    struct survivor_reading *reading = context;
    const bool snapshot = group->snapshot.index > 0;
    const enum survivor_part part = group->group == GROUP_SYSTEM ? SURVIVOR_SYSTEM
                                    : snapshot                   ? SURVIVOR_SNAPSHOT
                                                                 : SURVIVOR_LOG;
    reading->group_index = survivor_group_index(group->group);
    if (part != reading->part ||
        reading->choice->newest[reading->group_index] != reading->directory)
        return STATUS_OK;
    const enum status status =
        identity_read_snapshot(&reading->survivor->identity, reading->survivor->snapshots, group,
                               &reading->snapshot_error, read_chunk, reading);
    if (status != STATUS_OK)
        return status;
    return store_restore(reading->survivor->store, group, &reading->error, read_entry, reading);
}

enum status survivor_read(struct survivor *survivor, enum survivor_part part,
                          const struct recovery_choice *choice, uint32_t directory,
                          struct recovery *recovery)
{
    struct survivor_reading reading = {
        .survivor = survivor,
        .part = part,
        .choice = choice,
        .directory = directory,
        .recovery = recovery,
    };
    const enum status status =
        store_each_group(survivor->store, &reading.error, read_group, &reading);
    if (status == STATUS_OK)
        return status;
    const char *snapshot = reading.snapshot_error.text;
    return refuse(survivor, status,
                  reading.why != NULL   ? reading.why
                  : snapshot[0] != '\0' ? snapshot
                                        : reading.error.text);
}
