/* Decodes the parts of an engine's snapshot. engine_restore_check.c validates the invariants
 * between them at the end. */
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/hunt/engine_restore.h"
#include "cluster/hunt/engine_snapshot.h"

#define FLAG_BUCKET 1
#define FLAG_PLACE  2
#define FLAG_AGAIN  4   /* from LEVEL_SEQ_RECOVERY */
#define FLAG_NAME   8   /* from LEVEL_PLAYER_COMMANDS */
#define FLAG_TOKEN  16  /* from LEVEL_TOKENS */
#define FLAG_TAG    32  /* from LEVEL_TOKENS */
#define FLAG_LOCKED 64  /* from LEVEL_FAIR_PLAY */
#define FLAG_MISSES 128 /* from LEVEL_FAIR_PLAY */

enum status engine_restore_head(struct engine_restore *restore, struct reader *reader)
{
    struct engine *engine = restore->engine;
    CHECK(engine->players.count == 0);
    engine->settled_next = take_u64(reader);
    engine->settled_digest = take_u64(reader);
    engine->level = restore->level;
    for (unsigned list = 0; list < engine_lists(restore->level); list++)
        restore->expected[list] = take_u32(reader);
    /* The head has no length for the attempts, so their capacity is the bound. */
    restore->expected[ENGINE_ATTEMPTS] =
        restore->level >= LEVEL_QUESTIONS ? engine->attempts.capacity : 0;
    const uint32_t *expected = restore->expected;
    /* 0 means that nothing has been settled yet. */
    if (engine->settled_next == 0 ? engine->settled_digest != 0
                                  : engine->settled_next != restore->settle_next)
        return STATUS_CORRUPT;
    const bool fits =
        expected[ENGINE_PLAYERS] <= engine->players.capacity &&
        expected[ENGINE_RECEIPTS] <= engine->receipts.capacity &&
        expected[ENGINE_CLAIMS] <= engine->receipts.capacity &&
        expected[ENGINE_AWARDS] <= engine->receipts.capacity &&
        expected[ENGINE_RECEIVED] <= engine->received.capacity &&
        expected[ENGINE_GIVEN] <= GIVEN_MAX &&
        expected[ENGINE_DECISIONS] <= engine->receipts.capacity + CORRECTIONS_STORED_MAX &&
        expected[ENGINE_CORRECTIONS] <= CORRECTIONS_STORED_MAX &&
        expected[ENGINE_TEXTS] <= CORRECTIONS_TEXTS_MAX;
    return reader_ok(reader) && fits ? STATUS_OK : STATUS_CORRUPT;
}

enum status engine_restore_hunt(struct engine_restore *restore, struct reader *reader)
{
    struct engine *engine = restore->engine;
    const uint16_t number = take_u16(reader);
    const uint32_t version = take_u32(reader);
    /* Hunts must be in ascending order. */
    if (!reader_ok(reader) || number >= HUNTS_MAX || restore->known_hunts >> number != 0)
        return STATUS_CORRUPT;
    struct hunt_state *hunt = hunt_state_new(engine->config.range, engine->pool);
    if (hunt == NULL)
        return STATUS_NO_MEMORY;
    engine->hunts[number] = hunt;
    restore->known_hunts |= UINT64_C(1) << number;
    restore->judging[number] = version;
    hunt->returned_slots = restore->level >= LEVEL_RETURNED_SLOTS ? take_u32(reader) : 0;
    const enum status status = hunt_state_restore(hunt, reader, restore->level);
    return status == STATUS_OK && !reader_done(reader) ? STATUS_CORRUPT : status;
}

enum status engine_restore_active(struct engine_restore *restore, uint16_t hunt, uint32_t version,
                                  const struct definition *definition)
{
    struct hunt_state *known = engine_hunt(restore->engine, hunt);
    if (known == NULL || known->definition != NULL || version == 0 ||
        restore->judging[hunt] != version)
        return STATUS_CORRUPT;
    const enum status status = hunt_state_resume(known, version, definition);
    return status == STATUS_INVALID ? STATUS_CORRUPT : status;
}

enum status engine_restore_upcoming(struct engine_restore *restore, uint16_t hunt,
                                    const struct definition *definition)
{
    const struct hunt_state *known = engine_hunt(restore->engine, hunt);
    return known != NULL && hunt_state_knows(known, definition) ? STATUS_OK : STATUS_CORRUPT;
}

static bool take_id(struct reader *reader, struct player_id *id)
{
    const uint8_t *bytes = take_bytes(reader, sizeof id->bytes);
    if (bytes != NULL)
        memcpy(id->bytes, bytes, sizeof id->bytes);
    return bytes != NULL;
}

/* Rebuilds the ring from index 0, with the highest seq last. */
static bool take_window(struct reader *reader, struct window *window)
{
    const uint8_t count = take_u8(reader);
    if (count > WINDOW_SEQS)
        return false;
    for (uint32_t n = 0; n < count; n++) {
        struct window_entry *entry = &window->entries[count - 1U - n];
        entry->seq = take_u32(reader);
        entry->content = take_u32(reader);
        const uint64_t hlc = take_u64(reader);
        entry->hlc_high = (uint32_t)(hlc >> 32);
        entry->hlc_low = (uint32_t)hlc;
        entry->treasure = take_u16(reader);
        entry->outcome = take_u8(reader);
        if (entry->seq < SEQ_MIN || entry->outcome == OUTCOME_NONE ||
            entry->outcome >= OUTCOME_COUNT)
            return false;
        if (n > 0 && entry->seq >= entry[1].seq)
            return false;
    }
    window->count = count;
    window->newest = count > 0 ? (uint8_t)(count - 1) : 0;
    window->highest = count > 0 ? window->entries[count - 1].seq : 0;
    return reader_ok(reader) &&
           (!window->again || (count > 0 && window->entries[0].seq > SEQ_FREE_MAX));
}

static bool take_pattern(struct reader *reader, struct tap_pattern *pattern)
{
    pattern->treasure = take_u16(reader);
    pattern->last_us = take_u64(reader);
    pattern->clicks = take_u8(reader);
    if (pattern->treasure >= TREASURE_NUMBERS_MAX || pattern->clicks < 1 ||
        pattern->clicks > TAPS_EARLIER + 1)
        return false;
    for (uint32_t n = 0; n + 1 < pattern->clicks; n++)
        pattern->before_us[n] = take_u32(reader);
    return reader_ok(reader);
}

static bool take_taps(struct reader *reader, struct players *players, struct player *player)
{
    const uint8_t count = take_u8(reader);
    if (count > TAPS_PATTERNS)
        return false;
    if (count == 0)
        return reader_ok(reader);
    player->taps = tap_pool_alloc(&players->taps);
    struct tap_set *set = tap_pool_modify(&players->taps, player->taps);
    for (uint8_t i = 0; i < count; i++) {
        if (!take_pattern(reader, &set->patterns[i]))
            return false;
        for (uint8_t j = 0; j < i; j++) {
            if (set->patterns[j].treasure == set->patterns[i].treasure)
                return false;
        }
    }
    return true;
}

static bool take_record(struct reader *reader, struct player *player, uint8_t flags)
{
    player->has_bucket = (flags & FLAG_BUCKET) != 0;
    player->has_place = (flags & FLAG_PLACE) != 0;
    player->window.again = (flags & FLAG_AGAIN) != 0;
    player->erased = (flags & FLAG_TAG) != 0;
    player->name_locked = (flags & FLAG_LOCKED) != 0;
    player->joined = take_u64(reader);
    player->score = take_i64(reader);
    player->score_hlc = take_u64(reader);
    player->score_from = take_u64(reader);
    player->bucket.units = take_u64(reader);
    player->bucket.at_us = take_u64(reader);
    player->place_us = take_u64(reader);
    player->place_x = take_i32(reader);
    player->place_y = take_i32(reader);
    player->reactions = take_u32(reader);
    player->receipts = take_u32(reader);
    player->received = take_u32(reader);
    return player->place_x >= -COORDINATE_MAX && player->place_y >= -COORDINATE_MAX &&
           player->place_us <= HLC_US_MAX && take_window(reader, &player->window);
}

static bool take_player_name(struct reader *reader, struct names *names, uint32_t slot)
{
    struct player_name name;
    const uint8_t bytes = take_u8(reader);
    const uint8_t *text = take_bytes(reader, bytes);
    if (!reader_ok(reader) || bytes == 0 || player_name_set(&name, text, bytes) != STATUS_OK)
        return false;
    names_set(names, slot, &name);
    return true;
}

static bool take_name(struct engine_restore *restore, struct reader *reader, struct player *player)
{
    struct engine *engine = restore->engine;
    struct reader marked = *reader;
    player->own_name = restore->level >= LEVEL_OWN_NAMES && take_u8(&marked) == 0;
    if (player->own_name)
        *reader = marked;
    return take_player_name(reader, &engine->names, players_slot(&engine->players, player));
}

static bool take_tag(struct reader *reader, struct names *tags, uint32_t slot)
{
    struct player_name text;
    struct player_id tag;
    return take_player_name(reader, tags, slot) && names_get(tags, slot, &text) &&
           player_id_parse(&tag, text.text, strlen(text.text)) == STATUS_OK;
}

static uint8_t known_flags(uint32_t level)
{
    return (uint8_t)(FLAG_BUCKET | FLAG_PLACE | (level >= LEVEL_SEQ_RECOVERY ? FLAG_AGAIN : 0) |
                     (level >= LEVEL_PLAYER_COMMANDS ? FLAG_NAME : 0) |
                     (level >= LEVEL_TOKENS ? FLAG_TOKEN | FLAG_TAG : 0) |
                     (level >= LEVEL_FAIR_PLAY ? FLAG_LOCKED | FLAG_MISSES : 0));
}

static bool take_generation(struct reader *reader, struct hunt_state *hunt, struct player *player)
{
    player->generation = take_u16(reader);
    hunt->entered++;
    return player->generation != 0;
}

static bool take_misses(struct reader *reader, struct misses *misses)
{
    misses->without_code = take_u32(reader);
    misses->codes = take_u32(reader);
    return misses->without_code != 0 || misses->codes != 0;
}

static bool take_division(struct engine *engine, struct reader *reader, struct player *player)
{
    struct name division;
    if (engine->level < LEVEL_DIVISIONS || !name_decode(&division, reader))
        return false;
    engine_store_division(engine, player, &division);
    return true;
}

static bool take_player(struct engine_restore *restore, struct reader *reader)
{
    struct engine *engine = restore->engine;
    struct players *players = &engine->players;
    const uint16_t marked = take_u16(reader), hunt = marked & (uint16_t)~PLAYER_HAS_DIVISION;
    const uint8_t flags = take_u8(reader);
    struct player_id id;
    if ((flags & ~known_flags(restore->level)) != 0 || !take_id(reader, &id) ||
        engine_hunt(engine, hunt) == NULL)
        return false;
    if (hash_range(hash_player(&id), restore->ranges) != engine->config.range ||
        players_find(players, hunt, &id) != NULL)
        return false;
    struct player *player = players_add(players, hunt, &id);
    const uint32_t slot = players_slot(players, player);
    return take_record(reader, player, flags) && take_taps(reader, players, player) &&
           ((flags & FLAG_NAME) == 0 || take_name(restore, reader, player)) &&
           ((flags & FLAG_TOKEN) == 0 ||
            take_generation(reader, engine_hunt(engine, hunt), player)) &&
           ((flags & FLAG_TAG) == 0 || take_tag(reader, &engine->tags, slot)) &&
           ((flags & FLAG_MISSES) == 0 || take_misses(reader, &players->misses[slot])) &&
           (marked == hunt || take_division(engine, reader, player));
}

static bool take_receipt(struct engine_restore *restore, struct reader *reader)
{
    struct receipt *receipt = receipts_append(&restore->engine->receipts, &(struct receipt){0});
    receipt->hlc = take_u64(reader);
    receipt->log_index = take_u64(reader);
    receipt->seq = take_u32(reader);
    receipt->content = take_u32(reader);
    receipt->points = take_u32(reader);
    receipt->version = take_u32(reader);
    receipt->final_after = take_u32(reader);
    receipt->next = take_u32(reader);
    receipt->treasure = take_u16(reader);
    receipt->outcome = take_u8(reader);
    return reader_ok(reader) && receipt->hlc <= restore->last_hlc &&
           receipt->log_index <= restore->last_index && receipt->seq >= SEQ_MIN &&
           receipt->points <= POINTS_MAX && receipt->treasure < TREASURE_NUMBERS_MAX &&
           receipt->outcome < OUTCOME_COUNT && outcome_accepted((enum outcome)receipt->outcome) &&
           receipt_how(receipt) < (restore->level >= LEVEL_QUESTIONS ? HOW_COUNT : 1);
}

static bool take_claim(struct claims *claims, struct reader *reader)
{
    struct pending_claim claim;
    claim.receipt = take_u32(reader);
    claim.player = take_u32(reader);
    claim.uncertainty_us = take_u32(reader);
    if (!reader_ok(reader) || claim.receipt == 0)
        return false;
    claims_push(claims, &claim);
    return true;
}

static bool take_award(struct awards *awards, struct reader *reader)
{
    struct award *award = awards_append(awards, &(struct award){0});
    award->receipt = take_u32(reader);
    award->player = take_u32(reader);
    award->rank = take_u32(reader);
    award->uncertainty_us = take_u32(reader);
    award->next = take_u32(reader);
    return reader_ok(reader) && award->receipt > 0 && award->rank > 0;
}

static bool take_received(struct received *received, struct reader *reader)
{
    struct received_emoji emoji = {.count = take_u32(reader)};
    emoji.next = take_u32(reader);
    emoji.emoji = take_u16(reader);
    received_append(received, &emoji);
    return reader_ok(reader) && emoji.count > 0;
}

static bool take_given(struct engine *engine, struct reader *reader)
{
    struct given_reaction reaction = {0};
    const bool named = take_id(reader, &reaction.to);
    reaction.hunt = take_u16(reader);
    if (!named || !emoji_decode(&reaction.emoji, reader))
        return false;
    reaction.count = take_u32(reader);
    const struct hunt_state *hunt = engine_hunt(engine, reaction.hunt);
    return reader_ok(reader) && hunt != NULL && reaction.count > 0 &&
           given_restore(&engine->given, &reaction);
}

static bool take_decision(struct engine_restore *restore, struct reader *reader)
{
    struct decisions *decisions = &restore->engine->decisions;
    struct decision decision = {.hlc = take_u64(reader)};
    decision.log_index = take_u64(reader);
    decision.of = take_u32(reader);
    decision.kind = take_u8(reader);
    const uint64_t last = decisions->count > 0 ? decisions->list[decisions->count - 1].hlc : 0;
    if (!reader_ok(reader) || decision.of == 0 || decision.hlc <= last ||
        decision.hlc > restore->last_hlc || decision.log_index > restore->last_index)
        return false;
    decisions_add(decisions, &decision);
    return true;
}

static bool take_correction(struct engine *engine, struct reader *reader)
{
    struct corrected corrected = {.hlc = take_u64(reader)};
    corrected.player = take_u32(reader);
    corrected.of = take_u32(reader);
    corrected.points = take_i32(reader);
    corrected.undone = take_u32(reader);
    corrected.text = take_u32(reader);
    const uint8_t kind = take_u8(reader);
    const bool backdated = (kind & CORRECTED_AS_OF_BIT) != 0;
    corrected.as_of = backdated ? take_u64(reader) : 0;
    corrected.kind =
        kind & (uint8_t)~(CORRECTED_ROLE_BITS | CORRECTED_AS_OF_BIT | CORRECTED_SHOWN_BIT);
    corrected.shown = (kind & CORRECTED_SHOWN_BIT) != 0;
    corrected.role = (kind & CORRECTED_ROLE_BITS) >> CORRECTED_ROLE_SHIFT;
    corrections_append(&engine->corrections, &corrected);
    if (corrected.role >= AUTHOR_ROLES ||
        (corrected.role != AUTHOR_UNKNOWN && engine->level < LEVEL_ROLES))
        return false;
    if (corrected.shown &&
        (engine->level < LEVEL_SHOW_REASON || !correction_reaches_player(corrected.kind)))
        return false;
    if (backdated && (engine->level < LEVEL_AS_OF || corrected.kind != CORRECTION_GRANT ||
                      corrected.as_of == 0 || corrected.as_of >= corrected.hlc))
        return false;
    if (corrected.kind == CORRECTED_ERASURE)
        return reader_ok(reader) && engine->level >= LEVEL_ERASURE_EVENTS;
    return reader_ok(reader) && corrected.kind > 0 &&
           corrected.kind < (engine->level >= LEVEL_TIMERS   ? CORRECTION_KINDS
                             : engine->level >= LEVEL_GRANTS ? CORRECTION_TIME
                                                             : CORRECTION_GRANT);
}

static bool take_text(struct corrections *corrections, struct reader *reader)
{
    *corrections_extend_texts(corrections, 1) = take_u8(reader);
    return reader_ok(reader);
}

/* Returns true if the player can have made the attempt after those restored so far. */
static bool may_attempt(const struct engine *engine, const struct player *player,
                        const struct attempt *attempt)
{
    const struct attempts_made made = engine_attempts_made(engine, player, attempt->treasure);
    if (hunt_state_treasure_id(engine_hunt(engine, player->hunt), attempt->treasure) == NULL)
        return false;
    if (attempt->kind == ATTEMPT_SOLD_OUT)
        return engine->level >= LEVEL_GIFTS && attempt->cost == 0 &&
               attempts_lack_sold_out(
                   attempts_of_prize(&engine->attempts, player->hunt, attempt->treasure),
                   attempt->player);
    if (attempt->kind == ATTEMPT_LATE)
        return engine->level >= LEVEL_LATE_ANSWERS && !made.late && attempt->cost == 0;
    if (attempt->kind == ATTEMPT_PHOTO)
        return engine->level >= LEVEL_PHOTOS && made.photos < TRIES_MAX && attempt->cost == 0;
    return attempt->kind == ATTEMPT_TIP ? made.tips < TIPS_MAX
                                        : attempt->kind == ATTEMPT_WRONG && made.wrong < TRIES_MAX;
}

static bool take_photo(struct photo_row *row, struct reader *reader)
{
    *row = (struct photo_row){.seq = take_u32(reader)};
    row->days = take_u16(reader);
    const uint8_t state = take_u8(reader);
    row->rejected = state == PHOTO_ROW_REJECTED;
    return reader_ok(reader) && row->days >= 1 && row->days <= PHOTO_DAYS_MAX &&
           (state == PHOTO_ROW_KEPT ? photo_decode(&row->photo, reader)
                                    : state <= PHOTO_ROW_REJECTED);
}

static bool take_timer(struct timer_state *timer, struct reader *reader)
{
    *timer = (struct timer_state){.start_ms = timer_take_ms(reader)};
    timer->first_ms = timer_take_ms(reader);
    timer->last_ms = timer_take_ms(reader);
    timer->finish_ms = timer_take_ms(reader);
    timer->finish_hlc = take_u64(reader);
    timer->lag_ms = take_u32(reader);
    const uint8_t fixed = take_u8(reader);
    timer->fixed = fixed == 1;
    return reader_ok(reader) && fixed <= 1 && (timer->finish_ms != 0) == (timer->finish_hlc != 0);
}

/* Marks the finish that the times belong to, if they have one. Its owner is checked at the end. */
static bool take_times(struct engine *engine, struct attempt *attempt, struct reader *reader)
{
    struct receipts *receipts = &engine->receipts;
    if (!timer_result_decode(&attempt->times, reader))
        return false;
    attempt->log_index = take_u64(reader);
    if (attempt->times.finish_ms == 0 || receipts->count == 0)
        return attempt->times.finish_ms == 0;
    const uint32_t at =
        engine_seek(&receipts->list->hlc, sizeof receipts->list[0], receipts->count, attempt->hlc);
    if (at == receipts->count || receipts->list[at].hlc != attempt->hlc ||
        receipts->list[at].outcome != OUTCOME_FOUND)
        return false;
    receipts_modify(receipts, at + 1)->finish = true;
    return true;
}

/* Reads a TIMER or a TIMES row. Among the rows with one stamp they come last, in that order. */
static bool take_timer_row(struct engine *engine, struct attempt *attempt, struct reader *reader)
{
    const struct attempts *attempts = &engine->attempts;
    const struct attempt *last = attempts->count > 0 ? &attempts->list[attempts->count - 1] : NULL;
    struct player *player = &engine->players.records[attempt->player];
    if (engine->level < LEVEL_TIMERS || attempt->treasure != TREASURE_NONE ||
        player->timed != (attempt->kind == ATTEMPT_TIMES) ||
        (last != NULL && last->hlc == attempt->hlc && last->kind >= attempt->kind))
        return false;
    player->timed = true;
    return attempt->kind == ATTEMPT_TIMER ? take_timer(&attempt->timer, reader)
                                          : take_times(engine, attempt, reader);
}

static bool take_attempt(struct engine_restore *restore, struct reader *reader)
{
    struct engine *engine = restore->engine;
    struct attempts *attempts = &engine->attempts;
    struct attempt attempt = {.hlc = take_u64(reader)};
    attempt.player = take_u32(reader);
    attempt.cost = take_u32(reader);
    attempt.treasure = take_u16(reader);
    attempt.kind = take_u8(reader);
    const uint64_t last = attempts->count > 0 ? attempts->list[attempts->count - 1].hlc : 0;
    if (attempt.player >= engine->players.count || attempt.hlc < last ||
        attempt.hlc > restore->last_hlc || attempt.cost > POINTS_MAX)
        return false;
    struct player *player = &engine->players.records[attempt.player];
    if (attempt.kind == ATTEMPT_TIMER || attempt.kind == ATTEMPT_TIMES) {
        if (!take_timer_row(engine, &attempt, reader))
            return false;
    } else {
        const bool valid =
            attempt.kind == ATTEMPT_PHOTO
                ? take_photo(&attempt.photo_row, reader)
                : attempt.kind == ATTEMPT_SOLD_OUT || answer_text_decode(&attempt.answer, reader);
        if (!valid || attempt.hlc == last || !may_attempt(engine, player, &attempt))
            return false;
        player->attempted |= attempt.kind != ATTEMPT_SOLD_OUT;
    }
    attempts_add(attempts, &attempt, player->hunt);
    return true;
}

static bool take_element(struct engine_restore *restore, enum engine_list list,
                         struct reader *reader)
{
    struct engine *engine = restore->engine;
    switch (list) {
    case ENGINE_PLAYERS:
        return take_player(restore, reader);
    case ENGINE_RECEIPTS:
        return take_receipt(restore, reader);
    case ENGINE_CLAIMS:
        return take_claim(&engine->claims, reader);
    case ENGINE_AWARDS:
        return take_award(&engine->awards, reader);
    case ENGINE_RECEIVED:
        return take_received(&engine->received, reader);
    case ENGINE_GIVEN:
        return take_given(engine, reader);
    case ENGINE_DECISIONS:
        return take_decision(restore, reader);
    case ENGINE_CORRECTIONS:
        return take_correction(engine, reader);
    case ENGINE_TEXTS:
        return take_text(&engine->corrections, reader);
    case ENGINE_ATTEMPTS:
        return take_attempt(restore, reader);
    case ENGINE_LISTS:
        break;
    }
    UNREACHABLE();
}

enum status engine_restore_block(struct engine_restore *restore, enum engine_list list,
                                 struct reader *reader)
{
    do {
        /* The expected lengths are within the capacities, so an expected element always fits. */
        if (restore->restored[list]++ >= restore->expected[list] ||
            !take_element(restore, list, reader))
            return STATUS_CORRUPT;
    } while (reader_left(reader) > 0);
    return reader_ok(reader) ? STATUS_OK : STATUS_CORRUPT;
}

enum status engine_restore_finish(struct engine_restore *restore)
{
    const enum status status = engine_restore_check(restore);
    if (status != STATUS_OK)
        return status;
    /* Rebuild the boards: each player joins with score 0, and is then moved to their score. */
    struct engine *engine = restore->engine;
    for (uint32_t slot = 0; slot < engine->players.count; slot++) {
        const struct player *player = &engine->players.records[slot];
        struct hunt_state *hunt = engine_hunt(engine, player->hunt);
        if (player->score_from > hunt->score_from)
            hunt->score_from = player->score_from;
        hunt->holders += player_holds_join_slot(player);
        if (player->banned)
            continue;
        board_join(hunt->board);
        if (player->score == 0)
            continue;
        const struct board_change change = {
            .slot = slot,
            .player = player->id,
            .after = player->score,
            .hlc = player->score_hlc,
        };
        board_score(hunt->board, &change);
    }
    return STATUS_OK;
}
