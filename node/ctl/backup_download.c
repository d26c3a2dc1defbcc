#include "node/ctl/backup_download.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "cluster/base/hash.h"
#include "cluster/raft/group.h"
#include "node/base/clock.h"
#include "node/ctl/backup_stream.h"
#include "node/ctl/print.h"

#define RATE_MB 32

/* The interval for polling the end of the epoch, and for retrying a busy node. */
#define RETRY_NS 200000000L

/* Attempts before giving up on an unreachable node, which may only be restarting. */
#define UNREACHABLE_TRIES 5

/* Attempts to get the inventory of a busy node. */
#define BUSY_MAX 50

/* How long nodes may be unreachable or lagging after the epoch has ended. */
#define TIMEOUT_S 60

#define TRIES 3

/* A deletion takes effect at most this many epochs after the one that was open when it was
 * acknowledged (ranges/range_state.h: a range promises up to the next epoch). */
#define DELETION_EPOCHS 3

/* How long a purge may take, in addition to the epochs for which the data is retained. */
#define PURGE_TIMEOUT_S 300

/* Whether a replica has purged what the backup must not contain, from worst to best. */
enum purge_state {
    PURGE_UNKNOWN, /* an earlier release, which does not purge */
    PURGE_PENDING,
    PURGE_DONE,
};

/* The replica from which a group is copied. */
struct backup_source {
    const char *node; /* NULL if no node has the whole group yet */
    uint64_t id;
    bool leads, asked;
    uint64_t snapshot, term, snapshot_bytes; /* 0 if there is no snapshot */
    uint64_t through;
    uint64_t boards;
    enum purge_state purge;
};

struct backup_download {
    struct ctl *ctl;
    const struct ctl_arguments *arguments;
    json_t *cluster;         /* the response to GET /v1/cluster */
    bool pinned[NODES_MAX];  /* the node has pinned its data for this epoch */
    bool purges[NODES_MAX];  /* the node reports purges */
    json_t *info[NODES_MAX]; /* each node's last response; owns the node names */
    uint64_t pinned_us;      /* when the pins were last renewed */
    uint64_t pin_us;         /* how long a pin lasts */
    uint64_t purge_epoch;    /* the removals through this epoch must be purged; 0: not set yet */
    uint64_t purge_until_us; /* the deadline for that; 0: there was no need to wait */
    bool awaits_purge;
    bool awaited_deletion;
    bool saw_purge; /* some purge was pending, perhaps of a later removal */
    bool overtaken; /* its snapshots may have replaced the state of the backup's epoch */
    struct backup_head head;
    struct backup_source sources[RANGES_MAX + 1]; /* the system group comes last */
    const struct backup_target *target;
    struct backup_stream stream; /* if the target is one */
    struct backup_writer file;
    char *chunk; /* the chunk being written */
    uint64_t began_us;
    bool shows_progress;       /* progress, if on a terminal */
    struct ctl_answer failure; /* the last error */
    char why[400];
};

static void sleep_before_retry(void)
{
    (void)nanosleep(&(struct timespec){.tv_nsec = RETRY_NS}, NULL);
}

/* Records the error, taking ownership of it. Always returns false. */
static bool fail(struct backup_download *backup, struct ctl_answer answer)
{
    json_decref(backup->failure.json);
    backup->failure = answer;
    return false;
}

static bool give_up(struct backup_download *backup, const char *why)
{
    return fail(backup, ctl_problem(why));
}

/* --- Inventory -------------------------------------------------------------------------------- */

/* Numbers too large for JSON arrive as strings, and ids in hexadecimal. */
static uint64_t number_of(const json_t *object, const char *key, int base)
{
    const json_t *member = json_object_get(object, key);
    return json_is_integer(member) ? (uint64_t)json_integer_value(member)
                                   : strtoull(print_text(object, key), NULL, base);
}

/* Prefers the oldest snapshot: that replica has the longest log, and may be the only one that has
 * it, because others may have installed a newer snapshot and never logged or archived those
 * entries. Then prefers followers, which are less busy, and then the connected node, which saves
 * forwarding. The system group has no epochs, so a lagging replica cannot tell that it lags; there
 * the highest index comes first. A finished purge outranks everything else. */
static bool is_better(const struct backup_source *source, const struct backup_source *than,
                      bool is_system)
{
    if (than->node == NULL)
        return true;
    if (is_system && source->through != than->through)
        return source->through > than->through;
    if (source->purge != than->purge)
        return source->purge > than->purge;
    if (source->snapshot != than->snapshot)
        return source->snapshot < than->snapshot;
    if (source->leads != than->leads)
        return than->leads;
    return source->asked && !than->asked;
}

static enum purge_state purge_of(const struct backup_download *backup, const json_t *group)
{
    if (backup->arguments->now)
        return PURGE_DONE;
    if (json_object_get(group, "purge_epoch") == NULL)
        return PURGE_UNKNOWN;
    const uint64_t epoch = number_of(group, "purge_epoch", 10);
    return epoch != 0 && epoch <= backup->purge_epoch ? PURGE_PENDING : PURGE_DONE;
}

static void take_group(struct backup_download *backup, const json_t *info, const json_t *group)
{
    const char *name = print_text(group, "group");
    const json_t *snapshot = json_object_get(group, "snapshot");
    const uint64_t place = strcmp(name, "system") == 0 ? RANGES_MAX : strtoull(name, NULL, 10);
    const struct backup_source source = {
        .node = print_text(info, "node"),
        .id = number_of(info, "id", 16),
        .leads = json_is_true(json_object_get(group, "leads")),
        .asked = strcmp(print_text(info, "node"), print_text(backup->cluster, "node")) == 0,
        .snapshot = number_of(snapshot, "log_index", 10),
        .term = number_of(snapshot, "term", 10),
        .snapshot_bytes = number_of(snapshot, "bytes", 10),
        .through = number_of(group, "log_index", 10),
        .boards = number_of(group, "boards", 16),
        .purge = purge_of(backup, group),
    };
    backup->saw_purge |= number_of(group, "purge_epoch", 10) != 0;
    if (place <= RANGES_MAX && source.through > 0 &&
        is_better(&source, &backup->sources[place], place == RANGES_MAX))
        backup->sources[place] = source;
}

/* The backup's epoch is the newest that any node has begun, so no stored snapshot is later. */
static bool take_head(struct backup_download *backup, const json_t *info)
{
    const uint64_t epoch = number_of(info, "epoch", 10);
    struct backup_head *head = &backup->head;
    head->cluster = number_of(info, "cluster_id", 16);
    head->level = (uint32_t)number_of(info, "level", 10);
    head->epoch_ms = (uint32_t)number_of(info, "epoch_ms", 10);
    head->ranges = (uint32_t)number_of(info, "ranges", 10);
    head->epoch = epoch > head->epoch ? epoch : head->epoch;
    backup->pin_us = number_of(info, "stays_ms", 10) * 1000;
    return head->ranges > 0 && head->ranges <= RANGES_MAX;
}

/* Returns true if the connected node reports that the target node is unreachable. */
static bool is_unreachable(const struct ctl_answer *answer)
{
    return answer->status == 503 && strcmp(print_text(answer->json, "code"), "no_leader") == 0;
}

/* Retries a busy node, since it may be the only one. */
static struct ctl_answer get_with_retries(struct backup_download *backup, const char *target)
{
    for (uint32_t asked = 1;; asked++, sleep_before_retry()) {
        const struct ctl_answer answer = ctl_get(backup->ctl, target);
        if (answer.status != 503 || is_unreachable(&answer) || asked == BUSY_MAX)
            return answer;
        json_decref(answer.json);
    }
}

/* Earlier releases reject the parameter `purge`. */
static bool inventory_target(const struct backup_download *backup, size_t member, const char *name,
                             uint64_t epoch, char target[CTL_TARGET_BYTES])
{
    char number[24];
    const bool purge = backup->awaits_purge && backup->purges[member];
    (void)snprintf(number, sizeof number, "%" PRIu64, purge ? backup->purge_epoch : epoch);
    const char *const words[] = {name, purge || epoch > 0 ? number : NULL, NULL};
    return ctl_target(target,
                      purge       ? "/v1/backup?node={}&purge={}"
                      : epoch > 0 ? "/v1/backup?node={}&epoch={}"
                                  : "/v1/backup?node={}",
                      words);
}

/* Gets the inventory of all live nodes; with an `epoch`, as of the end of that epoch. A node that
 * fails to pin its data stays excluded, because it may have newer snapshots by the time it
 * responds. Other replicas may stand in for it. */
static void poll_nodes(struct backup_download *backup, uint64_t epoch)
{
    char target[CTL_TARGET_BYTES];
    memset(backup->sources, 0, sizeof backup->sources);
    backup->pinned_us = clock_system_us(CLOCK_MONOTONIC);
    const json_t *members = json_object_get(backup->cluster, "members");
    for (size_t i = 0; i < json_array_size(members) && i < NODES_MAX; i++) {
        const json_t *member = json_array_get(members, i);
        const char *state = print_text(member, "state");
        if (epoch == 0)
            backup->pinned[i] = false;
        else if (!backup->pinned[i])
            continue;
        if (strcmp(state, "failed") == 0 || strcmp(state, "left") == 0 ||
            !inventory_target(backup, i, print_text(member, "name"), epoch, target))
            continue;
        struct ctl_answer answer = get_with_retries(backup, target);
        json_decref(backup->info[i]);
        backup->info[i] = answer.json;
        if (!answer.ok) {
            (void)json_incref(answer.json);
            (void)fail(backup, answer);
            continue;
        }
        if (epoch == 0 && !take_head(backup, answer.json))
            continue;
        backup->pinned[i] = true;
        size_t at;
        json_t *group;
        json_array_foreach(json_object_get(answer.json, "groups"), at, group)
        {
            take_group(backup, answer.json, group);
            backup->purges[i] = json_object_get(group, "purge_epoch") != NULL;
        }
    }
}

/* Returns the first range without a source, or the number of ranges if every group has one. */
static uint32_t first_missing(const struct backup_download *backup)
{
    if (backup->sources[RANGES_MAX].node == NULL)
        return 0;
    uint32_t range = 0;
    while (range < backup->head.ranges && backup->sources[range].node != NULL)
        range++;
    return range;
}

/* Fails because no node has the group as of the end of the epoch. */
static bool fail_missing(struct backup_download *backup, uint32_t range)
{
    if (backup->sources[RANGES_MAX].node == NULL)
        return give_up(backup, "no reachable node holds the system group");
    backup->overtaken = backup->saw_purge;
    (void)snprintf(backup->why, sizeof backup->why,
                   "no replica of range %u has closed epoch %" PRIu64
                   ": the range has no leader, or its nodes are unreachable",
                   (unsigned)range, backup->head.epoch);
    return give_up(backup, backup->why);
}

static bool take_inventory(struct backup_download *backup)
{
    struct ctl_answer answer = ctl_get(backup->ctl, "/v1/cluster");
    if (!answer.ok)
        return fail(backup, answer);
    json_decref(backup->cluster);
    backup->cluster = answer.json;
    backup->head = (struct backup_head){0};
    memset(backup->purges, 0, sizeof backup->purges);
    poll_nodes(backup, 0);
    if (backup->head.epoch > 0)
        return true;
    return backup->failure.json != NULL ? false
                                        : give_up(backup, "no reachable node holds a range");
}

/* Renews the pins, because copying may outlast them. */
static void renew_pins(struct backup_download *backup)
{
    char target[CTL_TARGET_BYTES];
    const uint64_t now_us = clock_system_us(CLOCK_MONOTONIC);
    if (now_us - backup->pinned_us < backup->pin_us / 4)
        return;
    backup->pinned_us = now_us;
    const json_t *members = json_object_get(backup->cluster, "members");
    for (size_t i = 0; i < json_array_size(members) && i < NODES_MAX; i++) {
        const char *const words[] = {print_text(json_array_get(members, i), "name"), NULL};
        if (!backup->pinned[i] || !ctl_target(target, "/v1/backup?node={}", words))
            continue;
        const struct ctl_answer answer = get_with_retries(backup, target);
        backup->pinned[i] = !is_unreachable(&answer);
        json_decref(answer.json);
    }
}

/* Waits until every group has a source. Then polls once more, because followers lag slightly. */
static bool await_epoch(struct backup_download *backup)
{
    const uint64_t wait_us =
        2 * UINT64_C(1000) * backup->head.epoch_ms + TIMEOUT_S * UINT64_C(1000000);
    const uint64_t start_us = clock_system_us(CLOCK_MONOTONIC);
    bool seen = false;
    for (;; sleep_before_retry()) {
        poll_nodes(backup, backup->head.epoch);
        const uint32_t missing = first_missing(backup);
        if (missing == backup->head.ranges && seen)
            return true;
        seen = missing == backup->head.ranges;
        if (backup->shows_progress)
            (void)fprintf(stderr, "\rwaiting for epoch %" PRIu64 " to end ", backup->head.epoch);
        if (seen || clock_system_us(CLOCK_MONOTONIC) - start_us < wait_us)
            continue;
        return fail_missing(backup, missing);
    }
}

/* --- Purges ----------------------------------------------------------------------------------- */

static bool purge_is_pending(const struct backup_download *backup)
{
    for (uint32_t place = 0; place <= RANGES_MAX; place++) {
        if (backup->sources[place].purge == PURGE_PENDING)
            return true;
    }
    return false;
}

static void announce_purge(struct backup_download *backup)
{
    const uint64_t retained_us = UINT64_C(1000) * backup->head.epoch_ms * (BOARDS_KEPT + 1);
    backup->purge_until_us =
        clock_system_us(CLOCK_MONOTONIC) + 3 * retained_us + PURGE_TIMEOUT_S * UINT64_C(1000000);
    if (!backup->ctl->json)
        (void)fprintf(stderr,
                      "%sWaiting until erased players and deleted hunts are purged, usually at "
                      "most %" PRIu64 " s. --now does not wait.\n",
                      backup->shows_progress ? "\r\033[K" : "", retained_us / 1000000 + 1);
}

static bool await_purge(struct backup_download *backup)
{
    if (backup->purge_until_us == 0)
        announce_purge(backup);
    bool in_time = true;
    backup->awaits_purge = true;
    while (in_time && purge_is_pending(backup)) {
        sleep_before_retry();
        poll_nodes(backup, 0);
        in_time = clock_system_us(CLOCK_MONOTONIC) < backup->purge_until_us;
    }
    backup->awaits_purge = false;
    return in_time || give_up(backup, "erased players or deleted hunts were not purged in time: "
                                      "check that every range has a quorum and that no disk is "
                                      "full, or use --now to back up with them");
}

/* Later removals are not waited for, or a series of them would prevent any backup. Ranges notice a
 * deletion only when they have settled it, so after one the limit is set once more. */
static bool choose_sources(struct backup_download *backup)
{
    for (;;) {
        if (!take_inventory(backup))
            return false;
        if (backup->purge_epoch == 0)
            backup->purge_epoch = backup->head.epoch + DELETION_EPOCHS;
        if (!await_epoch(backup))
            return false;
        if (!purge_is_pending(backup))
            return true;
        const bool deletion = backup->sources[RANGES_MAX].purge == PURGE_PENDING;
        if (!await_purge(backup))
            return false;
        if (deletion && !backup->awaited_deletion)
            backup->purge_epoch = 0;
        backup->awaited_deletion |= deletion;
    }
}

/* --- Copying ---------------------------------------------------------------------------------- */

static bool written(struct backup_download *backup, enum status status)
{
    if (status == STATUS_OK)
        return true;
    (void)snprintf(backup->why, sizeof backup->why, "%s: %s", backup->target->name,
                   status == STATUS_FULL ? "no space left on the device"
                   : errno == EPIPE      ? "the reader closed it before the backup was complete"
                                         : strerror(errno));
    return give_up(backup, backup->why);
}

static void show(const struct backup_download *backup, const char *group)
{
    if (backup->shows_progress)
        (void)fprintf(stderr, "\rgroup %s of %u ranges, %.1f MB          ", group,
                      (unsigned)backup->head.ranges, (double)backup->file.bytes / 1e6);
}

/* Sleeps to stay within the rate limit. */
static void throttle(const struct backup_download *backup)
{
    const uint64_t rate = backup->arguments->rate > 0 ? backup->arguments->rate : RATE_MB;
    const uint64_t due_us = backup->began_us + backup->file.bytes / rate;
    const uint64_t now_us = clock_system_us(CLOCK_MONOTONIC);
    if (due_us > now_us)
        (void)nanosleep(&(struct timespec){.tv_sec = (time_t)((due_us - now_us) / 1000000),
                                           .tv_nsec = (long)((due_us - now_us) % 1000000 * 1000)},
                        NULL);
}

/* A slow reader must not let the pins expire. */
static void on_stall(void *context)
{
    renew_pins(context);
}

/* Copies the chunk out of the client's buffer, which on_stall() overwrites. */
static bool keep_chunk(struct backup_download *backup, const char **data, size_t bytes)
{
    free(backup->chunk);
    backup->chunk = malloc(bytes + 1);
    if (backup->chunk == NULL)
        return give_up(backup, "out of memory");
    if (bytes > 0)
        memcpy(backup->chunk, *data, bytes);
    *data = backup->chunk;
    return true;
}

/* Retries while the node is busy, and a few times if it is unreachable. */
static bool get_chunk(struct backup_download *backup, const char *target, const char **ret_data,
                      size_t *ret_bytes)
{
    const uint64_t start_us = clock_system_us(CLOCK_MONOTONIC);
    uint32_t failures = 0;
    throttle(backup);
    renew_pins(backup);
    for (;; sleep_before_retry()) {
        struct ctl_answer answer = ctl_get_bytes(backup->ctl, target, ret_data, ret_bytes);
        if (answer.ok)
            return keep_chunk(backup, ret_data, *ret_bytes);
        failures += is_unreachable(&answer);
        if (answer.status == 503 && failures < UNREACHABLE_TRIES &&
            clock_system_us(CLOCK_MONOTONIC) - start_us < TIMEOUT_S * UINT64_C(1000000)) {
            json_decref(answer.json);
            continue;
        }
        return fail(backup, answer);
    }
}

static bool copy_snapshot(struct backup_download *backup, uint32_t group, const char *name,
                          const struct backup_source *source)
{
    char target[CTL_TARGET_BYTES];
    const struct backup_part part = {
        .kind = BACKUP_SNAPSHOT,
        .group = group,
        .bytes = source->snapshot_bytes,
        .node = source->id,
        .index = source->snapshot,
        .term = source->term,
    };
    if (!written(backup, backup_writer_part(&backup->file, &part)))
        return false;
    for (uint64_t at = 0; at < source->snapshot_bytes;) {
        const char *data;
        size_t bytes;
        (void)snprintf(target, sizeof target,
                       "/v1/backup/%s?node=%s&snapshot=%" PRIu64 "&at=%" PRIu64, name, source->node,
                       source->snapshot, at);
        if (!get_chunk(backup, target, &data, &bytes))
            return false;
        if (bytes == 0 || bytes > source->snapshot_bytes - at)
            return give_up(backup, "a node returned a snapshot chunk of the wrong size");
        if (!written(backup, backup_writer_bytes(&backup->file, data, bytes)))
            return false;
        at += bytes;
        show(backup, name);
    }
    return true;
}

static enum status count_entry(void *context, const struct log_entry *entry)
{
    uint64_t *next = context;
    (void)entry;
    (*next)++;
    return STATUS_OK;
}

static bool copy_log(struct backup_download *backup, uint32_t group, const char *name,
                     const struct backup_source *source)
{
    char target[CTL_TARGET_BYTES];
    uint64_t next = source->snapshot + 1;
    while (next <= source->through) {
        const char *data;
        size_t bytes;
        (void)snprintf(target, sizeof target,
                       "/v1/backup/%s?node=%s&at=%" PRIu64 "&through=%" PRIu64, name, source->node,
                       next, source->through);
        if (!get_chunk(backup, target, &data, &bytes))
            return false;
        const struct backup_part part = {
            .kind = BACKUP_LOG,
            .group = group,
            .bytes = bytes,
            .index = next,
            .digest = hash_bytes(data, bytes),
        };
        if (backup_log_decode(data, bytes, count_entry, &next) != STATUS_OK)
            return give_up(backup, "a node returned a malformed log");
        if (!written(backup, backup_writer_part(&backup->file, &part)) ||
            !written(backup, backup_writer_bytes(&backup->file, data, bytes)))
            return false;
        show(backup, name);
    }
    return true;
}

static bool copy_group(struct backup_download *backup, uint32_t place)
{
    const struct backup_source *source = &backup->sources[place];
    const uint32_t group = place == RANGES_MAX ? GROUP_SYSTEM : place;
    char name[16] = "system";
    if (group != GROUP_SYSTEM)
        (void)snprintf(name, sizeof name, "%u", (unsigned)group);
    const struct backup_part end = {
        .kind = BACKUP_GROUP, .group = group, .index = source->through, .digest = source->boards};
    return (source->snapshot == 0 || copy_snapshot(backup, group, name, source)) &&
           copy_log(backup, group, name, source) &&
           written(backup, backup_writer_part(&backup->file, &end));
}

static enum status begin_output(struct backup_download *backup)
{
    const int fd = backup->target->fd;
    if (backup->target->is_stream)
        return backup_writer_init_sink(&backup->file, backup_stream_write, &backup->stream,
                                       &backup->head);
    if (ftruncate(fd, 0) != 0 || lseek(fd, 0, SEEK_SET) != 0)
        return STATUS_IO;
    return backup_writer_init(&backup->file, fd, &backup->head);
}

static bool copy_all(struct backup_download *backup)
{
    const struct backup_part end = {.kind = BACKUP_END};
    backup->began_us = clock_system_us(CLOCK_MONOTONIC);
    backup->head.made_us = clock_system_us(CLOCK_REALTIME);
    if (!written(backup, begin_output(backup)) || !copy_group(backup, RANGES_MAX))
        return false;
    for (uint32_t range = 0; range < backup->head.ranges; range++) {
        if (!copy_group(backup, range))
            return false;
    }
    return written(backup, backup_writer_part(&backup->file, &end)) &&
           (!backup->target->is_stream || written(backup, backup_stream_finish(&backup->stream)));
}

/* --- The whole backup ------------------------------------------------------------------------- */

static bool fail_restart(struct backup_download *backup)
{
    (void)snprintf(backup->why, sizeof backup->why,
                   "%s: the backup is incomplete, and a stream cannot start again: discard the "
                   "output and repeat the command. Cause: %s",
                   backup->target->name, print_text(backup->failure.json, "detail"));
    return give_up(backup, backup->why);
}

/* Starts over with the remaining replicas if the source disappears during the copy: a range moved,
 * a lagging node installed a snapshot, a purge could wait no longer, or a node died. */
static bool copy_with_retries(struct backup_download *backup)
{
    for (int left = TRIES; left > 0; left--) {
        backup->overtaken = false;
        if (choose_sources(backup) && copy_all(backup))
            return true;
        if (backup->failure.status != 410 && !is_unreachable(&backup->failure) &&
            !backup->overtaken)
            return false;
        if (backup->target->is_stream && backup->file.bytes > 0)
            return fail_restart(backup);
    }
    return false;
}

struct ctl_answer backup_download_run(struct ctl *ctl, const struct ctl_arguments *arguments,
                                      const struct backup_target *target,
                                      struct backup_head *ret_head, uint64_t *ret_bytes)
{
    struct backup_download *backup = calloc(1, sizeof *backup);
    if (backup == NULL)
        return ctl_problem("out of memory");
    backup->ctl = ctl;
    backup->arguments = arguments;
    backup->target = target;
    backup->stream = (struct backup_stream){target->fd, on_stall, backup};
    backup->shows_progress = !ctl->json && isatty(STDERR_FILENO) == 1;
    const bool made = copy_with_retries(backup);
    if (backup->shows_progress)
        (void)fputs("\r\033[K", stderr);
    if (made)
        (void)fail(backup, (struct ctl_answer){.ok = true});
    const struct ctl_answer answer = backup->failure;
    *ret_head = backup->head;
    *ret_bytes = backup->file.bytes;
    for (uint32_t i = 0; i < NODES_MAX; i++)
        json_decref(backup->info[i]);
    json_decref(backup->cluster);
    free(backup->chunk);
    free(backup);
    return answer;
}

void backup_download_report(struct ctl *ctl, uint64_t epoch)
{
    char target[CTL_TARGET_BYTES];
    struct ctl_answer answer;
    (void)snprintf(target, sizeof target, "/v1/backup?epoch=%" PRIu64, epoch);
    for (uint32_t asked = 1;; asked++, sleep_before_retry()) {
        answer = ctl_send(ctl, &(struct ctl_request){.method = "POST", .target = target});
        if (answer.status != 503 || asked == BUSY_MAX)
            break;
        json_decref(answer.json);
    }
    if (!answer.ok && answer.status != 405 && answer.status != 501) {
        (void)fputs("The backup is complete, but the cluster did not record it, and may warn that "
                    "there is none: ",
                    stderr);
        print_clean(stderr, print_text(answer.json, "detail"));
        (void)fputc('\n', stderr);
    }
    json_decref(answer.json);
}
