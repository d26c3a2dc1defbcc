/* Erasure of players, and the tags that stand for them in proofs. */
#include <string.h>

#include <sodium.h>

#include "cluster/base/check.h"
#include "cluster/hunt/engine_internal.h"

static_assert(ERASURE_KEY_LENGTH == 2 * PLAYER_DIGEST_BYTES, "a digest in hex");

static struct name erasure_key(const struct player_id *player)
{
    uint8_t digest[PLAYER_DIGEST_BYTES];
    struct name key = {""};
    player_id_digest(digest, player);
    (void)sodium_bin2hex(key.text, sizeof key.text, digest, sizeof digest);
    return key;
}

bool engine_was_erased(const struct engine *engine, uint16_t hunt, const struct player_id *player)
{
    const struct corrections *corrections = &engine->corrections;
    if (corrections->erasures.count == 0)
        return false;
    const struct name wanted = erasure_key(player);
    struct table_probe probe = corrections_probe_erasures(corrections, &wanted);
    for (uint32_t at; (at = table_next(&corrections->erasures, &probe)) != TABLE_NONE;) {
        struct name key;
        struct reason reason;
        corrections_texts(corrections, &corrections->list[at], &key, &reason);
        if (engine->players.records[corrections->list[at].player].hunt == hunt &&
            name_equal(&key, &wanted))
            return true;
    }
    return false;
}

bool engine_is_replacement(const struct engine *engine, uint16_t hunt,
                           const struct player_id *player)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    return known != NULL && known->erased;
}

static void mark_erased(struct engine *engine, struct player *player)
{
    engine_hunt(engine, player->hunt)->holders -= player_holds_join_slot(player);
    players_touch(&engine->players, player);
    player->erased = true;
}

static void record_erasure(struct engine *engine, struct player *player,
                           const struct moment *moment)
{
    const struct correction texts = {.key = erasure_key(&player->id)};
    (void)engine_add_correction(engine, player, &(struct corrected){.kind = CORRECTED_ERASURE},
                                &texts, moment);
    mark_erased(engine, player);
}

static bool is_pending(const struct engine *engine, const struct player *player)
{
    const struct receipt *receipt = receipts_at(&engine->receipts, player->receipts);
    while (receipt != NULL && receipt->outcome != OUTCOME_PENDING)
        receipt = receipts_at(&engine->receipts, receipt->next);
    return receipt != NULL;
}

/* The last position and the tap patterns are personal data too. */
static void forget_places(struct players *players, struct player *player)
{
    while (player->taps != 0)
        players_forget_taps(players, player, players_taps(players, player)->patterns[0].treasure);
    player->has_place = false;
    player->place_x = 0;
    player->place_y = 0;
    player->place_us = 0;
}

/* Players with equal scores and times are listed by id, so the new one can move them, even out of
 * the top list or into it. */
static void change_board_id(struct engine *engine, const struct player *player)
{
    struct board *board = engine_hunt(engine, player->hunt)->board;
    const struct board_change change = {.slot = players_slot(&engine->players, player),
                                        .player = player->id,
                                        .before = player->score,
                                        .after = player->score,
                                        .hlc = player->score_hlc};
    board_change_id(board, change.slot, &player->id);
    if (player->timed && !player->banned && board_stamp_seconds(player->score_hlc) != 0)
        board_correct(board, &change);
}

enum status engine_erase_player(struct engine *engine, uint16_t hunt,
                                const struct player_id *player, const struct player_id *other,
                                const struct moment *moment)
{
    struct players *players = &engine->players;
    struct player *known = players_find(players, hunt, player);
    const bool exists = players_find(players, hunt, other) != NULL;
    if (exists)
        return STATUS_OK; /* a retry; the old id may belong to a new player by now */
    if (known == NULL)
        return STATUS_NOT_FOUND;
    if (is_pending(engine, known))
        return STATUS_CONFLICT;
    if (engine->level >= LEVEL_ERASURE_EVENTS) {
        if (!corrections_fit_erasure(&engine->corrections, engine->level))
            return STATUS_FULL;
        record_erasure(engine, known, moment);
    }
    const uint32_t slot = players_slot(players, known);
    players_change_id(players, known, other);
    forget_places(players, known);
    players->seen_s[slot] = 0;
    engine->work +=
        (uint64_t)WORK_VISIT * (known->history + engine_hunt(engine, hunt)->names_count);
    for (uint16_t i = 0; known->attempted && i < engine_hunt(engine, hunt)->names_count; i++)
        attempts_erase(&engine->attempts, slot, i, hunt);
    change_board_id(engine, known);
    engine_rank_moved(engine, known);
    names_set(&engine->names, slot, &(struct player_name){""});
    return STATUS_OK;
}

void engine_tag_player(struct engine *engine, uint16_t hunt, const struct player_id *player,
                       const struct player_id *tag)
{
    struct player *known = players_find(&engine->players, hunt, player);
    struct player_name text;
    CHECK(known != NULL);
    const uint32_t slot = players_slot(&engine->players, known);
    if (names_get(&engine->tags, slot, &text))
        return;
    player_id_format(text.text, tag);
    names_set(&engine->tags, slot, &text);
    mark_erased(engine, known);
}

bool engine_tag(const struct engine *engine, uint32_t slot, struct player_id *ret_tag)
{
    struct player_name text;
    return names_get(&engine->tags, slot, &text) &&
           player_id_parse(ret_tag, text.text, strlen(text.text)) == STATUS_OK;
}

bool engine_player_tag(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                       struct player_id *ret_tag)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    return known != NULL && engine_tag(engine, players_slot(&engine->players, known), ret_tag);
}
