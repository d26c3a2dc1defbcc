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

static int64_t sum_of_claims(const struct engine *engine, const struct player *player,
                             uint64_t before)
{
    int64_t sum = 0;
    const struct receipt *receipt = receipts_at(&engine->receipts, player->receipts);
    for (; receipt != NULL; receipt = receipts_at(&engine->receipts, receipt->next))
        sum += counted(engine, receipt, before) ? receipt->points : 0;
    return sum;
}

/* Sums the corrections before the stamp, including the points of the claims that they voided. */
static int64_t sum_of_corrections(const struct engine *engine, const struct player *player,
                                  uint64_t before)
{
    int64_t sum = 0;
    struct corrections_walk walk =
        corrections_of(&engine->corrections, players_slot(&engine->players, player));
    const struct corrected *corrected;
    while ((corrected = corrections_next(&walk)) != NULL) {
        if (corrected->hlc >= before)
            continue;
        if (corrected->kind == CORRECTION_ADJUST)
            sum += corrected->points;
        else if (corrected->kind == CORRECTION_WITHDRAW)
            sum -= corrections_at(&engine->corrections, corrected->of)->points;
        else if (corrected->kind == CORRECTION_VOID)
            sum -= receipts_at(&engine->receipts, corrected->of)->points;
    }
    return sum;
}

int64_t engine_score_before(const struct engine *engine, uint16_t hunt,
                            const struct player_id *player, uint64_t before)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    if (known == NULL)
        return 0;
    if (known->score_from < before)
        return known->score;
    int64_t sum = sum_of_claims(engine, known, before);
    if (known->corrected)
        sum += sum_of_corrections(engine, known, before);
    return sum < 0 ? 0 : sum < BOARD_SCORE_MAX ? sum : BOARD_SCORE_MAX;
}

bool engine_voided_before(const struct engine *engine, const struct receipt *receipt,
                          uint64_t before)
{
    if (receipt->voided == 0)
        return false;
    struct corrections_walk walk = corrections_of(&engine->corrections, receipt->player);
    const struct corrected *corrected;
    while ((corrected = corrections_next(&walk)) != NULL) {
        if (corrected->kind == CORRECTION_VOID &&
            receipts_at(&engine->receipts, corrected->of) == receipt)
            return corrected->hlc < before;
    }
    return false;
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
