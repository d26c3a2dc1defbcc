#include "cluster/ranges/range_capacity.h"

#include "cluster/base/check.h"
#include "cluster/hunt/engine_capacity.h"
#include "cluster/ranges/range_state_internal.h"

/* hash_range() divides this many buckets among the ranges, so some ranges get one more. */
#define HASH_BUCKETS UINT64_C(65536)

static uint64_t divide_up(uint64_t dividend, uint64_t divisor)
{
    return (dividend + divisor - 1) / divisor;
}

static uint64_t square_root_up(uint64_t square)
{
    uint64_t root = 0;
    for (uint64_t bit = UINT64_C(1) << 15; bit > 0; bit >>= 1) {
        if ((root + bit) * (root + bit) < square)
            root += bit;
    }
    return root + 1;
}

/* An equal share plus a sixteenth, which covers the variation of large shares only. */
static uint32_t proportional_share(uint32_t players_max, uint32_t ranges)
{
    const uint64_t equal = divide_up(players_max, ranges);
    return (uint32_t)(equal + equal / 16);
}

/* The number of players that hash to a range is binomial. By Bernstein's inequality, it exceeds its
 * mean m by 8 sqrt(m) + 20 with a probability below 10^-12, or 10^-9 for any of 1024 ranges. */
static uint32_t statistical_share(uint32_t players_max, uint32_t ranges)
{
    const uint64_t mean = divide_up(players_max * divide_up(HASH_BUCKETS, ranges), HASH_BUCKETS);
    const uint64_t share = mean + 8 * square_root_up(mean) + 20;
    return share < players_max ? (uint32_t)share : players_max;
}

struct range_capacity range_capacity_of(uint32_t players_max, uint32_t ranges, uint32_t level)
{
    CHECK(players_max <= PLAYERS_MAX_LIMIT);
    const uint32_t proportional = proportional_share(players_max, ranges);
    if (level < LEVEL_CAPACITY)
        return (struct range_capacity){proportional, proportional * RECEIPTS_PER_PLAYER};
    const uint32_t statistical = statistical_share(players_max, ranges);
    const uint32_t players = statistical > proportional ? statistical : proportional;
    const uint64_t receipts = (uint64_t)players * RANGE_RECEIPTS_PER_PLAYER;
    return (struct range_capacity){
        .players = players,
        .receipts = receipts < RANGE_RECEIPTS_MAX ? (uint32_t)receipts : RANGE_RECEIPTS_MAX,
    };
}

uint32_t range_capacity_players_max(const struct range_state *state)
{
    return state->players_max;
}

struct record range_capacity_record(uint32_t players_max, uint8_t body[RANGE_CAPACITY_BYTES])
{
    struct writer writer;
    writer_init(&writer, body, RANGE_CAPACITY_BYTES);
    put_u32(&writer, players_max);
    return (struct record){.kind = RECORD_CAPACITY, .body = body, .body_bytes = writer.used};
}

void range_capacity_update(struct range_state *state)
{
    const struct range_capacity capacity =
        range_capacity_of(state->players_max, state->ranges, state->level);
    engine_raise_capacity(state->engine, capacity.players, capacity.receipts);
}

void range_capacity_put(const struct range_state *state, struct writer *writer)
{
    put_u32(writer, state->players_max);
}

bool range_capacity_take(struct range_state *state, struct reader *reader)
{
    const uint32_t players_max = take_u32(reader);
    if (!reader_ok(reader) || players_max < state->players_max || players_max > PLAYERS_MAX_LIMIT)
        return false;
    state->players_max = players_max;
    range_capacity_update(state);
    return true;
}

bool range_capacity_apply(struct range_state *state, const struct record *record)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    return record->body_bytes == RANGE_CAPACITY_BYTES && range_capacity_take(state, &reader);
}
