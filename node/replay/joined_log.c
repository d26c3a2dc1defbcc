/* An entry has one copy per replica whose node keeps an archive, and possibly one in the backup.
 * All sources that contain the next entry are read in lockstep and compared. A source that ends or
 * is damaged matters only if no other has the next entry. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/raft/group.h"
#include "cluster/values/record.h"
#include "node/base/log.h"
#include "node/hunts/hunt_file_scalar.h"
#include "node/replay/joined_parts.h"

#define HELP "; try adding the archives of other nodes that had a replica at the time"

/* A file that contains the next entry. */
struct joined_log_source {
    const struct joined_run *run;
    struct archive_reader reader;
};

/* The backup's own log, read one part at a time. */
struct own {
    size_t part;            /* the next part to load */
    struct log_entry *list; /* entries of the loaded part */
    uint32_t at, count, capacity;
    uint8_t *data;
    size_t used;
};

struct joined_log_parts {
    const struct joined *joined;
    const struct joined_group *group;
    uint32_t number;
    const struct joined_base *base; /* NULL: start from the empty state */
    uint64_t next, term;            /* index of the next entry; term of the last */
    const char *from;               /* source of the last entry */
    size_t run;                     /* the group's next segment */
    struct joined_log_source *sources;
    uint32_t count, capacity;
    struct own own;
    const char *damaged; /* the last file that was abandoned, or NULL */
    bool contradicts;
    char gap[512];
    char fault[1024];
};

/* --- The backup's own log --------------------------------------------------------------------- */

static enum status keep_entry(void *context, const struct log_entry *entry)
{
    struct own *own = context;
    struct log_entry *list =
        array_reserve(own->list, sizeof *list, own->count, &own->capacity, 1024);
    if (list == NULL)
        return STATUS_NO_MEMORY;
    own->list = list;
    /* The entries are smaller in total than the frame's content, which has this limit. */
    CHECK(entry->bytes <= BACKUP_LOG_BYTES_MAX - own->used);
    struct log_entry kept = *entry;
    kept.data = own->data + own->used;
    if (entry->bytes > 0)
        memcpy(own->data + own->used, entry->data, entry->bytes);
    own->used += entry->bytes;
    own->list[own->count++] = kept;
    return STATUS_OK;
}

static enum status load_part(struct joined_log_parts *log, const char **ret_fault)
{
    struct own *own = &log->own;
    const struct joined_part *part = &log->group->log[own->part++];
    struct backup_reader file = log->joined->file;
    file.at = part->at;
    own->at = own->count = 0;
    own->used = 0;
    if (own->data == NULL)
        own->data = malloc(BACKUP_LOG_BYTES_MAX);
    if (own->data == NULL)
        return STATUS_NO_MEMORY;
    const enum status status = backup_reader_log(&file, &part->part, keep_entry, own);
    if (status != STATUS_OK) {
        *ret_fault = file.fault != NULL ? file.fault : status_name(status);
        return status;
    }
    if (log->next < part->part.index || log->next - part->part.index >= own->count) {
        *ret_fault = "log entries are missing";
        return STATUS_CORRUPT;
    }
    own->at = (uint32_t)(log->next - part->part.index);
    return STATUS_OK;
}

/* Returns STATUS_NOT_FOUND if the backup does not contain the next entry. */
static enum status own_entry(struct joined_log_parts *log, struct log_entry *ret_entry,
                             const char **ret_fault)
{
    struct own *own = &log->own;
    const struct joined_group *group = log->group;
    if (own->at == own->count) {
        if (own->part == group->log_count || log->next < group->log[own->part].part.index)
            return STATUS_NOT_FOUND;
        while (own->part + 1 < group->log_count &&
               group->log[own->part + 1].part.index <= log->next)
            own->part++;
        const enum status status = load_part(log, ret_fault);
        if (status != STATUS_OK)
            return status;
    }
    *ret_entry = own->list[own->at++];
    return STATUS_OK;
}

/* --- Archived segments ------------------------------------------------------------------------ */

static void skip_file(struct joined_log_parts *log, struct joined_log_source *source,
                      enum status status)
{
    struct archive_error error;
    log->damaged = source->run->path;
    archive_reader_explain(&source->reader, source->run->path, &error);
    log_write(
        LOG_LEVEL_WARNING, "skipping the rest of an archive file",
        LOG_FIELDS(log_text("why", status == STATUS_NOT_FOUND ? "it is truncated" : error.text)));
}

static enum status fail(struct joined_log_parts *log, enum status status, const char *what,
                        const char *other)
{
    char name[JOINED_NAME_BYTES];
    joined_name(name, log->number);
    log->contradicts = true;
    (void)snprintf(log->fault, sizeof log->fault, "entry %" PRIu64 " of %s %s %s and %s", log->next,
                   name, what, log->from, other);
    return status;
}

/* Skips the entries before the next one. Only the first files have any. */
static enum status skip(struct joined_log_parts *log, struct joined_log_source *source,
                        uint64_t *ret_term)
{
    struct log_entry entry = {.term = source->reader.head.term_before};
    uint64_t index = source->reader.head.first - 1;
    enum status status = STATUS_OK;
    while (status == STATUS_OK && index + 1 < log->next)
        status = archive_reader_next(&source->reader, &index, &entry);
    *ret_term = entry.term;
    return status;
}

static enum status add_source(struct joined_log_parts *log, const struct joined_run *run)
{
    struct joined_log_source *sources =
        array_reserve(log->sources, sizeof *sources, log->count, &log->capacity, 4);
    if (sources == NULL)
        return STATUS_NO_MEMORY;
    log->sources = sources;
    struct joined_log_source *source = &log->sources[log->count];
    uint64_t term = 0;
    source->run = run;
    enum status status = archive_reader_open(&source->reader, run->path);
    if (status == STATUS_OK)
        status = skip(log, source, &term);
    if (status == STATUS_OK && term == log->term) {
        log->count++;
        return STATUS_OK;
    }
    if (status != STATUS_OK && status != STATUS_NO_MEMORY)
        skip_file(log, source, status);
    archive_reader_close(&source->reader);
    if (status == STATUS_OK)
        return fail(log, STATUS_CORRUPT, "does not follow its predecessor; see", run->path);
    return status == STATUS_NO_MEMORY ? status : STATUS_OK;
}

static enum status join_those_that_begin(struct joined_log_parts *log)
{
    const struct joined_group *group = log->group;
    enum status status = STATUS_OK;
    for (; status == STATUS_OK && log->run < group->runs_count &&
           group->runs[log->run].head.first <= log->next;
         log->run++) {
        if (group->runs[log->run].head.last >= log->next)
            status = add_source(log, &group->runs[log->run]);
    }
    return status;
}

static void drop_source(struct joined_log_parts *log, size_t at)
{
    archive_reader_close(&log->sources[at].reader);
    log->sources[at] = log->sources[--log->count];
}

/* --- Merging the sources ---------------------------------------------------------------------- */

static bool is_equal(const struct log_entry *a, const struct log_entry *b)
{
    return a->term == b->term && a->type == b->type && a->bytes == b->bytes &&
           (a->bytes == 0 || memcmp(a->data, b->data, a->bytes) == 0);
}

/* The first copy becomes the entry; the others must equal it. */
static enum status merge_copy(struct joined_log_parts *log, const struct log_entry *copy,
                              const char *path, struct log_entry *entry)
{
    if (entry->term == 0) {
        *entry = *copy;
        log->from = path;
        return STATUS_OK;
    }
    return is_equal(copy, entry) ? STATUS_OK : fail(log, STATUS_CORRUPT, "differs between", path);
}

static enum status merge_copies(struct joined_log_parts *log, struct log_entry *entry)
{
    struct log_entry copy;
    uint64_t index = 0;
    size_t at = 0;
    while (at < log->count) {
        struct joined_log_source *source = &log->sources[at];
        if (source->run->head.last < log->next) {
            drop_source(log, at);
            continue;
        }
        enum status status = archive_reader_next(&source->reader, &index, &copy);
        if (status == STATUS_NO_MEMORY)
            return status;
        if (status != STATUS_OK) {
            skip_file(log, source, status);
            drop_source(log, at);
            continue;
        }
        CHECK(index == log->next);
        status = merge_copy(log, &copy, source->run->path, entry);
        if (status != STATUS_OK)
            return status;
        at++;
    }
    return STATUS_OK;
}

static enum status miss(struct joined_log_parts *log, enum status status, const char *why)
{
    char name[JOINED_NAME_BYTES];
    joined_name(name, log->number);
    if (why != NULL)
        (void)snprintf(log->fault, sizeof log->fault, "%s: %s, in entry %" PRIu64 " of %s",
                       log->joined->backup, why, log->next, name);
    else
        (void)snprintf(log->fault, sizeof log->fault,
                       "entry %" PRIu64 " of %s is not in any readable file" HELP "%s%s%s",
                       log->next, name, log->damaged != NULL ? "; or move " : "",
                       log->damaged != NULL ? log->damaged : "",
                       log->damaged != NULL ? " away to start after it" : "");
    return status;
}

static enum status next_entry(void *context, uint64_t *ret_index, struct log_entry *ret_entry)
{
    struct joined_log_parts *log = context;
    struct log_entry entry = {.term = 0};
    struct log_entry own;
    const char *fault = NULL;
    if (log->next > log->group->last)
        return STATUS_NOT_FOUND;
    enum status status = join_those_that_begin(log);
    if (status == STATUS_OK)
        status = merge_copies(log, &entry);
    if (status != STATUS_OK)
        return status;
    status = own_entry(log, &own, &fault);
    if (status == STATUS_OK)
        status = merge_copy(log, &own, log->joined->backup, &entry);
    else if (status == STATUS_NOT_FOUND)
        status = entry.term > 0 ? STATUS_OK : miss(log, STATUS_CORRUPT, NULL);
    else
        status = miss(log, status, fault);
    if (status != STATUS_OK)
        return status;
    log->term = entry.term;
    *ret_index = log->next++;
    *ret_entry = entry;
    return STATUS_OK;
}

/* --- Choosing the base state ------------------------------------------------------------------ */

/* Returns the first index from which the log is complete. */
static uint64_t find_reach(const struct joined_group *group)
{
    uint64_t reach = group->log_count > 0 ? group->log[0].part.index : group->last + 1;
    for (size_t i = group->runs_count; i-- > 0;) {
        const struct archive_head *head = &group->runs[i].head;
        if (head->last + 1 >= reach && head->first < reach)
            reach = head->first;
    }
    return reach;
}

/* Returns the newest segment that ends before `reach`, or NULL. */
static const struct joined_run *find_before(const struct joined_group *group, uint64_t reach)
{
    const struct joined_run *before = NULL;
    for (size_t i = 0; i < group->runs_count; i++) {
        const struct joined_run *run = &group->runs[i];
        if (run->head.last + 1 < reach && (before == NULL || run->head.last > before->head.last))
            before = run;
    }
    return before;
}

/* Returns the stamp of a segment's last record, or 0 if unknown. */
static uint64_t last_stamp(const struct joined_run *run)
{
    struct archive_reader reader;
    struct log_entry entry;
    struct record record;
    uint64_t stamp = 0;
    uint64_t index;
    enum status status = archive_reader_open(&reader, run->path);
    while (status == STATUS_OK) {
        status = archive_reader_next(&reader, &index, &entry);
        if (status == STATUS_OK && entry.type == ENTRY_COMMAND &&
            record_decode(&record, entry.data, entry.bytes) == STATUS_OK)
            stamp = record.stamp;
    }
    archive_reader_close(&reader);
    return stamp;
}

static void describe_gap(struct joined_log_parts *log, uint64_t reach)
{
    char name[JOINED_NAME_BYTES], since[SCALAR_TIME_BYTES];
    const struct joined_run *before = find_before(log->group, reach);
    if (before == NULL)
        return;
    joined_name(name, log->number);
    scalar_format_time(since, (int64_t)(hlc_us(last_stamp(before)) / 1000));
    (void)snprintf(log->gap, sizeof log->gap,
                   "entries %" PRIu64 " to %" PRIu64 " of %s, from %s on, are missing" HELP,
                   before->head.last + 1, reach - 1, name, since);
}

/* `base` is NULL for the empty state. */
static bool may_begin(const struct joined_log_parts *log, const struct joined_base *base,
                      uint64_t reach, uint64_t epoch)
{
    const uint64_t index = base != NULL ? base->id.index : 0;
    const uint64_t open = base != NULL ? base->info.open_epoch : log->joined->settings.first_epoch;
    return index + 1 >= reach && index <= log->group->last && (epoch == 0 || open <= epoch);
}

static enum status restore(const struct joined_log_parts *log, struct read_state *ret_state)
{
    const char *fault = NULL;
    const struct joined_base *base = log->base;
    if (base == NULL)
        return joined_state_new(log->joined, log->number, ret_state);
    const enum status status = joined_base_state(log->joined, base, ret_state, &fault);
    if (status != STATUS_OK)
        log_write(LOG_LEVEL_WARNING, "skipping a snapshot",
                  LOG_FIELDS(log_text("file", base->path), log_text("why", fault)));
    return status;
}

/* The system group's snapshots have no timestamp, so the oldest is the safest choice. */
static enum status begin(struct joined_log_parts *log, uint64_t reach, uint64_t epoch,
                         struct read_state *ret_state)
{
    const size_t count = log->group->bases_count;
    const bool oldest = epoch == 0 || log->number == GROUP_SYSTEM;
    for (size_t i = 0; i <= count; i++) {
        const size_t position = oldest ? i : count - i; /* 0: the empty state */
        log->base = position > 0 ? &log->group->bases[position - 1] : NULL;
        if (!may_begin(log, log->base, reach, epoch))
            continue;
        const enum status status = restore(log, ret_state);
        if (status == STATUS_OK || status == STATUS_NO_MEMORY)
            return status;
    }
    return STATUS_NOT_FOUND;
}

static void describe_too_early(const struct joined_log_parts *log, uint64_t epoch,
                               struct joined_error *error)
{
    char name[JOINED_NAME_BYTES], wanted[SCALAR_TIME_BYTES];
    const uint32_t epoch_ms = log->joined->settings.epoch_ms;
    joined_name(name, log->number);
    scalar_format_time(wanted, (int64_t)(hlc_us(epoch_start(epoch + 1, epoch_ms)) / 1000));
    (void)snprintf(error->text, sizeof error->text, "cannot reconstruct %s as of %s%s%s", name,
                   wanted, log->gap[0] != '\0' ? ": " : HELP, log->gap);
}

/* --- The log ---------------------------------------------------------------------------------- */

enum status joined_log_open(struct joined_log *ret_log, const struct joined *joined, uint32_t group,
                            uint64_t epoch, struct joined_error *error)
{
    struct read_state state = {0};
    struct joined_log_parts *log = calloc(1, sizeof *log);
    (void)snprintf(error->text, sizeof error->text, "out of memory");
    if (log == NULL)
        return STATUS_NO_MEMORY;
    log->joined = joined;
    log->group = joined_group(joined, group);
    log->number = group;
    const uint64_t reach = find_reach(log->group);
    describe_gap(log, reach);
    const enum status status = begin(log, reach, epoch, &state);
    if (status != STATUS_OK) {
        if (status == STATUS_NOT_FOUND)
            describe_too_early(log, epoch, error);
        free(log);
        return status;
    }
    log->next = state.base.index + 1;
    log->term = state.base.term;
    log->from = log->base != NULL ? log->base->path : "nothing";
    *ret_log = (struct joined_log){
        .gap = log->gap,
        .state = state,
        .entries = {.next = next_entry, .context = log},
        .last = log->group->last,
        .boards = log->group->boards,
        .parts = log,
    };
    return STATUS_OK;
}

void joined_log_close(struct joined_log *log)
{
    struct joined_log_parts *parts = log->parts;
    read_state_free(&log->state);
    if (parts != NULL) {
        while (parts->count > 0)
            drop_source(parts, parts->count - 1);
        free(parts->sources);
        free(parts->own.list);
        free(parts->own.data);
        free(parts);
    }
    *log = (struct joined_log){.parts = NULL};
}

enum status joined_log_state(const struct joined_log *log, struct read_state *ret_state,
                             struct joined_error *error)
{
    const struct joined_log_parts *parts = log->parts;
    const enum status status = restore(parts, ret_state);
    if (status != STATUS_OK)
        (void)snprintf(error->text, sizeof error->text, "%s cannot be read again: %s",
                       parts->base != NULL ? parts->base->path : "nothing", status_name(status));
    return status;
}

const char *joined_log_fault(const struct joined_log *log)
{
    return log->parts->fault[0] != '\0' ? log->parts->fault : "out of memory";
}

bool joined_log_contradicts(const struct joined_log *log)
{
    return log->parts->contradicts;
}

bool joined_log_mark(const struct joined_log *log, size_t *at, struct joined_mark *ret_mark)
{
    const struct joined_log_parts *parts = log->parts;
    const struct joined_group *group = parts->group;
    const uint64_t begins = parts->base != NULL ? parts->base->id.index : 0;
    while (*at < group->bases_count && group->bases[*at].id.index <= begins)
        (*at)++;
    if (*at == group->bases_count || group->bases[*at].id.index > group->last)
        return false;
    const struct joined_base *base = &group->bases[(*at)++];
    *ret_mark = (struct joined_mark){.index = base->id.index,
                                     .digest = base->info.digest,
                                     .content = base->content,
                                     .file = base->path};
    return true;
}
