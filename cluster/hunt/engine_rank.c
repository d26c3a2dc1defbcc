#include "cluster/hunt/engine_rank.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/hunt/rank_index.h"

/* Each query indexes at least ADDED_MIN more players, or 1/ADDED_SHARE of the backlog: it reads all
 * of their records anyway. */
#define ADDED_MIN   256
#define ADDED_SHARE 32

/* A key holds the hunt in the bits above the score. */
#define HUNT_SHIFT 48
static_assert(BOARD_SCORE_MAX < INT64_C(1) << HUNT_SHIFT, "a score fits below");

struct engine_rank {
    struct rank_index ranks;
    uint32_t built; /* players with lower slots are indexed */

    /* The indexed players whose keys are out of date, as a list of slots and as a bitmap. */
    uint32_t *moved;
    uint32_t moved_count, moved_capacity;
    uint64_t *moved_bits;
    uint32_t word_capacity;
};

struct engine_rank *engine_rank_new(void)
{
    return calloc(1, sizeof(struct engine_rank));
}

void engine_rank_forget(struct engine_rank *ranks)
{
    rank_index_fini(&ranks->ranks);
    free(ranks->moved);
    free(ranks->moved_bits);
    memset(ranks, 0, sizeof *ranks);
}

void engine_rank_free(struct engine_rank *ranks)
{
    if (ranks != NULL)
        engine_rank_forget(ranks);
    free(ranks);
}

/* --- Maintenance ------------------------------------------------------------------------------ */

/* Banned players sort after all hunts. */
#define BANNED UINT16_C(0x8000)

/* Sorts by hunt, then by descending score. A score from another node may be out of range. */
static uint64_t group_of(unsigned hunt, int64_t score)
{
    const int64_t shown = score < 0 ? 0 : score > BOARD_SCORE_MAX ? BOARD_SCORE_MAX : score;
    return (uint64_t)hunt << HUNT_SHIFT | (uint64_t)(BOARD_SCORE_MAX - shown);
}

/* Returns false if out of memory. */
static bool put(const struct engine *engine, uint32_t slot)
{
    const struct player *player = &engine->players.records[slot];
    const struct board_entry entry = engine_board_entry_of(engine, player);
    const struct rank_key key = {
        .group = group_of(player->hunt | (player->banned ? BANNED : 0), entry.score),
        .stamp = entry.hlc,
        .player = entry.player,
    };
    return rank_index_put(&engine->ranks->ranks, slot, &key) == STATUS_OK;
}

static uint64_t slot_bit(uint32_t slot)
{
    return UINT64_C(1) << slot % 64;
}

static bool has_moved(const struct engine_rank *ranks, uint32_t slot)
{
    return (ranks->moved_bits[slot / 64] & slot_bit(slot)) != 0;
}

void engine_rank_moved(struct engine *engine, const struct player *player)
{
    struct engine_rank *ranks = engine->ranks;
    const uint32_t slot = players_slot(&engine->players, player);
    if (slot >= ranks->built || has_moved(ranks, slot))
        return;
    uint32_t *moved =
        array_reserve(ranks->moved, sizeof *moved, ranks->moved_count, &ranks->moved_capacity, 16);
    if (moved == NULL) {
        engine_rank_forget(ranks);
        return;
    }
    ranks->moved = moved;
    moved[ranks->moved_count++] = slot;
    ranks->moved_bits[slot / 64] |= slot_bit(slot);
}

static bool index_moved(const struct engine *engine)
{
    struct engine_rank *ranks = engine->ranks;
    const uint32_t slot = ranks->moved[--ranks->moved_count];
    ranks->moved_bits[slot / 64] &= ~slot_bit(slot);
    return put(engine, slot);
}

static bool index_new(const struct engine *engine)
{
    struct engine_rank *ranks = engine->ranks;
    const uint32_t slot = ranks->built++;
    if (slot % 64 == 0) {
        uint64_t *bits =
            array_reserve(ranks->moved_bits, sizeof *bits, slot / 64, &ranks->word_capacity, 4);
        if (bits == NULL)
            return false;
        ranks->moved_bits = bits;
        bits[slot / 64] = 0;
    }
    return put(engine, slot);
}

uint32_t engine_rank_backlog(const struct engine *engine)
{
    return engine->players.count - engine->ranks->built + engine->ranks->moved_count;
}

uint32_t engine_rank_update(const struct engine *engine, uint32_t limit)
{
    uint32_t done = 0;
    for (; done < limit && engine_rank_backlog(engine) > 0; done++) {
        if (!(engine->ranks->moved_count > 0 ? index_moved(engine) : index_new(engine))) {
            engine_rank_forget(engine->ranks);
            return done + 1;
        }
    }
    return done;
}

/* --- Queries ---------------------------------------------------------------------------------- */

/* Locates `centre` among this range's players. Ties between ranges are broken by range number. */
static struct rank_cursor find_centre(const struct engine *engine, uint16_t hunt,
                                      const struct board_entry *centre)
{
    struct rank_key key = {
        .group = group_of(hunt, centre->score), .stamp = centre->hlc, .player = centre->player};
    if (engine->config.range != centre->range)
        memset(key.player.bytes, engine->config.range < centre->range ? 0xff : 0,
               sizeof key.player.bytes);
    return rank_index_find(&engine->ranks->ranks, &key);
}

/* Builds the entry from the key, not from the record. */
static struct board_entry entry_of(const struct engine *engine, const struct rank_key *key)
{
    return (struct board_entry){
        .score = BOARD_SCORE_MAX - (int64_t)(key->group & ((UINT64_C(1) << HUNT_SHIFT) - 1)),
        .hlc = key->stamp,
        .range = engine->config.range,
        .player = key->player,
    };
}

/* Offers the indexed players on one side of the centre: one more than the limit, since a player
 * exactly at the centre is excluded. Returns the number of keys examined. */
static uint32_t offer_side(const struct engine *engine, uint16_t hunt, bool above,
                           struct nearest *nearest)
{
    const struct engine_rank *ranks = engine->ranks;
    const uint32_t limit = above ? nearest->above.limit : nearest->below.limit;
    struct rank_cursor at = find_centre(engine, hunt, &nearest->centre);
    uint32_t examined = 0, slot;
    for (uint32_t offered = 0; offered <= limit; examined++) {
        const struct rank_key *key = above ? rank_index_previous(&ranks->ranks, &at, &slot)
                                           : rank_index_next(&ranks->ranks, &at, &slot);
        if (key == NULL || key->group >> HUNT_SHIFT != hunt)
            break;
        if (has_moved(ranks, slot))
            continue;
        const struct board_entry entry = entry_of(engine, key);
        nearest_offer(nearest, &entry);
        offered++;
    }
    return examined;
}

static void offer_slot(const struct engine *engine, uint16_t hunt, uint32_t slot,
                       struct nearest *nearest)
{
    const struct player *player = &engine->players.records[slot];
    if (player->hunt != hunt || player->banned)
        return;
    const struct board_entry entry = engine_board_entry_of(engine, player);
    nearest_offer(nearest, &entry);
}

uint32_t engine_rank_offer(const struct engine *engine, uint16_t hunt, struct nearest *nearest)
{
    const struct engine_rank *ranks = engine->ranks;
    const uint32_t backlog = engine_rank_backlog(engine), share = backlog / ADDED_SHARE;
    (void)engine_rank_update(engine, share > ADDED_MIN ? share : ADDED_MIN);
    for (uint32_t i = 0; i < ranks->moved_count; i++)
        offer_slot(engine, hunt, ranks->moved[i], nearest);
    for (uint32_t slot = ranks->built; slot < engine->players.count; slot++)
        offer_slot(engine, hunt, slot, nearest);
    const uint32_t examined = offer_side(engine, hunt, true, nearest);
    return backlog + examined + offer_side(engine, hunt, false, nearest);
}
