#include "cluster/legacy/cut_ledgers.h"

#include "cluster/ranges/range_state_internal.h"
#include "cluster/values/levels.h"

struct ledger_treasure cut_ledgers_treasure(const struct engine_claim *claims, uint32_t count,
                                            struct arena *arena)
{
    struct ledger_claim *listed = arena_alloc(arena, count * sizeof *listed);
    for (uint32_t i = 0; i < count; i++) {
        listed[i] = (struct ledger_claim){
            .player = claims[i].player,
            .seq = claims[i].seq,
            .uncertainty_us = claims[i].uncertainty_us,
            .hlc = claims[i].hlc,
            .log_index = claims[i].log_index,
        };
    }
    return (struct ledger_treasure){.number = claims->treasure,
                                    .supply = claims->supply,
                                    .claim_count = count,
                                    .claims = listed};
}

bool cut_ledgers_defer(const struct range_state *state, uint16_t hunt,
                       const struct definition *definition)
{
    return state->level < LEVEL_SUPPLY_TABLES &&
           engine_changes_supply(state->engine, hunt, definition) &&
           engine_has_pending(state->engine, hunt, state->open_epoch);
}

uint32_t cut_ledgers_close_level(const struct range_state *state, uint32_t level)
{
    return state->level == LEVEL_VERSIONS ? state->level : level;
}
