/* Default mode of cairn-replay: replays every group from its oldest available state through the
 * backup's last entry, and checks the result against each snapshot on the way and the backup. */
#include <inttypes.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/raft/group.h"
#include "cluster/ranges/range_backup.h"
#include "cluster/replay/follow.h"
#include "cluster/values/record.h"
#include "node/base/clock.h"
#include "node/base/json_text.h"
#include "node/base/plural.h"
#include "node/base/worker.h"
#include "node/ctl/print.h"
#include "node/hunts/hunt_file_scalar.h"
#include "node/replay/mode.h"

/* Result of replaying one group. */
struct replayed {
    uint64_t entries, actions;
    uint64_t begins; /* stamp of the base state; 0 for the system group */
    uint32_t marks;  /* snapshots that matched ... */
    uint32_t bytes;  /* ... and those that matched byte for byte */
    bool boards;     /* the final boards matched */
    uint64_t cpu_us;
    char gap[512];
    char fault[1400]; /* "": no difference */
    bool unread;      /* `fault` is a read error, not a difference */
};

struct whole {
    const struct joined *joined;
    uint32_t ranges;
    atomic_uint next, done; /* group counters; the system group follows the ranges */
    bool shows;             /* progress, on a terminal */
    struct replayed *groups;
};

/* --- One group -------------------------------------------------------------------------------- */

struct comparing {
    const struct joined_log *log;
    struct follow follow;
    size_t marks;
    struct joined_mark mark; /* the next checkpoint; index 0: none */
    struct replayed *replayed;
};

static void next_mark(struct comparing *comparing)
{
    if (!joined_log_mark(comparing->log, &comparing->marks, &comparing->mark))
        comparing->mark.index = 0;
}

/* Returns false if a snapshot at the last applied entry has a different state. */
static bool compare_marks(struct comparing *comparing)
{
    const uint64_t index = comparing->follow.state.base.index;
    struct replayed *replayed = comparing->replayed;
    uint64_t content = 0;
    while (comparing->mark.index == index) {
        if (comparing->mark.digest != follow_digest(&comparing->follow)) {
            (void)snprintf(replayed->fault, sizeof replayed->fault,
                           "after entry %" PRIu64 " the state differs from the snapshot %s", index,
                           comparing->mark.file);
            return false;
        }
        replayed->marks++;
        if (follow_content(&comparing->follow, &content) == STATUS_OK)
            replayed->bytes += content == comparing->mark.content;
        next_mark(comparing);
    }
    return true;
}

/* Closes the epoch as a restore does: a file from --until lacks the closing entry. */
static enum status close_epoch(struct follow *follow, uint64_t epoch)
{
    uint8_t data[RECORD_HEADER_BYTES + sizeof epoch];
    const struct record record = {
        .kind = RECORD_CLOSE, .level = range_state_level(follow->state.range), .epoch = epoch};
    const enum status status = record_encode(&record, data, sizeof data);
    CHECK(status == STATUS_OK);
    const struct log_entry entry = {.term = follow->state.base.term,
                                    .type = ENTRY_COMMAND,
                                    .data = data,
                                    .bytes = (uint32_t)record_bytes(&record)};
    return follow_entry(follow, follow->state.base.index + 1, &entry);
}

static void compare_boards(struct comparing *comparing, uint64_t epoch)
{
    uint64_t boards = 0;
    struct replayed *replayed = comparing->replayed;
    const struct range_state *state = comparing->follow.state.range;
    if (state == NULL || comparing->log->boards == 0)
        return;
    if (range_state_open_epoch(state) <= epoch &&
        (close_epoch(&comparing->follow, epoch) != STATUS_OK ||
         range_state_open_epoch(state) <= epoch))
        return; /* the hunt version for the next epoch is not known yet */
    replayed->boards =
        range_backup_boards(state, epoch, &boards) && boards == comparing->log->boards;
    if (!replayed->boards)
        (void)snprintf(replayed->fault, sizeof replayed->fault,
                       "the final boards differ from the cluster's");
}

static void replay_log(struct comparing *comparing, uint64_t epoch)
{
    const struct log_reader *entries = &comparing->log->entries;
    struct replayed *replayed = comparing->replayed;
    struct log_entry entry;
    uint64_t index = 0;
    enum status status;
    while ((status = entries->next(entries->context, &index, &entry)) == STATUS_OK) {
        status = follow_entry(&comparing->follow, index, &entry);
        if (status != STATUS_OK) {
            (void)snprintf(replayed->fault, sizeof replayed->fault, "entry %" PRIu64 ": %s", index,
                           status_name(status));
            return;
        }
        if (!compare_marks(comparing))
            return;
    }
    if (status == STATUS_NOT_FOUND) {
        compare_boards(comparing, epoch);
        return;
    }
    replayed->unread = !joined_log_contradicts(comparing->log);
    (void)snprintf(replayed->fault, sizeof replayed->fault, "%s", joined_log_fault(comparing->log));
}

static void replay_group(const struct whole *whole, uint32_t group_index)
{
    struct joined_log log;
    struct joined_error error;
    struct replayed *replayed = &whole->groups[group_index];
    const uint64_t began_us = clock_system_us(CLOCK_THREAD_CPUTIME_ID);
    const uint32_t group = group_index == whole->ranges ? GROUP_SYSTEM : group_index;
    if (joined_log_open(&log, whole->joined, group, 0, &error) != STATUS_OK) {
        (void)snprintf(replayed->fault, sizeof replayed->fault, "%s", error.text);
        replayed->unread = true;
        return;
    }
    struct comparing comparing = {.log = &log, .replayed = replayed};
    (void)snprintf(replayed->gap, sizeof replayed->gap, "%s", log.gap);
    if (log.state.range != NULL)
        replayed->begins = range_state_last_hlc(log.state.range);
    follow_init(&comparing.follow, &log.state);
    next_mark(&comparing);
    replay_log(&comparing, joined_head(whole->joined)->epoch);
    replayed->entries = comparing.follow.entries;
    replayed->actions = comparing.follow.actions;
    follow_fini(&comparing.follow);
    joined_log_close(&log);
    replayed->cpu_us = clock_system_us(CLOCK_THREAD_CPUTIME_ID) - began_us;
}

/* Worker loop: replays groups until none is left. */
static void replay_groups(void *context)
{
    struct whole *whole = context;
    for (;;) {
        const uint32_t group_index = atomic_fetch_add(&whole->next, 1);
        if (group_index > whole->ranges)
            return;
        replay_group(whole, group_index);
        const uint32_t done = atomic_fetch_add(&whole->done, 1) + 1;
        if (whole->shows)
            (void)fprintf(stderr, "\r%u of %u groups ", (unsigned)done,
                          (unsigned)whole->ranges + 1);
    }
}

/* --- The report ------------------------------------------------------------------------------- */

struct whole_total {
    uint64_t actions, marks, bytes, boards, cpu_us;
    uint64_t begins;         /* every range is complete from this stamp on */
    uint32_t faults, unread; /* failed groups, and the unreadable ones among them */
};

static struct whole_total add_up(const struct whole *whole)
{
    struct whole_total total = {0};
    for (uint32_t group_index = 0; group_index <= whole->ranges; group_index++) {
        const struct replayed *replayed = &whole->groups[group_index];
        total.actions += replayed->actions;
        total.marks += replayed->marks;
        total.bytes += replayed->bytes;
        total.boards += replayed->boards;
        total.cpu_us += replayed->cpu_us;
        total.begins = replayed->begins > total.begins ? replayed->begins : total.begins;
        total.faults += replayed->fault[0] != '\0';
        total.unread += replayed->unread;
    }
    return total;
}

/* Formatted times. */
struct times {
    char began[SCALAR_TIME_BYTES]; /* the cluster */
    char from[SCALAR_TIME_BYTES], until[SCALAR_TIME_BYTES];
    bool whole; /* the replay covers the cluster's whole history */
};

static void write_time(char text[SCALAR_TIME_BYTES], uint64_t stamp)
{
    scalar_format_time(text, (int64_t)((hlc_us(stamp) + 999) / 1000));
}

/* Returns claims per CPU second, or 0 if there are too few to measure. */
static uint64_t rate(const struct whole_total *total)
{
    return total->cpu_us > 0 ? total->actions * 1000000 / total->cpu_us : 0;
}

static void name_group(char text[24], const struct whole *whole, uint32_t group_index)
{
    if (group_index == whole->ranges)
        (void)snprintf(text, 24, "system");
    else
        (void)snprintf(text, 24, "%u", (unsigned)group_index);
}

/* These return a group's message of each kind, or "". */
static const char *differs(const struct replayed *replayed)
{
    return replayed->unread ? "" : replayed->fault;
}

static const char *cannot_be_read(const struct replayed *replayed)
{
    return replayed->unread ? replayed->fault : "";
}

static const char *lacks(const struct replayed *replayed)
{
    return replayed->gap;
}

static void list_json(struct json_text *text, const struct whole *whole, const char *key,
                      const char *(*say)(const struct replayed *replayed))
{
    char group[24];
    json_text_add_array(text, key);
    for (uint32_t group_index = 0; group_index <= whole->ranges; group_index++) {
        const char *why = say(&whole->groups[group_index]);
        if (why[0] == '\0')
            continue;
        name_group(group, whole, group_index);
        json_text_object(text);
        json_text_add_string(text, "group", group);
        json_text_add_string(text, "why", why);
        json_text_object_end(text);
    }
    json_text_array_end(text);
}

static bool print_as_json(const struct whole *whole, const struct whole_total *total,
                          const struct times *times)
{
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_bool(&text, "equal", total->faults == 0);
    json_text_add_string(&text, "began", times->began);
    json_text_add_bool(&text, "whole", times->whole);
    json_text_add_string(&text, "from", times->from);
    json_text_add_string(&text, "until", times->until);
    json_text_add_number(&text, "ranges", whole->ranges);
    json_text_add_number(&text, "claims", total->actions);
    json_text_add_number(&text, "snapshots_compared", total->marks);
    json_text_add_number(&text, "snapshots_identical", total->bytes);
    json_text_add_number(&text, "boards_compared", total->boards);
    json_text_add_number(&text, "claims_per_core_second", rate(total));
    list_json(&text, whole, "different", differs);
    list_json(&text, whole, "unreadable", cannot_be_read);
    list_json(&text, whole, "missing", lacks);
    json_text_object_end(&text);
    return print_json_text(&text);
}

static void print_faults(const struct whole *whole)
{
    char group[24];
    for (uint32_t group_index = 0; group_index <= whole->ranges; group_index++) {
        const struct replayed *replayed = &whole->groups[group_index];
        name_group(group, whole, group_index);
        if (replayed->fault[0] != '\0')
            (void)fprintf(stderr, "group %s%s: %s\n", group,
                          replayed->unread ? " cannot be read" : "", replayed->fault);
        if (replayed->gap[0] != '\0')
            (void)fprintf(stderr, "%s\n", replayed->gap);
    }
}

static void print_plain(const struct whole *whole, const struct whole_total *total,
                        const struct times *times)
{
    print_faults(whole);
    const char *verdict = total->faults == 0              ? "Equal"
                          : total->faults > total->unread ? "NOT EQUAL"
                                                          : "UNREADABLE";
    (void)printf("%s from %s to %s: %" PRIu64 " claim%s in %u range%s\n", verdict, times->from,
                 times->until, COUNTED(total->actions), COUNTED((unsigned)whole->ranges));
    if (!times->whole)
        (void)printf("the cluster began at %s: claims before %s were not verified\n", times->began,
                     times->from);
    (void)printf("compared: the final boards of %" PRIu64 " range%s, and %" PRIu64
                 " intermediate snapshot%s, %" PRIu64 " of them byte for byte\n",
                 COUNTED(total->boards), COUNTED(total->marks), total->bytes);
    if (total->cpu_us >= 1000000)
        (void)printf("%" PRIu64 " claims/s per core\n", rate(total));
}

/* Missing entries only move the start of the replay, which the report states. */
static int report(const struct whole *whole, const struct replay_arguments *arguments)
{
    struct times times;
    const struct whole_total total = add_up(whole);
    const struct backup_head *head = joined_head(whole->joined);
    const uint64_t began = epoch_start(joined_settings(whole->joined)->first_epoch, head->epoch_ms);
    write_time(times.began, began);
    write_time(times.from, total.begins);
    write_time(times.until, epoch_start(head->epoch + 1, head->epoch_ms));
    times.whole = total.begins <= began;
    if (!arguments->json)
        print_plain(whole, &total, &times);
    else if (!print_as_json(whole, &total, &times))
        return replay_fail("out of memory");
    return total.faults == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}

static int run(const struct replay_arguments *arguments, const struct joined *joined)
{
    struct whole whole = {
        .joined = joined,
        .ranges = joined_head(joined)->ranges,
        .shows = !arguments->json && isatty(STDERR_FILENO) == 1,
    };
    struct worker workers[REPLAY_JOBS_MAX];
    whole.groups = calloc((size_t)whole.ranges + 1, sizeof *whole.groups);
    if (whole.groups == NULL)
        return replay_fail("out of memory");
    uint32_t running = 0;
    for (; running + 1 < arguments->jobs; running++) {
        worker_init(&workers[running]);
        if (worker_start(&workers[running], "replay", replay_groups, &whole) != STATUS_OK)
            break; /* fewer threads only take longer */
    }
    replay_groups(&whole);
    for (uint32_t i = 0; i < running; i++) {
        worker_stop(&workers[i]);
        worker_fini(&workers[i]);
    }
    if (whole.shows)
        (void)fputs("\r\033[K", stderr);
    const int code = report(&whole, arguments);
    free(whole.groups);
    return code;
}

const struct replay_mode mode_whole = {.run = run};
