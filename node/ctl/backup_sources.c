/* The choice of a backup's epoch, and of the replica from which each group is copied. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/raft/group.h"
#include "node/base/clock.h"
#include "node/ctl/backup_parts.h"
#include "node/ctl/print.h"

/* A deletion's epoch (hunt_removal_epoch) is at most this many after the one that was open when it
 * was acknowledged. */
#define DELETION_EPOCHS 3

/* How long a purge may take, in addition to the epochs for which the data is retained. */
#define PURGE_TIMEOUT_S 300

/* An outage ends the backup once this many checks in a row have seen it. A quick restart does not.
 */
#define OUTAGE_CHECKS   4
#define OUTAGE_CHECK_US UINT64_C(1000000)

/* A group's index is its range's number, or RANGES_MAX for the system group. */
#define GROUP_COUNT  (RANGES_MAX + 1)
#define NONE_MISSING GROUP_COUNT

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
    if (source->purge_pending != than->purge_pending)
        return than->purge_pending;
    if (source->snapshot != than->snapshot)
        return source->snapshot < than->snapshot;
    if (source->leads != than->leads)
        return than->leads;
    return source->connected && !than->connected;
}

static bool owes_purge(const struct backup_download *backup, const json_t *group)
{
    const uint64_t epoch = number_of(group, "purge_epoch", 10);
    return !backup->arguments->now && epoch != 0 && epoch <= backup->purge_epoch;
}

static void take_group(struct backup_download *backup, const json_t *info, const json_t *group)
{
    const char *name = print_text(group, "group");
    const json_t *snapshot = json_object_get(group, "snapshot");
    const uint64_t group_index =
        strcmp(name, "system") == 0 ? RANGES_MAX : strtoull(name, NULL, 10);
    const struct backup_source source = {
        .node = print_text(info, "node"),
        .id = number_of(info, "id", 16),
        .leads = json_is_true(json_object_get(group, "leads")),
        .connected = strcmp(print_text(info, "node"), print_text(backup->cluster, "node")) == 0,
        .snapshot = number_of(snapshot, "log_index", 10),
        .term = number_of(snapshot, "term", 10),
        .snapshot_bytes = number_of(snapshot, "bytes", 10),
        .through = number_of(group, "log_index", 10),
        .boards = number_of(group, "boards", 16),
        .purge_pending = owes_purge(backup, group),
    };
    backup->saw_purge |= number_of(group, "purge_epoch", 10) != 0;
    if (group_index <= RANGES_MAX && source.through > 0 &&
        is_better(&source, &backup->sources[group_index], group_index == RANGES_MAX))
        backup->sources[group_index] = source;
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

/* Retries a busy node, since it may be the only one. */
static struct ctl_answer get_with_retries(struct backup_download *backup, const char *target)
{
    for (uint32_t tries = 1;; tries++, sleep_before_retry()) {
        const struct ctl_answer answer = ctl_get(backup->ctl, target);
        if (answer.status != 503 || is_unreachable(&answer) || tries == BUSY_MAX)
            return answer;
        json_decref(answer.json);
    }
}

static bool inventory_target(const struct backup_download *backup, const char *name, uint64_t epoch,
                             char target[CTL_TARGET_BYTES])
{
    char number[24];
    const bool purge = backup->awaits_purge;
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
            !inventory_target(backup, print_text(member, "name"), epoch, target))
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
        }
    }
}

/* Returns the index of the first group that is not listed, or NONE_MISSING. */
static uint32_t first_missing(const struct backup_download *backup, const bool listed[GROUP_COUNT])
{
    if (!listed[RANGES_MAX])
        return RANGES_MAX;
    for (uint32_t range = 0; range < backup->head.ranges; range++) {
        if (!listed[range])
            return range;
    }
    return NONE_MISSING;
}

/* Returns true if every range has closed the backup's epoch. */
static bool epoch_is_complete(struct backup_download *backup)
{
    const struct ctl_answer answer = ctl_get(backup->ctl, "/v1/epochs/latest");
    const bool complete = answer.ok && number_of(answer.json, "epoch", 10) >= backup->head.epoch;
    json_decref(answer.json);
    return complete;
}

/* Fails because no node has the group as of the end of the epoch. */
static bool fail_missing(struct backup_download *backup, uint32_t group_index)
{
    if (group_index == RANGES_MAX)
        return give_up(backup, "no reachable node holds the system group");
    /* A lost range also keeps purges pending, but starting over would only repeat the wait. */
    backup->overtaken = backup->saw_purge && epoch_is_complete(backup);
    (void)snprintf(backup->why, sizeof backup->why,
                   "no replica of range %u has closed epoch %" PRIu64
                   ": the range has no leader, or its nodes are unreachable",
                   (unsigned)group_index, backup->head.epoch);
    return give_up(backup, backup->why);
}

static bool fetch_inventory(struct backup_download *backup)
{
    struct ctl_answer answer = ctl_get(backup->ctl, "/v1/cluster");
    if (!answer.ok)
        return fail(backup, answer);
    json_decref(backup->cluster);
    backup->cluster = answer.json;
    backup->head = (struct backup_head){0};
    poll_nodes(backup, 0);
    if (backup->head.epoch > 0)
        return true;
    return backup->failure.json != NULL
               ? false
               : give_up(backup, "no reachable node has a current replica");
}

/* Renews the pins, because copying may outlast them. */
void backup_sources_renew_pins(struct backup_download *backup)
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

json_t *backup_sources_warning(struct ctl *ctl, const char *cause)
{
    const struct ctl_answer answer = ctl_get(ctl, "/v1/cluster");
    const json_t *warnings = json_object_get(json_object_get(answer.json, "health"), "warnings");
    json_t *text = NULL;
    for (size_t i = 0; i < json_array_size(warnings) && text == NULL; i++) {
        if (strcmp(print_text(json_array_get(warnings, i), "cause"), cause) == 0)
            text = json_incref(json_object_get(json_array_get(warnings, i), "text"));
    }
    json_decref(answer.json);
    return text;
}

struct outage_watch {
    uint64_t due_us;
    uint32_t seen;
};

/* Fails if ranges stay without a quorum, since those cannot close the epoch. */
static bool check_quorum(struct backup_download *backup, struct outage_watch *watch)
{
    const uint64_t now_us = clock_system_us(CLOCK_MONOTONIC);
    if (now_us < watch->due_us)
        return true;
    json_t *warning = backup_sources_warning(backup->ctl, "no_quorum");
    watch->due_us = now_us + OUTAGE_CHECK_US;
    watch->seen = json_is_string(warning) ? watch->seen + 1 : 0;
    if (watch->seen == OUTAGE_CHECKS)
        (void)fail(backup, ctl_problem_from(json_sprintf("cannot back up during an outage: %s",
                                                         json_string_value(warning))));
    json_decref(warning);
    return watch->seen < OUTAGE_CHECKS;
}

/* Waits until every group has a source. Then polls once more, because followers lag slightly.
 *
 * A node omits a healthy replica while it waits for its disk, or once a snapshot has overtaken the
 * epoch. So a failure names a group that no poll has listed, if there is one. */
static bool await_epoch(struct backup_download *backup)
{
    const uint64_t wait_us =
        2 * UINT64_C(1000) * backup->head.epoch_ms + TIMEOUT_S * UINT64_C(1000000);
    const uint64_t start_us = clock_system_us(CLOCK_MONOTONIC);
    bool seen = false, listed[GROUP_COUNT], ever_listed[GROUP_COUNT] = {false};
    struct outage_watch outage = {0};
    for (;; sleep_before_retry()) {
        poll_nodes(backup, backup->head.epoch);
        for (uint32_t group_index = 0; group_index < GROUP_COUNT; group_index++) {
            listed[group_index] = backup->sources[group_index].node != NULL;
            ever_listed[group_index] |= listed[group_index];
        }
        const uint32_t missing = first_missing(backup, listed);
        if (missing == NONE_MISSING && seen)
            return true;
        seen = missing == NONE_MISSING;
        if (!seen && !check_quorum(backup, &outage))
            return false;
        if (backup->shows_progress)
            (void)fprintf(stderr, "\rwaiting for epoch %" PRIu64 " to end ", backup->head.epoch);
        if (seen || clock_system_us(CLOCK_MONOTONIC) - start_us < wait_us)
            continue;
        const uint32_t lost = first_missing(backup, ever_listed);
        return fail_missing(backup, lost != NONE_MISSING ? lost : missing);
    }
}

/* --- Purges ----------------------------------------------------------------------------------- */

static bool purge_is_pending(const struct backup_download *backup)
{
    for (uint32_t group_index = 0; group_index <= RANGES_MAX; group_index++) {
        if (backup->sources[group_index].purge_pending)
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
bool backup_sources_choose(struct backup_download *backup)
{
    for (;;) {
        if (!fetch_inventory(backup))
            return false;
        if (backup->purge_epoch == 0)
            backup->purge_epoch = backup->head.epoch + DELETION_EPOCHS;
        if (!await_epoch(backup))
            return false;
        if (!purge_is_pending(backup))
            return true;
        const bool deletion = backup->sources[RANGES_MAX].purge_pending;
        if (!await_purge(backup))
            return false;
        if (deletion && !backup->awaited_deletion)
            backup->purge_epoch = 0;
        backup->awaited_deletion |= deletion;
    }
}
