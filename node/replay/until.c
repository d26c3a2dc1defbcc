/* cairn-replay --until: point-in-time recovery. Each group is replayed to the end of an epoch, and
 * its state is written as a snapshot into a new backup, which restores as fast as any other. The
 * file gets its final name only after it has been read back as a restore would. */
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "cluster/base/hlc.h"
#include "cluster/raft/group.h"
#include "cluster/ranges/range_backup.h"
#include "cluster/replay/follow.h"
#include "node/backup/backup_read.h"
#include "node/base/clock.h"
#include "node/base/json_text.h"
#include "node/base/plural.h"
#include "node/base/unfinished.h"
#include "node/ctl/print.h"
#include "node/hunts/hunt_file_scalar.h"
#include "node/replay/mode.h"

enum { KEY_OUT = 512 };

/* Command-line options. */
static int64_t until_ms;
static const char *out;

struct until {
    const struct joined *joined;
    uint64_t epoch; /* the last epoch included */
    struct backup_writer file;
    uint8_t *chunk;
    char later[700]; /* why the hunts may reflect a later time, or "" */
    char why[1400];
};

/* Returns true for STATUS_OK; otherwise records the reason. */
static bool written(struct until *until, enum status status)
{
    if (status == STATUS_OK)
        return true;
    (void)snprintf(until->why, sizeof until->why, "%s: %s", out,
                   status == STATUS_FULL ? "no space left on the device"
                   : status == STATUS_IO ? strerror(errno)
                                         : status_name(status));
    return false;
}

/* --- One group -------------------------------------------------------------------------------- */

static enum status write_chunks(struct until *until, struct follow *follow,
                                struct snapshot_file_writer *file)
{
    struct snapshot_writer *writer = NULL;
    enum status status = follow_snapshot(follow, &writer);
    if (status != STATUS_OK)
        return status;
    uint32_t bytes;
    while (status == STATUS_OK && (bytes = snapshot_next(writer, until->chunk)) > 0)
        status = snapshot_file_writer_chunk(file, until->chunk, bytes);
    if (status == STATUS_OK && snapshot_failed(writer))
        status = STATUS_NO_MEMORY;
    follow_snapshot_end(follow, writer);
    return status;
}

/* The length precedes the snapshot, but is known only after writing it. */
static enum status write_snapshot(struct until *until, uint32_t group, struct follow *follow)
{
    const struct group_base base = follow->state.base;
    const struct snapshot_id id = {.cluster = joined_head(until->joined)->cluster,
                                   .group = group,
                                   .index = base.index,
                                   .term = base.term};
    struct backup_part part = {
        .kind = BACKUP_SNAPSHOT, .group = group, .index = base.index, .term = base.term};
    struct snapshot_file_writer file = {0};
    struct snapshot_sum sum;
    const int fd = until->file.fd;
    const off_t at = lseek(fd, BACKUP_PART_BYTES, SEEK_CUR);
    if (at < 0)
        return STATUS_IO;
    enum status status = snapshot_file_writer_init(&file, fd, &id);
    if (status == STATUS_OK)
        status = write_chunks(until, follow, &file);
    if (status == STATUS_OK)
        status = snapshot_file_writer_end(&file, &sum);
    snapshot_file_writer_fini(&file);
    if (status != STATUS_OK)
        return status;
    part.bytes = sum.file_bytes;
    if (lseek(fd, at - BACKUP_PART_BYTES, SEEK_SET) < 0)
        return STATUS_IO;
    status = backup_writer_part(&until->file, &part);
    return status == STATUS_OK && lseek(fd, 0, SEEK_END) < 0 ? STATUS_IO : status;
}

/* Progress through one group's log. */
struct until_reading {
    struct until *until;
    struct joined_log log;
    uint64_t begins; /* index of the base state; 0: empty */
    struct follow follow;
    struct log_entry entry; /* the next one, until it is applied */
    uint64_t index;
    bool dated; /* an entry with a timestamp has been applied */
};

/* Returns false on a read error or at the end of the log. */
static bool read_next(struct until_reading *reading, bool *ret_ended)
{
    const struct log_reader *entries = &reading->log.entries;
    const enum status status = entries->next(entries->context, &reading->index, &reading->entry);
    *ret_ended = status == STATUS_NOT_FOUND;
    if (status != STATUS_OK && !*ret_ended)
        (void)snprintf(reading->until->why, sizeof reading->until->why, "%s",
                       joined_log_fault(&reading->log));
    return status == STATUS_OK;
}

static bool apply(struct until_reading *reading)
{
    const enum status status = follow_entry(&reading->follow, reading->index, &reading->entry);
    if (status == STATUS_OK)
        return true;
    (void)snprintf(reading->until->why, sizeof reading->until->why,
                   "entry %" PRIu64 " cannot be applied: %s", reading->index, status_name(status));
    return false;
}

/* Applies entries up to the first one of a later epoch, which stays in `entry`. */
static bool read_until_end(struct until_reading *reading, bool *ret_ended)
{
    while (read_next(reading, ret_ended)) {
        const uint64_t epoch = follow_epoch(&reading->follow, &reading->entry);
        if (epoch > reading->until->epoch)
            return true;
        reading->dated |= epoch > 0;
        if (!apply(reading))
            return false;
    }
    return *ret_ended;
}

/* Computes the range's boards at the epoch's close. The closing entry is not in the snapshot. */
static bool read_boards(struct until_reading *reading, bool ended, uint64_t *ret_boards)
{
    const struct range_state *state = reading->follow.state.range;
    const uint64_t epoch = reading->until->epoch;
    while (!ended && range_state_open_epoch(state) <= epoch) {
        if (!apply(reading))
            return false;
        if (range_state_open_epoch(state) <= epoch && !read_next(reading, &ended) && !ended)
            return false;
    }
    if (!range_backup_boards(state, epoch, ret_boards))
        *ret_boards = 0;
    return true;
}

/* Returns a hunt that was changed or deleted after `epoch`, or NULL. */
static const struct hunt *find_later(const struct system_state *system, uint64_t epoch)
{
    for (uint32_t number = 0; number < system_state_hunts(system); number++) {
        const struct hunt *hunt = system_state_hunt(system, number);
        const struct hunt_version *newest = hunt != NULL ? hunt_newest_active(hunt) : NULL;
        if (hunt != NULL &&
            (hunt->ended_from > epoch || (newest != NULL && newest->active_from_epoch > epoch)))
            return hunt;
    }
    return NULL;
}

/* The system group's base state has no timestamp. It is early enough if an entry after it is;
 * otherwise it may include the very hunt changes that the user wants to undo. */
static bool check_hunts(struct until_reading *reading)
{
    struct until *until = reading->until;
    const char *gap = reading->log.gap;
    if (reading->begins == 0 || reading->dated || until->epoch == joined_head(until->joined)->epoch)
        return true;
    const struct hunt *later = find_later(reading->follow.state.system, until->epoch);
    (void)snprintf(until->later, sizeof until->later,
                   "the available files do not show the hunts at that time%s%s",
                   gap[0] != '\0' ? ": " : "; try adding the archives of other nodes", gap);
    if (later != NULL)
        (void)snprintf(until->why, sizeof until->why, "the hunt %s was changed later, and %s",
                       later->name.text, until->later);
    return later == NULL;
}

static bool write_read(struct until_reading *reading, uint32_t group)
{
    struct until *until = reading->until;
    bool ended = false;
    if (!read_until_end(reading, &ended) || (group == GROUP_SYSTEM && !check_hunts(reading)))
        return false;
    struct backup_part end = {
        .kind = BACKUP_GROUP, .group = group, .index = reading->follow.state.base.index};
    const enum status status = write_snapshot(until, group, &reading->follow);
    if (status == STATUS_NOT_FOUND) {
        (void)snprintf(until->why, sizeof until->why, "the cluster did not exist yet");
        return false;
    }
    return written(until, status) &&
           (group == GROUP_SYSTEM || read_boards(reading, ended, &end.digest)) &&
           written(until, backup_writer_part(&until->file, &end));
}

static bool write_group(struct until *until, uint32_t group)
{
    struct until_reading reading = {.until = until};
    struct joined_error error;
    if (joined_log_open(&reading.log, until->joined, group, until->epoch, &error) != STATUS_OK) {
        (void)snprintf(until->why, sizeof until->why, "%s", error.text);
        return false;
    }
    reading.begins = reading.log.state.base.index;
    follow_init(&reading.follow, &reading.log.state);
    const bool done = write_read(&reading, group);
    follow_fini(&reading.follow);
    joined_log_close(&reading.log);
    return done;
}

/* --- The file --------------------------------------------------------------------------------- */

static bool write_all(struct until *until)
{
    struct backup_head head = *joined_head(until->joined);
    const struct backup_part end = {.kind = BACKUP_END};
    head.epoch = until->epoch;
    head.made_us = clock_system_us(CLOCK_REALTIME);
    if (!written(until, backup_writer_init(&until->file, until->file.fd, &head)) ||
        !write_group(until, GROUP_SYSTEM))
        return false;
    for (uint32_t range = 0; range < head.ranges; range++) {
        if (!write_group(until, range))
            return false;
    }
    return written(until, backup_writer_part(&until->file, &end));
}

/* Reads the file back as a restore would. */
static bool verify(struct until *until, uint64_t *ret_players)
{
    struct backup_info verified;
    const enum status status = backup_verify(until->file.fd, clock_system_us(CLOCK_REALTIME),
                                             ret_players, NULL, &verified);
    if (status != STATUS_OK)
        (void)snprintf(until->why, sizeof until->why, "the written backup cannot be restored: %s",
                       verified.why[0] != '\0' ? verified.why : status_name(status));
    return status == STATUS_OK;
}

static bool refuse_file(struct until *until)
{
    (void)snprintf(until->why, sizeof until->why, "%s: %s", out,
                   errno == EEXIST ? "the file exists; not overwriting it" : strerror(errno));
    return false;
}

static bool make(struct until *until, uint64_t *ret_players)
{
    struct unfinished file;
    if (!unfinished_open(&file, out, 0600))
        return refuse_file(until);
    until->file.fd = file.fd;
    until->chunk = malloc(SNAPSHOT_CHUNK_BYTES_MAX);
    const bool made = written(until, until->chunk != NULL ? STATUS_OK : STATUS_NO_MEMORY) &&
                      write_all(until) && verify(until, ret_players) &&
                      (unfinished_publish(&file) || refuse_file(until));
    free(until->chunk);
    unfinished_close(&file);
    return made;
}

static void print(const struct until *until, uint64_t players, bool json)
{
    char time[BACKUP_TIME_BYTES];
    struct backup_head head = *joined_head(until->joined);
    head.epoch = until->epoch;
    backup_write_time(&head, time);
    if (until->later[0] != '\0')
        (void)fprintf(stderr, "Warning: the hunts may reflect a later time: %s\n", until->later);
    if (!json) {
        (void)printf("%s: cluster %016" PRIx64 " as of %s, %" PRIu64 " player%s in %u range%s\n",
                     out, head.cluster, time, COUNTED(players), COUNTED((unsigned)head.ranges));
        return;
    }
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_string(&text, "file", out);
    json_text_add_hex(&text, "cluster_id", head.cluster);
    json_text_add_string(&text, "as_of", time);
    json_text_add_quoted(&text, "epoch", head.epoch);
    json_text_add_number(&text, "ranges", head.ranges);
    json_text_add_number(&text, "players", players);
    json_text_add_bool(&text, "hunts_may_be_later", until->later[0] != '\0');
    json_text_object_end(&text);
    (void)print_json_text(&text);
}

static int write_out(struct until *until, bool json)
{
    uint64_t players = 0;
    if (!make(until, &players))
        return replay_fail(until->why);
    print(until, players, json);
    return EXIT_SUCCESS;
}

static int refuse_time(const char *what, uint64_t epoch, uint32_t epoch_ms)
{
    char time[SCALAR_TIME_BYTES], sentence[160];
    scalar_format_time(time, (int64_t)(hlc_us(epoch_start(epoch, epoch_ms)) / 1000));
    (void)snprintf(sentence, sizeof sentence, "%s %s", what, time);
    return replay_fail(sentence);
}

/* Uses the last epoch that had ended by the requested time. */
static int run(const struct replay_arguments *arguments, const struct joined *joined)
{
    const struct backup_head *head = joined_head(joined);
    const uint64_t first = joined_settings(joined)->first_epoch;
    const uint64_t open = epoch_of(hlc_from_us((uint64_t)until_ms * 1000), head->epoch_ms);
    if (open > head->epoch + 1)
        return refuse_time("--until is later than the backup, which ends at", head->epoch + 1,
                           head->epoch_ms);
    if (open <= first)
        return refuse_time("--until is too early: the cluster's first epoch ended at", first + 1,
                           head->epoch_ms);
    struct until until = {.joined = joined, .epoch = open - 1};
    return write_out(&until, arguments->json);
}

/* --- Options ---------------------------------------------------------------------------------- */

static const struct argp_option choices[] = {
    {"until", 'u', "TIME", 0,
     "Write a backup of the cluster as of the last epoch that ended by TIME, such as "
     "2026-12-24T18:00:00Z",
     0},
    {"out", KEY_OUT, "FILE", 0, "With --until: the backup to write, for `cairnd --restore`", 0},
    {0},
};

static void take_time(const char *text, struct argp_state *state)
{
    const enum status status = scalar_time(text, &until_ms);
    if (status == STATUS_TRUNCATED)
        argp_error(state, "'%s' has no time zone: append Z or an offset such as +02:00", text);
    if (status != STATUS_OK)
        argp_error(state, "invalid time '%s': expected a time such as 2026-12-24T18:00:00Z", text);
}

static error_t parse(int key, char *text, struct argp_state *state)
{
    const struct replay_arguments *arguments = state->input;
    switch (key) {
    case 'u':
        take_time(text, state);
        replay_choose(&mode_until, state);
        return 0;
    case KEY_OUT:
        if (strlen(text) >= PATH_MAX)
            argp_error(state, "--out is too long");
        out = text;
        return 0;
    case ARGP_KEY_END:
        if ((arguments->mode == &mode_until) != (out != NULL))
            argp_error(state, "--until and --out must be used together");
        return 0;
    default:
        return ARGP_ERR_UNKNOWN;
    }
}

static const struct argp argp = {.options = choices, .parser = parse};

const struct replay_mode mode_until = {.option = "--until", .argp = &argp, .run = run};
