#include "tests/lib/range_fixture.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/ranges/range_snapshot.h"

struct settings range_fixture_settings(uint32_t ranges, uint32_t players_max)
{
    return (struct settings){.cluster_id = 1,
                             .first_epoch = FIRST_EPOCH,
                             .ranges = ranges,
                             .founding_replicas = 1,
                             .epoch_ms = EPOCH_MS,
                             .players_max = players_max};
}

void range_fixture_init(struct range_fixture *fixture, uint32_t range, uint32_t ranges,
                        uint32_t players_max)
{
    static uint64_t secret;
    const struct settings settings = range_fixture_settings(ranges, players_max);
    *fixture = (struct range_fixture){
        .state = range_state_new(&settings, range, ++secret), .index = 10, .term = 1};
    CHECK(fixture->state != NULL);
    arena_init(&fixture->arena);
}

static void release(struct range_applied *applied)
{
    for (uint32_t i = 0; i < applied->summary_count; i++)
        summary_release(applied->summaries[i]);
    *applied = (struct range_applied){0};
}

void range_fixture_fini(struct range_fixture *fixture)
{
    release(&fixture->applied);
    arena_fini(&fixture->arena);
    range_state_free(fixture->state);
}

/* Frees the entry. */
static const struct range_applied *apply(struct range_fixture *fixture, struct log_entry entry)
{
    release(&fixture->applied);
    arena_reset(&fixture->arena, 1 << 20);
    CHECK(range_state_apply(fixture->state, ++fixture->index, &entry, &fixture->arena,
                            &fixture->applied) == STATUS_OK);
    sample_entry_free(&entry);
    return &fixture->applied;
}

const struct range_applied *range_fixture_apply(struct range_fixture *fixture,
                                                const struct record *record)
{
    return apply(fixture, sample_entry(record, fixture->term));
}

const struct range_applied *range_fixture_apply_bytes(struct range_fixture *fixture,
                                                      const uint8_t *data, size_t bytes)
{
    /* An exact-size copy, so that a sanitizer catches overreads. */
    uint8_t *copy = malloc(bytes > 0 ? bytes : 1);
    CHECK(copy != NULL);
    if (bytes > 0)
        memcpy(copy, data, bytes);
    const struct log_entry entry = {
        .term = fixture->term, .type = ENTRY_COMMAND, .data = copy, .bytes = (uint32_t)bytes};
    return apply(fixture, entry);
}

struct range_state *range_fixture_restored(struct range_fixture *fixture, uint32_t range,
                                           uint32_t ranges, uint32_t players_max)
{
    static uint8_t chunk[SNAPSHOT_CHUNK_BYTES_MAX];
    struct settings settings = range_fixture_settings(ranges, players_max);
    struct group_base base = {.index = fixture->index,
                              .term = fixture->term,
                              .replicas_index = 1,
                              .replicas = {.count = 1, .list = {{1, 1, REPLICA_VOTER}}}};
    struct range_restore *restore = range_restore_new(range, 7);
    struct snapshot_writer *writer;
    struct snapshot_reader reader;
    snapshot_reader_init(&reader);
    enum status status = range_snapshot_begin(fixture->state, &settings, &base, &writer);
    for (uint32_t bytes; status == STATUS_OK && (bytes = snapshot_next(writer, chunk)) > 0;) {
        struct snapshot_item item;
        status = snapshot_read_chunk(&reader, chunk, bytes, &item);
        if (status == STATUS_OK && item.whole)
            status = range_restore_item(restore, &item);
    }
    CHECK(status == STATUS_OK);
    range_snapshot_end(fixture->state, writer);
    struct range_state *state = range_restore_finish(restore, &settings, &base);
    snapshot_reader_fini(&reader);
    range_restore_free(restore);
    return state;
}
