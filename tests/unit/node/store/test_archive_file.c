/* tests/unit/node/store/test_archive_file.c -- Archive files round-trip exactly, damage is
 * described, and file names identify their content. */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/base/bounds.h"
#include "cluster/base/rng.h"
#include "cluster/raft/group.h"
#include "node/store/archive_file.h"
#include "node/store/archive_folder.h"
#include "tests/lib/folder.h"
#include "tests/lib/test.h"

#define ENTRY_HEAD_BYTES 16
#define NOISE_BYTES      (ENTRY_BYTES_MAX + 8) /* entry i begins at its byte i */

struct fixture {
    char folder[FOLDER_BYTES], path[FOLDER_BYTES + 16];
    uint8_t *noise; /* incompressible */
    struct archive_reader reader;
    struct archive_error error;
};

static const struct archive_head some = {
    .cluster = 77,
    .node = 5,
    .group = 3,
    .first = 1001,
    .last = 1003,
    .term_before = 8,
    .last_term = 10,
    .begins_us = 1234567,
    .keep_days = 30,
};

static int setup(void **state)
{
    struct fixture *fixture = calloc(1, sizeof *fixture);
    struct rng rng;
    assert_non_null(fixture);
    folder_make(fixture->folder, "archive");
    (void)snprintf(fixture->path, sizeof fixture->path, "%s/file", fixture->folder);
    fixture->noise = malloc(NOISE_BYTES);
    assert_non_null(fixture->noise);
    rng_init(&rng, 1);
    for (uint32_t i = 0; i < NOISE_BYTES; i++)
        fixture->noise[i] = (uint8_t)rng_below(&rng, 256);
    *state = fixture;
    return 0;
}

static int teardown(void **state)
{
    struct fixture *fixture = *state;
    (void)folder_remove(fixture->folder);
    free(fixture->noise);
    free(fixture);
    return 0;
}

TEST_FIXTURE(setup, teardown);

/* Writes entries of these lengths. All but the first have the last term. */
static void write_file(struct fixture *fixture, const struct archive_head *head,
                       const uint32_t *lengths)
{
    struct archive_writer writer;
    struct stat about;
    uint64_t bytes = 0;
    const int fd = open(fixture->path, O_WRONLY | O_CREAT | O_TRUNC, 0600);
    assert_true(fd >= 0);
    assert_int_equal(archive_writer_init(&writer, fd, head), STATUS_OK);
    for (uint64_t index = head->first; index <= head->last; index++) {
        const uint64_t i = index - head->first;
        const struct log_entry entry = {
            .term = i == 0 && head->first < head->last ? head->term_before : head->last_term,
            .type = i == 0 ? ENTRY_CHANGE : ENTRY_COMMAND,
            .data = fixture->noise + i,
            .bytes = lengths[i],
        };
        assert_int_equal(archive_writer_entry(&writer, &entry), STATUS_OK);
    }
    assert_int_equal(archive_writer_end(&writer, &bytes), STATUS_OK);
    archive_writer_fini(&writer);
    assert_int_equal(fstat(fd, &about), 0);
    assert_int_equal(about.st_size, bytes);
    assert_int_equal(close(fd), 0);
}

static void assert_entries(struct fixture *fixture, const struct archive_head *head,
                           const uint32_t *lengths)
{
    struct archive_reader *reader = &fixture->reader;
    uint64_t index = 0;
    struct log_entry entry;
    assert_int_equal(archive_reader_open(reader, fixture->path), STATUS_OK);
    assert_memory_equal(&reader->head, head, sizeof *head);
    for (uint64_t i = 0; i <= head->last - head->first; i++) {
        assert_int_equal(archive_reader_next(reader, &index, &entry), STATUS_OK);
        assert_int_equal(index, head->first + i);
        assert_int_equal(entry.type, i == 0 ? ENTRY_CHANGE : ENTRY_COMMAND);
        assert_int_equal(entry.bytes, lengths[i]);
        assert_int_equal((uintptr_t)entry.data % 8, 0);
        if (entry.bytes > 0)
            assert_memory_equal(entry.data, fixture->noise + i, entry.bytes);
    }
    assert_int_equal(archive_reader_next(reader, &index, &entry), STATUS_NOT_FOUND);
    assert_int_equal(archive_reader_next(reader, &index, &entry), STATUS_NOT_FOUND);
    archive_reader_close(reader);
    archive_reader_close(reader);
}

/* --- Round trips ------------------------------------------------------------------------------ */

TEST(entries_of_every_length_come_back)
{
    struct fixture *fixture = *state;
    const uint32_t capacity = ARCHIVE_CHUNK_BYTES - ENTRY_HEAD_BYTES;
    const uint32_t lengths[][3] = {
        {0, 0, 0},
        {1, 7, 8},
        {capacity - 8, 8, 16}, /* the next header spans two chunks */
        {capacity, 0, 8},      /* the first chunk is full */
        {capacity + 1, 3, 0},  /* the data spans two chunks */
        {8, ENTRY_BYTES_MAX, 24},
        {ENTRY_BYTES_MAX - 1, 4 * capacity, 5 * capacity},
    };
    for (size_t i = 0; i < sizeof lengths / sizeof lengths[0]; i++) {
        write_file(fixture, &some, lengths[i]);
        assert_entries(fixture, &some, lengths[i]);
    }
}

TEST(a_log_may_begin_with_its_first_entry)
{
    struct fixture *fixture = *state;
    const struct archive_head head = {
        .cluster = 1, .node = 2, .group = GROUP_SYSTEM, .first = 1, .last = 1, .last_term = 1};
    write_file(fixture, &head, (const uint32_t[]){24});
    assert_entries(fixture, &head, (const uint32_t[]){24});
}

/* The buffer for a maximum-size entry is released afterwards. */
TEST(a_reader_shrinks_its_buffer_after_a_long_entry)
{
    struct fixture *fixture = *state;
    struct archive_reader *reader = &fixture->reader;
    uint64_t index;
    struct log_entry entry;
    write_file(fixture, &some, (const uint32_t[]){8, ENTRY_BYTES_MAX, ARCHIVE_CHUNK_BYTES});
    assert_int_equal(archive_reader_open(reader, fixture->path), STATUS_OK);
    for (unsigned i = 0; i < 3; i++)
        assert_int_equal(archive_reader_next(reader, &index, &entry), STATUS_OK);
    assert_int_equal(entry.bytes, ARCHIVE_CHUNK_BYTES);
    assert_int_equal(reader->joined_capacity, ARCHIVE_CHUNK_BYTES);
    archive_reader_close(reader);
}

/* --- Errors ----------------------------------------------------------------------------------- */

/* Opens the file and reads it to the end. */
static enum status read_all(struct fixture *fixture)
{
    struct archive_reader *reader = &fixture->reader;
    uint64_t index;
    struct log_entry entry;
    enum status status = archive_reader_open(reader, fixture->path);
    while (status == STATUS_OK)
        status = archive_reader_next(reader, &index, &entry);
    if (status != STATUS_NOT_FOUND)
        archive_reader_explain(reader, fixture->path, &fixture->error);
    archive_reader_close(reader);
    return status;
}

static void assert_refused(struct fixture *fixture, enum status expected, const char *why)
{
    assert_int_equal(read_all(fixture), expected);
    assert_non_null(strstr(fixture->error.text, fixture->path));
    if (strstr(fixture->error.text, why) == NULL)
        fail_msg("not '%s' in: %s", why, fixture->error.text);
}

static const uint32_t few[3] = {24, 5, 40};

TEST(every_changed_byte_is_found)
{
    struct fixture *fixture = *state;
    uint8_t bytes[1024];
    write_file(fixture, &some, few);
    const int fd = open(fixture->path, O_RDWR);
    const ssize_t size = read(fd, bytes, sizeof bytes);
    assert_in_range(size, ARCHIVE_HEAD_BYTES, sizeof bytes - 1);
    for (off_t at = 0; at < size; at++) {
        const uint8_t changed = bytes[at] ^ (uint8_t)(1 << at % 8);
        assert_int_equal(pwrite(fd, &changed, 1, at), 1);
        assert_refused(fixture, at < 8 ? STATUS_INVALID : STATUS_CORRUPT, "");
        assert_int_equal(pwrite(fd, &bytes[at], 1, at), 1);
    }
    assert_int_equal(read_all(fixture), STATUS_NOT_FOUND);
    assert_int_equal(close(fd), 0);
}

TEST(a_file_that_is_cut_off_is_refused_before_it_is_read)
{
    struct fixture *fixture = *state;
    struct stat about;
    write_file(fixture, &some, few);
    assert_int_equal(stat(fixture->path, &about), 0);
    for (off_t size = about.st_size - 1; size >= 8; size--) {
        assert_int_equal(truncate(fixture->path, size), 0);
        assert_int_equal(archive_reader_open(&fixture->reader, fixture->path), STATUS_CORRUPT);
        assert_non_null(fixture->reader.fault);
        archive_reader_close(&fixture->reader);
    }
}

TEST(a_file_of_another_format_is_rejected_as_not_an_archive)
{
    struct fixture *fixture = *state;
    const struct snapshot_id id = {.cluster = 1, .node = 2, .group = 3, .index = 4, .term = 5};
    struct snapshot_file_writer writer;
    assert_refused(fixture, STATUS_IO, strerror(ENOENT));
    const int fd = open(fixture->path, O_WRONLY | O_CREAT, 0600);
    assert_true(fd >= 0);
    assert_refused(fixture, STATUS_INVALID, "not an archive file");
    assert_int_equal(snapshot_file_writer_init(&writer, fd, &id), STATUS_OK);
    snapshot_file_writer_fini(&writer);
    assert_refused(fixture, STATUS_INVALID, "not an archive file");
    assert_int_equal(close(fd), 0);
}

TEST(a_snapshot_file_identifies_its_cluster_node_and_group)
{
    struct fixture *fixture = *state;
    const struct snapshot_id id = {.cluster = 1, .node = 2, .group = 3, .index = 4, .term = 5};
    struct snapshot_file_writer writer;
    struct snapshot_id found = {0};
    const char *fault = NULL;
    const int fd = open(fixture->path, O_RDWR | O_CREAT, 0600);
    assert_true(fd >= 0);
    assert_int_equal(snapshot_file_owner(fd, &found, &fault), STATUS_CORRUPT);
    assert_non_null(fault);
    assert_int_equal(snapshot_file_writer_init(&writer, fd, &id), STATUS_OK);
    snapshot_file_writer_fini(&writer);
    assert_int_equal(snapshot_file_owner(fd, &found, &fault), STATUS_OK);
    assert_int_equal(found.cluster, 1);
    assert_int_equal(found.node, 2);
    assert_int_equal(found.group, 3);
    assert_int_equal(found.index, 4);
    assert_int_equal(found.term, 5);
    assert_int_equal(close(fd), 0);
}

/* --- Names ------------------------------------------------------------------------------------ */

TEST(a_file_name_encodes_kind_group_and_indexes)
{
    const struct {
        const char *text;
        struct archive_name name;
    } names[] = {
        {"00000003-0000000000000001-00000000000003e8.log", {ARCHIVE_LOG, 3, 1, 1000}},
        {"ffffffff-00000000000003e8-00000000000003e8.log", {ARCHIVE_LOG, GROUP_SYSTEM, 1000, 1000}},
        {"00000003-00000000000003e8.snapshot", {ARCHIVE_BASE, 3, 1001, 1000}},
    };
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        struct archive_name name;
        char text[ARCHIVE_NAME_BYTES];
        assert_true(archive_name_read(names[i].text, &name));
        assert_int_equal(name.kind, names[i].name.kind);
        assert_int_equal(name.group, names[i].name.group);
        assert_int_equal(name.first, names[i].name.first);
        assert_int_equal(name.last, names[i].name.last);
        archive_name_write(text, &name);
        assert_string_equal(text, names[i].text);
    }
}

TEST(malformed_or_partial_file_names_are_not_recognised)
{
    static const char *const others[] = {
        "",
        ".",
        "notes.log",
        "00000003-0000000000000000-00000000000003e8.log",
        "00000003-00000000000003e9-00000000000003e8.log",
        "00000003-0000000000000001-ffffffffffffffff.log",
        "00000003-0000000000000001-00000000000003E8.log",
        "00000003-0000000000000001-00000000000003e8.log.partial",
        "00000003-00000000000003e8.snapshot.partial",
        "00000003-00000000000003e8.log",
        "3-1-3e8.log",
        "00000003-ffffffffffffffff.snapshot",
    };
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        struct archive_name name;
        if (archive_name_read(others[i], &name))
            fail_msg("%s", others[i]);
    }
}

/* --- Directories ------------------------------------------------------------------------------ */

static void put_file(const struct fixture *fixture, const char *name)
{
    char path[300];
    (void)snprintf(path, sizeof path, "%s/%s", fixture->folder, name);
    const int fd = open(path, O_WRONLY | O_CREAT, 0600);
    assert_true(fd >= 0);
    assert_int_equal(close(fd), 0);
}

static void put_folder(const struct fixture *fixture, const char *name)
{
    char path[300];
    (void)snprintf(path, sizeof path, "%s/%s", fixture->folder, name);
    assert_int_equal(mkdir(path, 0700), 0);
}

#define OURS   "000000000000004d-0000000000000001/"
#define OTHERS "000000000000004e-0000000000000001/"

TEST(the_archives_of_a_clusters_nodes_are_listed_as_one)
{
    struct fixture *fixture = *state;
    struct archive_list list = {0};
    put_folder(fixture, OURS);
    put_folder(fixture, "000000000000004d-0000000000000002");
    put_folder(fixture, OTHERS);
    put_folder(fixture, "notes");
    put_file(fixture, OTHERS "00000000-0000000000000001-0000000000000009.log");
    put_file(fixture, OURS "00000001-0000000000000005.snapshot");
    put_file(fixture, OURS "00000001-0000000000000006-0000000000000009.log");
    put_file(fixture, OURS "00000001-0000000000000006-0000000000000009.log.partial");
    put_file(fixture, "000000000000004d-0000000000000002/"
                      "00000001-0000000000000001-0000000000000007.log");
    put_file(fixture, "00000000-0000000000000001-0000000000000003.log");
    assert_int_equal(archive_list_add(&list, fixture->folder, 77), STATUS_OK);
    static const char *const expected[] = {
        "00000000-0000000000000001-0000000000000003.log",
        "000000000000004d-0000000000000002/00000001-0000000000000001-0000000000000007.log",
        OURS "00000001-0000000000000005.snapshot",
        OURS "00000001-0000000000000006-0000000000000009.log",
    };
    assert_int_equal(list.count, 4);
    for (size_t i = 0; i < 4; i++)
        assert_string_equal(list.items[i].path + strlen(fixture->folder) + 1, expected[i]);
    archive_list_free(&list);
}

TEST(a_directory_that_is_not_there_adds_nothing)
{
    struct fixture *fixture = *state;
    struct archive_list list = {0};
    put_file(fixture, "00000000-0000000000000001-0000000000000003.log");
    assert_int_equal(archive_list_add(&list, fixture->folder, 77), STATUS_OK);
    assert_int_equal(archive_list_add(&list, fixture->path, 77), STATUS_IO);
    assert_int_equal(errno, ENOENT);
    assert_int_equal(list.count, 1);
    archive_list_free(&list);
}
