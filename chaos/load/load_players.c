#include "chaos/load/load_players.h"

#include <stdlib.h>
#include <string.h>

#include "chaos/load/load_itinerary.h"
#include "cluster/base/bounds.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"

/* Random players to try when looking for one that suits the mix. */
#define TRIES 8

/* One in this many misses tries to be off the route, or to have a wrong answer. */
#define STRAY_ONE_IN 2
#define WRONG_ANSWER "no idea, sorry"

/* The share of claims after closing that were made before it, and by how much at most. */
#define LATE_PERCENT 80
#define OFFLINE_MS   1000

/* With a schedule: how often a careless player misses although they are behind, and how often a
 * player with nothing to seek returns to a find. */
#define CARELESS_ONE_IN 3
#define ALREADY_ONE_IN  3

/* Returns a version 8 (custom) UUID, per RFC 9562. */
static struct player_id make_id(struct rng *rng)
{
    struct player_id id;
    uint64_t words[2];
    for (size_t i = 0; i < 2; i++)
        words[i] = rng_next(rng);
    memcpy(id.bytes, words, sizeof id.bytes);
    id.bytes[6] = (uint8_t)((id.bytes[6] & 0x0f) | 0x80);
    id.bytes[8] = (uint8_t)((id.bytes[8] & 0x3f) | 0x80);
    return id;
}

enum status load_players_init(struct load_players *ret_players, const struct load_hunt *hunt,
                              uint32_t count, uint64_t seed)
{
    CHECK(count > 0);
    *ret_players = (struct load_players){.hunt = hunt, .count = count};
    ret_players->held_words = (hunt->definition->treasure_count + 63U) / 64;
    ret_players->list = calloc(count, sizeof *ret_players->list);
    ret_players->held = calloc((size_t)count * ret_players->held_words, sizeof(uint64_t));
    ret_players->free = calloc(count, sizeof *ret_players->free);
    if (ret_players->list == NULL || ret_players->held == NULL || ret_players->free == NULL) {
        load_players_fini(ret_players);
        return STATUS_NO_MEMORY;
    }
    rng_init(&ret_players->rng, seed);
    for (uint32_t i = 0; i < count; i++)
        ret_players->list[i].id = make_id(&ret_players->rng);
    return STATUS_OK;
}

void load_players_fini(struct load_players *players)
{
    free(players->list);
    free(players->held);
    free(players->free);
    free(players->pools);
    load_pace_fini(&players->pace);
    *players = (struct load_players){0};
}

static bool holds(const struct load_players *players, uint32_t player, uint16_t treasure)
{
    const uint64_t *held = &players->held[(size_t)player * players->held_words];
    return (held[treasure / 64] >> (treasure % 64) & 1) != 0;
}

static void give(struct load_players *players, uint32_t player, uint16_t treasure)
{
    if (holds(players, player, treasure))
        return;
    players->held[(size_t)player * players->held_words + treasure / 64] |= UINT64_C(1)
                                                                           << (treasure % 64);
    players->list[player].held++;
    players->list[player].has_all = false;
}

static bool take_list(struct load_players *players, uint32_t player, const json_t *list)
{
    if (!json_is_array(list))
        return false;
    for (size_t i = 0; i < json_array_size(list); i++) {
        const char *id = json_string_value(json_array_get(list, i));
        const int32_t treasure = id != NULL ? load_hunt_find(players->hunt, id, -1) : -1;
        if (treasure >= 0)
            give(players, player, (uint16_t)treasure);
    }
    return true;
}

enum status load_players_resume(struct load_players *players, uint32_t player, const json_t *page)
{
    CHECK(player < players->count);
    const char *digits = json_string_value(json_object_get(page, "last_seq"));
    if (digits == NULL || digits[0] < '0' || digits[0] > '9')
        return STATUS_INVALID;
    char *end;
    const unsigned long long last_seq = strtoull(digits, &end, 10);
    /* Above half the seq space, a long run could exhaust it. */
    if (*end != '\0' || last_seq > SEQ_MAX / 2)
        return STATUS_INVALID;
    if (!take_list(players, player, json_object_get(page, "found")) ||
        !take_list(players, player, json_object_get(page, "pending")) ||
        !take_list(players, player, json_object_get(page, "won")))
        return STATUS_INVALID;
    players->list[player].last_seq = (uint32_t)last_seq;
    return STATUS_OK;
}

/* Choosing what to claim. */

static bool has_required(const struct load_players *players, uint32_t player,
                         const struct treasure *treasure)
{
    uint32_t held = 0;
    for (uint16_t i = 0; i < treasure->requires_count; i++)
        held += holds(players, player, treasure->requires[i]);
    return held >= treasure_requires_needed(treasure);
}

static bool has_schedule(const struct load_players *players)
{
    return players->pace.players != NULL;
}

static bool is_open(const struct load_players *players, uint32_t player, uint16_t at)
{
    const struct treasure *treasure = &players->hunt->definition->treasures[at];
    const uint32_t reactions = has_schedule(players) ? players->pace.players[player].reactions : 0;
    return !players->hunt->sold_out[at] && treasure->unlock_reactions <= reactions &&
           !holds(players, player, at) && has_required(players, player, treasure);
}

static struct load_itinerary itinerary_of(const struct load_players *players, uint32_t player)
{
    return (struct load_itinerary){.definition = players->hunt->definition,
                                   .stations = players->hunt->stations,
                                   .player = players->list[player].id,
                                   .held = &players->held[(size_t)player * players->held_words]};
}

static bool is_in_window(const struct treasure *treasure, int64_t time_ms)
{
    return !treasure->has_window ||
           (treasure->window_from_ms <= time_ms && time_ms < treasure_closes_ms(treasure));
}

/* Returns true if the player is to find a treasure that opens only later, and so must not finish
 * yet. */
static bool awaits_treasure(const struct load_players *players, uint32_t player, int64_t time_ms)
{
    const struct definition *definition = players->hunt->definition;
    if (!has_schedule(players) || load_pace_is_careless(player))
        return false;
    for (uint16_t at = 0; at < definition->treasure_count; at++) {
        const struct treasure *treasure = &definition->treasures[at];
        if ((treasure->has_window && time_ms < treasure->window_from_ms) ||
            (player == LOAD_PACE_FAVOURITE &&
             treasure->unlock_reactions > players->pace.players[player].reactions))
            return true;
    }
    return false;
}

/* Returns a treasure that the player could find now, scanning from a random index, or
 * LOAD_NO_TREASURE. */
static int32_t find_open(struct load_players *players, uint32_t player, int64_t time_ms)
{
    const struct definition *definition = players->hunt->definition;
    const uint16_t count = definition->treasure_count;
    const int32_t start = players->hunt->start, finish = players->hunt->finish;
    if (players->list[player].has_all || (finish >= 0 && holds(players, player, (uint16_t)finish)))
        return LOAD_NO_TREASURE;
    if (start >= 0 && !holds(players, player, (uint16_t)start) &&
        time_ms < treasure_closes_ms(&definition->treasures[start]))
        return is_in_window(&definition->treasures[start], time_ms) ? start : LOAD_NO_TREASURE;
    uint16_t at = (uint16_t)rng_below(&players->rng, count);
    struct load_itinerary itinerary = itinerary_of(players, player);
    bool later = false, may_finish = false;
    for (uint16_t i = 0; i < count; i++) {
        if (is_open(players, player, at) && load_itinerary_allows(&itinerary, at)) {
            const bool now = is_in_window(&definition->treasures[at], time_ms);
            if (now && at != finish)
                return at;
            may_finish |= now;
            later = true;
        }
        at = at + 1 < count ? (uint16_t)(at + 1) : 0;
    }
    players->list[player].has_all = !later;
    return may_finish && !awaits_treasure(players, player, time_ms) ? finish : LOAD_NO_TREASURE;
}

/* Returns a treasure that the player has, scanning from a random index. */
static int32_t find_held(struct load_players *players, uint32_t player)
{
    const uint16_t count = players->hunt->definition->treasure_count;
    if (players->list[player].held == 0)
        return LOAD_NO_TREASURE;
    uint16_t at = (uint16_t)rng_below(&players->rng, count);
    while (!holds(players, player, at))
        at = at + 1 < count ? (uint16_t)(at + 1) : 0;
    return at;
}

enum load_intent {
    INTENT_NOTHING,
    INTENT_ALREADY,
    INTENT_FOUND,
};

static enum load_intent draw_intent(struct rng *rng)
{
    const uint64_t percent = rng_below(rng, 100);
    return percent < 60 ? INTENT_NOTHING : percent < 90 ? INTENT_ALREADY : INTENT_FOUND;
}

static int32_t find_treasure(struct load_players *players, uint32_t player, enum load_intent intent,
                             int64_t time_ms)
{
    switch (intent) {
    case INTENT_NOTHING:
        return LOAD_NO_TREASURE;
    case INTENT_ALREADY:
        return find_held(players, player);
    case INTENT_FOUND:
        return find_open(players, player, time_ms);
    }
    UNREACHABLE();
}

/* Removes an entry by moving the gap to the end of the holders, then to the end of the pool. */
static void pool_remove(struct load_pool *pool, uint32_t at)
{
    CHECK(at < pool->count);
    if (at < pool->holders) {
        pool->free[at] = pool->free[--pool->holders];
        at = pool->holders;
    }
    pool->free[at] = pool->free[--pool->count];
}

static void put_back(struct load_players *players, uint32_t player)
{
    struct load_pool *pool = &players->pools[players->list[player].range];
    uint32_t at = pool->count++;
    if (players->list[player].held > 0) {
        pool->free[at] = pool->free[pool->holders];
        at = pool->holders++;
    }
    pool->free[at] = player;
}

enum status load_players_begin(struct load_players *players, uint32_t ranges)
{
    CHECK(players->pools == NULL && ranges >= 1 && ranges <= RANGES_MAX);
    players->pools = calloc(ranges, sizeof *players->pools);
    if (players->pools == NULL)
        return STATUS_NO_MEMORY;
    players->ranges = ranges;
    for (uint32_t i = 0; i < players->count; i++) {
        struct load_player *player = &players->list[i];
        player->range = (uint16_t)hash_range(hash_player(&player->id), ranges);
        players->pools[player->range].count++;
    }
    uint32_t *free = players->free;
    for (uint32_t i = 0; i < ranges; i++) {
        players->pools[i].free = free;
        free += players->pools[i].count;
        players->pools[i].count = 0;
    }
    for (uint32_t i = 0; i < players->count; i++)
        put_back(players, i);
    return STATUS_OK;
}

/* Draws an intent and picks a free player who can fulfil it. Failing that, picks any player and
 * falls back to a claim that they can make. */
static void choose(struct load_players *players, struct load_pool *pool, struct load_claim *claim,
                   int64_t time_ms)
{
    const enum load_intent intent = draw_intent(&players->rng);
    const bool from_holders = intent == INTENT_ALREADY && pool->holders > 0;
    const uint32_t choice = from_holders ? pool->holders : pool->count;
    const uint32_t tries = intent == INTENT_FOUND ? TRIES : 1;
    uint32_t at = 0;
    claim->treasure = LOAD_NO_TREASURE;
    for (uint32_t i = 0; i < tries && claim->treasure == LOAD_NO_TREASURE; i++) {
        at = (uint32_t)rng_below(&players->rng, choice);
        claim->treasure = find_treasure(players, pool->free[at], intent, time_ms);
    }
    if (claim->treasure == LOAD_NO_TREASURE && intent == INTENT_FOUND)
        claim->treasure = find_held(players, pool->free[at]);
    claim->player = pool->free[at];
    pool_remove(pool, at);
}

static bool is_behind(const struct load_players *players, uint32_t player, int64_t time_ms)
{
    return load_pace_is_behind(&players->pace, player, players->list[player].held, time_ms);
}

/* Returns the position in the pool of the first player who is behind schedule and can act, if
 * `leads` and there is one; otherwise that of the player with the fewest actions. */
static uint32_t find_next_player(const struct load_players *players, const struct load_pool *pool,
                                 bool leads, int64_t time_ms)
{
    uint32_t first = UINT32_MAX, first_at = 0, idlest_at = 0;
    for (uint32_t at = 0; at < pool->count; at++) {
        const uint32_t player = pool->free[at];
        if (players->list[player].last_seq < players->list[pool->free[idlest_at]].last_seq)
            idlest_at = at;
        if (leads && player < first && !players->list[player].has_all &&
            players->pace.players[player].retry_ms <= time_ms &&
            is_behind(players, player, time_ms)) {
            first = player;
            first_at = at;
        }
    }
    return first != UINT32_MAX ? first_at : idlest_at;
}

/* Returns the treasure that the player seeks now, or LOAD_NO_TREASURE. A window does not wait for
 * their schedule. */
static int32_t find_scheduled(struct load_players *players, uint32_t player, int64_t time_ms)
{
    struct load_pace_player *pace = &players->pace.players[player];
    if (pace->taps > 0)
        return pace->treasure;
    if (load_pace_is_careless(player) && rng_chance(&players->rng, 1, CARELESS_ONE_IN))
        return LOAD_NO_TREASURE;
    const int32_t open = find_open(players, player, time_ms);
    const bool behind = is_behind(players, player, time_ms);
    if (open != LOAD_NO_TREASURE &&
        (behind || players->hunt->definition->treasures[open].has_window))
        return open;
    if (behind)
        load_pace_back_off(pace, time_ms);
    return LOAD_NO_TREASURE;
}

static void choose_scheduled(struct load_players *players, struct load_pool *pool,
                             struct load_claim *claim, int64_t time_ms)
{
    const bool leads = rng_chance(&players->rng, 1, 2);
    const uint32_t at = find_next_player(players, pool, leads, time_ms);
    claim->player = pool->free[at];
    pool_remove(pool, at);
    claim->treasure = find_scheduled(players, claim->player, time_ms);
    if (claim->treasure == LOAD_NO_TREASURE && rng_chance(&players->rng, 1, ALREADY_ONE_IN))
        claim->treasure = find_held(players, claim->player);
}

/* Chooses another claim for a player who is already in the request. */
static void choose_for(struct load_players *players, struct load_claim *claim, int64_t time_ms)
{
    claim->treasure = find_treasure(players, claim->player, draw_intent(&players->rng), time_ms);
}

/* Turns some misses into claims on a treasure that is not on the player's route, or that they do
 * not know the answer to: they ask for a tip, give up or guess. */
static void stray(struct load_players *players, struct load_claim *claim)
{
    const struct load_hunt *hunt = players->hunt;
    if ((hunt->stations == NULL && !hunt->has_questions) ||
        !rng_chance(&players->rng, 1, STRAY_ONE_IN))
        return;
    const uint16_t at = (uint16_t)rng_below(&players->rng, hunt->definition->treasure_count);
    const struct treasure *treasure = &hunt->definition->treasures[at];
    struct load_itinerary itinerary = itinerary_of(players, claim->player);
    if (!holds(players, claim->player, at) && !load_itinerary_allows(&itinerary, at)) {
        claim->treasure = at;
    } else if (treasure->tip_count > 0 && rng_chance(&players->rng, 1, 2)) {
        claim->treasure = at;
        claim->tip = (uint8_t)rng_between(&players->rng, 1, treasure->tip_count);
    } else if (treasure->skip && rng_chance(&players->rng, 1, 4)) {
        claim->treasure = at;
        claim->skip = true;
    } else if (treasure->choice_count > 0 && rng_chance(&players->rng, 3, 4)) {
        claim->treasure = at;
        claim->answer = treasure->choices[rng_below(&players->rng, treasure->choice_count)];
    } else if (treasure->answer_count > 0) {
        claim->treasure = at;
        claim->answer = WRONG_ANSWER;
    }
}

/* Chooses the position and the answer. */
static void aim(struct load_players *players, struct load_claim *claim)
{
    const bool careful = has_schedule(players) && !load_pace_is_careless(claim->player);
    claim->answer = NULL;
    claim->tip = 0;
    claim->skip = false;
    claim->verbatim = careful;
    claim->ticket = NULL;
    claim->needs_photo = claim->treasure != LOAD_NO_TREASURE &&
                         players->hunt->definition->treasures[claim->treasure].photo &&
                         !holds(players, claim->player, (uint16_t)claim->treasure);
    if (claim->treasure == LOAD_NO_TREASURE && !careful)
        stray(players, claim);
    if (claim->treasure == LOAD_NO_TREASURE) {
        claim->place = load_hunt_miss(players->hunt, &players->rng);
        return;
    }
    const struct treasure *treasure = &players->hunt->definition->treasures[claim->treasure];
    claim->place = treasure->photo && treasure->placeless
                       ? load_hunt_miss(players->hunt, &players->rng)
                       : load_hunt_aim(players->hunt, (uint16_t)claim->treasure, &players->rng);
    if (claim->answer == NULL && treasure->answer_count > 0)
        claim->answer = treasure->answers[rng_below(&players->rng, treasure->answer_count)].text;
}

static int64_t made_at_ms(struct load_players *players, int64_t now_ms)
{
    const struct definition *definition = players->hunt->definition;
    if (definition->late_ms == 0 || now_ms < definition->closes_at_ms ||
        !rng_chance(&players->rng, LATE_PERCENT, 100))
        return now_ms;
    return definition->closes_at_ms - (int64_t)rng_between(&players->rng, 1, OFFLINE_MS);
}

bool load_players_claim(struct load_players *players, uint32_t range, struct load_claim *claims,
                        uint32_t count, int64_t time_ms)
{
    CHECK(range < players->ranges);
    struct load_pool *pool = &players->pools[range];
    const uint32_t persons = count < pool->count ? count : pool->count;
    if (count > (uint64_t)persons * ACTIONS_PER_PLAYER_MAX)
        return false;
    for (uint32_t i = 0; i < count; i++) {
        struct load_claim *claim = &claims[i];
        if (players->once) {
            claim->player = pool->free[pool->count - 1];
            claim->treasure = 0;
            pool_remove(pool, pool->count - 1);
        } else if (i < persons && has_schedule(players)) {
            choose_scheduled(players, pool, claim, time_ms);
        } else if (i < persons) {
            choose(players, pool, claim, time_ms);
        } else {
            claim->player = claims[i % persons].player;
            choose_for(players, claim, time_ms);
        }
        aim(players, claim);
        claim->seq = ++players->list[claim->player].last_seq;
        claim->time_ms = made_at_ms(players, time_ms);
        claim->emoji = NULL;
    }
    return true;
}

bool load_players_react(struct load_players *players, uint32_t range, struct load_claim *claims,
                        uint32_t count, int64_t time_ms)
{
    CHECK(range < players->ranges);
    const struct definition *definition = players->hunt->definition;
    struct load_pool *pool = &players->pools[range];
    const uint32_t persons = count < pool->count ? count : pool->count;
    if (definition->emoji_count == 0 || players->count < 2 ||
        count > (uint64_t)persons * ACTIONS_PER_PLAYER_MAX)
        return false;
    for (uint32_t i = 0; i < count; i++) {
        struct load_claim *claim = &claims[i];
        *claim = (struct load_claim){.treasure = LOAD_NO_TREASURE, .time_ms = time_ms};
        if (i < persons) {
            const uint32_t at = (uint32_t)rng_below(&players->rng, pool->count);
            claim->player = pool->free[at];
            pool_remove(pool, at);
        } else {
            claim->player = claims[i % persons].player;
        }
        const uint32_t others = (uint32_t)rng_below(&players->rng, players->count - 1);
        claim->to = others < claim->player ? others : others + 1;
        if (has_schedule(players) && claim->player != LOAD_PACE_FAVOURITE &&
            rng_chance(&players->rng, 1, 2))
            claim->to = LOAD_PACE_FAVOURITE;
        claim->emoji = &definition->emoji[rng_below(&players->rng, definition->emoji_count)];
        claim->seq = ++players->list[claim->player].last_seq;
    }
    return true;
}

static void learn_pace(struct load_players *players, const struct load_claim *claim,
                       enum outcome outcome)
{
    if (claim->emoji != NULL && outcome == OUTCOME_REACTED) {
        players->pace.players[claim->to].reactions++;
        players->list[claim->to].has_all = false;
    } else if (claim->treasure != LOAD_NO_TREASURE &&
               !holds(players, claim->player, (uint16_t)claim->treasure)) {
        load_pace_learn(&players->pace.players[claim->player], (uint16_t)claim->treasure, outcome,
                        claim->time_ms);
    }
}

void load_players_learn(struct load_players *players, const struct load_claim *claim,
                        enum outcome outcome, int32_t treasure)
{
    if (has_schedule(players))
        learn_pace(players, claim, outcome);
    /* For a tip, `already` means that it was taken. */
    if (treasure == LOAD_NO_TREASURE || claim->tip > 0)
        return;
    CHECK(treasure < players->hunt->definition->treasure_count);
    switch (outcome) {
    case OUTCOME_FOUND:
    case OUTCOME_PENDING:
    case OUTCOME_WON:
    case OUTCOME_ALREADY:
        give(players, claim->player, (uint16_t)treasure);
        return;
    case OUTCOME_CLOSED:
        /* They have found something else first, by chance, and play on without a start. */
        if (treasure == players->hunt->start && claim->treasure == treasure)
            give(players, claim->player, (uint16_t)treasure);
        return;
    case OUTCOME_SOLD_OUT:
        players->hunt->sold_out[treasure] = true;
        return;
    default:
        return;
    }
}

/* The players repeat cyclically within a request, so stop when the first one recurs. */
void load_players_release(struct load_players *players, const struct load_claim *claims,
                          uint32_t count)
{
    const uint32_t first = count > 0 ? claims[0].player : 0;
    for (uint32_t i = 0; i < count && !players->once; i++) {
        if (i > 0 && claims[i].player == first)
            return;
        put_back(players, claims[i].player);
    }
}
