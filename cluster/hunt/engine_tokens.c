/* Self-registration, and the generations of player tokens.
 *
 *   0 --join--> 1 --renew--> 2 --renew--> 3 ...
 *
 * The first token is derived from the phone's random key, so anyone with the key can obtain it.
 * Once the token is renewed or the player is erased, the key is rejected. From
 * LEVEL_FIRST_TOKENS, a join can begin at a higher generation than 1. */
#include "cluster/base/check.h"
#include "cluster/hunt/engine_internal.h"

static void set_generation(struct engine *engine, struct player *player, uint16_t generation)
{
    struct hunt_state *hunt = engine_hunt(engine, player->hunt);
    CHECK(generation > player->generation);
    hunt->entered += player->generation == 0;
    hunt->holders -= player_holds_join_slot(player);
    players_touch(&engine->players, player);
    player->generation = generation;
    hunt->holders += player_holds_join_slot(player);
}

static bool may_name_self(const struct engine *engine, const struct player *player)
{
    return engine->level < LEVEL_FAIR_PLAY || (!player->banned && !player->name_locked);
}

/* Almost half of the generations are left for replacements. */
uint16_t engine_first_generation(uint64_t instance)
{
    return (uint16_t)(1024 + instance % 32768);
}

static bool is_first_generation(const struct engine *engine, uint16_t hunt, uint16_t generation)
{
    const struct hunt_state *known = engine_hunt(engine, hunt);
    return generation == 1 || (known != NULL && known->definition != NULL &&
                               generation == engine_first_generation(known->definition->instance));
}

bool engine_key_revoked(const struct engine *engine, uint16_t hunt, const struct player_id *id,
                        uint16_t first_generation)
{
    const uint16_t generation = engine_generation(engine, hunt, id);
    return (generation > 1 && generation != first_generation) ||
           (generation == 0 && engine_was_erased(engine, hunt, id));
}

enum status engine_enter_player(struct engine *engine, uint16_t hunt, const struct player_id *id,
                                const struct engine_entry *entry)
{
    if (engine_hunt(engine, hunt) == NULL)
        return STATUS_NOT_FOUND;
    struct player *player = players_find(&engine->players, hunt, id);
    const uint16_t generation = player != NULL ? player->generation : 0;
    if (engine_key_revoked(engine, hunt, id, entry->first_generation))
        return STATUS_CONFLICT;
    if (entry->closed)
        return generation != 0 ? STATUS_OK : STATUS_ENDED;
    if (generation == 0 && engine_join_slots_used(engine, hunt) >= entry->slots)
        return STATUS_TOO_LARGE;
    if (player == NULL && players_full(&engine->players))
        return STATUS_FULL;
    if (player == NULL)
        player = engine_add_player(engine, hunt, id, entry->hlc);
    if (generation == 0)
        set_generation(engine, player, entry->first_generation > 1 ? entry->first_generation : 1);
    if (generation == 0 && entry->division.text[0] != '\0')
        engine_store_division(engine, player, &entry->division);
    const uint32_t slot = players_slot(&engine->players, player);
    struct player_name name;
    if (entry->name.text[0] != '\0' && may_name_self(engine, player) &&
        !names_get(&engine->names, slot, &name))
        engine_set_name(engine, player, &entry->name, entry->own);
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

void engine_note_seen(struct engine *engine, uint16_t hunt, const struct player_id *player,
                      uint32_t now_s)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    if (known != NULL)
        engine->players.seen_s[players_slot(&engine->players, known)] = now_s;
}

uint16_t engine_generation(const struct engine *engine, uint16_t hunt, const struct player_id *id)
{
    const struct player *player = players_find(&engine->players, hunt, id);
    return player != NULL ? player->generation : 0;
}

enum token_state engine_token_state(const struct engine *engine, uint16_t hunt,
                                    const struct player_id *id, uint16_t generation)
{
    const uint16_t current = generation != 0 ? engine_generation(engine, hunt, id) : 0;
    if (generation == current)
        return TOKEN_VALID;
    /* An erased player's id can get a token again, but never the first one. */
    const bool revoked = generation < current || (is_first_generation(engine, hunt, generation) &&
                                                  engine_was_erased(engine, hunt, id));
    return revoked ? TOKEN_REVOKED : TOKEN_UNKNOWN;
}

struct engine_join_counts engine_join_counts(const struct engine *engine, uint16_t hunt)
{
    const struct hunt_state *known = engine_hunt(engine, hunt);
    if (known == NULL)
        return (struct engine_join_counts){0};
    const uint32_t acquired = known->entered + known->unbans;
    return (struct engine_join_counts){.entered = known->entered,
                                       .acquired = acquired,
                                       .released = acquired - known->holders,
                                       .returned = known->returned_slots};
}

struct join_report engine_join_report(const struct engine *engine, uint16_t hunt, bool reuse)
{
    const struct engine_join_counts counts = engine_join_counts(engine, hunt);
    return (struct join_report){.used =
                                    (reuse ? counts.acquired : counts.entered) + counts.returned,
                                .released = reuse ? counts.released : 0,
                                .returned = counts.returned};
}

uint32_t engine_join_slots_used(const struct engine *engine, uint16_t hunt)
{
    return engine_join_report(engine, hunt, engine->level >= LEVEL_JOIN_CONTROL).used;
}

void engine_return_join_slots(struct engine *engine, uint16_t hunt, uint32_t slots)
{
    const uint32_t used = engine_join_slots_used(engine, hunt);
    if (engine_hunt(engine, hunt) != NULL && slots > used)
        engine_hunt(engine, hunt)->returned_slots += slots - used;
}

uint32_t engine_last_seq(const struct engine *engine, uint16_t hunt, const struct player_id *id)
{
    const struct player *player = players_find(&engine->players, hunt, id);
    return player != NULL ? window_last(&player->window, engine->level) : 0;
}
