#include "cluster/hunt/engine_rank.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/engine_internal.h"
#include "cluster/hunt/rank_index.h"

/* Changes are applied in batches of this size. */
#define MOVED_MAX 1024

/* The index is dropped after this many batches without a query. */
#define UNQUERIED_MAX 64

/* Each query indexes at least ADDED_MIN more players, or 1/ADDED_SHARE of the remainder: it reads
 * all of their records anyway. */
#define ADDED_MIN   256
#define ADDED_SHARE 32

/* A key holds the hunt in the bits above the score. */
#define HUNT_SHIFT 48
_Static_assert(BOARD_SCORE_MAX < INT64_C(1) << HUNT_SHIFT, "a score fits below");

struct engine_rank {
    struct rank_index ranks;
    uint32_t built; /* players with lower slots are indexed */
    uint32_t unqueried;
    uint32_t moved_count;
    uint32_t moved[MOVED_MAX];
};

struct engine_rank *engine_rank_new(void)
{
    return calloc(1, sizeof(struct engine_rank));
}

void engine_rank_forget(struct engine_rank *ranks)
{
    rank_index_fini(&ranks->ranks);
    ranks->built = 0;
    ranks->unqueried = 0;
    ranks->moved_count = 0;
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

/* Returns false, and drops the index, if out of memory. */
static bool put(const struct engine *engine, uint32_t slot)
{
    const struct player *player = &engine->players.records[slot];
    const struct board_entry entry = engine_place_of(engine, player);
    const struct rank_key key = {
        .group = group_of(player->hunt | (player->banned ? BANNED : 0), entry.score),
        .stamp = entry.hlc,
        .player = entry.player,
    };
    if (rank_index_put(&engine->ranks->ranks, slot, &key) == STATUS_OK)
        return true;
    engine_rank_forget(engine->ranks);
    return false;
}

static void apply_moves(const struct engine *engine)
{
    struct engine_rank *ranks = engine->ranks;
    const uint32_t count = ranks->moved_count;
    ranks->moved_count = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (!put(engine, ranks->moved[i]))
            return;
    }
}

void engine_rank_moved(struct engine *engine, const struct player *player)
{
    struct engine_rank *ranks = engine->ranks;
    const uint32_t slot = players_slot(&engine->players, player);
    if (slot >= ranks->built)
        return;
    ranks->moved[ranks->moved_count++] = slot;
    if (ranks->moved_count < MOVED_MAX)
        return;
    if (++ranks->unqueried > UNQUERIED_MAX)
        engine_rank_forget(ranks);
    else
        apply_moves(engine);
}

static void extend_index(const struct engine *engine)
{
    struct engine_rank *ranks = engine->ranks;
    const uint32_t left = engine->players.count - ranks->built;
    const uint32_t share = left / ADDED_SHARE > ADDED_MIN ? left / ADDED_SHARE : ADDED_MIN;
    const uint32_t end = ranks->built + (share < left ? share : left);
    if (ranks->ranks.where == NULL &&
        rank_index_init(&ranks->ranks, engine->players.capacity) != STATUS_OK)
        return;
    for (uint32_t slot = ranks->built; slot < end; slot++) {
        if (!put(engine, slot))
            return;
        ranks->built = slot + 1;
    }
}

/* --- Queries ---------------------------------------------------------------------------------- */

/* Locates `place` among this range's players. Ties between ranges are broken by range number. */
static struct rank_cursor find_place(const struct engine *engine, uint16_t hunt,
                                     const struct board_entry *place)
{
    struct rank_key key = {
        .group = group_of(hunt, place->score), .stamp = place->hlc, .player = place->player};
    if (engine->config.range != place->range)
        memset(key.player.bytes, engine->config.range < place->range ? 0xff : 0,
               sizeof key.player.bytes);
    return rank_index_find(&engine->ranks->ranks, &key);
}

/* Builds the entry from the key, not from the record. Returns false for another hunt's key. */
static bool offer_key(const struct engine *engine, uint16_t hunt, const struct rank_key *key,
                      struct nearest *nearest)
{
    if (key->group >> HUNT_SHIFT != hunt)
        return false;
    const struct board_entry entry = {
        .score = BOARD_SCORE_MAX - (int64_t)(key->group & ((UINT64_C(1) << HUNT_SHIFT) - 1)),
        .hlc = key->stamp,
        .range = engine->config.range,
        .player = key->player,
    };
    nearest_offer(nearest, &entry);
    return true;
}

/* Offers one more than the limit, since a player exactly at the place is excluded. */
static void offer_ordered(const struct engine *engine, uint16_t hunt, struct nearest *nearest)
{
    const struct rank_index *ranks = &engine->ranks->ranks;
    const struct rank_cursor place = find_place(engine, hunt, &nearest->place);
    struct rank_cursor at = place;
    for (uint32_t i = 0; i <= nearest->above.limit; i++) {
        const struct rank_key *key = rank_index_previous(ranks, &at);
        if (key == NULL || !offer_key(engine, hunt, key, nearest))
            break;
    }
    at = place;
    for (uint32_t i = 0; i <= nearest->below.limit; i++) {
        const struct rank_key *key = rank_index_next(ranks, &at);
        if (key == NULL || !offer_key(engine, hunt, key, nearest))
            break;
    }
}

void engine_rank_offer(const struct engine *engine, uint16_t hunt, struct nearest *nearest)
{
    struct engine_rank *ranks = engine->ranks;
    ranks->unqueried = 0;
    apply_moves(engine);
    extend_index(engine);
    offer_ordered(engine, hunt, nearest);
    for (uint32_t slot = ranks->built; slot < engine->players.count; slot++) {
        const struct player *player = &engine->players.records[slot];
        if (player->hunt != hunt || player->banned)
            continue;
        const struct board_entry entry = engine_place_of(engine, player);
        nearest_offer(nearest, &entry);
    }
}
