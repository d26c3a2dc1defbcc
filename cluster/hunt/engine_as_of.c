/* A player's state as of the start of an epoch. */
#include <string.h>

#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_internal.h"

/* Returns OUTCOME_NONE if the claim came later. */
static enum outcome outcome_before(const struct engine *engine, const struct receipt *receipt,
                                   uint64_t before)
{
    const uint32_t epoch_ms = engine->config.epoch_ms;
    const bool settled = receipt->outcome == OUTCOME_WON || receipt->outcome == OUTCOME_LOST;
    const uint64_t final_epoch = epoch_of(receipt->hlc, epoch_ms) + receipt->final_after;
    if (receipt->hlc >= before)
        return OUTCOME_NONE;
    if (settled && epoch_start(final_epoch, epoch_ms) >= before)
        return OUTCOME_PENDING;
    return (enum outcome)receipt->outcome;
}

static void list_claims(const struct engine *engine, const struct player *player, uint64_t before,
                        struct player_page *page)
{
    uint8_t outcomes[TREASURE_NUMBERS_MAX] = {OUTCOME_NONE};
    const struct receipt *receipt = receipts_at(&engine->receipts, player->receipts);
    for (; receipt != NULL; receipt = receipts_at(&engine->receipts, receipt->next)) {
        const enum outcome outcome = outcome_before(engine, receipt, before);
        uint8_t *known = &outcomes[receipt->treasure];
        if (outcome != OUTCOME_NONE && !engine_voided_before(engine, receipt, before) &&
            (*known == OUTCOME_NONE || *known == OUTCOME_LOST)) {
            *known = (uint8_t)outcome;
            page->how[receipt->treasure] = (uint8_t)receipt_how(receipt);
        }
    }
    engine_page_outcomes(page, outcomes, TREASURE_NUMBERS_MAX);
}

void engine_player_before(const struct engine *engine, uint16_t hunt,
                          const struct player_id *player, uint64_t before,
                          struct player_page *ret_page)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    memset(ret_page, 0, sizeof *ret_page);
    if (known == NULL || known->joined >= before)
        return;
    ret_page->known = true;
    ret_page->banned = known->banned; /* current, as bans apply to frozen boards too */
    ret_page->score = engine_score_before(engine, hunt, player, before);
    ret_page->last_seq = window_last(&known->window, engine->level);
    list_claims(engine, known, before, ret_page);
}

void engine_receipt_before(const struct engine *engine, uint16_t hunt, uint64_t before,
                           struct result *receipt)
{
    const struct player *player = players_find(&engine->players, hunt, &receipt->player);
    if (player == NULL || !receipt->voided)
        return;
    const struct receipt *known = receipts_at(
        &engine->receipts, receipts_seek(&engine->receipts, player->receipts, receipt->seq));
    if (known == NULL || engine_voided_before(engine, known, before))
        return;
    receipt->voided = false;
    receipt->points = known->points;
}
