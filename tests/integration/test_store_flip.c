/* tests/integration/test_store_flip.c -- After flipped bits, overwritten pages, truncation or kill
 * -9, the store either has every acknowledged write or fails to open.
 *
 * A child process fills a store with acknowledged turns, and copies its directory while it is open.
 * Other children damage copies of that and open them. The test program itself never opens a store,
 * since RocksDB's threads do not survive a fork. */
#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/base/rng.h"
#include "node/base/sanitized.h"
#include "node/store/store.h"
#include "node/store/store_fill.h"
#include "node/store/store_format.h"
#include "node/store/store_framing.h"
#include "tests/lib/scratch.h"
#include "tests/lib/test.h"

#define GROUPS        5
#define WORKERS       2
#define LARGE_BYTES   80000 /* a write over several blocks */
#define FLIPPED_BYTES 65536
#define KILLS         25
#define SECTOR_BYTES  512
#define LOSSES        200

/* Every byte is flipped; sanitizers are slow, so with them only a sample is. */
#if SANITIZED
#define FLIP_STEP 97
#else
#define FLIP_STEP 1
#endif

/* Assertion for child processes, where cmocka's do not work. Prints the location and exits. */
#define EXPECT(condition)                                                                          \
    do {                                                                                           \
        if (!(condition)) {                                                                        \
            (void)fprintf(stderr, "%s:%d: %s\n", __FILE__, __LINE__, #condition);                  \
            (void)fflush(NULL);                                                                    \
            _exit(1);                                                                              \
        }                                                                                          \
    } while (0)

/* --- Content of the turns, derived from their numbers ----------------------------------------- */

struct story {
    uint64_t first_turns; /* written before the store is closed and opened once */
    uint64_t turns;       /* in all */
    uint64_t large_turn;  /* one whose entry spans blocks; 0: none */
    bool filled;          /* its log is preallocated (store_fill.h) */
};

static uint32_t group_of(uint64_t turn)
{
    return (uint32_t)(turn % GROUPS);
}

static size_t entries_of(uint64_t turn)
{
    return 1 + turn % 3;
}

static size_t bytes_of(const struct story *story, uint64_t turn, size_t nth)
{
    if (turn == story->large_turn && nth == 0)
        return LARGE_BYTES;
    return (size_t)((turn * 37 + nth * 101) % 250);
}

static void fill_data(uint8_t *data, size_t bytes, uint64_t turn, size_t nth)
{
    for (size_t i = 0; i < bytes; i++)
        data[i] = (uint8_t)(turn * 31 + nth * 7 + i * 13 + (i >> 8));
}

static uint64_t last_index(uint32_t group, uint64_t turns)
{
    uint64_t index = 0;
    for (uint64_t turn = 1; turn <= turns; turn++) {
        if (group_of(turn) == group)
            index += entries_of(turn);
    }
    return index;
}

static void build_turn(struct store *store, const struct story *story, uint64_t turn,
                       uint64_t index_before)
{
    static uint8_t data[3][LARGE_BYTES];
    struct store_entry entries[3];
    const size_t count = entries_of(turn);
    for (size_t i = 0; i < count; i++) {
        const size_t bytes = bytes_of(story, turn, i);
        fill_data(data[i], bytes, turn, i);
        entries[i] = (struct store_entry){.term = turn, .type = 1, .data = data[i], .bytes = bytes};
    }
    store_hard_state(store, group_of(turn), turn, turn % 3, 1);
    store_append(store, group_of(turn), index_before + 1, entries, count);
    store_put_meta(store, "turn", &turn, sizeof turn);
}

static struct store_settings settings_for(const char *path)
{
    struct store_settings settings = scratch_settings(path);
    settings.backlog_bytes_max = 1 << 20;
    settings.memtable_bytes = 1 << 20;
    settings.level = LEVEL_WAL_PREALLOCATION;
    return settings;
}

struct checking {
    const struct story *story;
    struct store *store;
    uint64_t turns;
    /* Of the group being read. */
    uint32_t group;
    uint64_t turn;
    size_t nth;
    uint64_t index;
};

static enum status check_entry(void *context, uint64_t index, const struct store_entry *entry)
{
    static uint8_t expected[LARGE_BYTES];
    struct checking *checking = context;
    if (checking->nth == entries_of(checking->turn)) {
        checking->turn += GROUPS;
        checking->nth = 0;
    }
    const size_t bytes = bytes_of(checking->story, checking->turn, checking->nth);
    fill_data(expected, bytes, checking->turn, checking->nth);
    EXPECT(index == ++checking->index);
    EXPECT(entry->term == checking->turn);
    EXPECT(entry->type == 1);
    EXPECT(entry->bytes == bytes);
    EXPECT(bytes == 0 || memcmp(entry->data, expected, bytes) == 0);
    checking->nth++;
    return STATUS_OK;
}

static enum status check_group(void *context, const struct store_group *group)
{
    struct checking *checking = context;
    const uint32_t number = group->group;
    const uint64_t newest = checking->turns - (checking->turns % GROUPS + GROUPS - number) % GROUPS;
    EXPECT(group->term == newest);
    EXPECT(group->vote == newest % 3);
    checking->group = number;
    checking->turn = number == 0 ? GROUPS : number;
    checking->nth = 0;
    checking->index = 0;
    EXPECT(store_restore(checking->store, group, NULL, check_entry, checking) == STATUS_OK);
    EXPECT(checking->index == last_index(number, checking->turns));
    return STATUS_OK;
}

/* Checks that the store holds exactly the turns 1 to n, unchanged, and returns n. */
static uint64_t check_store(struct store *store, const struct story *story)
{
    struct checking checking = {.story = story, .store = store};
    size_t bytes = 0;
    const enum status status =
        store_get_meta(store, "turn", &checking.turns, sizeof checking.turns, &bytes);
    EXPECT(status == STATUS_OK || status == STATUS_NOT_FOUND);
    EXPECT(store_each_group(store, NULL, check_group, &checking) == STATUS_OK);
    return checking.turns;
}

/* --- Files ------------------------------------------------------------------------------------ */

struct fixture {
    char root[PATH_MAX / 2];
    char golden[PATH_MAX]; /* the intact copy, from which damaged ones are made */
    char log[64];          /* its newest write-ahead log */
    struct story story;
    uint8_t *bytes; /* of that log's file */
    size_t size;    /* of the log, without its trailing fill */
    size_t file_size;
};

static void join(char path[PATH_MAX], const char *directory, const char *name)
{
    const int length = snprintf(path, PATH_MAX, "%s/%s", directory, name);
    EXPECT(length > 0 && length < PATH_MAX);
}

static uint8_t *read_file(const char *path, size_t *ret_size)
{
    struct stat about;
    const int fd = open(path, O_RDONLY);
    EXPECT(fd >= 0);
    EXPECT(fstat(fd, &about) == 0);
    uint8_t *bytes = malloc((size_t)about.st_size + 1);
    EXPECT(bytes != NULL);
    EXPECT(read(fd, bytes, (size_t)about.st_size) == about.st_size);
    (void)close(fd);
    *ret_size = (size_t)about.st_size;
    return bytes;
}

static void write_file(const char *path, const void *bytes, size_t size)
{
    const int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC, 0600);
    EXPECT(fd >= 0);
    EXPECT(write(fd, bytes, size) == (ssize_t)size);
    (void)close(fd);
}

static void copy_directory(const char *from, const char *to)
{
    (void)folder_remove(to);
    EXPECT(mkdir(to, 0700) == 0);
    DIR *directory = opendir(from);
    EXPECT(directory != NULL);
    const struct dirent *entry = NULL;
    while ((entry = readdir(directory)) != NULL) {
        if (entry->d_name[0] == '.')
            continue;
        char source[PATH_MAX];
        char target[PATH_MAX];
        size_t size = 0;
        join(source, from, entry->d_name);
        join(target, to, entry->d_name);
        uint8_t *bytes = read_file(source, &size);
        write_file(target, bytes, size);
        free(bytes);
    }
    (void)closedir(directory);
}

/* Finds the greatest file name with this prefix and suffix. */
static void find_name(char name[64], const char *directory, const char *begin, const char *end)
{
    DIR *listing = opendir(directory);
    EXPECT(listing != NULL);
    name[0] = '\0';
    const struct dirent *entry = NULL;
    while ((entry = readdir(listing)) != NULL) {
        const size_t length = strlen(entry->d_name);
        if (length < 64 && length >= strlen(begin) + strlen(end) &&
            strncmp(entry->d_name, begin, strlen(begin)) == 0 &&
            strcmp(entry->d_name + length - strlen(end), end) == 0 &&
            strcmp(entry->d_name, name) > 0)
            memcpy(name, entry->d_name, length + 1);
    }
    (void)closedir(listing);
    EXPECT(name[0] != '\0');
}

/* --- Children --------------------------------------------------------------------------------- */

static pid_t start_child(void (*fn)(struct fixture *fixture, unsigned worker),
                         struct fixture *fixture, unsigned worker)
{
    (void)fflush(NULL);
    const pid_t pid = fork();
    if (pid == 0) {
        fn(fixture, worker);
        (void)fflush(NULL);
        _exit(0);
    }
    return pid;
}

/* Runs `fn` in `workers` parallel processes, which must all succeed. */
static void run_children(void (*fn)(struct fixture *fixture, unsigned worker),
                         struct fixture *fixture, unsigned workers)
{
    pid_t pids[WORKERS];
    for (unsigned i = 0; i < workers; i++)
        pids[i] = start_child(fn, fixture, i);
    for (unsigned i = 0; i < workers; i++) {
        int how = 0;
        assert_int_equal(waitpid(pids[i], &how, 0), pids[i]);
        assert_true(WIFEXITED(how));
        assert_int_equal(WEXITSTATUS(how), 0);
    }
}

static struct store *open_or_refuse(const char *path, enum status *ret_status)
{
    struct store *store = NULL;
    const struct store_settings settings = settings_for(path);
    *ret_status = store_open(&store, &settings, NULL);
    return store;
}

static struct store *open_well(const char *path)
{
    struct store *store = NULL;
    struct store_error error = {.text = ""};
    const struct store_settings settings = settings_for(path);
    const enum status status = store_open(&store, &settings, &error);
    if (status != STATUS_OK)
        (void)fprintf(stderr, "%s: %s\n", status_name(status), error.text);
    EXPECT(status == STATUS_OK);
    return store;
}

static void write_turns(struct store *store, const struct story *story, uint64_t from, uint64_t to)
{
    for (uint64_t turn = from; turn <= to; turn++) {
        build_turn(store, story, turn, last_index(group_of(turn), turn - 1));
        EXPECT(store_submit(store, turn) == STATUS_OK);
        EXPECT(store_drain(store) == STATUS_OK);
    }
}

/* Raises the level, so that later logs are preallocated. */
static void mark_level(const char *live)
{
    const uint64_t start = 1;
    struct store *store = open_well(live);
    store_put_meta(store, STORE_BOOT_NAME, &start, sizeof start);
    EXPECT(store_submit(store, 1) == STATUS_OK);
    EXPECT(store_drain(store) == STATUS_OK);
    EXPECT(store_put_level(store, LEVEL_WAL_PREALLOCATION) == STATUS_OK);
    EXPECT(store_submit(store, 2) == STATUS_OK);
    EXPECT(store_drain(store) == STATUS_OK);
    store_close(store);
}

static void make_golden(struct fixture *fixture, unsigned worker)
{
    (void)worker;
    char live[PATH_MAX];
    join(live, fixture->root, "live");
    if (fixture->story.filled)
        mark_level(live);
    struct store *store = open_well(live);
    write_turns(store, &fixture->story, 1, fixture->story.first_turns);
    store_close(store);
    store = open_well(live);
    write_turns(store, &fixture->story, fixture->story.first_turns + 1, fixture->story.turns);
    copy_directory(live, fixture->golden);
    _exit(0);
}

static struct fixture *feed_position_new(struct story story)
{
    const char *temporary = getenv("TMPDIR");
    struct fixture *fixture = calloc(1, sizeof *fixture);
    assert_non_null(fixture);
    fixture->story = story;
    (void)snprintf(fixture->root, sizeof fixture->root, "%s/cairn-flip-XXXXXX",
                   temporary != NULL ? temporary : "/tmp");
    assert_non_null(mkdtemp(fixture->root));
    join(fixture->golden, fixture->root, "golden");
    return fixture;
}

static struct fixture *fixture_filled(struct story story)
{
    struct fixture *fixture = feed_position_new(story);
    run_children(make_golden, fixture, 1);
    char path[PATH_MAX];
    find_name(fixture->log, fixture->golden, "", ".log");
    join(path, fixture->golden, fixture->log);
    fixture->bytes = read_file(path, &fixture->file_size);
    fixture->size = store_fill_begin(fixture->bytes, fixture->file_size);
    assert_int_equal(fixture->file_size > fixture->size, fixture->story.filled);
    return fixture;
}

static void fixture_free(struct fixture *fixture)
{
    (void)folder_remove(fixture->root);
    free(fixture->bytes);
    free(fixture);
}

/* --- Damage ----------------------------------------------------------------------------------- */

/* A worker's own copy, damaged in place repeatedly. A failed open leaves the files unchanged. */
struct copy {
    struct fixture *fixture;
    char directory[PATH_MAX];
    char log[PATH_MAX];
    unsigned long refused;
    unsigned long opened;
};

static void copy_init(struct copy *copy, struct fixture *fixture, unsigned worker)
{
    char name[32];
    (void)snprintf(name, sizeof name, "patient%u", worker);
    *copy = (struct copy){.fixture = fixture};
    join(copy->directory, fixture->root, name);
    copy_directory(fixture->golden, copy->directory);
    join(copy->log, copy->directory, fixture->log);
}

static void put_bytes_at(const struct copy *copy, size_t at, const void *bytes, size_t size)
{
    const int fd = open(copy->log, O_WRONLY);
    EXPECT(fd >= 0);
    EXPECT(pwrite(fd, bytes, size, (off_t)at) == (ssize_t)size);
    (void)close(fd);
}

/* Checks that the store has all acknowledged turns, or fails to open. */
static void all_or_refused(struct copy *copy, size_t at, const void *bytes, size_t size)
{
    put_bytes_at(copy, at, bytes, size);
    enum status status = STATUS_OK;
    struct store *store = open_or_refuse(copy->directory, &status);
    if (status == STATUS_OK) {
        const uint64_t turns = check_store(store, &copy->fixture->story);
        if (turns != copy->fixture->story.turns)
            (void)fprintf(stderr, "byte %zu: only %llu turns\n", at, (unsigned long long)turns);
        EXPECT(turns == copy->fixture->story.turns);
        store_close(store);
        copy_directory(copy->fixture->golden, copy->directory);
        copy->opened++;
    } else {
        EXPECT(status == STATUS_CORRUPT);
        put_bytes_at(copy, at, copy->fixture->bytes + at, size);
        copy->refused++;
    }
}

/* Checks that nearly all damage was detected, and that the failed opens changed nothing. */
static void copy_check_end(struct copy *copy)
{
    size_t size = 0;
    uint8_t *bytes = read_file(copy->log, &size);
    EXPECT(size == copy->fixture->file_size);
    EXPECT(memcmp(bytes, copy->fixture->bytes, size) == 0);
    free(bytes);
    (void)printf("refused %lu, opened %lu with everything\n", copy->refused, copy->opened);
    EXPECT(copy->refused > 50 * copy->opened);
}

static size_t first_flipped(const struct fixture *fixture)
{
    EXPECT(fixture->size > FLIPPED_BYTES);
    return fixture->size - FLIPPED_BYTES;
}

static void flip_each_byte(struct fixture *fixture, unsigned worker)
{
    struct copy copy;
    copy_init(&copy, fixture, worker);
    /* Most bytes of a large write are equivalent payload of one fragment, so sample them. */
    const size_t step = fixture->story.large_turn != 0 ? 7 * FLIP_STEP : FLIP_STEP;
    for (size_t at = first_flipped(fixture) + worker; at < fixture->size; at += WORKERS * step) {
        const uint8_t byte = (uint8_t)(fixture->bytes[at] ^ 1U << (at / WORKERS + at) % 8);
        all_or_refused(&copy, at, &byte, 1);
    }
    copy_check_end(&copy);
}

static void damage_header(struct copy *copy, size_t header)
{
    for (size_t at = header; at < header + FRAMING_HEADER_BYTES; at++) {
        for (unsigned bit = 0; bit < 8; bit++) {
            const uint8_t byte = (uint8_t)(copy->fixture->bytes[at] ^ 1U << bit);
            all_or_refused(copy, at, &byte, 1);
        }
    }
    /* Lengths that reach just to the end, just past it, and far past it. */
    const size_t left = copy->fixture->size - header - FRAMING_HEADER_BYTES;
    const size_t lengths[] = {0, left - 1, left + 1, left + 100, UINT16_MAX};
    for (size_t i = 0; i < sizeof lengths / sizeof lengths[0]; i++) {
        const uint8_t bytes[2] = {(uint8_t)lengths[i], (uint8_t)(lengths[i] >> 8)};
        all_or_refused(copy, header + 4, bytes, sizeof bytes);
    }
}

static void damage_each_header(struct fixture *fixture, unsigned worker)
{
    static struct framing_crc crc;
    struct copy copy;
    copy_init(&copy, fixture, worker);
    framing_crc_init(&crc);
    struct framing framing;
    framing_init(&framing, &crc, fixture->bytes, fixture->size);
    struct framing_record record;
    unsigned nth = 0;
    size_t at = 0;
    for (; framing_next(&framing, &record) == FRAMING_MORE; at = framing.at) {
        if (at >= first_flipped(fixture) && ++nth % WORKERS == worker)
            damage_header(&copy, at);
    }
    const size_t first_block = first_flipped(fixture) / FRAMING_BLOCK_BYTES + 1;
    for (at = first_block * FRAMING_BLOCK_BYTES; at < fixture->size; at += FRAMING_BLOCK_BYTES) {
        if (++nth % WORKERS == worker)
            damage_header(&copy, at);
    }
    copy_check_end(&copy);
}

static void overwrite_pages(struct fixture *fixture, unsigned worker)
{
    struct copy copy;
    copy_init(&copy, fixture, worker);
    struct rng rng;
    rng_init(&rng, worker);
    uint8_t page[4096];
    for (size_t at = worker * 512; at < fixture->size; at += 1024) {
        const size_t left = fixture->size - at;
        const size_t size = left < sizeof page ? left : sizeof page;
        for (size_t i = 0; i < size; i++)
            page[i] = (uint8_t)rng_next(&rng);
        all_or_refused(&copy, at, page, size);
        memset(page, 0, size);
        if (size == sizeof page && left > sizeof page)
            all_or_refused(&copy, at, page, size);
    }
    copy_check_end(&copy);
}

static const struct story small_turns = {.first_turns = 20, .turns = 240, .filled = true};
static const struct story large_end = {.first_turns = 3, .turns = 60, .large_turn = 60};
static const struct story large_middle = {
    .first_turns = 3, .turns = 100, .large_turn = 70, .filled = true};

static void on_each_story(void (*fn)(struct fixture *fixture, unsigned worker))
{
    const struct story *stories[] = {&small_turns, &large_end, &large_middle};
    for (size_t i = 0; i < sizeof stories / sizeof stories[0]; i++) {
        struct fixture *fixture = fixture_filled(*stories[i]);
        run_children(fn, fixture, WORKERS);
        fixture_free(fixture);
    }
}

TEST(a_flipped_bit_in_any_of_the_last_bytes_loses_nothing_silently)
{
    on_each_story(flip_each_byte);
}

TEST(any_damage_of_a_header_loses_nothing_silently)
{
    on_each_story(damage_each_header);
}

TEST(an_overwritten_page_loses_nothing_silently)
{
    on_each_story(overwrite_pages);
}

/* --- Torn ends -------------------------------------------------------------------------------- */

/* Returns the number of complete turns in the first `size` bytes of the log. */
static uint64_t whole_turns(const struct fixture *fixture, size_t size)
{
    static struct framing_crc crc;
    framing_crc_init(&crc);
    struct framing framing;
    framing_init(&framing, &crc, fixture->bytes, fixture->size);
    struct framing_record record;
    uint64_t turns = fixture->story.first_turns;
    while (framing_next(&framing, &record) == FRAMING_MORE && framing.at <= size)
        turns += record.bytes > FRAMING_TAIL_BYTES;
    return turns;
}

static void tear_at(struct fixture *fixture, const char *directory, size_t size, size_t zeros)
{
    char log[PATH_MAX];
    const uint64_t expected = whole_turns(fixture, size);
    /* A missing last byte that reads as zero is indistinguishable from corruption, so the store
     * fails to open. */
    if (zeros > 0 && whole_turns(fixture, size + 1) != expected)
        return;
    copy_directory(fixture->golden, directory);
    join(log, directory, fixture->log);
    EXPECT(truncate(log, (off_t)size) == 0);
    EXPECT(truncate(log, (off_t)(size + zeros)) == 0);
    struct store *store = open_well(directory);
    const uint64_t turns = check_store(store, &fixture->story);
    if (turns != expected)
        (void)fprintf(stderr, "cut at %zu of %zu, %zu zeros: %llu turns, not %llu\n", size,
                      fixture->size, zeros, (unsigned long long)turns,
                      (unsigned long long)expected);
    EXPECT(turns == expected);

    /* The store accepts further writes. */
    write_turns(store, &fixture->story, turns + 1, turns + 2);
    store_close(store);
    store = open_well(directory);
    EXPECT(check_store(store, &fixture->story) == turns + 2);
    store_close(store);
}

static void tear_ends(struct fixture *fixture, unsigned worker)
{
    char directory[PATH_MAX];
    join(directory, fixture->root, worker == 0 ? "torn0" : "torn1");
    const size_t step = fixture->story.large_turn != 0 ? 1009 : 5;
    const size_t reach = fixture->story.large_turn != 0 ? LARGE_BYTES + 1000 : 600;
    for (size_t cut = 2 + worker; cut < reach; cut += step) {
        tear_at(fixture, directory, fixture->size - cut, 0);
        tear_at(fixture, directory, fixture->size - cut, cut);
        tear_at(fixture, directory, fixture->size - cut, 5000);
    }
    for (size_t at = fixture->size - fixture->size % FRAMING_BLOCK_BYTES;
         at + reach > fixture->size; at -= FRAMING_BLOCK_BYTES) {
        for (size_t size = at - 8; size <= at + 8 && size <= fixture->size; size++)
            tear_at(fixture, directory, size, 0);
    }
}

TEST(a_torn_end_leaves_every_whole_turn)
{
    struct fixture *fixture = fixture_filled(small_turns);
    run_children(tear_ends, fixture, WORKERS);
    fixture_free(fixture);
    fixture = fixture_filled(large_end);
    run_children(tear_ends, fixture, WORKERS);
    fixture_free(fixture);
}

/* --- Sectors that a write did not reach ------------------------------------------------------- */

/* A power loss may leave any of the last write's sectors as they were. */
static void lose_sectors(uint8_t *bytes, const struct fixture *fixture, size_t from,
                         struct rng *rng)
{
    const uint8_t *fill =
        fixture->bytes + fixture->file_size / SECTOR_BYTES * SECTOR_BYTES - SECTOR_BYTES;
    const size_t first = from / SECTOR_BYTES;
    const size_t sectors = (fixture->size - 1) / SECTOR_BYTES + 1 - first;
    const size_t lost = 1 + rng_next(rng) % sectors;
    for (size_t i = 0; i < lost; i++) {
        const size_t sector = (first + (size_t)(rng_next(rng) % sectors)) * SECTOR_BYTES;
        const size_t begin = sector < from ? from : sector;
        memcpy(bytes + begin, fill + (begin - sector), sector + SECTOR_BYTES - begin);
    }
}

static size_t begin_of_last_write(const struct fixture *fixture)
{
    static struct framing_crc crc;
    struct framing framing;
    struct framing_record record;
    size_t begin = 0;
    framing_crc_init(&crc);
    framing_init(&framing, &crc, fixture->bytes, fixture->size);
    while (framing_next(&framing, &record) == FRAMING_MORE && framing.whole < fixture->size)
        begin = framing.whole;
    return begin;
}

static void lose_of_last_write(struct fixture *fixture, unsigned worker)
{
    char directory[PATH_MAX];
    char log[PATH_MAX];
    struct rng rng;
    rng_init(&rng, worker);
    join(directory, fixture->root, worker == 0 ? "lost0" : "lost1");
    join(log, directory, fixture->log);
    const size_t begin = begin_of_last_write(fixture);
    uint8_t *bytes = malloc(fixture->file_size);
    EXPECT(bytes != NULL);
    for (unsigned i = 0; i < LOSSES / WORKERS; i++) {
        memcpy(bytes, fixture->bytes, fixture->file_size);
        lose_sectors(bytes, fixture, begin, &rng);
        copy_directory(fixture->golden, directory);
        write_file(log, bytes, fixture->file_size);
        struct store *store = open_well(directory);
        EXPECT(check_store(store, &fixture->story) == fixture->story.turns - 1);
        write_turns(store, &fixture->story, fixture->story.turns, fixture->story.turns + 1);
        store_close(store);
        store = open_well(directory);
        EXPECT(check_store(store, &fixture->story) == fixture->story.turns + 1);
        store_close(store);
    }
    free(bytes);
}

TEST(a_last_write_with_sectors_missing_leaves_every_whole_turn)
{
    struct story story = large_end;
    story.filled = true;
    struct fixture *fixture = fixture_filled(story);
    run_children(lose_of_last_write, fixture, WORKERS);
    fixture_free(fixture);
}

static void lose_each_sector(struct fixture *fixture, unsigned worker)
{
    struct copy copy;
    copy_init(&copy, fixture, worker);
    const uint8_t *fill =
        fixture->bytes + fixture->file_size / SECTOR_BYTES * SECTOR_BYTES - SECTOR_BYTES;
    const size_t end = begin_of_last_write(fixture) / SECTOR_BYTES * SECTOR_BYTES;
    for (size_t at = worker * SECTOR_BYTES; at < end; at += WORKERS * SECTOR_BYTES)
        all_or_refused(&copy, at, fill, SECTOR_BYTES);
    copy_check_end(&copy);
}

TEST(a_missing_sector_before_the_last_write_loses_nothing_silently)
{
    struct fixture *fixture = fixture_filled(large_middle);
    run_children(lose_each_sector, fixture, WORKERS);
    fixture_free(fixture);
}

static void append_garbage(struct fixture *fixture, unsigned worker)
{
    char directory[PATH_MAX];
    char log[PATH_MAX];
    join(directory, fixture->root, "garbage");
    join(log, directory, fixture->log);
    struct rng rng;
    rng_init(&rng, worker);
    for (size_t size = 1; size < 5000; size = size * 3 / 2 + 1) {
        uint8_t bytes[5000];
        for (size_t i = 0; i < size; i++)
            bytes[i] = (uint8_t)rng_next(&rng);
        copy_directory(fixture->golden, directory);
        const int fd = open(log, O_WRONLY | O_APPEND);
        EXPECT(fd >= 0);
        EXPECT(write(fd, bytes, size) == (ssize_t)size);
        (void)close(fd);
        enum status status = STATUS_OK;
        struct store *store = open_or_refuse(directory, &status);
        EXPECT(status == STATUS_OK || status == STATUS_CORRUPT);
        EXPECT(status != STATUS_OK || check_store(store, &fixture->story) == fixture->story.turns);
        store_close(store);
    }
}

TEST(garbage_after_the_end_of_the_log_loses_no_turn)
{
    struct fixture *fixture = fixture_filled(large_end);
    run_children(append_garbage, fixture, 1);
    fixture_free(fixture);
}

/* --- The manifest and CURRENT ----------------------------------------------------------------- */

static void flip_file(struct fixture *fixture, const char *name)
{
    char directory[PATH_MAX];
    char source[PATH_MAX];
    char target[PATH_MAX];
    size_t size = 0;
    join(directory, fixture->root, "patient");
    join(source, fixture->golden, name);
    join(target, directory, name);
    uint8_t *bytes = read_file(source, &size);
    unsigned refused = 0;
    for (size_t at = 0; at < size; at++) {
        copy_directory(fixture->golden, directory);
        bytes[at] ^= (uint8_t)(1U << at % 8);
        write_file(target, bytes, size);
        bytes[at] ^= (uint8_t)(1U << at % 8);
        enum status status = STATUS_OK;
        struct store *store = open_or_refuse(directory, &status);
        const bool whole =
            status == STATUS_OK && check_store(store, &fixture->story) == fixture->story.turns;
        if (status == STATUS_OK && !whole)
            (void)fprintf(stderr, "%s: byte %zu of %zu\n", name, at, size);
        EXPECT(status != STATUS_OK || whole);
        refused += status != STATUS_OK;
        store_close(store);
    }
    EXPECT(refused > 0);
    free(bytes);
}

static void flip_manifest(struct fixture *fixture, unsigned worker)
{
    (void)worker;
    char name[64];
    find_name(name, fixture->golden, "MANIFEST-", "");
    flip_file(fixture, name);
    flip_file(fixture, "CURRENT");
}

TEST(a_flipped_bit_in_the_manifest_loses_nothing_silently)
{
    struct fixture *fixture = fixture_filled((struct story){.first_turns = 30, .turns = 60});
    run_children(flip_manifest, fixture, 1);
    fixture_free(fixture);
}

/* --- kill -9 ---------------------------------------------------------------------------------- */

static int acknowledged_to = -1; /* the pipe that the writing child reports to */

static void report_completed(void *context, uint64_t write_seq, enum status status)
{
    (void)context;
    EXPECT(status == STATUS_OK);
    EXPECT(write(acknowledged_to, &write_seq, sizeof write_seq) == (ssize_t)sizeof write_seq);
}

/* Appends turns as fast as possible, until it is killed. */
static void write_until_killed(struct fixture *fixture, unsigned worker)
{
    (void)worker;
    char live[PATH_MAX];
    join(live, fixture->root, "live");
    struct store_settings settings = settings_for(live);
    settings.completed = report_completed;
    /* Small limits, so that kills also hit full queues, flushes and log switches. */
    settings.backlog_bytes_max = 16 << 10;
    settings.memtable_bytes = 128 << 10;
    struct store *store = NULL;
    EXPECT(store_open(&store, &settings, NULL) == STATUS_OK);
    uint64_t turn = check_store(store, &fixture->story) + 1;
    uint64_t indexes[GROUPS];
    for (uint32_t group = 0; group < GROUPS; group++)
        indexes[group] = last_index(group, turn - 1);
    for (;; turn++) {
        build_turn(store, &fixture->story, turn, indexes[group_of(turn)]);
        indexes[group_of(turn)] += entries_of(turn);
        enum status status = store_submit(store, turn);
        while (status == STATUS_FULL) {
            EXPECT(store_drain(store) == STATUS_OK);
            status = store_submit(store, turn);
        }
        EXPECT(status == STATUS_OK);
    }
}

static uint64_t acknowledged; /* the minimum that the checking child must find */

static void check_after_kill(struct fixture *fixture, unsigned worker)
{
    (void)worker;
    char live[PATH_MAX];
    join(live, fixture->root, "live");
    struct store *store = open_well(live);
    EXPECT(check_store(store, &fixture->story) >= acknowledged);
    _exit(0); /* exit without closing, as another kind of crash */
}

static void kill_while_writing(struct fixture *fixture, struct rng *rng)
{
    int ends[2];
    assert_int_equal(pipe(ends), 0);
    acknowledged_to = ends[1];
    const pid_t pid = start_child(write_until_killed, fixture, 0);
    (void)close(ends[1]);
    uint64_t write_seq = 0;
    for (uint64_t left = 1 + rng_next(rng) % 40; left > 0; left--)
        assert_int_equal(read(ends[0], &write_seq, sizeof write_seq), sizeof write_seq);
    (void)kill(pid, SIGKILL);
    int how = 0;
    assert_int_equal(waitpid(pid, &how, 0), pid);
    assert_true(WIFSIGNALED(how));
    while (read(ends[0], &write_seq, sizeof write_seq) == (ssize_t)sizeof write_seq)
        continue;
    (void)close(ends[0]);
    acknowledged = write_seq;
    run_children(check_after_kill, fixture, 1);
}

static void mark_live(struct fixture *fixture, unsigned worker)
{
    (void)worker;
    char live[PATH_MAX];
    join(live, fixture->root, "live");
    mark_level(live);
}

TEST(no_acknowledged_turn_is_lost_by_kill_9)
{
    struct fixture *fixture = feed_position_new((struct story){0});
    run_children(mark_live, fixture, 1);
    struct rng rng;
    rng_init(&rng, 9);
    for (unsigned i = 0; i < KILLS; i++)
        kill_while_writing(fixture, &rng);
    (void)printf("%u kills, %llu turns\n", KILLS, (unsigned long long)acknowledged);
    fixture_free(fixture);
}
