/* Self-registration, and the generations of player tokens.
 *
 *   0 --join--> 1 --renew--> 2 --renew--> 3 ...
 *
 * The first token is derived from the phone's random key, so anyone with the key can obtain it.
 * Once the token is renewed, the key is rejected. */
#include "cluster/base/check.h"
#include "cluster/hunt/engine_internal.h"

static void set_generation(struct engine *engine, struct player *player, uint16_t generation)
{
    struct hunt_state *hunt = engine_hunt(engine, player->hunt);
    CHECK(generation > player->generation);
    hunt->entered += player->generation == 0;
    players_touch(&engine->players, player);
    player->generation = generation;
}

enum status engine_enter_player(struct engine *engine, uint16_t hunt, const struct player_id *id,
                                const struct engine_entry *entry)
{
    const struct hunt_state *entered = engine_hunt(engine, hunt);
    if (entered == NULL)
        return STATUS_NOT_FOUND;
    struct player *player = players_find(&engine->players, hunt, id);
    const uint16_t generation = player != NULL ? player->generation : 0;
    if (generation > 1)
        return STATUS_CONFLICT;
    if (generation == 0 && entered->entered >= entry->places)
        return STATUS_TOO_LARGE;
    if (player == NULL && players_full(&engine->players))
        return STATUS_FULL;
    if (player == NULL)
        player = engine_add_player(engine, hunt, id, entry->hlc);
    if (generation == 0)
        set_generation(engine, player, 1);
    const uint32_t slot = players_slot(&engine->players, player);
    struct player_name name;
    if (entry->name.text[0] != '\0' && !names_get(&engine->names, slot, &name))
        names_set(&engine->names, slot, &entry->name);
    return STATUS_OK;
}

enum status engine_renew_token(struct engine *engine, uint16_t hunt, const struct player_id *id,
                               uint16_t generation)
{
    struct player *player = players_find(&engine->players, hunt, id);
    if (player == NULL)
        return STATUS_NOT_FOUND;
    if (generation > player->generation)
        set_generation(engine, player, generation);
    return STATUS_OK;
}

uint16_t engine_generation(const struct engine *engine, uint16_t hunt, const struct player_id *id)
{
    const struct player *player = players_find(&engine->players, hunt, id);
    return player != NULL ? player->generation : 0;
}

uint32_t engine_entered(const struct engine *engine, uint16_t hunt)
{
    const struct hunt_state *known = engine_hunt(engine, hunt);
    return known != NULL ? known->entered : 0;
}

uint32_t engine_last_seq(const struct engine *engine, uint16_t hunt, const struct player_id *id)
{
    const struct player *player = players_find(&engine->players, hunt, id);
    return player != NULL ? window_last(&player->window, engine->rules) : 0;
}
