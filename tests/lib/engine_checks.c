/* The digest covers the state's values in a fixed order, never raw memory. */
#include "tests/lib/engine_checks.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/bytes.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/hunt/engine_internal.h"

/* Fits the largest item: a player without their chains. */
#define CHUNK_BYTES_MAX 1024

struct chunk {
    struct writer writer;
    uint8_t bytes[CHUNK_BYTES_MAX];
};

static void chunk_init(struct chunk *chunk)
{
    writer_init(&chunk->writer, chunk->bytes, sizeof chunk->bytes);
}

static uint64_t chunk_digest(uint64_t seed, const struct chunk *chunk)
{
    CHECK(writer_ok(&chunk->writer));
    return hash_chain(seed, chunk->bytes, chunk->writer.used);
}

static void put_id(struct writer *writer, const struct player_id *id)
{
    put_bytes(writer, id->bytes, sizeof id->bytes);
}

static void put_emoji(struct writer *writer, const struct emoji *emoji)
{
    put_u8(writer, emoji->length);
    put_bytes(writer, emoji->text, emoji->length);
}

static uint64_t digest_awards(const struct engine *engine, uint64_t seed,
                              const struct award_chain *chain)
{
    uint64_t digest = seed;
    const struct award *award = awards_at(&engine->awards, chain->first);
    while (award != NULL) {
        struct chunk chunk;
        chunk_init(&chunk);
        put_u32(&chunk.writer, award->rank);
        put_id(&chunk.writer, &engine->players.records[award->player].id);
        put_u32(&chunk.writer, receipts_at(&engine->receipts, award->receipt)->seq);
        put_u32(&chunk.writer, award->uncertainty_us);
        digest = chunk_digest(digest, &chunk);
        award = awards_at(&engine->awards, award->next);
    }
    return digest;
}

static uint64_t digest_emoji(uint64_t seed, const struct hunt_state *hunt)
{
    uint64_t digest = seed;
    for (uint16_t i = 0; i < hunt->emoji_count; i++) {
        struct chunk chunk;
        chunk_init(&chunk);
        put_emoji(&chunk.writer, &hunt->emoji[i]);
        digest = chunk_digest(digest, &chunk);
    }
    return digest;
}

static uint64_t digest_hunt(const struct engine *engine, uint64_t seed, uint16_t number)
{
    const struct hunt_state *hunt = engine->hunts[number];
    struct chunk chunk;
    chunk_init(&chunk);
    put_u16(&chunk.writer, number);
    put_u32(&chunk.writer, hunt->version);
    put_u16(&chunk.writer, hunt->names_count);
    put_u16(&chunk.writer, hunt->emoji_count);
    if (engine->level >= LEVEL_JOIN_CONTROL) {
        put_u32(&chunk.writer, hunt->entered);
        put_u32(&chunk.writer, hunt->holders);
        put_u32(&chunk.writer, hunt->unbans);
    }
    if (hunt->returned_slots != 0)
        put_u32(&chunk.writer, hunt->returned_slots);
    uint64_t digest = chunk_digest(seed, &chunk);
    for (uint16_t i = 0; i < hunt->names_count; i++) {
        chunk_init(&chunk);
        put_bytes(&chunk.writer, hunt_state_name(hunt, i)->text, sizeof(struct name));
        put_u32(&chunk.writer, hunt_state_supply(hunt, i));
        put_u32(&chunk.writer, hunt_state_awards(hunt, i)->awarded);
        put_u32(&chunk.writer, hunt_state_awards(hunt, i)->returned);
        put_u64(&chunk.writer, hunt->facts[i].first_epoch_plus_1);
        digest = chunk_digest(digest, &chunk);
        digest = digest_awards(engine, digest, &hunt_state_awards(hunt, i)->chain);
    }
    return digest_emoji(digest, hunt);
}

static void put_record(struct writer *writer, const struct player *player)
{
    put_u16(writer, player->hunt);
    put_id(writer, &player->id);
    put_u64(writer, player->joined);
    put_i64(writer, player->score);
    put_u64(writer, player->score_hlc);
    put_u64(writer, player->score_from);
    put_u64(writer, player->bucket.units);
    put_u64(writer, player->bucket.at_us);
    put_u8(writer, player->has_bucket);
    put_u64(writer, player->own);
    put_u64(writer, player->pending);
    put_u8(writer, (uint8_t)(player->has_place | player->window.again << 1 | player->banned << 2 |
                             player->corrected << 3 | player->erased << 4 |
                             player->name_locked << 5 | player->timed << 6));
    put_u64(writer, player->place_us);
    put_i32(writer, player->place_x);
    put_i32(writer, player->place_y);
    put_u32(writer, player->reactions);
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
    for (uint32_t i = 0; i < TAPS_PATTERNS; i++) {
        const struct tap_pattern *pattern = &set->patterns[i];
        put_u8(writer, pattern->clicks);
        if (pattern->clicks == 0)
            continue;
        put_u16(writer, pattern->treasure);
        put_u64(writer, pattern->last_us);
        for (uint32_t n = 0; n + 1 < pattern->clicks; n++)
            put_u32(writer, pattern->before_us[n]);
    }
}

static void put_receipt(struct writer *writer, const struct receipt *receipt)
{
    put_u32(writer, receipt->seq);
    put_u32(writer, receipt->content);
    put_u64(writer, receipt->hlc);
    put_u64(writer, receipt->log_index);
    put_u32(writer, receipt->points);
    put_u32(writer, receipt->version);
    put_u32(writer, receipt->final_after);
    put_u16(writer, receipt->treasure);
    put_u8(writer, receipt->outcome);
    put_u8(writer, (uint8_t)(receipt->voided | receipt->backdated << 1 | receipt->finish << 2 |
                             receipt->gift << 3));
}

static uint64_t digest_chains(const struct engine *engine, uint64_t seed,
                              const struct player *player)
{
    uint64_t digest = seed;
    struct chunk chunk;
    const struct receipt *receipt = receipts_at(&engine->receipts, player->receipts);
    while (receipt != NULL) {
        chunk_init(&chunk);
        put_receipt(&chunk.writer, receipt);
        digest = chunk_digest(digest, &chunk);
        receipt = receipts_at(&engine->receipts, receipt->next);
    }
    struct engine_received list[RECEIVED_KINDS_MAX];
    const uint32_t kinds = engine_reactions(engine, player->hunt, &player->id, list);
    for (uint32_t i = 0; i < kinds; i++) {
        chunk_init(&chunk);
        put_emoji(&chunk.writer, &list[i].emoji);
        put_u32(&chunk.writer, list[i].count);
        digest = chunk_digest(digest, &chunk);
    }
    return digest;
}

static uint64_t digest_player(const struct engine *engine, uint64_t seed,
                              const struct player *player)
{
    struct chunk chunk;
    chunk_init(&chunk);
    put_record(&chunk.writer, player);
    put_window(&chunk.writer, &player->window);
    put_taps(&chunk.writer, players_taps(&engine->players, player));
    uint64_t digest = chunk_digest(seed, &chunk);
    const struct misses *misses = &engine->players.misses[players_slot(&engine->players, player)];
    if (misses->without_code != 0 || misses->codes != 0)
        digest = hash_chain(digest, misses, sizeof *misses);
    struct player_name name;
    if (engine_name_at(engine, players_slot(&engine->players, player), &name))
        digest = hash_chain(digest + player->own_name, &name, sizeof name);
    const struct name division = engine_division_at(engine, players_slot(&engine->players, player));
    if (division.text[0] != '\0')
        digest = hash_chain(digest, division.text, strlen(division.text));
    return digest_chains(engine, digest, player);
}

/* Digests the state that awaits settlement. */
static uint64_t digest_waiting(const struct engine *engine, uint64_t seed)
{
    uint64_t digest = seed;
    struct chunk chunk;
    for (uint32_t n = 0; n < claims_count(&engine->claims); n++) {
        const struct pending_claim *claim = claims_at(&engine->claims, n);
        const struct player *player = &engine->players.records[claim->player];
        chunk_init(&chunk);
        put_u16(&chunk.writer, player->hunt);
        put_id(&chunk.writer, &player->id);
        put_u32(&chunk.writer, receipts_at(&engine->receipts, claim->receipt)->seq);
        put_u32(&chunk.writer, claim->uncertainty_us);
        digest = chunk_digest(digest, &chunk);
    }
    const struct given_reaction *const *given = given_sorted(&engine->given);
    for (uint32_t i = 0; i < engine->given.count; i++) {
        chunk_init(&chunk);
        put_u16(&chunk.writer, given[i]->hunt);
        put_id(&chunk.writer, &given[i]->to);
        put_emoji(&chunk.writer, &given[i]->emoji);
        put_u32(&chunk.writer, given[i]->count);
        digest = chunk_digest(digest, &chunk);
    }
    return digest;
}

/* References are included, as in the lists, because the log determines them. A settlement's
 * position in the log is not part of the state. */
static uint64_t digest_decisions(const struct engine *engine, uint64_t seed)
{
    uint64_t digest = seed;
    struct chunk chunk;
    for (uint32_t i = 0; i < engine->decisions.count; i++) {
        const struct decision *decision = &engine->decisions.list[i];
        chunk_init(&chunk);
        put_u32(&chunk.writer, decision->of);
        put_u8(&chunk.writer, decision->kind);
        digest = chunk_digest(digest, &chunk);
    }
    for (uint32_t i = 0; i < engine->corrections.count; i++) {
        const struct corrected *corrected = &engine->corrections.list[i];
        struct name key;
        struct reason reason;
        corrections_texts(&engine->corrections, corrected, &key, &reason);
        chunk_init(&chunk);
        put_u64(&chunk.writer, corrected->hlc);
        put_u32(&chunk.writer, corrected->player);
        put_u32(&chunk.writer, corrected->of);
        put_u32(&chunk.writer, corrected->undone);
        put_i32(&chunk.writer, corrected->points);
        put_u8(&chunk.writer, corrected->kind);
        put_bytes(&chunk.writer, key.text, strlen(key.text));
        put_bytes(&chunk.writer, reason.text, reason.text_bytes);
        put_bytes(&chunk.writer, reason.by, reason.by_bytes);
        if (reason.role != AUTHOR_UNKNOWN)
            put_u8(&chunk.writer, reason.role);
        if (reason.shown)
            put_u8(&chunk.writer, UINT8_MAX);
        if (corrected->as_of != 0)
            put_u64(&chunk.writer, corrected->as_of);
        digest = chunk_digest(digest, &chunk);
    }
    return digest;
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

static uint64_t digest_attempts(const struct engine *engine, uint64_t seed)
{
    uint64_t digest = seed;
    for (uint32_t i = 0; i < engine->attempts.count; i++) {
        const struct attempt *attempt = &engine->attempts.list[i];
        struct chunk chunk;
        chunk_init(&chunk);
        put_u64(&chunk.writer, attempt->hlc);
        put_u32(&chunk.writer, attempt->player);
        put_u32(&chunk.writer, attempt->cost);
        put_u16(&chunk.writer, attempt->treasure);
        put_u8(&chunk.writer, attempt->kind);
        put_u8(&chunk.writer, engine->players.records[attempt->player].attempted);
        if (attempt->kind == ATTEMPT_PHOTO) {
            photo_encode(&attempt->photo_row.photo, &chunk.writer);
            put_u32(&chunk.writer, attempt->photo_row.seq);
            put_u16(&chunk.writer, attempt->photo_row.days);
            put_u8(&chunk.writer, attempt->photo_row.rejected);
        } else if (attempt->kind == ATTEMPT_TIMER) {
            put_timer(&chunk.writer, &attempt->timer);
        } else if (attempt->kind == ATTEMPT_TIMES) {
            timer_result_encode(&attempt->times, &chunk.writer);
            put_u64(&chunk.writer, attempt->log_index);
        } else if (attempt->kind != ATTEMPT_SOLD_OUT) {
            answer_text_encode(&attempt->answer, &chunk.writer);
        }
        digest = chunk_digest(digest, &chunk);
    }
    return digest;
}

static int compare_players(const void *a, const void *b)
{
    const struct player *one = *(const struct player *const *)a;
    const struct player *other = *(const struct player *const *)b;
    if (one->hunt != other->hunt)
        return one->hunt < other->hunt ? -1 : 1;
    return player_id_compare(&one->id, &other->id);
}

static uint64_t digest_head(const struct engine *engine)
{
    struct chunk chunk;
    chunk_init(&chunk);
    put_u32(&chunk.writer, engine->players.count);
    put_u32(&chunk.writer, claims_count(&engine->claims));
    put_u32(&chunk.writer, engine->given.count);
    put_u64(&chunk.writer, engine->settled_next);
    put_u64(&chunk.writer, engine->settled_digest);
    return chunk_digest(engine->config.range, &chunk);
}

uint64_t engine_digest(const struct engine *engine)
{
    const uint32_t count = engine->players.count;
    const struct player **order = malloc((size_t)count * sizeof *order + 1);
    CHECK(order != NULL);
    for (uint32_t i = 0; i < count; i++)
        order[i] = &engine->players.records[i];
    qsort(order, count, sizeof order[0], compare_players);

    uint64_t digest = digest_head(engine);
    for (uint16_t i = 0; i < HUNTS_MAX; i++) {
        if (engine->hunts[i] != NULL)
            digest = digest_hunt(engine, digest, i);
    }
    for (uint32_t i = 0; i < count; i++)
        digest = digest_player(engine, digest, order[i]);
    free(order);
    return digest_attempts(engine, digest_decisions(engine, digest_waiting(engine, digest)));
}
