/* Scores and bans as the boards of earlier epochs counted them. A score that has changed since is
 * recomputed from the claims and corrections before that time. */
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_internal.h"

uint64_t engine_counts_from(const struct engine *engine, const struct receipt *receipt)
{
    const uint32_t epoch_ms = engine->config.epoch_ms;
    if (receipt->outcome != OUTCOME_WON)
        return receipt->hlc;
    return epoch_start(epoch_of(receipt->hlc, epoch_ms) + receipt->final_after, epoch_ms);
}

static bool counted(const struct engine *engine, const struct receipt *receipt, uint64_t before)
{
    const bool scored = receipt->outcome == OUTCOME_FOUND || receipt->outcome == OUTCOME_WON;
    return scored && engine_counts_from(engine, receipt) < before;
}

/* Returns the seconds of the finish that counted, or 0. */
static uint32_t add_claims(const struct engine *engine, const struct player *player,
                           uint64_t before, struct engine_total *total)
{
    uint32_t seconds = 0;
    const struct receipt *receipt = receipts_at(&engine->receipts, player->receipts);
    for (; receipt != NULL; receipt = receipts_at(&engine->receipts, receipt->next)) {
        if (!counted(engine, receipt, before) || engine_voided_before(engine, receipt, before))
            continue;
        if (receipt->finish)
            seconds = engine_finish_seconds(engine, receipt);
        if (receipt->points == 0)
            continue;
        total->score += receipt->points;
        const uint64_t hlc = receipt->backdated ? engine_as_of(engine, receipt) : receipt->hlc;
        if (hlc > total->hlc)
            total->hlc = hlc;
    }
    return seconds;
}

/* Adds the adjustments that were in force. The earliest positive one stands in for a claim's
 * stamp, as in engine_add_up(). */
static void add_adjustments(const struct engine *engine, const struct player *player,
                            uint64_t before, struct engine_total *total)
{
    uint64_t earliest = 0;
    struct corrections_walk walk =
        corrections_of(&engine->corrections, players_slot(&engine->players, player));
    const struct corrected *corrected;
    while ((corrected = corrections_next(&walk)) != NULL) {
        if (corrected->kind != CORRECTION_ADJUST || corrected->hlc >= before)
            continue;
        const struct corrected *undone = corrections_at(&engine->corrections, corrected->undone);
        if (undone != NULL && undone->hlc < before)
            continue;
        total->score += corrected->points;
        if (corrected->points > 0 && (earliest == 0 || corrected->hlc < earliest))
            earliest = corrected->hlc;
    }
    if (total->hlc == 0)
        total->hlc = earliest;
}

struct engine_total engine_total_before(const struct engine *engine, const struct player *player,
                                        uint64_t before)
{
    if (player->score_from < before)
        return (struct engine_total){.score = player->score, .hlc = player->score_hlc};
    struct engine_total total = {0};
    const uint32_t seconds = add_claims(engine, player, before, &total);
    if (player->corrected)
        add_adjustments(engine, player, before, &total);
    if (seconds != 0)
        total.hlc = seconds;
    if (total.score > BOARD_SCORE_MAX)
        total.score = BOARD_SCORE_MAX;
    return total.score > 0 ? total : (struct engine_total){0};
}

int64_t engine_score_before(const struct engine *engine, uint16_t hunt,
                            const struct player_id *player, uint64_t before)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    return known != NULL ? engine_total_before(engine, known, before).score : 0;
}

bool engine_voided_before(const struct engine *engine, const struct receipt *receipt,
                          uint64_t before)
{
    if (receipt->voided == 0)
        return false;
    const struct corrected *voiding = corrections_of_receipt(
        &engine->corrections, receipts_reference(&engine->receipts, receipt), CORRECTION_VOID);
    return voiding != NULL && voiding->hlc < before;
}

/* The latest ban or unban before the stamp decides. */
bool engine_banned_before(const struct engine *engine, const struct player *player, uint64_t before)
{
    uint64_t last = 0;
    bool banned = false;
    if (!player->corrected)
        return false;
    struct corrections_walk walk =
        corrections_of(&engine->corrections, players_slot(&engine->players, player));
    const struct corrected *corrected;
    while ((corrected = corrections_next(&walk)) != NULL) {
        const bool bans = corrected->kind == CORRECTION_BAN;
        if ((!bans && corrected->kind != CORRECTION_UNBAN) || corrected->hlc >= before ||
            corrected->hlc < last)
            continue;
        last = corrected->hlc;
        banned = bans;
    }
    return banned;
}

bool engine_known_before(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                         uint64_t before)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    return known != NULL && known->joined < before && !engine_banned_before(engine, known, before);
}
