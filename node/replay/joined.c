#include "node/replay/joined.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"
#include "cluster/raft/group.h"
#include "node/backup/backup_input.h"
#include "node/base/log.h"
#include "node/replay/joined_parts.h"
#include "node/turn/identity.h"

void joined_name(char text[JOINED_NAME_BYTES], uint32_t group)
{
    if (group == GROUP_SYSTEM)
        (void)snprintf(text, JOINED_NAME_BYTES, "the system group");
    else
        (void)snprintf(text, JOINED_NAME_BYTES, "range %u", (unsigned)group);
}

const struct backup_head *joined_head(const struct joined *joined)
{
    return &joined->file.head;
}

const struct settings *joined_settings(const struct joined *joined)
{
    return &joined->settings;
}

static uint32_t group_index_of(const struct joined *joined, uint32_t group)
{
    return group == GROUP_SYSTEM ? joined->file.head.ranges : group;
}

const struct joined_group *joined_group(const struct joined *joined, uint32_t group)
{
    CHECK(group < joined->file.head.ranges || group == GROUP_SYSTEM);
    return &joined->groups[group_index_of(joined, group)];
}

/* --- The backup ------------------------------------------------------------------------------- */

static enum status refuse(const struct joined *joined, enum status status, const char *why,
                          struct joined_error *error)
{
    (void)snprintf(error->text, sizeof error->text, "%s: %s", joined->backup, why);
    return status;
}

static enum status add_part(struct joined *joined, const struct backup_part *part)
{
    struct joined_part *parts = array_reserve(joined->parts, sizeof *parts, joined->parts_count,
                                              &joined->parts_capacity, 256);
    if (parts == NULL)
        return STATUS_NO_MEMORY;
    joined->parts = parts;
    joined->parts[joined->parts_count++] =
        (struct joined_part){.part = *part, .at = joined->file.at};
    return STATUS_OK;
}

/* Reads only the parts' headers. */
static enum status list_parts(struct joined *joined, struct joined_error *error)
{
    struct backup_part part = {0};
    enum status status = backup_reader_init(&joined->file, joined->file.fd);
    while (status == STATUS_OK) {
        status = backup_reader_next(&joined->file, &part);
        if (status != STATUS_OK || part.kind == BACKUP_END)
            break;
        status = add_part(joined, &part);
        if (status != STATUS_OK)
            return status;
    }
    return status == STATUS_OK ? status : refuse(joined, status, joined->file.fault, error);
}

/* Takes a group's optional snapshot, log and end marker. Returns false if they are malformed. */
static bool take_group(struct joined *joined, uint32_t group, size_t *at)
{
    struct joined_group *found = &joined->groups[group_index_of(joined, group)];
    const struct joined_part *parts = joined->parts;
    const size_t count = joined->parts_count;
    const struct backup_part *first = &parts[*at].part;
    if (*at < count && first->kind == BACKUP_SNAPSHOT && first->group == group) {
        joined->bases[joined->bases_count++] = (struct joined_base){
            .id = {.cluster = joined->file.head.cluster,
                   .node = first->node,
                   .group = group,
                   .index = first->index,
                   .term = first->term},
            .path = joined->backup,
            .at = parts[*at].at,
            .bytes = first->bytes,
        };
        (*at)++;
    }
    found->log = &parts[*at];
    for (; *at < count && parts[*at].part.kind == BACKUP_LOG && parts[*at].part.group == group;
         (*at)++)
        found->log_count++;
    if (*at == count || parts[*at].part.kind != BACKUP_GROUP || parts[*at].part.group != group)
        return false;
    found->last = parts[*at].part.index;
    found->boards = parts[*at].part.digest;
    (*at)++;
    return found->last > 0;
}

/* The system group comes first. */
static enum status take_groups(struct joined *joined, struct joined_error *error)
{
    size_t at = 0;
    joined->bases = calloc(joined->parts_count + 1, sizeof *joined->bases);
    if (joined->bases == NULL)
        return STATUS_NO_MEMORY;
    bool whole = take_group(joined, GROUP_SYSTEM, &at);
    for (uint32_t range = 0; whole && range < joined->file.head.ranges; range++)
        whole = take_group(joined, range, &at);
    return whole && at == joined->parts_count
               ? STATUS_OK
               : refuse(joined, STATUS_CORRUPT, "its groups are incomplete", error);
}

static enum status apply_until_founded(void *context, const struct log_entry *entry)
{
    struct system_state *system = context;
    struct system_change change;
    if (entry->type == ENTRY_COMMAND)
        system_state_apply(system, entry->data, entry->bytes, &change);
    return system_state_settings(system) != NULL ? STATUS_TRUNCATED : STATUS_OK;
}

/* The settings are in the founding record, the first of the system group's log. */
static enum status find_settings_in_log(struct joined *joined)
{
    const struct joined_group *group = joined_group(joined, GROUP_SYSTEM);
    struct system_state *system = system_state_new();
    if (system == NULL)
        return STATUS_NO_MEMORY;
    enum status status = STATUS_OK;
    for (size_t i = 0; i < group->log_count && status == STATUS_OK; i++) {
        struct backup_reader file = joined->file;
        file.at = group->log[i].at;
        status = backup_reader_log(&file, &group->log[i].part, apply_until_founded, system);
    }
    const struct settings *settings = system_state_settings(system);
    if (settings != NULL)
        joined->settings = *settings;
    system_state_free(system);
    return status == STATUS_NO_MEMORY ? status : STATUS_OK;
}

/* Inspects the backup's own snapshots, whose settings must match the header. */
static enum status look_into_backup(struct joined *joined, struct joined_error *error)
{
    const struct backup_head *head = &joined->file.head;
    const char *fault = NULL;
    for (size_t i = 0; i < joined->bases_count; i++) {
        const enum status status = joined_base_read_info(joined, &joined->bases[i], &fault);
        if (status != STATUS_OK)
            return refuse(joined, status, fault, error);
        joined->settings = joined->bases[i].info.head.settings;
    }
    if (joined->settings.ranges == 0) {
        const enum status status = find_settings_in_log(joined);
        if (status != STATUS_OK)
            return status;
    }
    const struct settings *settings = &joined->settings;
    return settings->ranges == head->ranges && settings->epoch_ms == head->epoch_ms &&
                   settings->cluster_id == head->cluster
               ? STATUS_OK
               : refuse(joined, STATUS_CORRUPT, "its header belongs to another cluster", error);
}

/* --- The archives ----------------------------------------------------------------------------- */

/* Skips a file with a warning. Another archive may have a copy. */
static void skip_file(const char *path, const char *why)
{
    log_write(LOG_LEVEL_WARNING, "skipping an archive file",
              LOG_FIELDS(log_text("file", path), log_text("why", why)));
}

static enum status add_base(struct joined *joined, const struct archive_item *item)
{
    struct joined_base base = {.path = item->path};
    const char *fault = NULL;
    const enum status status = joined_base_read_info(joined, &base, &fault);
    if (status == STATUS_NO_MEMORY)
        return status;
    if (status != STATUS_OK)
        skip_file(item->path, fault);
    else if (base.id.cluster != joined->file.head.cluster)
        skip_file(item->path, "it belongs to a different cluster from the backup");
    else if (base.id.group != item->name.group || base.id.index != item->name.last)
        skip_file(item->path, "its content does not match its name");
    else if (!settings_equal(&base.info.head.settings, &joined->settings))
        skip_file(item->path, "it belongs to a cluster with different settings");
    else
        joined->bases[joined->bases_count++] = base;
    return STATUS_OK;
}

static enum status add_run(struct joined *joined, const struct archive_item *item)
{
    struct archive_reader reader;
    struct archive_error error;
    const enum status status = archive_reader_open(&reader, item->path);
    const struct archive_head head = reader.head;
    if (status != STATUS_OK)
        archive_reader_explain(&reader, item->path, &error);
    archive_reader_close(&reader);
    if (status == STATUS_NO_MEMORY)
        return status;
    if (status != STATUS_OK)
        skip_file(item->path, error.text);
    else if (head.cluster != joined->file.head.cluster)
        skip_file(item->path, "it belongs to a different cluster from the backup");
    else if (head.group != item->name.group || head.first != item->name.first ||
             head.last != item->name.last)
        skip_file(item->path, "its content does not match its name");
    else
        joined->runs[joined->runs_count++] = (struct joined_run){.path = item->path, .head = head};
    return STATUS_OK;
}

static enum status list_directories(struct joined *joined, const char *const *directories,
                                    uint32_t count, struct joined_error *error)
{
    for (uint32_t i = 0; i < count; i++) {
        const size_t before = joined->list.count;
        const enum status status =
            archive_list_add(&joined->list, directories[i], joined->file.head.cluster);
        if (status == STATUS_IO) {
            (void)snprintf(error->text, sizeof error->text, "%s: %s", directories[i],
                           strerror(errno));
            return errno == ENOENT || errno == ENOTDIR ? STATUS_INVALID : status;
        }
        if (status != STATUS_OK)
            return status;
        if (joined->list.count == before)
            log_write(LOG_LEVEL_WARNING,
                      "no archive files of the backup's cluster found: wrong directory, another "
                      "cluster's archive, or the node has archived nothing yet",
                      LOG_FIELDS(log_text("directory", directories[i]),
                                 log_id("cluster", joined->file.head.cluster)));
    }
    return STATUS_OK;
}

static enum status look_into_archives(struct joined *joined)
{
    const size_t count = joined->list.count;
    struct joined_base *bases =
        realloc(joined->bases, (joined->bases_count + count + 1) * sizeof *bases);
    if (bases == NULL)
        return STATUS_NO_MEMORY;
    joined->bases = bases;
    joined->runs = calloc(count + 1, sizeof *joined->runs);
    enum status status = joined->runs != NULL ? STATUS_OK : STATUS_NO_MEMORY;
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        const struct archive_item *item = &joined->list.items[i];
        if (item->name.group >= joined->file.head.ranges && item->name.group != GROUP_SYSTEM)
            skip_file(item->path, "the backup's cluster has fewer ranges");
        else
            status =
                item->name.kind == ARCHIVE_BASE ? add_base(joined, item) : add_run(joined, item);
    }
    return status;
}

static int compare(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

static int compare_bases(const void *a, const void *b)
{
    const struct snapshot_id *one = &((const struct joined_base *)a)->id;
    const struct snapshot_id *other = &((const struct joined_base *)b)->id;
    return one->group != other->group ? compare(one->group, other->group)
                                      : compare(one->index, other->index);
}

static int compare_runs(const void *a, const void *b)
{
    const struct archive_head *one = &((const struct joined_run *)a)->head;
    const struct archive_head *other = &((const struct joined_run *)b)->head;
    return one->group != other->group ? compare(one->group, other->group)
                                      : compare(one->first, other->first);
}

/* Assigns the snapshots and log segments to their groups. */
static void hand_out(struct joined *joined)
{
    qsort(joined->bases, joined->bases_count, sizeof *joined->bases, compare_bases);
    qsort(joined->runs, joined->runs_count, sizeof *joined->runs, compare_runs);
    for (size_t i = joined->bases_count; i-- > 0;) {
        struct joined_group *group =
            &joined->groups[group_index_of(joined, joined->bases[i].id.group)];
        group->bases = &joined->bases[i];
        group->bases_count++;
    }
    for (size_t i = joined->runs_count; i-- > 0;) {
        struct joined_group *group =
            &joined->groups[group_index_of(joined, joined->runs[i].head.group)];
        group->runs = &joined->runs[i];
        group->runs_count++;
    }
}

/* --- Opening ---------------------------------------------------------------------------------- */

static enum status open_all(struct joined *joined, const char *const *directories, uint32_t count,
                            struct joined_error *error)
{
    joined->file.fd = backup_input_open_seekable(joined->backup);
    if (joined->file.fd < 0)
        return refuse(joined, errno == ENOENT ? STATUS_INVALID : STATUS_IO, strerror(errno), error);
    enum status status = list_parts(joined, error);
    if (status == STATUS_OK)
        status = take_groups(joined, error);
    if (status == STATUS_OK)
        status = look_into_backup(joined, error);
    if (status == STATUS_OK)
        status = list_directories(joined, directories, count, error);
    if (status == STATUS_OK)
        status = look_into_archives(joined);
    return status;
}

enum status joined_open(struct joined **ret_joined, const char *backup,
                        const char *const *directories, uint32_t count, struct joined_error *error)
{
    struct joined *joined = calloc(1, sizeof *joined);
    (void)snprintf(error->text, sizeof error->text, "out of memory");
    if (joined == NULL)
        return STATUS_NO_MEMORY;
    joined->backup = backup;
    joined->file.fd = -1;
    enum status status = identity_random(&joined->index_secret);
    if (status == STATUS_OK)
        status = open_all(joined, directories, count, error);
    if (status != STATUS_OK) {
        joined_close(joined);
        return status;
    }
    hand_out(joined);
    *ret_joined = joined;
    return STATUS_OK;
}

void joined_close(struct joined *joined)
{
    if (joined == NULL)
        return;
    if (joined->file.fd >= 0)
        (void)close(joined->file.fd);
    archive_list_free(&joined->list);
    free(joined->parts);
    free(joined->bases);
    free(joined->runs);
    free(joined);
}
