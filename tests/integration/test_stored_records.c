/* The completeness of the newest sample in tests/stored. What it must contain is taken from the
 * product's own tables, so a record kind or a hunt key cannot be added to a released level, nor be
 * left out of the next sample. test_stored_data.py and test_replay.py check what it all means. */
#include <fcntl.h>
#include <glob.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cluster/base/bytes.h"
#include "cluster/hunt/hunt_key.h"
#include "cluster/values/action.h"
#include "cluster/raft/group.h"
#include "cluster/values/record.h"
#include "node/replay/joined.h"
#include "tests/lib/folder.h"
#include "tests/lib/process.h"
#include "tests/lib/test.h"

#define KINDS      256
#define PATH_BYTES 128

/* What the sample's logs or snapshots contain. */
struct census {
    uint32_t level;        /* of the log that is being read, so far */
    uint32_t kinds[KINDS]; /* the highest level at which each was applied; 0: absent */
    bool requests[KINDS];  /* by enum claim_request */
    bool sections[KINDS];
    bool hunt_keys[HUNT_KEYS_MAX], treasure_keys[HUNT_KEYS_MAX];
    struct snapshot_reader snapshot;
};

static struct {
    char folder[PATH_BYTES];
    uint32_t level;
    struct census history;   /* the archive: every log from its first entry */
    struct census logs;      /* the entries after the last snapshots, which a node replays */
    struct census snapshots; /* those snapshots */
} sample;

/* --- Counting --------------------------------------------------------------------------------- */

static bool is_displayed(const struct hunt_key *key, const char *display)
{
    char member[32];
    (void)snprintf(member, sizeof member, "\"%s\":", hunt_key_name(key));
    return display != NULL && strstr(display, member) != NULL;
}

static void count_keys(bool *seen, const struct hunt_key *keys, const void *owner,
                       const char *display)
{
    for (size_t i = 0; keys[i].path != NULL; i++)
        seen[i] |= keys[i].level != 0 && (keys[i].display ? is_displayed(&keys[i], display)
                                                          : hunt_key_is_set(&keys[i], owner));
}

/* The members of a list have no field that hunt_key_is_set() could read. */
static void count_tip_delays(bool *seen, const struct treasure *treasure)
{
    size_t key = 0;
    while (strcmp(treasure_keys[key].path, "tips.delay_ms") != 0)
        key++;
    for (uint16_t i = 0; i < treasure->tip_count; i++)
        seen[key] |= treasure->tips[i].delay_ms != 0;
}

static void count_definition(struct census *census, const uint8_t *data, size_t bytes)
{
    struct definition *definition = NULL;
    assert_int_equal(definition_decode(&definition, data, bytes), STATUS_OK);
    count_keys(census->hunt_keys, hunt_keys, definition, definition->display);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        count_keys(census->treasure_keys, treasure_keys, &definition->treasures[i],
                   definition->treasures[i].display);
        count_tip_delays(census->treasure_keys, &definition->treasures[i]);
    }
    definition_free(definition);
}

static enum status count_entry(void *context, const struct log_entry *entry)
{
    struct census *census = context;
    struct record record;
    if (entry->type != ENTRY_COMMAND)
        return STATUS_OK;
    assert_int_equal(record_decode(&record, entry->data, entry->bytes), STATUS_OK);
    if (record.level > census->level)
        census->level = record.level;
    if (census->level > census->kinds[record.kind])
        census->kinds[record.kind] = census->level;
    if (record.kind == RECORD_DEFINE)
        count_definition(census, record.body, record.body_bytes);
    struct reader reader;
    reader_init(&reader, record.body, record.body_bytes);
    for (uint32_t i = 0; i < record.count; i++) {
        struct action action;
        assert_true(action_decode(&action, &reader));
        census->requests[action.request] = true;
    }
    return STATUS_OK;
}

static enum status count_chunk(void *context, uint32_t chunk, bool last, const uint8_t *data,
                               uint32_t bytes)
{
    const size_t definition_at = 2 + 4; /* in the system group (system_snapshot.h) */
    const uint32_t *group = context;
    struct census *census = &sample.snapshots;
    struct snapshot_item item;
    if (chunk == 0)
        snapshot_reader_init(&census->snapshot);
    assert_int_equal(snapshot_read_chunk(&census->snapshot, data, bytes, &item), STATUS_OK);
    if (item.whole) {
        assert_int_equal(item.level, sample.level);
        census->sections[item.section] = true;
    }
    if (item.whole && item.section == SECTION_DEFINITION && *group == GROUP_SYSTEM)
        count_definition(census, item.data + definition_at, item.size - definition_at);
    if (last)
        snapshot_reader_fini(&census->snapshot);
    return STATUS_OK;
}

/* --- Reading the sample ----------------------------------------------------------------------- */

static int open_backup(struct backup_reader *reader, const char *path)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    assert_int_equal(backup_reader_init(reader, fd), STATUS_OK);
    return fd;
}

/* Tests run in the root of the source tree. */
static void find_newest_sample(void)
{
    glob_t files;
    assert_int_equal(glob("tests/stored/*/backup.cairn", 0, NULL, &files), 0);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        const char *path = files.gl_pathv[i];
        struct backup_reader reader;
        (void)close(open_backup(&reader, path));
        if (reader.head.level <= sample.level)
            continue;
        sample.level = reader.head.level;
        (void)snprintf(sample.folder, sizeof sample.folder, "%.*s",
                       (int)(strrchr(path, '/') - path), path);
    }
    globfree(&files);
}

static void count_backup(const char *path)
{
    struct backup_reader reader;
    struct backup_part part;
    const int fd = open_backup(&reader, path);
    do {
        assert_int_equal(backup_reader_next(&reader, &part), STATUS_OK);
        if (part.kind == BACKUP_SNAPSHOT)
            assert_int_equal(backup_reader_snapshot(&reader, &part, count_chunk, &part.group),
                             STATUS_OK);
        if (part.kind == BACKUP_LOG)
            assert_int_equal(backup_reader_log(&reader, &part, count_entry, &sample.logs),
                             STATUS_OK);
    } while (part.kind != BACKUP_END);
    (void)close(fd);
}

static void count_history(const struct joined *joined, uint32_t group)
{
    struct joined_log log;
    struct joined_error error;
    struct log_entry entry;
    uint64_t index = 0;
    if (joined_log_open(&log, joined, group, 0, &error) != STATUS_OK)
        fail_msg("%s", error.text);
    sample.history.level = LEVEL_FIRST;
    while (log.entries.next(log.entries.context, &index, &entry) == STATUS_OK)
        (void)count_entry(&sample.history, &entry);
    assert_int_equal(index, log.last);
    joined_log_close(&log);
}

static int setup(void **state)
{
    char folder[FOLDER_BYTES], packed[2 * PATH_BYTES], backup[PATH_BYTES], archive[PATH_BYTES];
    struct joined *joined = NULL;
    struct joined_error error;
    (void)state;
    find_newest_sample();
    folder_make(folder, "stored");
    (void)snprintf(packed, sizeof packed, "%s/archive.tar.xz", sample.folder);
    (void)snprintf(backup, sizeof backup, "%s/backup.cairn", folder);
    (void)snprintf(archive, sizeof archive, "%s/archive", folder);
    assert_int_equal(process_run((const char *const[]){"tar", "-C", folder, "-xf", packed, NULL}),
                     0);
    count_backup(backup);
    if (joined_open(&joined, backup, (const char *const[]){archive}, 1, &error) != STATUS_OK)
        fail_msg("%s", error.text);
    count_history(joined, GROUP_SYSTEM);
    for (uint32_t range = 0; range < joined_head(joined)->ranges; range++)
        count_history(joined, range);
    joined_close(joined);
    return folder_remove(folder);
}

TEST_GROUP_FIXTURE(setup, NULL);

/* --- What it must contain --------------------------------------------------------------------- */

/* Probes the decoder, with a body of zeros of each size that the fixed fields can have. */
static bool kind_exists(unsigned kind, uint32_t level)
{
    uint8_t data[RECORD_HEADER_BYTES + 64] = {(uint8_t)level, (uint8_t)kind};
    for (size_t size = RECORD_HEADER_BYTES; size <= sizeof data; size += 8) {
        struct record record;
        data[RECORD_HEADER_BYTES - 4] = (uint8_t)(size - RECORD_HEADER_BYTES);
        if (record_decode(&record, data, size) == STATUS_OK)
            return true;
    }
    return false;
}

/* The two-phase rollout, which no log gets from LEVEL_VERSIONS on. The samples of make_killed.py
 * have it. */
static bool is_retired(unsigned kind)
{
    return kind == RECORD_LEARN || kind == RECORD_RESOLVE || kind == RECORD_CANCEL;
}

static bool precedes_the_rise(unsigned kind)
{
    return kind == RECORD_FOUND || kind == RECORD_SECRET;
}

static unsigned lacks(bool missing, const char *what, unsigned number)
{
    if (missing)
        print_error("%s lacks %s %u\n", sample.folder, what, number);
    return missing;
}

TEST(the_history_has_every_kind_of_record)
{
    unsigned missing = 0;
    assert_true(kind_exists(RECORD_CLOSE, sample.level) && !kind_exists(0, sample.level));
    for (unsigned kind = 0; kind < KINDS; kind++) {
        const uint32_t level = precedes_the_rise(kind) ? LEVEL_FIRST : sample.level;
        if (kind_exists(kind, sample.level) && !is_retired(kind))
            missing += lacks(sample.history.kinds[kind] < level, "record kind", kind);
    }
    assert_int_equal(missing, 0);
}

TEST(the_logs_after_the_snapshots_have_the_new_records_and_every_request)
{
    unsigned missing = 0;
    for (unsigned kind = 0; kind < KINDS; kind++) {
        if (kind_exists(kind, sample.level) && !kind_exists(kind, sample.level - 1))
            missing += lacks(sample.logs.kinds[kind] == 0, "record kind", kind);
    }
    for (unsigned request = REQUEST_NONE; request <= REQUEST_PHOTO; request++)
        missing += lacks(!sample.logs.requests[request], "claim request", request);
    assert_int_equal(missing, 0);
}

static unsigned count_missing_keys(const struct hunt_key *keys, const bool *seen)
{
    unsigned missing = 0;
    for (size_t i = 0; keys[i].path != NULL; i++) {
        if (keys[i].level == sample.level && !seen[i]) {
            print_error("%s lacks the key %s\n", sample.folder, keys[i].path);
            missing++;
        }
    }
    return missing;
}

TEST(the_logs_and_the_snapshots_have_the_new_hunt_keys)
{
    const struct census *const both[] = {&sample.logs, &sample.snapshots};
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(count_missing_keys(hunt_keys, both[i]->hunt_keys), 0);
        assert_int_equal(count_missing_keys(treasure_keys, both[i]->treasure_keys), 0);
    }
}

/* Pending claims, the open epoch's reactions and parts of a settlement last only for a moment. */
TEST(the_snapshots_have_every_lasting_section)
{
    unsigned missing = 0;
    for (unsigned section = SECTION_HEAD; section <= SECTION_FILES; section++)
        missing += lacks(section != SECTION_PART && !sample.snapshots.sections[section], "section",
                         section);
    for (unsigned list = 0; list < ENGINE_LISTS; list++)
        missing += lacks(list != ENGINE_CLAIMS && list != ENGINE_GIVEN &&
                             !sample.snapshots.sections[SECTION_LIST + list],
                         "list", list);
    assert_int_equal(missing, 0);
}
