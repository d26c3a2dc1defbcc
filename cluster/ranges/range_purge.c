#include "cluster/ranges/range_purge.h"

#include <stdlib.h>

#include "cluster/ranges/range_state_internal.h"

/* A player who joined after the summary was made has only reused an erased player's id, so the one
 * that it names is gone. */
static bool is_gone(const struct engine *engine, const struct summary *summary, uint16_t hunt,
                    const struct player_id *player)
{
    return engine_joined(engine, hunt, player) > summary->last_hlc;
}

/* A board that is shared with the previous summary was checked there, so it is skipped. */
static bool board_is_stale(const struct engine *engine, const struct summary *summary,
                           const struct summary_section *board,
                           const struct summary_section *before)
{
    if (board == NULL || board == before)
        return false;
    struct summary_cursor cursor;
    struct board_entry entry;
    summary_entries(&cursor, board, summary->range);
    while (summary_next_entry(&cursor, &entry)) {
        if (is_gone(engine, summary, board->hunt, &entry.player))
            return true;
    }
    return false;
}

static bool boards_are_stale(const struct engine *engine, const struct summary *summary,
                             const struct summary *previous)
{
    const struct summary_boards *boards = summary->boards;
    bool stale = false;
    for (uint32_t i = 0; i < boards->hunt_count && !stale; i++)
        stale = board_is_stale(engine, summary, boards->hunts[i],
                               summary_hunt(previous, boards->hunts[i]->hunt));
    for (uint32_t i = 0; i < boards->freeze_count && !stale; i++)
        stale = board_is_stale(engine, summary, boards->freezes[i].board,
                               summary_frozen_hunt(previous, boards->freezes[i].hunt));
    return stale;
}

static bool claims_are_stale(const struct engine *engine, const struct summary *summary,
                             const struct ledger_hunt *hunt)
{
    for (uint32_t i = 0; i < hunt->treasure_count; i++) {
        const struct ledger_treasure *treasure = &hunt->treasures[i];
        for (uint32_t n = 0; treasure->claims != NULL && n < treasure->claim_count; n++) {
            if (is_gone(engine, summary, hunt->hunt, &treasure->claims[n].player))
                return true;
        }
    }
    return false;
}

/* The recipients of reactions belong to any range, so only their hunt can be checked. */
static bool ledger_is_stale(struct engine *engine, const struct summary *summary, size_t bytes_max)
{
    struct ledger *ledger;
    if (summary->ledger_hunts == 0)
        return false;
    if (summary->ledger_bytes > bytes_max || summary_ledger(summary, &ledger) != STATUS_OK)
        return true;
    bool stale = false;
    for (uint32_t i = 0; i < ledger->hunt_count && !stale; i++)
        stale = engine_board(engine, ledger->hunts[i].hunt) == NULL ||
                claims_are_stale(engine, summary, &ledger->hunts[i]);
    free(ledger);
    return stale;
}

uint64_t range_purge_first_stale(const struct range_state *state, size_t ledger_bytes_max)
{
    for (uint32_t i = 0; i < state->kept.count; i++) {
        const struct summary *summary = state->kept.list[i];
        if (boards_are_stale(state->engine, summary, i > 0 ? state->kept.list[i - 1] : NULL) ||
            ledger_is_stale(state->engine, summary, ledger_bytes_max))
            return summary->from;
    }
    return UINT64_MAX;
}

bool range_purge_deletes_hunt(const struct range_state *state, uint64_t through)
{
    return range_ended_due(&state->ended, through + 1) != 0;
}
