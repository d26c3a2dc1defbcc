#include "cluster/hunt/engine_frozen.h"

#include <stdlib.h>

#include "cluster/hunt/engine_internal.h"

void frozen_view_free(struct frozen_view **view)
{
    if (*view == NULL)
        return;
    board_free((*view)->board);
    free(*view);
    *view = NULL;
}

static void add_players(struct frozen_view *view, struct engine *engine, uint16_t hunt)
{
    engine->work += (uint64_t)WORK_VISIT * engine->players.count;
    for (uint32_t slot = 0; slot < engine->players.count; slot++) {
        const struct player *player = &engine->players.records[slot];
        if (player->hunt != hunt || player->banned || player->joined >= view->before)
            continue;
        engine->work += WORK_COPY + (uint64_t)WORK_VISIT * player->history;
        const struct engine_total total = engine_total_before(engine, player, view->before);
        const struct board_change change = {
            .slot = slot, .player = player->id, .after = total.score, .hlc = total.hlc};
        board_join(view->board);
        if (total.score > 0)
            board_score(view->board, &change);
    }
}

static void count_awards(struct frozen_view *view, const struct engine *engine, uint16_t hunt)
{
    const struct hunt_state *state = engine_hunt(engine, hunt);
    for (uint16_t number = 0; number < state->awards_count; number++) {
        const struct award *award = awards_at(&engine->awards, state->awards[number].chain.first);
        for (; award != NULL; award = awards_at(&engine->awards, award->next)) {
            const struct receipt *receipt = receipts_at(&engine->receipts, award->receipt);
            view->awards[number] += engine_counts_from(engine, receipt) < view->before &&
                                    !engine_voided_before(engine, receipt, view->before);
        }
    }
}

static struct frozen_view *view_new(struct engine *engine, uint16_t hunt, uint64_t before)
{
    struct frozen_view *view = calloc(1, sizeof *view);
    if (view == NULL)
        return NULL;
    view->before = before;
    view->board = board_new(engine->config.range);
    if (view->board == NULL) {
        free(view);
        return NULL;
    }
    add_players(view, engine, hunt);
    count_awards(view, engine, hunt);
    return view;
}

/* Returns true if a new correction requires a rebuild. That includes the erasure of a player with a
 * timer, because equal times are ordered by id. */
static bool order_changed(const struct frozen_view *view, const struct engine *engine,
                          uint16_t hunt)
{
    for (uint32_t i = view->corrections; i < engine->corrections.count; i++) {
        const struct corrected *corrected = &engine->corrections.list[i];
        const struct player *player = &engine->players.records[corrected->player];
        if (player->hunt == hunt &&
            (corrected->kind == CORRECTION_BAN || corrected->kind == CORRECTION_UNBAN ||
             (corrected->kind == CORRECTED_ERASURE && player->timed)))
            return true;
    }
    return false;
}

/* An erasure replaces a player's id. The order stays, because no two real stamps are equal. */
static void update_ids(struct board *board, const struct engine *engine)
{
    struct board_entry entries[BOARD_TOP];
    const uint32_t count = board_top(board, entries);
    for (uint32_t position = 0; position < count; position++) {
        const uint32_t slot = board_top_slot(board, position);
        const struct player_id *id = &engine->players.records[slot].id;
        if (!player_id_equal(id, &entries[position].player))
            board_change_id(board, slot, id);
    }
}

bool frozen_view_update(struct frozen_view **view, struct engine *engine, uint16_t hunt,
                        uint64_t before)
{
    if (*view != NULL && ((*view)->before != before || order_changed(*view, engine, hunt)))
        frozen_view_free(view);
    if (*view == NULL)
        *view = view_new(engine, hunt, before);
    if (*view == NULL)
        return false;
    (*view)->corrections = engine->corrections.count;
    const uint64_t renames = board_renames(engine_hunt(engine, hunt)->board);
    if (renames != (*view)->renames) {
        (*view)->renames = renames;
        update_ids((*view)->board, engine);
        board_renamed((*view)->board);
    }
    return true;
}

bool engine_frozen_counts(const struct engine *engine, uint16_t hunt,
                          const struct player_id *player, uint64_t before, uint64_t bans_before)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    return known != NULL && known->joined < before &&
           !engine_banned_before(engine, known, bans_before);
}

void engine_award_before(const struct engine *engine, uint16_t hunt, uint64_t before,
                         struct engine_award *award)
{
    struct result receipt = {.player = award->player, .seq = award->seq, .voided = award->voided};
    engine_receipt_before(engine, hunt, before, &receipt);
    award->voided = receipt.voided;
}
