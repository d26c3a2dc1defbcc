/* Player names and erasure. */
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/engine_internal.h"

enum status engine_name_player(struct engine *engine, uint16_t hunt, const struct player_id *player,
                               const struct player_name *name, uint64_t hlc)
{
    if (engine_hunt(engine, hunt) == NULL)
        return STATUS_NOT_FOUND;
    struct player *named = players_find(&engine->players, hunt, player);
    if (named == NULL && name->text[0] == '\0')
        return STATUS_OK;
    if (named == NULL && players_full(&engine->players))
        return STATUS_FULL;
    if (named == NULL)
        named = engine_add_player(engine, hunt, player, hlc);
    struct player_id tag;
    if (engine_tag(engine, players_slot(&engine->players, named), &tag))
        return STATUS_INVALID; /* the player was erased */
    names_set(&engine->names, players_slot(&engine->players, named), name);
    return STATUS_OK;
}

bool engine_name(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                 struct player_name *ret_name)
{
    *ret_name = (struct player_name){{0}};
    const struct player *known =
        engine->names.named > 0 ? players_find(&engine->players, hunt, player) : NULL;
    return known != NULL &&
           names_get(&engine->names, players_slot(&engine->players, known), ret_name);
}

uint32_t engine_named(const struct engine *engine)
{
    return engine->names.named;
}

bool engine_name_at(const struct engine *engine, uint32_t slot, struct player_name *ret_name)
{
    CHECK(slot < engine->players.count);
    return names_get(&engine->names, slot, ret_name);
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

enum status engine_erase_player(struct engine *engine, uint16_t hunt,
                                const struct player_id *player, const struct player_id *other)
{
    struct players *players = &engine->players;
    struct player *known = players_find(players, hunt, player);
    const bool taken = players_find(players, hunt, other) != NULL;
    if (taken)
        return STATUS_OK; /* a retry; the old id may belong to a new player by now */
    if (known == NULL)
        return STATUS_NOT_FOUND;
    if (is_pending(engine, known))
        return STATUS_CONFLICT;
    const uint32_t slot = players_slot(players, known);
    players_change_id(players, known, other);
    forget_places(players, known);
    board_change_id(engine_hunt(engine, hunt)->board, slot, other);
    engine_rank_moved(engine, known);
    names_set(&engine->names, slot, &(struct player_name){""});
    return STATUS_OK;
}

void engine_tag_player(struct engine *engine, uint16_t hunt, const struct player_id *player,
                       const struct player_id *tag)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    struct player_name text;
    CHECK(known != NULL);
    const uint32_t slot = players_slot(&engine->players, known);
    if (names_get(&engine->tags, slot, &text))
        return;
    player_id_format(text.text, tag);
    names_set(&engine->tags, slot, &text);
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
