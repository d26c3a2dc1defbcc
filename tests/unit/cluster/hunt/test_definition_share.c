/* tests/unit/cluster/hunt/test_definition_share.c -- Ranges that use one pool hold one copy of each
 * hunt, and behave like ranges that share nothing. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/ranges/range_pauses.h"
#include "cluster/ranges/range_snapshot.h"
#include "cluster/ranges/version_record.h"
#include "tests/lib/engine_checks.h"
#include "tests/lib/range_fixture.h"
#include "tests/lib/test.h"

#define START_MS ((int64_t)FIRST_EPOCH * EPOCH_MS)
#define HUNT     2

static struct intern_pool pool;

static struct range_state *range_new(struct intern_pool *shared)
{
    const struct settings settings = range_fixture_settings(1, 10);
    struct range_state *range = range_state_new(&settings, 0, 1);
    assert_non_null(range);
    range_state_share(range, shared);
    return range;
}

/* Treasure i is named "t<i>". */
static struct definition *hunt_new(uint16_t treasures)
{
    struct definition *hunt = definition_new(treasures);
    assert_non_null(hunt);
    hunt->hunt = (struct name){"hunt"};
    hunt->emoji[hunt->emoji_count++] = (struct emoji){.length = 4, .text = "\xf0\x9f\x8e\x89"};
    for (uint16_t i = 0; i < treasures; i++) {
        hunt->treasures[i] = (struct treasure){.number = i, .x = 100 * i, .radius = 5, .supply = i};
        (void)snprintf(hunt->treasures[i].id.text, sizeof(struct name), "t%u", (unsigned)i);
    }
    return hunt;
}

/* Returns false if the record was ignored. */
static bool apply(struct range_state *range, struct record record)
{
    record.level = LEVEL_NEWEST;
    record.hunt = HUNT;
    record.stamp = epoch_start(FIRST_EPOCH, EPOCH_MS);
    const struct log_entry entry = sample_entry(&record, 1);
    const bool applied = range_accepts(range, 1, &entry);
    sample_entry_free(&entry);
    return applied;
}

static bool learn(struct range_state *range, uint32_t version, const struct definition *hunt)
{
    return apply(range, sample_learn(HUNT, version, hunt));
}

static void publish(struct range_state *range, uint32_t version, const struct definition *hunt,
                    uint64_t epoch)
{
    assert_true(learn(range, version, hunt));
    assert_true(
        apply(range, (struct record){.kind = RECORD_RESOLVE, .version = version, .epoch = epoch}));
    assert_true(apply(range, (struct record){.kind = RECORD_CLOSE, .epoch = epoch - 1}));
}

/* Returns a copy of the range that was made through a snapshot, and uses the pool. */
static struct range_state *restored(struct range_state *range)
{
    static uint8_t chunk[SNAPSHOT_CHUNK_BYTES_MAX];
    struct group_base base = {.index = 1, .term = 1, .replicas_index = 1};
    base.replicas.list[base.replicas.count++] =
        (struct replica){.number = 1, .node = 1, .role = REPLICA_VOTER};
    const struct settings settings = range_fixture_settings(1, 10);
    struct snapshot_writer *writer;
    assert_int_equal(STATUS_OK, range_snapshot_begin(range, &settings, &base, &writer));
    struct range_restore *restore = range_restore_new(0, 2);
    range_restore_share(restore, &pool);
    struct snapshot_reader reader;
    snapshot_reader_init(&reader);
    for (uint32_t bytes; (bytes = snapshot_next(writer, chunk)) > 0;) {
        struct snapshot_item item;
        assert_int_equal(STATUS_OK, snapshot_read_chunk(&reader, chunk, bytes, &item));
        if (item.whole)
            assert_int_equal(STATUS_OK, range_restore_item(restore, &item));
    }
    struct settings read;
    struct range_state *copy = range_restore_finish(restore, &read, &base);
    snapshot_reader_fini(&reader);
    range_restore_free(restore);
    range_snapshot_end(range, writer);
    return copy;
}

static const struct hunt_state *state_of(struct range_state *range)
{
    return engine_hunt(range_state_engine(range), HUNT);
}

static void assert_same_memory(struct range_state *one, struct range_state *other)
{
    assert_non_null(state_of(one)->definition);
    assert_ptr_equal(state_of(one)->definition, state_of(other)->definition);
    assert_ptr_equal(state_of(one)->places, state_of(other)->places);
    assert_ptr_equal(state_of(one)->facts, state_of(other)->facts);
    assert_ptr_equal(state_of(one)->emoji, state_of(other)->emoji);
}

static int pool_is_empty(void **state)
{
    (void)state;
    return pool.count == 0 && pool.bytes == 0 ? 0 : -1;
}

TEST_FIXTURE(NULL, pool_is_empty);

TEST(a_second_range_shares_the_definition_whether_from_the_log_or_a_snapshot)
{
    struct definition *hunt = hunt_new(TREASURES_MAX);
    struct range_state *first = range_new(&pool), *second = range_new(&pool);
    publish(first, 1, hunt, FIRST_EPOCH + 1);
    const size_t bytes = pool.bytes;
    publish(second, 1, hunt, FIRST_EPOCH + 1);
    struct range_state *third = restored(first);
    assert_int_equal(bytes, pool.bytes);
    range_state_free(first);
    assert_same_memory(second, third);
    assert_null(state_of(third)->awards);
    assert_in_range(sizeof(struct hunt_state) + board_bytes(state_of(third)->board), 0, 512);
    range_state_free(second);
    range_state_free(third);
    definition_free(hunt);
}

TEST(a_version_that_a_pause_shifts_is_shared_unless_its_start_differs)
{
    struct definition *hunt = hunt_new(3);
    hunt->has_closes_at = true;
    hunt->closes_at_ms = START_MS + 99999;
    hunt->resumes = 1;
    hunt->paused_at_ms = START_MS;
    struct range_state *ranges[4] = {range_new(&pool), range_new(&pool), range_new(&pool)};
    assert_true(learn(ranges[0], 1, hunt));
    ranges[3] = restored(ranges[0]);
    publish(ranges[1], 1, hunt, FIRST_EPOCH + 2);
    publish(ranges[2], 1, hunt, FIRST_EPOCH + 1);
    const struct record resolve = {.kind = RECORD_RESOLVE, .version = 1, .epoch = FIRST_EPOCH + 1};
    assert_true(apply(ranges[3], resolve));
    assert_true(apply(ranges[3], (struct record){.kind = RECORD_CLOSE, .epoch = FIRST_EPOCH}));
    range_state_free(ranges[0]);
    ranges[0] = restored(ranges[2]);
    assert_same_memory(ranges[0], ranges[2]);
    assert_same_memory(ranges[0], ranges[3]);
    assert_int_equal(hunt->closes_at_ms + EPOCH_MS, state_of(ranges[0])->definition->closes_at_ms);
    assert_int_equal(hunt->closes_at_ms + 2 * EPOCH_MS,
                     state_of(ranges[1])->definition->closes_at_ms);
    for (uint32_t i = 0; i < 4; i++)
        range_state_free(ranges[i]);
    definition_free(hunt);
}

static bool amend(struct range_state *range, uint32_t version, uint64_t epoch, uint32_t resumed,
                  const struct amendment *amendment)
{
    uint8_t body[VERSION_AMENDED_BYTES];
    version_body_encode_amended(resumed, amendment, body);
    return apply(range, (struct record){.kind = RECORD_VERSION,
                                        .version = version,
                                        .epoch = epoch,
                                        .body = body,
                                        .body_bytes = sizeof body});
}

/* The hunt alternates between two definitions, and then never repeats one. */
TEST(amended_versions_are_shared_and_a_range_that_stays_behind_retains_none)
{
    struct definition *hunt = hunt_new(100);
    struct range_state *ranges[3] = {range_new(&pool), range_new(&pool), range_new(&pool)};
    for (uint32_t i = 0; i < 3; i++)
        publish(ranges[i], 1, hunt, FIRST_EPOCH + 1);
    const size_t bytes = pool.bytes;
    for (uint32_t version = 2; version < 20; version++) {
        const bool frozen = version % 2 == 0 || version > 10;
        const struct amendment amendment = {.base = version - 1,
                                            .has_frozen_at = frozen,
                                            .frozen_at_ms = version > 10 ? version : frozen};
        assert_true(amend(ranges[0], version, FIRST_EPOCH, 0, &amendment));
        assert_true(amend(ranges[1], version, FIRST_EPOCH, 0, &amendment));
        assert_same_memory(ranges[0], ranges[1]);
        assert_int_equal(frozen, state_of(ranges[0])->definition->has_frozen_at);
        assert_in_range(pool.bytes, bytes, 2 * bytes);
    }
    assert_false(amend(ranges[2], 20, FIRST_EPOCH, 0, &(struct amendment){.base = 19}));
    for (uint32_t i = 0; i < 3; i++)
        range_state_free(ranges[i]);
    definition_free(hunt);
}

TEST(scheduled_versions_are_limited_and_survive_a_snapshot)
{
    struct definition *hunt = hunt_new(3);
    struct range_state *range = range_new(&pool);
    publish(range, 1, hunt, FIRST_EPOCH + 1);
    uint8_t since[sizeof(uint64_t)];
    assert_true(apply(range, range_pause_record(HUNT, 1, 0, since)));
    assert_true(amend(range, 2, FIRST_EPOCH + 2, 0, &(struct amendment){.base = 1}));
    assert_true(amend(range, 3, FIRST_EPOCH + 3, 1, &(struct amendment){.base = 2}));
    assert_false(amend(range, 4, FIRST_EPOCH + 4, 1, &(struct amendment){.base = 3}));
    assert_true(amend(range, 4, FIRST_EPOCH + 3, 1, &(struct amendment){.base = 3}));
    struct range_state *copy = restored(range);
    assert_true(apply(copy, (struct record){.kind = RECORD_CLOSE, .epoch = FIRST_EPOCH + 1}));
    assert_int_equal(2, state_of(copy)->version);
    assert_int_not_equal(0, range_state_paused(copy));
    assert_true(apply(copy, (struct record){.kind = RECORD_CLOSE, .epoch = FIRST_EPOCH + 2}));
    assert_int_equal(4, state_of(copy)->version);
    assert_int_equal(0, range_state_paused(copy));
    range_state_free(copy);
    range_state_free(range);
    definition_free(hunt);
}

TEST(a_range_that_moves_on_changes_neither_another_range_nor_its_own_names)
{
    struct definition *hunt = hunt_new(2), *larger = hunt_new(500);
    larger->treasures[1].supply = 9;
    struct range_state *ahead = range_new(&pool), *behind = range_new(&pool);
    struct range_state *alone = range_new(NULL);
    publish(ahead, 1, hunt, FIRST_EPOCH + 1);
    publish(behind, 1, hunt, FIRST_EPOCH + 1);
    publish(alone, 1, hunt, FIRST_EPOCH + 1);
    const char *id = hunt_state_treasure_id(state_of(ahead), 1);
    publish(ahead, 2, larger, FIRST_EPOCH + 2);
    assert_int_equal(engine_digest(range_state_engine(alone)),
                     engine_digest(range_state_engine(behind)));
    assert_int_equal(1, hunt_state_supply(state_of(behind), 1));
    range_state_free(behind);

    assert_ptr_equal(id, hunt_state_treasure_id(state_of(ahead), 1));
    assert_string_equal("t1", id);
    assert_int_equal(9, hunt_state_supply(state_of(ahead), 1));
    publish(alone, 2, larger, FIRST_EPOCH + 2);
    assert_int_equal(engine_digest(range_state_engine(alone)),
                     engine_digest(range_state_engine(ahead)));
    range_state_free(ahead);
    range_state_free(alone);
    definition_free(hunt);
    definition_free(larger);
}

TEST(an_index_is_shared_only_if_positions_radii_codes_and_plane_are_equal)
{
    for (uint32_t change = 0; change <= 5; change++) {
        struct definition *hunt = hunt_new(2);
        const struct places *before = places_share(&pool, hunt);
        hunt->treasures[1].points = 7;
        hunt->treasures[1].x += change == 1;
        hunt->treasures[1].y += change == 2;
        hunt->treasures[1].radius += change == 3;
        hunt->plane = change == 4 ? PLANE_GEO : PLANE_FLAT;
        if (change == 5)
            hunt->treasures[1].code = (struct code){.text = "SECRET"};
        const struct places *after = places_share(&pool, hunt);
        assert_int_equal(change == 0, before == after);
        places_release(before);
        places_release(after);
        definition_free(hunt);
    }
}

TEST(an_invalid_definition_is_ignored_by_every_range)
{
    struct definition *hunt = hunt_new(2);
    hunt->treasures[1].radius = 0;
    struct range_state *first = range_new(&pool), *second = range_new(&pool);
    assert_false(learn(first, 1, hunt));
    assert_false(learn(second, 1, hunt));
    assert_int_equal(0, pool.count);
    range_state_free(first);
    range_state_free(second);
    definition_free(hunt);
}

TEST(a_pool_holds_more_copies_than_it_has_buckets)
{
    enum { COPIES = 4 * INTERN_BUCKETS };
    static const uint32_t *copies[COPIES];
    for (uint32_t i = 0; i < COPIES; i++)
        copies[i] = intern(&pool, &i, sizeof i, NULL);
    for (uint32_t i = 0; i < COPIES; i += 2)
        intern_release(copies[i]);
    assert_int_equal(COPIES / 2, pool.count);
    for (uint32_t i = 1; i < COPIES; i += 2) {
        assert_ptr_equal(copies[i], intern(&pool, &i, sizeof i, NULL));
        intern_release(copies[i]);
        assert_int_equal(i, *copies[i]);
        intern_release(copies[i]);
    }
}
