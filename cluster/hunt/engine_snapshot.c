#include "cluster/hunt/engine_snapshot.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/engine_internal.h"

/* Elements per block: the largest power of two that fits even if all have the maximum size. */
static const uint32_t block_elements[ENGINE_LISTS] = {
    [ENGINE_PLAYERS] = 256,      /* of at most 943 bytes */
    [ENGINE_RECEIPTS] = 4096,    /* 43 */
    [ENGINE_CLAIMS] = 16384,     /* 12 */
    [ENGINE_AWARDS] = 8192,      /* 20 */
    [ENGINE_RECEIVED] = 16384,   /* 10 */
    [ENGINE_GIVEN] = 4096,       /* 55 */
    [ENGINE_DECISIONS] = 8192,   /* 21 */
    [ENGINE_CORRECTIONS] = 8192, /* 29, or 37 with `as_of`, which can end a block early */
    [ENGINE_TEXTS] = 131072,     /* 1 */
    [ENGINE_ATTEMPTS] = 2048,    /* 84 */
};

#define CORRECTION_BYTES_MAX 37

unsigned engine_lists(uint32_t level)
{
    return level >= LEVEL_CORRECTIONS ? ENGINE_ATTEMPTS : ENGINE_DECISIONS;
}

static const struct cut *cut_of(const struct engine *engine, enum engine_list list)
{
    switch (list) {
    case ENGINE_PLAYERS:
        return &engine->players.cut;
    case ENGINE_RECEIPTS:
        return &engine->receipts.cut;
    case ENGINE_CLAIMS:
        return &engine->claims.cut;
    case ENGINE_AWARDS:
        return &engine->awards.cut;
    case ENGINE_RECEIVED:
        return &engine->received.cut;
    case ENGINE_GIVEN:
        return &engine->given.cut;
    case ENGINE_DECISIONS:
        return &engine->decisions.cut;
    case ENGINE_CORRECTIONS:
        return &engine->corrections.cut;
    case ENGINE_TEXTS:
        return &engine->corrections.text_cut;
    case ENGINE_ATTEMPTS:
        return &engine->attempts.cut;
    case ENGINE_LISTS:
        break;
    }
    UNREACHABLE();
}

static struct cut *open_cut(struct engine *engine, enum engine_list list)
{
    return (struct cut *)(uintptr_t)cut_of(engine, list);
}

static enum status cut_lists(struct engine *engine)
{
    struct players *players = &engine->players;
    struct receipts *receipts = &engine->receipts;
    struct claims *claims = &engine->claims;
    struct awards *awards = &engine->awards;
    struct received *received = &engine->received;
    struct given *given = &engine->given;
    struct tap_pool *taps = &players->taps;
    if (cut_begin(&players->cut, players->records, sizeof players->records[0], 0, players->count) !=
            STATUS_OK ||
        cut_begin(&players->misses_cut, players->misses, sizeof players->misses[0], 0,
                  players->count) != STATUS_OK ||
        names_cut(&engine->names) != STATUS_OK || names_cut(&engine->tags) != STATUS_OK ||
        names_cut(&engine->divisions) != STATUS_OK ||
        cut_begin(&taps->cut, taps->sets, sizeof taps->sets[0], 0, taps->count) != STATUS_OK ||
        cut_begin(&receipts->cut, receipts->list, sizeof receipts->list[0], 0, receipts->count) !=
            STATUS_OK ||
        cut_begin(&claims->cut, claims->list, sizeof claims->list[0], claims->first, claims->end) !=
            STATUS_OK ||
        cut_begin(&awards->cut, awards->list, sizeof awards->list[0], 0, awards->count) !=
            STATUS_OK ||
        cut_begin(&received->cut, received->list, sizeof received->list[0], 0, received->count) !=
            STATUS_OK)
        return STATUS_NO_MEMORY;
    return cut_begin(&given->cut, given->list, sizeof given->list[0], 0, given->count);
}

static enum status cut_corrections(struct engine *engine)
{
    struct decisions *decisions = &engine->decisions;
    struct corrections *corrections = &engine->corrections;
    if (cut_begin(&decisions->cut, decisions->list, sizeof decisions->list[0], 0,
                  decisions->count) != STATUS_OK ||
        cut_begin(&corrections->cut, corrections->list, sizeof corrections->list[0], 0,
                  corrections->count) != STATUS_OK)
        return STATUS_NO_MEMORY;
    return cut_begin(&corrections->text_cut, corrections->texts, 1, 0, corrections->text_bytes);
}

enum status engine_cut(struct engine *engine)
{
    struct attempts *attempts = &engine->attempts;
    enum status status = cut_lists(engine);
    if (status == STATUS_OK)
        status =
            cut_begin(&attempts->cut, attempts->list, sizeof attempts->list[0], 0, attempts->count);
    if (status == STATUS_OK)
        status = cut_corrections(engine);
    if (status != STATUS_OK)
        engine_cut_end(engine);
    return status;
}

void engine_cut_end(struct engine *engine)
{
    for (int list = 0; list < ENGINE_LISTS; list++)
        cut_end(open_cut(engine, (enum engine_list)list));
    cut_end(&engine->players.taps.cut);
    cut_end(&engine->players.misses_cut);
    names_cut_end(&engine->names);
    names_cut_end(&engine->tags);
    names_cut_end(&engine->divisions);
}

bool engine_cut_failed(const struct engine *engine)
{
    bool failed = engine->players.taps.cut.failed || engine->players.misses_cut.failed ||
                  names_cut_failed(&engine->names) || names_cut_failed(&engine->tags) ||
                  names_cut_failed(&engine->divisions);
    for (int list = 0; list < ENGINE_LISTS; list++)
        failed = failed || cut_of(engine, (enum engine_list)list)->failed;
    return failed;
}

void engine_put_head(const struct engine *engine, struct writer *writer)
{
    put_u64(writer, engine->settled_next);
    put_u64(writer, engine->settled_digest);
    put_u32(writer, engine->players.count);
    put_u32(writer, engine->receipts.count);
    put_u32(writer, claims_count(&engine->claims));
    put_u32(writer, engine->awards.count);
    put_u32(writer, engine->received.count);
    put_u32(writer, engine->given.count);
    if (engine->level < LEVEL_CORRECTIONS)
        return;
    put_u32(writer, engine->decisions.count);
    put_u32(writer, engine->corrections.count);
    put_u32(writer, engine->corrections.text_bytes);
}

size_t engine_hunt_bytes(const struct engine *engine, uint16_t hunt)
{
    const struct hunt_state *known = engine_hunt(engine, hunt);
    if (known == NULL)
        return 0;
    size_t bytes = 2 + 4 + 2 + 2 + (engine->level >= LEVEL_RETURNED_SLOTS ? 4U : 0);
    for (uint16_t i = 0; i < known->emoji_count; i++)
        bytes += 1U + known->emoji[i].length;
    for (uint16_t i = 0; i < known->names_count; i++)
        bytes += 1 + strlen(hunt_state_name(known, i)->text) + 4 + 4 + 4 + 8 +
                 (engine->level >= LEVEL_CORRECTIONS ? 4 : 0);
    return bytes;
}

void engine_put_hunt(const struct engine *engine, uint16_t hunt, struct writer *writer)
{
    const struct hunt_state *known = engine_hunt(engine, hunt);
    CHECK(known != NULL);
    put_u16(writer, hunt);
    put_u32(writer, known->version);
    if (engine->level >= LEVEL_RETURNED_SLOTS)
        put_u32(writer, known->returned_slots);
    put_u16(writer, known->emoji_count);
    for (uint16_t i = 0; i < known->emoji_count; i++)
        put_counted(writer, known->emoji[i].text, known->emoji[i].length);
    put_u16(writer, known->names_count);
    for (uint16_t i = 0; i < known->names_count; i++) {
        const struct settled_awards *awards = hunt_state_awards(known, i);
        put_string(writer, hunt_state_name(known, i)->text);
        put_u32(writer, awards->awarded);
        if (engine->level >= LEVEL_CORRECTIONS)
            put_u32(writer, awards->returned);
        put_u32(writer, awards->chain.first);
        put_u32(writer, awards->chain.last);
        put_u64(writer, known->facts[i].first_epoch_plus_1);
    }
}

static void put_window(struct writer *writer, const struct window *window)
{
    put_u8(writer, window->count);
    for (uint32_t n = 0; n < window->count; n++) {
        const struct window_entry *entry = window_at(window, n);
        put_u32(writer, entry->seq);
        put_u32(writer, entry->content);
        put_u64(writer, window_hlc(entry));
        put_u16(writer, entry->treasure);
        put_u8(writer, entry->outcome);
    }
}

static void put_taps(struct writer *writer, const struct tap_set *set)
{
    uint8_t count = 0;
    while (set != NULL && count < TAPS_PATTERNS && set->patterns[count].clicks > 0)
        count++;
    put_u8(writer, count);
    for (uint8_t i = 0; i < count; i++) {
        const struct tap_pattern *pattern = &set->patterns[i];
        put_u16(writer, pattern->treasure);
        put_u64(writer, pattern->last_us);
        put_u8(writer, pattern->clicks);
        for (uint32_t n = 0; n + 1 < pattern->clicks; n++)
            put_u32(writer, pattern->before_us[n]);
    }
}

static void put_player(const struct engine *engine, struct writer *writer, uint32_t slot)
{
    const struct player *player = cut_at(&engine->players.cut, slot);
    struct player_name name, tag, division;
    const bool divided = names_get_cut(&engine->divisions, slot, &division);
    const bool named = names_get_cut(&engine->names, slot, &name);
    const bool tagged = names_get_cut(&engine->tags, slot, &tag);
    const struct misses *misses = cut_at(&engine->players.misses_cut, slot);
    const bool missed = misses->without_code != 0 || misses->codes != 0;
    put_u16(writer, (uint16_t)(player->hunt | (divided ? PLAYER_HAS_DIVISION : 0)));
    put_u8(writer,
           (uint8_t)(player->has_bucket | player->has_place << 1 | player->window.again << 2 |
                     named << 3 | (player->generation != 0) << 4 | tagged << 5 |
                     player->name_locked << 6 | missed << 7));
    put_bytes(writer, player->id.bytes, sizeof player->id.bytes);
    put_u64(writer, player->joined);
    put_i64(writer, player->score);
    put_u64(writer, player->score_hlc);
    put_u64(writer, player->score_from);
    put_u64(writer, player->bucket.units);
    put_u64(writer, player->bucket.at_us);
    put_u64(writer, player->place_us);
    put_i32(writer, player->place_x);
    put_i32(writer, player->place_y);
    put_u32(writer, player->reactions);
    put_u32(writer, player->receipts);
    put_u32(writer, player->received);
    put_window(writer, &player->window);
    const struct cut *taps = &engine->players.taps.cut;
    put_taps(writer, player->taps != 0 ? cut_at(taps, player->taps - 1) : NULL);
    /* No flag is left for `own_name`, so an empty name before the real one stands for it. */
    if (named && player->own_name)
        put_string(writer, "");
    if (named)
        put_string(writer, name.text);
    if (player->generation != 0)
        put_u16(writer, player->generation);
    if (tagged)
        put_string(writer, tag.text);
    if (missed) {
        put_u32(writer, misses->without_code);
        put_u32(writer, misses->codes);
    }
    if (divided)
        put_string(writer, division.text);
}

static void put_receipt(struct writer *writer, const void *element)
{
    const struct receipt *receipt = element;
    put_u64(writer, receipt->hlc);
    put_u64(writer, receipt->log_index);
    put_u32(writer, receipt->seq);
    put_u32(writer, receipt->content);
    put_u32(writer, receipt->points);
    put_u32(writer, receipt->version);
    put_u32(writer, receipt->final_after);
    put_u32(writer, receipt->next);
    put_u16(writer, receipt->treasure);
    put_u8(writer, receipt->outcome);
}

static void put_claim(struct writer *writer, const void *element)
{
    const struct pending_claim *claim = element;
    put_u32(writer, claim->receipt);
    put_u32(writer, claim->player);
    put_u32(writer, claim->uncertainty_us);
}

static void put_award(struct writer *writer, const void *element)
{
    const struct award *award = element;
    put_u32(writer, award->receipt);
    put_u32(writer, award->player);
    put_u32(writer, award->rank);
    put_u32(writer, award->uncertainty_us);
    put_u32(writer, award->next);
}

static void put_received(struct writer *writer, const void *element)
{
    const struct received_emoji *received = element;
    put_u32(writer, received->count);
    put_u32(writer, received->next);
    put_u16(writer, received->emoji);
}

static void put_given(struct writer *writer, const void *element)
{
    const struct given_reaction *given = element;
    put_bytes(writer, given->to.bytes, sizeof given->to.bytes);
    put_u16(writer, given->hunt);
    put_counted(writer, given->emoji.text, given->emoji.length);
    put_u32(writer, given->count);
}

static void put_decision(struct writer *writer, const void *element)
{
    const struct decision *decision = element;
    put_u64(writer, decision->hlc);
    put_u64(writer, decision->log_index);
    put_u32(writer, decision->of);
    put_u8(writer, decision->kind);
}

static void put_correction(struct writer *writer, const void *element)
{
    const struct corrected *corrected = element;
    put_u64(writer, corrected->hlc);
    put_u32(writer, corrected->player);
    put_u32(writer, corrected->of);
    put_i32(writer, corrected->points);
    put_u32(writer, corrected->undone);
    put_u32(writer, corrected->text);
    put_u8(writer, (uint8_t)(corrected->kind | corrected->role << CORRECTED_ROLE_SHIFT |
                             (corrected->shown ? CORRECTED_SHOWN_BIT : 0) |
                             (corrected->as_of != 0 ? CORRECTED_AS_OF_BIT : 0)));
    if (corrected->as_of != 0)
        put_u64(writer, corrected->as_of);
}

static void put_timer(struct writer *writer, const struct timer_state *timer)
{
    put_i64(writer, timer->start_ms);
    put_i64(writer, timer->first_ms);
    put_i64(writer, timer->last_ms);
    put_i64(writer, timer->finish_ms);
    put_u64(writer, timer->finish_hlc);
    put_u32(writer, timer->lag_ms);
    put_u8(writer, timer->fixed);
}

static void put_photo(struct writer *writer, const struct attempt *attempt)
{
    put_u32(writer, attempt->photo_row.seq);
    put_u16(writer, attempt->photo_row.days);
    put_u8(writer, attempt_has_photo(attempt)    ? PHOTO_ROW_KEPT
                   : attempt->photo_row.rejected ? PHOTO_ROW_REJECTED
                                                 : PHOTO_ROW_EMPTIED);
    if (attempt_has_photo(attempt))
        photo_encode(&attempt->photo_row.photo, writer);
}

static void put_attempt(struct writer *writer, const void *element)
{
    const struct attempt *attempt = element;
    put_u64(writer, attempt->hlc);
    put_u32(writer, attempt->player);
    put_u32(writer, attempt->cost);
    put_u16(writer, attempt->treasure);
    put_u8(writer, attempt->kind);
    if (attempt->kind == ATTEMPT_PHOTO) {
        put_photo(writer, attempt);
    } else if (attempt->kind == ATTEMPT_TIMER) {
        put_timer(writer, &attempt->timer);
    } else if (attempt->kind == ATTEMPT_TIMES) {
        timer_result_encode(&attempt->times, writer);
        put_u64(writer, attempt->log_index);
    } else if (attempt->kind != ATTEMPT_SOLD_OUT) {
        answer_text_encode(&attempt->answer, writer);
    }
}

static void put_element(const struct engine *engine, enum engine_list list, struct writer *writer,
                        uint32_t number)
{
    const void *element = cut_at(cut_of(engine, list), number);
    switch (list) {
    case ENGINE_PLAYERS:
        put_player(engine, writer, number);
        return;
    case ENGINE_RECEIPTS:
        put_receipt(writer, element);
        return;
    case ENGINE_CLAIMS:
        put_claim(writer, element);
        return;
    case ENGINE_AWARDS:
        put_award(writer, element);
        return;
    case ENGINE_RECEIVED:
        put_received(writer, element);
        return;
    case ENGINE_GIVEN:
        put_given(writer, element);
        return;
    case ENGINE_DECISIONS:
        put_decision(writer, element);
        return;
    case ENGINE_CORRECTIONS:
        put_correction(writer, element);
        return;
    case ENGINE_TEXTS:
        put_u8(writer, *(const uint8_t *)element);
        return;
    case ENGINE_ATTEMPTS:
        put_attempt(writer, element);
        return;
    case ENGINE_LISTS:
        break;
    }
    UNREACHABLE();
}

uint32_t engine_cut_left(const struct engine *engine, enum engine_list list)
{
    return cut_of(engine, list)->left;
}

void engine_put_block(struct engine *engine, enum engine_list list, struct writer *writer)
{
    struct cut *cut = open_cut(engine, list);
    CHECK(cut->left > 0);
    const uint32_t most = block_elements[list];
    const size_t last_start = writer->used + ENGINE_BLOCK_BYTES_MAX - CORRECTION_BYTES_MAX;
    uint32_t count = 0;
    for (; count < cut->left && count < most && writer->used <= last_start; count++)
        put_element(engine, list, writer, cut->next + count);
    cut_read(cut, count);
}
