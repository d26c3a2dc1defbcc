#include "cluster/hunt/players.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/hunt/list.h"

#define CACHE_LINE 64

static_assert(offsetof(struct player, window) + offsetof(struct window, entries) == CACHE_LINE,
              "the hot fields fill the first cache line");
static_assert(offsetof(struct player, bucket) % CACHE_LINE == 0,
              "the cold fields start on the last cache line");
static_assert(sizeof(struct player) == 448, "a player's record matches the memory budget");

static_assert(HUNTS_MAX <= 64, "a word has a bit for each hunt");

uint64_t player_bit(uint16_t treasure)
{
    return treasure < PLAYER_BITS ? UINT64_C(1) << treasure : 0;
}

/* Makes space for one more record. The allocation has a spare one, for alignment. */
static void reserve_record(struct players *players)
{
    if (players->count + 2 <= players->records_allocated)
        return;
    const size_t skipped = (uintptr_t)players->records - (uintptr_t)players->storage;
    players->storage = list_reserve(players->storage, sizeof(struct player), players->count + 2,
                                    &players->records_allocated, NULL);
    char *storage = players->storage;
    const size_t skip = (CACHE_LINE - (uintptr_t)storage % CACHE_LINE) % CACHE_LINE;
    if (skip != skipped)
        memmove(storage + skip, storage + skipped, players->count * sizeof(struct player));
    players->records = (void *)(storage + skip);
    cut_moved(&players->cut, players->records);
}

/* Makes space for the next slot in all arrays, and zeroes it. */
static void clear_next_slot(struct players *players)
{
    const uint32_t slot = players->count, block = slot / PLAYERS_BLOCK;
    reserve_record(players);
    players->misses = list_reserve(players->misses, sizeof players->misses[0], slot + 1,
                                   &players->misses_allocated, &players->misses_cut);
    players->seen_s = list_reserve(players->seen_s, sizeof players->seen_s[0], slot + 1,
                                   &players->seen_allocated, NULL);
    players->hunts = list_reserve(players->hunts, sizeof players->hunts[0], block + 1,
                                  &players->hunts_allocated, NULL);
    memset(&players->records[slot], 0, sizeof players->records[slot]);
    players->misses[slot] = (struct misses){0};
    players->seen_s[slot] = 0;
    if (slot % PLAYERS_BLOCK == 0)
        players->hunts[block] = 0;
}

enum status players_init(struct players *players, uint32_t capacity, uint64_t secret)
{
    *players = (struct players){.capacity = capacity, .secret = secret};
    const enum status status = table_init(&players->index, capacity);
    if (status == STATUS_OK)
        reserve_record(players);
    return status;
}

void players_raise_capacity(struct players *players, uint32_t capacity)
{
    table_raise_capacity(&players->index, capacity);
    players->capacity = capacity;
}

void players_fini(struct players *players)
{
    cut_end(&players->cut);
    cut_end(&players->misses_cut);
    table_fini(&players->index);
    tap_pool_fini(&players->taps);
    free(players->storage);
    free(players->hunts);
    free(players->misses);
    free(players->seen_s);
    *players = (struct players){0};
}

bool players_full(const struct players *players)
{
    return players->count == players->capacity;
}

static uint64_t secret_hash(const struct players *players, uint16_t hunt,
                            const struct player_id *id)
{
    /* The golden ratio spreads a player's hunts over the index. */
    const uint64_t hash = hash_16(players->secret, id->bytes);
    return hash ^ hunt * UINT64_C(0x9e3779b97f4a7c15);
}

static bool is_player(const struct player *player, uint16_t hunt, const struct player_id *id)
{
    return player->hunt == hunt && player_id_equal(&player->id, id);
}

static struct player *find_hashed(const struct players *players, uint16_t hunt,
                                  const struct player_id *id, uint64_t hash)
{
    struct table_probe probe = table_probe(&players->index, hash);
    for (;;) {
        const uint32_t slot = table_next(&players->index, &probe);
        if (slot == TABLE_NONE)
            return NULL;
        struct player *player = &players->records[slot];
        if (is_player(player, hunt, id))
            return player;
    }
}

struct player *players_find(const struct players *players, uint16_t hunt,
                            const struct player_id *id)
{
    return find_hashed(players, hunt, id, secret_hash(players, hunt, id));
}

void players_seek_index(const struct players *players, uint16_t hunt, const struct player_id *id,
                        struct players_search *search)
{
    search->hash = secret_hash(players, hunt, id);
    table_prefetch(&players->index, search->hash);
}

void players_seek_record(const struct players *players, struct players_search *search)
{
    struct table_probe probe = table_probe(&players->index, search->hash);
    search->slot = table_next(&players->index, &probe);
    if (search->slot != TABLE_NONE)
        PREFETCH(&players->records[search->slot]);
}

void players_seek_misses(const struct players *players, const struct players_search *search)
{
    if (search->slot != TABLE_NONE)
        PREFETCH(&players->misses[search->slot]);
}

void players_seek_window(const struct players *players, const struct players_search *search)
{
    if (search->slot == TABLE_NONE)
        return;
    const struct player *player = &players->records[search->slot];
    const struct window_entry *entry = window_coming(&player->window);
    PREFETCH(entry);
    PREFETCH((const char *)(entry + 1) - 1);
    if (player->has_bucket)
        PREFETCH(&player->bucket);
}

struct player *players_seek_finish(const struct players *players,
                                   const struct players_search *search, uint16_t hunt,
                                   const struct player_id *id)
{
    if (search->slot != TABLE_NONE && is_player(&players->records[search->slot], hunt, id))
        return &players->records[search->slot];
    return find_hashed(players, hunt, id, search->hash);
}

struct player *players_add(struct players *players, uint16_t hunt, const struct player_id *id)
{
    CHECK(!players_full(players));
    const uint64_t hash = secret_hash(players, hunt, id);
    CHECK(find_hashed(players, hunt, id, hash) == NULL);
    clear_next_slot(players);
    struct player *player = &players->records[players->count];
    player->id = *id;
    player->hunt = hunt;
    players->hunts[players->count / PLAYERS_BLOCK] |= UINT64_C(1) << hunt;
    table_insert(&players->index, hash, players->count);
    players->count++;
    share_add(&players->by_hunt, hunt, 1);
    return player;
}

void players_change_id(struct players *players, struct player *player, const struct player_id *id)
{
    const uint32_t slot = players_slot(players, player);
    CHECK(players_find(players, player->hunt, id) == NULL);
    players_touch(players, player);
    table_remove(&players->index, secret_hash(players, player->hunt, &player->id), slot);
    player->id = *id;
    table_insert(&players->index, secret_hash(players, player->hunt, id), slot);
}

uint32_t players_slot(const struct players *players, const struct player *player)
{
    const ptrdiff_t slot = player - players->records;
    CHECK(slot >= 0);
    CHECK(slot < (ptrdiff_t)players->count);
    return (uint32_t)slot;
}

void players_miss(struct players *players, const struct player *player, bool with_code)
{
    const uint32_t slot = players_slot(players, player);
    cut_touch(&players->misses_cut, slot);
    uint32_t *count =
        with_code ? &players->misses[slot].codes : &players->misses[slot].without_code;
    *count += *count < UINT32_MAX;
}

const struct tap_set *players_taps(const struct players *players, const struct player *player)
{
    static const struct tap_set none;
    return player->taps != 0 ? tap_pool_at(&players->taps, player->taps) : &none;
}

void players_click(struct players *players, struct player *player, uint16_t treasure, uint64_t t_us)
{
    if (player->taps == 0)
        player->taps = tap_pool_alloc(&players->taps);
    taps_click(tap_pool_modify(&players->taps, player->taps), treasure, t_us);
}

void players_forget_taps(struct players *players, struct player *player, uint16_t treasure)
{
    if (player->taps == 0)
        return;
    struct tap_set *set = tap_pool_modify(&players->taps, player->taps);
    taps_forget(set, treasure);
    if (!taps_empty(set))
        return;
    tap_pool_release(&players->taps, player->taps);
    player->taps = 0;
}

void holdings_init(struct holdings *holdings, const struct player *player,
                   const struct receipts *receipts)
{
    holdings->player = player;
    holdings->receipts = receipts;
    holdings->walked = false;
}

static void walk_receipts(struct holdings *holdings)
{
    memset(holdings->own, 0, sizeof holdings->own);
    memset(holdings->pending, 0, sizeof holdings->pending);
    const struct receipt *receipt = receipts_at(holdings->receipts, holdings->player->receipts);
    while (receipt != NULL) {
        CHECK(receipt->treasure < TREASURE_NUMBERS_MAX);
        const uint64_t bit = UINT64_C(1) << receipt->treasure % 64;
        if (receipt_counts(receipt))
            holdings->own[receipt->treasure / 64] |= bit;
        else if (receipt->outcome == OUTCOME_PENDING)
            holdings->pending[receipt->treasure / 64] |= bit;
        receipt = receipts_at(holdings->receipts, receipt->next);
    }
    holdings->walked = true;
}

static bool holds(struct holdings *holdings, uint64_t bits, const uint64_t *walked,
                  uint16_t treasure)
{
    CHECK(treasure < TREASURE_NUMBERS_MAX);
    if (treasure < PLAYER_BITS)
        return (bits & player_bit(treasure)) != 0;
    if (!holdings->walked)
        walk_receipts(holdings);
    return (walked[treasure / 64] >> treasure % 64 & 1) != 0;
}

bool holdings_own(struct holdings *holdings, uint16_t treasure)
{
    return holds(holdings, holdings->player->own, holdings->own, treasure);
}

bool holdings_pending(struct holdings *holdings, uint16_t treasure)
{
    return holds(holdings, holdings->player->pending, holdings->pending, treasure);
}
