/* Players' names and divisions, which summaries list beside the board's entries. */
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/engine_internal.h"

void engine_set_name(struct engine *engine, struct player *player, const struct player_name *name,
                     bool own)
{
    players_touch(&engine->players, player);
    player->own_name = own;
    names_set(&engine->names, players_slot(&engine->players, player), name);
    board_renamed(engine_hunt(engine, player->hunt)->board);
}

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
    if (named->erased)
        return STATUS_INVALID;
    engine_set_name(engine, named, name, false);
    named->name_locked = engine->level >= LEVEL_FAIR_PLAY && name->text[0] == '\0';
    return STATUS_OK;
}

enum status engine_name_self(struct engine *engine, uint16_t hunt, const struct player_id *player,
                             const struct player_name *name)
{
    struct player *named = players_find(&engine->players, hunt, player);
    if (named == NULL)
        return STATUS_CONFLICT; /* erased after the leader had checked the token */
    if (named->erased)
        return STATUS_INVALID;
    if (named->banned)
        return STATUS_FORBIDDEN;
    if (named->name_locked)
        return STATUS_LOCKED;
    /* A team that resubmits the name that it was given has not chosen it, so `own_name` stays. */
    struct player_name before;
    (void)names_get(&engine->names, players_slot(&engine->players, named), &before);
    const bool own = named->own_name || strcmp(before.text, name->text) != 0;
    engine_set_name(engine, named, name, own && engine->level >= LEVEL_OWN_NAMES);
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

void engine_store_division(struct engine *engine, struct player *player,
                           const struct name *division)
{
    struct player_name text = {""};
    memcpy(text.text, division->text, strlen(division->text) + 1);
    names_set(&engine->divisions, players_slot(&engine->players, player), &text);
    board_renamed(engine_hunt(engine, player->hunt)->board);
}

enum status engine_set_division(struct engine *engine, uint16_t hunt,
                                const struct player_id *player, const struct name *division,
                                uint64_t hlc)
{
    struct player *known = players_find(&engine->players, hunt, player);
    if (known == NULL)
        return STATUS_NOT_FOUND;
    const struct name before = engine_division_at(engine, players_slot(&engine->players, known));
    if (name_equal(&before, division))
        return STATUS_OK;
    engine_store_division(engine, known, division);
    /* Ranks in divisions change, so no list is final until a board has this change. */
    engine_rescore(engine, known, hlc);
    return STATUS_OK;
}

bool engine_has_divisions(const struct engine *engine)
{
    return engine->divisions.named > 0;
}

struct name engine_division_at(const struct engine *engine, uint32_t slot)
{
    struct name division = {""};
    struct player_name text;
    if (engine_has_divisions(engine) && names_get(&engine->divisions, slot, &text))
        memcpy(division.text, text.text, NAME_LENGTH_MAX);
    return division;
}

struct name engine_division(const struct engine *engine, uint16_t hunt,
                            const struct player_id *player)
{
    const struct player *known =
        engine_has_divisions(engine) ? players_find(&engine->players, hunt, player) : NULL;
    return known != NULL ? engine_division_at(engine, players_slot(&engine->players, known))
                         : (struct name){""};
}
