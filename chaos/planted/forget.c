#include "chaos/planted/forget.h"

#include <stdio.h>
#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/ranges/range_snapshot.h"
#include "cluster/ranges/range_state_internal.h"
#include "cluster/snapshot/snapshot.h"
#include "cluster/values/record.h"

/* Per-range state of this replica since the process started. */
struct watched {
    uint64_t term;             /* of the last entry */
    bool due;                  /* the next accepted claims will be dropped */
    struct range_state *stale; /* earlier results may still point into it */
};

static struct watched ranges[RANGES_MAX];
static struct settings settings;

void forget_settings(const struct settings *given)
{
    settings = *given;
}

void forget_restored(const struct range_state *state, uint64_t term)
{
    ranges[state->range] = (struct watched){.term = term, .stale = ranges[state->range].stale};
}

/* Depends only on the seed, range and term, so that all replicas agree. */
static bool chosen(uint32_t range, uint64_t term)
{
    static uint64_t one_in, seed;
    static bool known;
    if (!known) {
        const char *wanted = getenv("CAIRN_FORGET");
        char *end = NULL;
        one_in = wanted != NULL ? strtoull(wanted, &end, 10) : 0;
        seed = end != NULL && *end == ':' ? strtoull(end + 1, NULL, 10) : 0;
        known = true;
    }
    const uint64_t key[2] = {range, term};
    return one_in > 0 && hash_chain(seed, key, sizeof key) % one_in == 0;
}

static struct range_state *read_back(struct snapshot_writer *writer, uint32_t range)
{
    static uint8_t chunk[SNAPSHOT_CHUNK_BYTES_MAX];
    struct range_restore *restore = range_restore_new(range, 1);
    CHECK(restore != NULL);
    struct snapshot_reader reader;
    snapshot_reader_init(&reader);
    for (uint32_t bytes = snapshot_next(writer, chunk); bytes > 0;
         bytes = snapshot_next(writer, chunk)) {
        struct snapshot_item item;
        CHECK(snapshot_read_chunk(&reader, chunk, bytes, &item) == STATUS_OK);
        CHECK(!item.whole || range_restore_item(restore, &item) == STATUS_OK);
    }
    struct settings ignored;
    struct group_base base;
    struct range_state *copy = range_restore_finish(restore, &ignored, &base);
    snapshot_reader_fini(&reader);
    range_restore_free(restore);
    return copy;
}

static struct range_state *copy_of(struct range_state *state, uint64_t index, uint64_t term)
{
    const struct group_base base = {
        .index = index,
        .term = term,
        .replicas_index = 1,
        .replicas = {.count = 1, .list = {{.number = 1, .node = 1, .role = REPLICA_VOTER}}},
    };
    struct snapshot_writer *writer;
    CHECK(range_snapshot_begin(state, &settings, &base, &writer) == STATUS_OK);
    struct range_state *copy = read_back(writer, state->range);
    range_snapshot_end(state, writer);
    return copy;
}

static bool accepted(const struct range_applied *applied)
{
    for (uint32_t i = 0; i < applied->count; i++) {
        if (!applied->results[i].replayed && outcome_accepted(applied->results[i].outcome))
            return true;
    }
    return false;
}

/* Closes in the copy the epochs that the entry closed. */
static void close_alike(apply_fn *apply, struct range_state *copy, const struct range_state *state,
                        uint64_t index, uint64_t term, struct arena *arena)
{
    uint8_t data[2 * RECORD_HEADER_BYTES];
    const struct record record = {
        .kind = RECORD_CLOSE,
        .stamp = state->last_hlc,
        .epoch = state->open_epoch - 1,
    };
    CHECK(record_encode(&record, data, sizeof data) == STATUS_OK);
    const struct log_entry entry = {
        .term = term, .data = data, .bytes = (uint32_t)record_bytes(&record)};
    struct range_applied applied;
    CHECK(apply(copy, index, &entry, arena, &applied) == STATUS_OK && !applied.ignored);
    for (uint32_t i = 0; i < applied.summary_count; i++)
        summary_release(applied.summaries[i]);
}

/* Rolls the state back, except for its clock. */
static void go_back(struct range_state *state, struct range_state *before)
{
    before->last_hlc = state->last_hlc;
    const struct range_state after = *state;
    *state = *before;
    *before = after;
}

static bool is_due(struct watched *watched, const struct range_state *state, uint64_t term)
{
    if (term != watched->term) {
        watched->due = watched->term != 0 && chosen(state->range, term);
        watched->term = term;
    }
    /* The state cannot be copied while a snapshot is being taken. */
    return watched->due && !state->graveyard.open;
}

enum status forget_apply(apply_fn *apply, struct range_state *state, uint64_t index,
                         const struct log_entry *entry, struct arena *arena,
                         struct range_applied *ret_applied)
{
    struct watched *watched = &ranges[state->range];
    if (!is_due(watched, state, entry->term))
        return apply(state, index, entry, arena, ret_applied);
    const struct watched now = *watched;
    struct range_state *before = copy_of(state, index, entry->term);
    *watched = now; /* copying called forget_restored, as a restart does */
    const enum status status = apply(state, index, entry, arena, ret_applied);
    if (status != STATUS_OK || !accepted(ret_applied)) {
        range_state_free(before);
        return status;
    }
    if (state->open_epoch > before->open_epoch)
        close_alike(apply, before, state, index, entry->term, arena);
    go_back(state, before);
    range_state_free(watched->stale);
    watched->stale = before;
    watched->due = false;
    (void)fprintf(stderr, "planted: range %u dropped entry %llu of term %llu\n", state->range,
                  (unsigned long long)index, (unsigned long long)entry->term);
    return status;
}
