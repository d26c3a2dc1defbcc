/* tests/sim/cluster/ranges/test_range_snapshot.c -- Snapshots of a range's state: the bytes are
 * unaffected by concurrent changes, a restored state equals the original, and damaged snapshots are
 * rejected. A failure prints seed=. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/hash.h"
#include "cluster/epochs/settle.h"
#include "cluster/ranges/range_snapshot.h"
#include "cluster/snapshot/snapshot.h"
#include "tests/lib/engine_checks.h"
#include "tests/lib/sample_records.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/range_play.h"

#define SEEDS 12

/* Digests of the snapshot and the state that the first release produced from the same log. */
#define FIRST_LEVEL_DIGEST UINT64_C(0xdefb3146e2790d7c)
#define FIRST_STATE_DIGEST UINT64_C(0xd7d2eb7c7d347974)

/* A snapshot as stored in a file. */
struct file {
    struct {
        uint8_t *data;
        uint32_t bytes;
    } chunks[256];
    uint32_t count;
};

static void file_clear(struct file *file)
{
    for (uint32_t i = 0; i < file->count; i++)
        free(file->chunks[i].data);
    *file = (struct file){0};
}

/* Returns false when the snapshot is complete. */
static bool write_chunk(struct snapshot_writer *writer, struct file *file)
{
    static uint8_t chunk[SNAPSHOT_CHUNK_BYTES_MAX];
    const uint32_t bytes = snapshot_next(writer, chunk);
    assert_false(snapshot_failed(writer));
    if (bytes == 0)
        return false;
    assert_true(file->count < 256);
    assert_true(bytes <= SNAPSHOT_CHUNK_BYTES_MAX);
    uint8_t *data = malloc(bytes);
    assert_non_null(data);
    memcpy(data, chunk, bytes);
    file->chunks[file->count].data = data;
    file->chunks[file->count++].bytes = bytes;
    return true;
}

static void write_file(struct range_state *state, const struct settings *settings,
                       const struct group_base *base, struct file *file)
{
    struct snapshot_writer *writer;
    assert_int_equal(range_snapshot_begin(state, settings, base, &writer), STATUS_OK);
    while (write_chunk(writer, file))
        continue;
    range_snapshot_end(state, writer);
}

static void write_now(struct range_play *play, struct file *file)
{
    const struct group_base base = range_play_base(play);
    write_file(play->state, &play->settings, &base, file);
}

/* Returns the state restored from the file, or NULL if it is rejected. */
static struct range_state *read_file(const struct file *file, struct group_base *ret_base)
{
    struct range_restore *restore = range_restore_new(0, 99);
    assert_non_null(restore);
    struct snapshot_reader reader;
    snapshot_reader_init(&reader);
    bool ended = false;
    enum status status = STATUS_OK;
    for (uint32_t i = 0; i < file->count && status == STATUS_OK; i++) {
        struct snapshot_item item;
        status = snapshot_read_chunk(&reader, file->chunks[i].data, file->chunks[i].bytes, &item);
        if (status == STATUS_OK && item.whole)
            status = range_restore_item(restore, &item);
        ended = item.ended;
    }
    assert_true(status == STATUS_OK || status == STATUS_CORRUPT);
    struct settings settings;
    struct range_state *state =
        status == STATUS_OK && ended ? range_restore_finish(restore, &settings, ret_base) : NULL;
    snapshot_reader_fini(&reader);
    range_restore_free(restore);
    return state;
}

static bool same_bytes(const struct file *a, const struct file *b)
{
    bool same = a->count == b->count;
    for (uint32_t i = 0; same && i < a->count; i++)
        same = a->chunks[i].bytes == b->chunks[i].bytes &&
               memcmp(a->chunks[i].data, b->chunks[i].data, a->chunks[i].bytes) == 0;
    return same;
}

static void play_records(struct range_play *play, uint32_t records)
{
    for (uint32_t i = 0; i < records; i++)
        range_play_next(play);
}

static void assert_same_state(struct range_state *a, struct range_state *b, uint64_t seed)
{
    if (range_state_digest(a) != range_state_digest(b) ||
        engine_digest(range_state_engine(a)) != engine_digest(range_state_engine(b)))
        fail_msg("seed=%llu: not the same state", (unsigned long long)seed);
}

/* ---- The same state. */

/* Runs at this level. Returns the numbers of settlements and corrections. */
static uint64_t restore_again_and_again(uint32_t level, uint64_t *ret_corrected)
{
    uint64_t settled = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct range_play play;
        range_play_init(&play, seed, 40);
        play.level = level;
        for (uint32_t round = 0; round < 6; round++) {
            play_records(&play, 100);
            struct file file = {0}, again = {0};
            write_now(&play, &file);
            range_state_free(play.twin);
            struct group_base base;
            play.twin = read_file(&file, &base);
            assert_non_null(play.twin);
            assert_int_equal(base.index, play.index);
            assert_int_equal(base.term, 3);
            assert_same_state(play.state, play.twin, seed);
            base = range_play_base(&play);
            write_file(play.twin, &play.settings, &base, &again);
            if (!same_bytes(&file, &again))
                fail_msg("seed=%llu: restored, it writes other bytes", (unsigned long long)seed);
            file_clear(&file);
            file_clear(&again);
        }
        play_records(&play, 300);
        assert_false(play.differed);
        assert_same_state(play.state, play.twin, seed);
        settled += play.settled;
        *ret_corrected += play.corrected;
        assert_true(play.actions > 1000);
        assert_true(play.epochs > 10);
        range_play_fini(&play);
    }
    return settled;
}

TEST(a_restored_range_is_identical_and_stays_so)
{
    uint64_t corrected = 0;
    assert_true(restore_again_and_again(0, &corrected) > SEEDS);
}

TEST(a_restored_range_with_corrections_is_identical_and_stays_so)
{
    uint64_t corrected = 0;
    assert_true(restore_again_and_again(3, &corrected) > SEEDS);
    assert_true(corrected > 15 * SEEDS);
}

TEST(a_restored_range_keeps_its_supply_tables_and_the_roles_of_its_corrections)
{
    uint64_t corrected = 0;
    assert_true(restore_again_and_again(LEVEL_SUPPLY_TABLES, &corrected) > SEEDS);
    assert_true(corrected > 15 * SEEDS);
}

TEST(a_restored_range_keeps_which_reasons_are_shown)
{
    uint64_t corrected = 0;
    assert_true(restore_again_and_again(LEVEL_SHOW_REASON, &corrected) > SEEDS);
    assert_true(corrected > 15 * SEEDS);
}

/* Claims settled at an older level become the same decisions on every replica, whether it applied
 * the log or started from a snapshot. */
TEST(raising_the_level_gives_a_restored_replica_the_same_state_as_the_original)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct range_play play;
        range_play_init(&play, seed, 40);
        play_records(&play, 400);
        struct file file = {0};
        struct group_base base;
        write_now(&play, &file);
        play.twin = read_file(&file, &base);
        assert_non_null(play.twin);
        play.level = 3;
        play_records(&play, 100);
        assert_false(play.differed);
        assert_same_state(play.state, play.twin, seed);
        file_clear(&file);
        range_play_fini(&play);
    }
}

/* Snapshots must stay byte-identical for nodes that support only the first level. */
TEST(a_snapshot_at_the_first_level_keeps_its_recorded_digest)
{
    struct range_play play;
    range_play_init(&play, 4, 60);
    play_records(&play, 800);
    assert_int_equal(range_state_level(play.state), LEVEL_FIRST);
    struct file file = {0};
    write_now(&play, &file);
    uint64_t digest = 0;
    for (uint32_t i = 0; i < file.count; i++)
        digest = hash_chain(digest, file.chunks[i].data, file.chunks[i].bytes);
    assert_true(play.epochs > 10);
    assert_true(play.settled > 0);
    if (digest != FIRST_LEVEL_DIGEST || range_state_digest(play.state) != FIRST_STATE_DIGEST)
        fail_msg("snapshot %llx, state %llx", (unsigned long long)digest,
                 (unsigned long long)range_state_digest(play.state));
    file_clear(&file);
    range_play_fini(&play);
}

TEST(the_level_is_raised_by_a_record_and_restored_with_the_state)
{
    struct range_play play;
    range_play_init(&play, 6, 40);
    play_records(&play, 200);
    struct file before = {0}, after = {0};
    write_now(&play, &before);
    struct group_base base;
    play.twin = read_file(&before, &base);
    assert_non_null(play.twin);
    assert_int_equal(range_state_level(play.twin), LEVEL_FIRST);

    play.level = 2;
    play_records(&play, 1);
    play.level = 1; /* from a lagging leader; the raised level still applies */
    play_records(&play, 200);
    assert_false(play.differed);
    assert_int_equal(range_state_level(play.state), 2);
    assert_int_equal(range_state_level(play.twin), 2);

    write_now(&play, &after);
    range_state_free(play.twin);
    play.twin = read_file(&after, &base);
    assert_non_null(play.twin);
    assert_int_equal(range_state_level(play.twin), 2);
    play_records(&play, 200);
    assert_false(play.differed);
    assert_same_state(play.state, play.twin, 6);
    file_clear(&before);
    file_clear(&after);
    range_play_fini(&play);
}

/* Returns the highest seq in a player's window, regardless of the seq reported to them. */
static uint32_t highest_seq(const struct range_play *play, uint16_t hunt, uint32_t player)
{
    static struct player_page page;
    engine_player(range_state_engine(play->state), hunt,
                  generate_player(play->hunts[hunt].players, player), &(struct moment){0}, &page);
    return page.last_seq;
}

/* Writes, reads and writes again. */
static void renew_twin(struct range_play *play)
{
    struct file file = {0}, again = {0};
    struct group_base base;
    write_now(play, &file);
    range_state_free(play->twin);
    play->twin = read_file(&file, &base);
    assert_non_null(play->twin);
    base = range_play_base(play);
    write_file(play->twin, &play->settings, &base, &again);
    assert_true(same_bytes(&file, &again));
    assert_same_state(play->state, play->twin, 9);
    file_clear(&file);
    file_clear(&again);
}

TEST(names_their_locks_and_token_generations_are_restored)
{
    const struct player_id locked = {{1}}, renamed = {{2}}, renewed = {{3}};
    const struct player_name none = {""}, chosen = {"Otters"};
    struct player_name name;
    struct range_play play;
    range_play_init(&play, 1, 10);
    play.level = LEVEL_NEWEST;
    play_records(&play, 100);
    struct engine *engine = range_state_engine(play.state);
    const struct engine_entry entry = {
        .slots = UINT32_MAX, .hlc = range_state_last_hlc(play.state), .name = {"Team"}};
    assert_int_equal(engine_enter_player(engine, 0, &locked, &entry), STATUS_OK);
    assert_int_equal(engine_enter_player(engine, 0, &renamed, &entry), STATUS_OK);
    assert_int_equal(engine_enter_player(engine, 0, &renewed, &entry), STATUS_OK);
    assert_int_equal(engine_name_player(engine, 0, &locked, &none, entry.hlc), STATUS_OK);
    assert_int_equal(engine_name_self(engine, 0, &renamed, &chosen), STATUS_OK);
    assert_int_equal(engine_renew_token(engine, 0, &renewed, 300), STATUS_OK);

    renew_twin(&play);
    engine = range_state_engine(play.twin);
    assert_int_equal(engine_name_self(engine, 0, &locked, &chosen), STATUS_LOCKED);
    assert_true(engine_name(engine, 0, &renamed, &name));
    assert_string_equal(name.text, chosen.text);
    assert_int_equal(engine_generation(engine, 0, &renamed), 1);
    assert_int_equal(engine_generation(engine, 0, &renewed), 300);
    range_play_fini(&play);
}

/* Starts a range that is full, at the level before LEVEL_CAPACITY. */
static void fill_small_range(struct range_play *play, uint64_t seed)
{
    range_play_init_limited(play, seed, 300, 16);
    play->level = LEVEL_CAPACITY - 1;
    play_records(play, 200);
    assert_int_equal(engine_players(range_state_engine(play->state)), 17);
}

TEST(a_raised_capacity_is_restored)
{
    for (uint64_t seed = 1; seed <= SEEDS / 3; seed++) {
        struct range_play play;
        fill_small_range(&play, seed);
        renew_twin(&play);
        play.level = LEVEL_CAPACITY;
        for (uint32_t players_max = 32; players_max <= 128; players_max *= 2) {
            range_play_raise(&play, players_max);
            play_records(&play, 5);
            renew_twin(&play);
            play_records(&play, 200);
            assert_false(play.differed);
            assert_int_equal(engine_players(range_state_engine(play.twin)), players_max / 16 * 17);
        }
        range_play_fini(&play);
    }
}

/* The arrays move several times while they are being read. */
TEST(a_snapshot_is_unaffected_by_a_raise_and_the_growth_after_it)
{
    for (uint64_t seed = 1; seed <= SEEDS / 3; seed++) {
        struct range_play play;
        struct file quiet = {0}, busy = {0};
        struct snapshot_writer *writer;
        fill_small_range(&play, seed);
        write_now(&play, &quiet);
        const struct group_base base = range_play_base(&play);
        assert_int_equal(range_snapshot_begin(play.state, &play.settings, &base, &writer),
                         STATUS_OK);
        play.level = LEVEL_CAPACITY;
        range_play_raise(&play, 1000);
        play_records(&play, 600);
        assert_true(engine_players(range_state_engine(play.state)) > 256);
        while (write_chunk(writer, &busy))
            play_records(&play, 10);
        range_snapshot_end(play.state, writer);
        assert_true(same_bytes(&quiet, &busy));
        file_clear(&quiet);
        file_clear(&busy);
        range_play_fini(&play);
    }
}

/* At the first level these players have no seq left. That state too must be read as the first
 * release wrote it. */
TEST(players_whose_seqs_wrapped_around_are_restored)
{
    enum { PLAYERS = 30 };
    uint32_t before[RANGE_PLAY_HUNTS][PLAYERS], shut_out = 0, on_again = 0;
    struct range_play play;
    range_play_init(&play, 9, PLAYERS);
    for (uint16_t hunt = 0; hunt < RANGE_PLAY_HUNTS; hunt++)
        generate_high_seqs(play.hunts[hunt].players);
    play_records(&play, 400);
    for (uint16_t hunt = 0; hunt < RANGE_PLAY_HUNTS; hunt++) {
        for (uint32_t i = 0; i < PLAYERS; i++) {
            before[hunt][i] = highest_seq(&play, hunt, i);
            shut_out += before[hunt][i] == SEQ_MAX;
        }
    }
    assert_true(shut_out > PLAYERS);
    renew_twin(&play);
    assert_int_equal(range_state_level(play.twin), LEVEL_FIRST);

    play.level = 2;
    for (uint32_t round = 0; round < 10; round++) {
        play_records(&play, 20);
        renew_twin(&play);
    }
    for (uint16_t hunt = 0; hunt < RANGE_PLAY_HUNTS; hunt++) {
        for (uint32_t i = 0; i < PLAYERS; i++)
            on_again += highest_seq(&play, hunt, i) < before[hunt][i];
    }
    assert_true(on_again > PLAYERS / 2);
    assert_false(play.differed);
    range_play_fini(&play);
}

TEST(a_board_rebuilt_from_a_snapshot_equals_the_original)
{
    static struct board_entry before[BOARD_TOP], after[BOARD_TOP];
    struct range_play play;
    /* More players than fit in the top list. */
    range_play_init(&play, 3, 3 * BOARD_TOP);
    play_records(&play, 1500);
    struct file file = {0};
    write_now(&play, &file);
    struct group_base base;
    struct range_state *twin = read_file(&file, &base);
    assert_non_null(twin);
    uint64_t scorers = 0;
    for (uint16_t hunt = 0; hunt < RANGE_PLAY_HUNTS; hunt++) {
        struct board *a = engine_board(range_state_engine(play.state), hunt);
        struct board *b = engine_board(range_state_engine(twin), hunt);
        assert_int_equal(board_players(a), board_players(b));
        assert_int_equal(board_buckets(a), board_buckets(b));
        static struct board_bucket left[4096], right[4096];
        const uint32_t scores = board_buckets_after(a, -1, left, 4096);
        assert_true(scores < 4096);
        assert_int_equal(scores, board_buckets_after(b, -1, right, 4096));
        for (uint32_t i = 0; i < scores; i++) {
            assert_true(left[i].score == right[i].score);
            assert_int_equal(left[i].players, right[i].players);
        }
        const uint32_t count = board_top(a, before);
        assert_int_equal(count, board_top(b, after));
        for (uint32_t i = 0; i < count; i++)
            assert_int_equal(board_entry_compare(&before[i], &after[i]), 0);
        scorers += count;
    }
    assert_true(scorers > 100);
    file_clear(&file);
    range_state_free(twin);
    range_play_fini(&play);
}

TEST(a_partial_settlement_is_restored)
{
    struct range_play play;
    range_play_init(&play, 5, 20);
    do
        range_play_next(&play);
    while (play.epochs < 3 ||
           range_state_settle_next(play.state) >= range_state_open_epoch(play.state));
    range_play_half_settle(&play);
    struct file file = {0};
    write_now(&play, &file);
    struct group_base base;
    play.twin = read_file(&file, &base);
    assert_non_null(play.twin);
    play_records(&play, 400);
    assert_false(play.differed);
    assert_same_state(play.state, play.twin, 5);
    file_clear(&file);
    range_play_fini(&play);
}

/* ---- Concurrent changes. */

TEST(concurrent_changes_do_not_affect_a_snapshot)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct range_play play;
        range_play_init(&play, seed, 700);
        play_records(&play, 300);
        struct file still = {0}, moving = {0};
        write_now(&play, &still);

        const struct group_base base = range_play_base(&play);
        struct snapshot_writer *writer;
        assert_int_equal(range_snapshot_begin(play.state, &play.settings, &base, &writer),
                         STATUS_OK);
        do
            play_records(&play, 1 + (uint32_t)(seed % 4) * 20);
        while (write_chunk(writer, &moving));
        range_snapshot_end(play.state, writer);
        if (!same_bytes(&still, &moving))
            fail_msg("seed=%llu: a change got into the snapshot", (unsigned long long)seed);
        file_clear(&still);
        file_clear(&moving);
        range_play_fini(&play);
    }
}

TEST(an_aborted_snapshot_leaves_nothing_behind)
{
    struct range_play play;
    range_play_init(&play, 8, 50);
    play_records(&play, 200);
    for (uint32_t chunks = 0; chunks < 8; chunks++) {
        const struct group_base base = range_play_base(&play);
        struct snapshot_writer *writer;
        struct file file = {0};
        assert_int_equal(range_snapshot_begin(play.state, &play.settings, &base, &writer),
                         STATUS_OK);
        for (uint32_t i = 0; i < chunks && write_chunk(writer, &file); i++)
            play_records(&play, 10);
        play_records(&play, 10);
        range_snapshot_end(play.state, writer);
        file_clear(&file);
    }
    range_play_fini(&play);
}

/* ---- Damage. */

/* A small snapshot that has every kind of content. */
static void small_file(struct range_play *play, struct file *file, uint32_t level)
{
    range_play_init(play, 2, 6);
    play->level = level;
    do
        range_play_next(play);
    while (play->settled < 2 || play->actions < 200 ||
           engine_pending(range_state_engine(play->state)) == 0 ||
           range_state_settle_next(play->state) >= range_state_open_epoch(play->state));
    range_play_half_settle(play);
    write_now(play, file);
}

TEST(a_flipped_bit_is_refused_wherever_it_is)
{
    struct range_play play;
    struct file file = {0};
    small_file(&play, &file, LEVEL_FIRST);
    struct group_base base;
    for (uint32_t i = 0; i < file.count; i++) {
        for (uint32_t at = 0; at < file.chunks[i].bytes; at++) {
            file.chunks[i].data[at] ^= (uint8_t)(1U << at % 8);
            assert_null(read_file(&file, &base));
            file.chunks[i].data[at] ^= (uint8_t)(1U << at % 8);
        }
    }
    struct range_state *whole = read_file(&file, &base);
    assert_non_null(whole);
    range_state_free(whole);
    file_clear(&file);
    range_play_fini(&play);
}

/* Recomputes the digests, as a forger would. */
static void seal_again(struct file *file)
{
    uint64_t digest = 0;
    for (uint32_t i = 0; i < file->count; i++) {
        uint8_t *data = file->chunks[i].data;
        digest = hash_chain(digest, data, 8);
        digest = hash_chain(digest, data + SNAPSHOT_HEADER_BYTES,
                            file->chunks[i].bytes - SNAPSHOT_HEADER_BYTES);
        for (uint32_t b = 0; b < 8; b++)
            data[8 + b] = (uint8_t)(digest >> (8 * b));
    }
}

static void apply(struct range_state *made, struct record *record)
{
    record->stamp = range_state_last_hlc(made);
    const struct log_entry entry = sample_entry(record, 3);
    (void)range_accepts(made, 1 << 20, &entry);
    sample_entry_free(&entry);
}

/* The restored state must still judge, close and settle. */
static void exercise(struct range_play *play, struct range_state *made)
{
    arena_reset(&play->arena, (size_t)4 << 20);
    uint8_t *body = arena_alloc(&play->arena, SETTLE_PART_BYTES_MAX);
    struct writer writer;
    writer_init(&writer, body, SETTLE_PART_BYTES_MAX);
    for (uint32_t i = 0; i < 30; i++) {
        struct action action;
        generate_action(play->hunts[i % 2].players, &play->rng, (int64_t)(play->now_us / 1000),
                        &action);
        action_encode(&action, &writer);
    }
    struct record acts = {
        .kind = RECORD_ACTIONS, .count = 30, .body = body, .body_bytes = writer.used};
    apply(made, &acts);
    struct record closes = {.kind = RECORD_CLOSE, .epoch = range_state_open_epoch(made)};
    apply(made, &closes);
    const struct settle_part part = {
        .from = range_state_settle_next(made),
        .through = range_state_open_epoch(made) - 1,
        .part = 1,
        .parts = 1,
    };
    writer_init(&writer, body, SETTLE_PART_BYTES_MAX);
    settle_put_part(&part, &writer);
    struct record settles = {.kind = RECORD_SETTLE, .body = body, .body_bytes = writer.used};
    apply(made, &settles);
}

static void forge_every_byte(uint32_t level)
{
    struct range_play play;
    struct file file = {0};
    small_file(&play, &file, level);
    uint32_t refused = 0, accepted = 0;
    for (uint32_t i = 0; i < file.count; i++) {
        for (uint32_t at = 0; at < file.chunks[i].bytes; at++) {
            const uint8_t before = file.chunks[i].data[at];
            file.chunks[i].data[at] = (uint8_t)(before + (at % 3 == 0 ? 1 : 0x80));
            seal_again(&file);
            struct group_base base;
            struct range_state *made = read_file(&file, &base);
            refused += made == NULL;
            accepted += made != NULL;
            if (made != NULL) {
                (void)engine_digest(range_state_engine(made));
                struct file again = {0};
                write_file(made, &play.settings, &base, &again);
                file_clear(&again);
                exercise(&play, made);
                range_state_free(made);
            }
            file.chunks[i].data[at] = before;
        }
    }
    seal_again(&file);
    assert_true(refused > 1000);
    assert_true(accepted > 0);
    file_clear(&file);
    range_play_fini(&play);
}

TEST(a_forged_snapshot_is_rejected_or_restores_a_working_state)
{
    forge_every_byte(LEVEL_FIRST);
    forge_every_byte(LEVEL_NEWEST);
}

TEST(chunks_of_mixed_or_unknown_levels_are_rejected)
{
    struct range_play play;
    struct file file = {0};
    small_file(&play, &file, LEVEL_FIRST);
    struct group_base base;
    file.chunks[file.count - 1].data[0] = 2;
    seal_again(&file);
    assert_null(read_file(&file, &base));
    for (uint32_t i = 0; i < file.count; i++)
        file.chunks[i].data[0] = LEVEL_NEWEST + 1;
    seal_again(&file);
    assert_null(read_file(&file, &base));
    file_clear(&file);
    range_play_fini(&play);
}

TEST(a_missing_moved_or_repeated_chunk_is_refused)
{
    struct range_play play;
    struct file file = {0};
    small_file(&play, &file, LEVEL_FIRST);
    assert_true(file.count > 4);
    struct group_base base;
    for (uint32_t without = 0; without < file.count; without++) {
        struct file cut = file;
        cut.count--;
        for (uint32_t i = without; i < cut.count; i++)
            cut.chunks[i] = file.chunks[i + 1];
        assert_null(read_file(&cut, &base));
    }
    for (uint32_t at = 0; at + 1 < file.count; at++) {
        struct file moved = file, twice = file;
        moved.chunks[at] = file.chunks[at + 1];
        moved.chunks[at + 1] = file.chunks[at];
        assert_null(read_file(&moved, &base));
        twice.chunks[at + 1] = file.chunks[at];
        assert_null(read_file(&twice, &base));
    }
    struct file longer = file;
    longer.chunks[longer.count++] = file.chunks[file.count - 1];
    assert_null(read_file(&longer, &base));
    file_clear(&file);
    range_play_fini(&play);
}

TEST(a_chunk_of_another_snapshot_is_refused)
{
    struct range_play play;
    struct file file = {0}, later = {0};
    small_file(&play, &file, LEVEL_FIRST);
    play_records(&play, 20);
    write_now(&play, &later);
    struct group_base base;
    const uint32_t least = file.count < later.count ? file.count : later.count;
    for (uint32_t i = 0; i < least; i++) {
        struct file mixed = file;
        mixed.chunks[i] = later.chunks[i];
        assert_null(read_file(&mixed, &base));
    }
    file_clear(&file);
    file_clear(&later);
    range_play_fini(&play);
}
