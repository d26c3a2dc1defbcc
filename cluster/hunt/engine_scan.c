#include "cluster/hunt/engine_scan.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_internal.h"

uint32_t engine_seek(const uint64_t *stamp, size_t stride, uint32_t count, uint64_t from)
{
    uint32_t low = 0, high = count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        uint64_t own;
        memcpy(&own, (const char *)stamp + middle * stride, sizeof own);
        if (own < from)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static void begin(struct engine_scan *scan)
{
    CHECK(scan->looks > 0);
    CHECK(scan->capacity > 0);
    scan->count = 0;
    scan->through = UINT64_MAX;
}

static bool may_continue(const struct engine_scan *scan)
{
    return scan->looks > 0 && scan->count < scan->capacity;
}

static void enter(struct engine_scan *scan, uint64_t hlc, uint32_t at)
{
    scan->entries[scan->count++] = (struct engine_scan_entry){.hlc = hlc, .at = at};
}

static uint32_t next_block(uint32_t at, uint32_t block)
{
    return (at / block + 1) * block;
}

void engine_scan_players(const struct engine *engine, uint16_t hunt, struct engine_scan *scan)
{
    const struct players *players = &engine->players;
    const struct player *records = players->records;
    uint32_t at = engine_seek(&records->joined, sizeof records[0], players->count, scan->from);
    begin(scan);
    for (; at < players->count && may_continue(scan); scan->looks--) {
        if ((players->hunts[at / PLAYERS_BLOCK] >> hunt & 1) == 0) {
            at = next_block(at, PLAYERS_BLOCK);
            continue;
        }
        if (records[at].joined >= scan->before)
            return;
        if (records[at].hunt == hunt && !engine_banned_before(engine, &records[at], scan->before))
            enter(scan, records[at].joined, at);
        at++;
    }
    if (at < players->count)
        scan->through = records[at - 1].joined;
}

/* Inserts in order, and drops the last entry of a full list. */
static void insert(struct engine_scan *scan, uint64_t key, uint32_t at)
{
    struct engine_scan_entry *entries = scan->entries;
    const uint32_t position = engine_seek(&entries->hlc, sizeof entries[0], scan->count, key);
    if (position == scan->capacity)
        return;
    scan->count += scan->count < scan->capacity;
    memmove(entries + position + 1, entries + position,
            (scan->count - 1 - position) * sizeof entries[0]);
    entries[position] = (struct engine_scan_entry){.hlc = key, .at = at};
}

void engine_scan_misses(const struct engine *engine, uint16_t hunt, bool with_code,
                        struct engine_scan *scan)
{
    const struct players *players = &engine->players;
    begin(scan);
    for (uint32_t at = 0; at < players->count; at++) {
        if ((players->hunts[at / PLAYERS_BLOCK] >> hunt & 1) == 0) {
            at = next_block(at, PLAYERS_BLOCK) - 1;
            continue;
        }
        const uint32_t count =
            with_code ? players->misses[at].codes : players->misses[at].without_code;
        const uint64_t key = (uint64_t)(UINT32_MAX - count) << 32 | at;
        if (count == 0 ||
            (scan->count == scan->capacity && key > scan->entries[scan->count - 1].hlc))
            continue;
        const struct player *player = &players->records[at];
        if (player->hunt == hunt && player->joined < scan->before &&
            !engine_banned_before(engine, player, scan->before))
            insert(scan, key, at);
    }
}

void engine_scan_claims(const struct engine *engine, uint16_t hunt, uint16_t treasure,
                        struct engine_scan *scan)
{
    const struct receipts *receipts = &engine->receipts;
    const struct receipt *list = receipts->list;
    uint32_t at = engine_seek(&list->hlc, sizeof list[0], receipts->count, scan->from);
    begin(scan);
    for (; at < receipts->count && may_continue(scan); scan->looks--) {
        if (!receipts_may_have(receipts, at, hunt, treasure)) {
            at = next_block(at, RECEIPTS_BLOCK);
            continue;
        }
        if (list[at].hlc >= scan->before)
            return;
        if (list[at].treasure == treasure && engine->players.records[list[at].player].hunt == hunt)
            enter(scan, list[at].hlc, at);
        at++;
    }
    if (at < receipts->count)
        scan->through = list[at - 1].hlc;
}

void engine_scan_sold_out(const struct engine *engine, uint16_t hunt, uint16_t treasure,
                          struct engine_scan *scan)
{
    struct attempts_walk walk = attempts_of_prize(&engine->attempts, hunt, treasure);
    begin(scan);
    for (const struct attempt *row; (row = attempts_next(&walk)) != NULL;) {
        if (row->hlc >= scan->from && row->hlc < scan->before)
            insert(scan, row->hlc, (uint32_t)(row - engine->attempts.list));
    }
    if (scan->count == scan->capacity)
        scan->through = scan->entries[scan->count - 1].hlc;
}

void engine_scan_wrong_answers(const struct engine *engine, uint16_t hunt, bool late,
                               const struct player_id *player, struct engine_scan *scan)
{
    const struct attempts *attempts = &engine->attempts;
    const struct attempt *list = attempts->list;
    const enum attempt_kind kind = late ? ATTEMPT_LATE : ATTEMPT_WRONG;
    const struct player *only =
        player != NULL ? players_find(&engine->players, hunt, player) : NULL;
    begin(scan);
    if (share_held(&attempts->by_hunt, hunt) == 0 ||
        (player != NULL && (only == NULL || !only->attempted)))
        return;
    uint32_t at = engine_seek(&list->hlc, sizeof list[0], attempts->count, scan->from);
    for (; at < attempts->count && may_continue(scan); at++, scan->looks--) {
        const struct player *owner = &engine->players.records[list[at].player];
        if (list[at].hlc >= scan->before)
            return;
        if (list[at].kind == kind && owner->hunt == hunt && !owner->banned && !owner->erased &&
            (only == NULL || owner == only))
            enter(scan, list[at].hlc, at);
    }
    if (at < attempts->count)
        scan->through = list[at - 1].hlc;
}

void engine_scan_photos(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                        struct engine_scan *scan)
{
    const struct attempts *attempts = &engine->attempts;
    const struct attempt *list = attempts->list;
    begin(scan);
    if ((hunt < HUNTS_MAX ? attempts->photos[hunt].count : attempts->photo_count) == 0)
        return;
    uint32_t at = engine_seek(&list->hlc, sizeof list[0], attempts->count, scan->from);
    for (; at < attempts->count && may_continue(scan); at++, scan->looks--) {
        const struct player *owner = &engine->players.records[list[at].player];
        if (attempt_has_photo(&list[at]) && (hunt == HUNTS_MAX || owner->hunt == hunt) &&
            engine_hunt(engine, owner->hunt)->definition != NULL &&
            (player == NULL || player_id_equal(&owner->id, player)))
            enter(scan, list[at].hlc, at);
    }
    if (at < attempts->count)
        scan->through = list[at - 1].hlc;
}

/* A set of treasure numbers. */
struct marked {
    uint64_t words[TREASURE_NUMBERS_MAX / 64];
};

static void mark(struct marked *marked, uint16_t treasure)
{
    marked->words[treasure / 64] |= UINT64_C(1) << treasure % 64;
}

/* Returns how many were written. */
static uint16_t list_marked(const struct marked *marked, uint16_t *ret_list)
{
    uint16_t count = 0;
    for (uint32_t number = 0; number < TREASURE_NUMBERS_MAX; number++) {
        const uint64_t rest = marked->words[number / 64] >> number % 64;
        if (rest == 0)
            number |= 63; /* skip the rest of this word */
        else if ((rest & 1) != 0)
            ret_list[count++] = (uint16_t)number;
    }
    return count;
}

void engine_read_holder(const struct engine *engine, uint32_t at, uint64_t before,
                        struct engine_holder *ret_holder)
{
    CHECK(at < engine->players.count);
    const struct player *player = &engine->players.records[at];
    struct marked found = {0}, won = {0};
    const struct receipt *receipt = receipts_at(&engine->receipts, player->receipts);
    for (; receipt != NULL; receipt = receipts_at(&engine->receipts, receipt->next)) {
        if (engine_counts_from(engine, receipt) >= before ||
            engine_voided_before(engine, receipt, before))
            continue;
        if (receipt->outcome == OUTCOME_FOUND)
            mark(&found, receipt->treasure);
        else if (receipt->outcome == OUTCOME_WON)
            mark(&won, receipt->treasure);
    }
    ret_holder->player = player->id;
    ret_holder->banned = player->banned;
    ret_holder->erased = player->erased;
    ret_holder->generation = player->generation;
    ret_holder->seen_s = engine->players.seen_s[at];
    ret_holder->joined = player->joined;
    ret_holder->misses = engine->players.misses[at].without_code;
    ret_holder->wrong_codes = engine->players.misses[at].codes;
    ret_holder->name = (struct player_name){0};
    ret_holder->own_name = engine_name_at(engine, at, &ret_holder->name) && player->own_name;
    ret_holder->score = engine_score_before(engine, player->hunt, &player->id, before);
    ret_holder->found = list_marked(&found, ret_holder->treasures);
    ret_holder->won = list_marked(&won, ret_holder->treasures + ret_holder->found);
}

struct engine_timer engine_timer_at(const struct engine *engine, uint32_t at,
                                    const struct moment *moment)
{
    CHECK(at < engine->players.count);
    return engine_read_timer(engine, &engine->players.records[at], moment);
}

void engine_read_finder(const struct engine *engine, uint32_t at, struct engine_finder *ret_finder)
{
    CHECK(at < engine->receipts.count);
    const struct receipt *receipt = &engine->receipts.list[at];
    const struct player *player = &engine->players.records[receipt->player];
    *ret_finder = (struct engine_finder){
        .player = player->id,
        .seq = receipt->seq,
        .points = receipt->voided != 0 ? 0 : receipt->points,
        .outcome = (enum outcome)receipt->outcome,
        .how = receipt->gift ? HOW_GRANTED : receipt_how(receipt),
        .voided = receipt->voided != 0,
        .banned = player->banned,
        .erased = player->erased,
        .as_of = engine_as_of(engine, receipt),
        .log_index = receipt->log_index,
    };
    (void)engine_name_at(engine, receipt->player, &ret_finder->name);
}

void engine_read_sold_out(const struct engine *engine, uint32_t at,
                          struct engine_finder *ret_finder)
{
    CHECK(at < engine->attempts.count);
    const uint32_t slot = engine->attempts.list[at].player;
    const struct player *player = &engine->players.records[slot];
    *ret_finder = (struct engine_finder){.player = player->id,
                                         .outcome = OUTCOME_SOLD_OUT,
                                         .banned = player->banned,
                                         .erased = player->erased};
    (void)engine_name_at(engine, slot, &ret_finder->name);
}

void engine_read_wrong_answer(const struct engine *engine, uint32_t at,
                              struct engine_wrong_answer *ret_wrong)
{
    CHECK(at < engine->attempts.count);
    const struct attempt *attempt = &engine->attempts.list[at];
    *ret_wrong = (struct engine_wrong_answer){
        .player = engine->players.records[attempt->player].id,
        .treasure = attempt->treasure,
        .answer = attempt->answer,
    };
    (void)engine_name_at(engine, attempt->player, &ret_wrong->name);
}

void engine_read_photo(const struct engine *engine, uint32_t at, struct engine_photo *ret_photo)
{
    CHECK(at < engine->attempts.count);
    const struct attempt *attempt = &engine->attempts.list[at];
    const struct player *player = &engine->players.records[attempt->player];
    *ret_photo = (struct engine_photo){
        .player = player->id,
        .banned = player->banned,
        .treasure = attempt->treasure,
        .days = attempt->photo_row.days,
        .seq = attempt->photo_row.seq,
        .instance = engine_hunt(engine, player->hunt)->definition->instance,
        .photo = attempt->photo_row.photo,
    };
    (void)engine_name_at(engine, attempt->player, &ret_photo->name);
}

bool engine_counts_all(const struct engine *engine, uint16_t hunt, uint64_t before)
{
    const struct hunt_state *found = engine_hunt(engine, hunt);
    return found == NULL || found->score_from < before;
}
