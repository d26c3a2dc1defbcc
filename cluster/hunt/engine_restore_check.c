#include <stdlib.h>

#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/hunt/engine_restore.h"

/* --- Corrections ------------------------------------------------------------------------------ */

/* A backdated grant or a gift must have its receipt's stamp, so no two can share a receipt. */
static bool marks_grant(struct engine *engine, const struct corrected *grant)
{
    if (grant->of == 0 || grant->of > engine->receipts.count)
        return false;
    struct receipt *receipt = receipts_modify(&engine->receipts, grant->of);
    if (grant->as_of == 0 && (receipt->outcome == OUTCOME_FOUND || engine->level < LEVEL_GIFTS))
        return receipt_by_grant(receipt) && !receipt->backdated;
    receipt->backdated = grant->as_of != 0;
    receipt->gift = grant->as_of == 0;
    return receipt->hlc == grant->hlc;
}

/* Checks that the correction is valid after the earlier ones, and sets the flags and counts that
 * the snapshot does not store separately. */
static bool replay_correction(struct engine *engine, const struct corrected *corrected,
                              uint32_t reference)
{
    struct corrections *corrections = &engine->corrections;
    struct player *player = &engine->players.records[corrected->player];
    const bool bans = corrected->kind == CORRECTION_BAN;
    if (corrected->kind == CORRECTED_ERASURE) {
        player->erased = true;
        return corrected->of == 0;
    }
    switch ((enum correction_kind)corrected->kind) {
    case CORRECTION_BAN:
    case CORRECTION_UNBAN:
        if (player->banned == bans || corrected->of != 0)
            return false;
        player->banned = bans;
        engine_hunt(engine, player->hunt)->unbans += !bans;
        return true;
    case CORRECTION_ADJUST:
        return corrected->of == 0 && corrected->points >= -ADJUSTMENT_MAX &&
               corrected->points <= ADJUSTMENT_MAX &&
               (corrected->undone == 0 ||
                (corrected->undone <= corrections->count &&
                 corrections_at(corrections, corrected->undone)->of == reference &&
                 corrections_at(corrections, corrected->undone)->kind == CORRECTION_WITHDRAW));
    case CORRECTION_WITHDRAW:
        return corrected->of > 0 && corrected->of < reference &&
               corrections_at(corrections, corrected->of)->undone == reference &&
               corrections_at(corrections, corrected->of)->player == corrected->player;
    case CORRECTION_VOID:
        if (corrected->of == 0 || corrected->of > engine->receipts.count ||
            !receipt_counts(receipts_at(&engine->receipts, corrected->of)))
            return false;
        receipts_modify(&engine->receipts, corrected->of)->voided = true;
        return true;
    case CORRECTION_GRANT:
        return marks_grant(engine, corrected);
    case CORRECTION_TIME:
        return engine_times_at(engine, corrected->hlc) != NULL &&
               (corrected->of == 0 || marks_grant(engine, corrected));
    case CORRECTION_KINDS:
        break;
    }
    return false;
}

static bool restore_corrections(const struct engine_restore *restore)
{
    struct engine *engine = restore->engine;
    uint64_t last = 0;
    for (uint32_t reference = 1; reference <= engine->corrections.count; reference++) {
        const struct corrected *corrected = corrections_at(&engine->corrections, reference);
        if (corrected->player >= engine->players.count || corrected->hlc <= last ||
            corrected->hlc > restore->last_hlc ||
            (corrected->kind != CORRECTION_ADJUST &&
             (corrected->points != 0 || corrected->undone != 0)) ||
            !replay_correction(engine, corrected, reference) ||
            corrections_restore(&engine->corrections, reference,
                                engine->players.records[corrected->player].hunt) != STATUS_OK)
            return false;
        engine->players.records[corrected->player].corrected = true;
        player_extend_history(&engine->players.records[corrected->player]);
        last = corrected->hlc;
    }
    return true;
}

static bool has_valid_target(const struct engine *engine, const struct decision *decision)
{
    const struct corrections *corrections = &engine->corrections;
    switch (decision->kind) {
    case DECISION_WON:
        return decision->of <= engine->awards.count;
    case DECISION_LOST:
        return decision->of <= engine->receipts.count &&
               receipts_at(&engine->receipts, decision->of)->outcome == OUTCOME_LOST;
    case DECISION_CORRECTED:
        return decision->of <= corrections->count &&
               corrections_at(corrections, decision->of)->hlc == decision->hlc &&
               !correction_may_add_find(corrections_at(corrections, decision->of)->kind);
    default:
        return false;
    }
}

static uint32_t count_lost(const struct engine *engine)
{
    uint32_t lost = 0;
    for (uint32_t reference = 1; reference <= engine->receipts.count; reference++)
        lost += receipts_at(&engine->receipts, reference)->outcome == OUTCOME_LOST;
    return lost;
}

/* Requires the receipts' owners to be set. Surplus decisions would use future ones' capacity. */
static bool check_decisions(const struct engine *engine)
{
    if (engine->decisions.count >
        (uint64_t)engine->awards.count + count_lost(engine) + engine->corrections.count)
        return false;
    for (uint32_t i = 0; i < engine->decisions.count; i++) {
        if (!has_valid_target(engine, &engine->decisions.list[i]))
            return false;
    }
    for (uint32_t i = 0; i < engine->corrections.count; i++) {
        const struct corrected *corrected = &engine->corrections.list[i];
        if (corrected->kind != CORRECTION_WITHDRAW && corrected->of != 0 &&
            receipts_at(&engine->receipts, corrected->of)->player != corrected->player)
            return false;
    }
    return true;
}

/* --- Receipt ownership and linked lists ------------------------------------------------------- */

struct audit {
    struct engine *engine;
    uint32_t *owners; /* by receipt: the owner's slot plus 1; 0: none yet */
    bool *awarded;    /* by receipt: an award refers to it */
    bool *chained;    /* by received emoji, then by award: seen in a chain */
    uint32_t pending, won;
    uint32_t had[TREASURE_NUMBERS_MAX]; /* by treasure: the last slot that holds it, plus 1 */
};

static struct audit *audit_new(struct engine *engine)
{
    struct audit *audit = calloc(1, sizeof *audit);
    if (audit == NULL)
        return NULL;
    const uint32_t chained = engine->awards.count > engine->received.count ? engine->awards.count
                                                                           : engine->received.count;
    audit->engine = engine;
    audit->owners = calloc((size_t)engine->receipts.count + 1, sizeof audit->owners[0]);
    audit->awarded = calloc((size_t)engine->receipts.count + 1, sizeof audit->awarded[0]);
    audit->chained = calloc((size_t)chained + 1, sizeof audit->chained[0]);
    return audit;
}

static void audit_free(struct audit *audit)
{
    if (audit == NULL)
        return;
    free(audit->owners);
    free(audit->awarded);
    free(audit->chained);
    free(audit);
}

/* Adds one of the player's receipts to the treasure bits and the score in *sum. */
static bool count_receipt(struct audit *audit, uint32_t slot, const struct receipt *receipt,
                          struct player *sum)
{
    const struct hunt_state *hunt = engine_hunt(audit->engine, sum->hunt);
    if (hunt_state_treasure_id(hunt, receipt->treasure) == NULL)
        return false;
    if (receipt->outcome == OUTCOME_LOST)
        return true;
    audit->won += receipt->outcome == OUTCOME_WON;
    if (receipt->voided != 0)
        return true;
    if (audit->had[receipt->treasure] == slot + 1)
        return false;
    audit->had[receipt->treasure] = slot + 1;
    const uint64_t bit = player_bit(receipt->treasure);
    if (receipt->outcome == OUTCOME_PENDING) {
        sum->pending |= bit;
        audit->pending++;
        return true;
    }
    sum->own |= bit;
    sum->score += receipt->points;
    return true;
}

/* The finish that counts, if any, must be the one that the player's timer names. Requires a valid
 * chain. */
static bool check_finish(const struct engine *engine, const struct player *player)
{
    const uint64_t named = player->timed ? engine_timer_state(engine, player).finish_hlc : 0;
    bool found = false;
    const struct receipt *receipt = receipts_at(&engine->receipts, player->receipts);
    for (; receipt != NULL; receipt = receipts_at(&engine->receipts, receipt->next)) {
        if (!receipt->finish)
            continue;
        if (engine_times_at(engine, receipt->hlc)->player != receipt->player ||
            receipt_counts(receipt) != (receipt->hlc == named))
            return false;
        found |= receipt->hlc == named;
    }
    return found == (named != 0);
}

/* The player's chain must descend by seq, so it has no cycle, and must not share any receipt. */
static bool check_receipts(struct audit *audit, uint32_t slot)
{
    struct receipts *receipts = &audit->engine->receipts;
    struct player *player = &audit->engine->players.records[slot];
    struct player sum = {.hunt = player->hunt};
    uint32_t above = 0;
    bool finishes = false;
    for (uint32_t at = player->receipts; at != 0; at = receipts->list[at - 1].next) {
        if (at > receipts->count || audit->owners[at - 1] != 0)
            return false;
        struct receipt *receipt = &receipts->list[at - 1];
        audit->owners[at - 1] = slot + 1;
        receipts_set_owner(&audit->engine->receipts, at, slot, player->hunt);
        player_extend_history(&audit->engine->players.records[slot]);
        if ((above != 0 && receipt->seq >= above) || !count_receipt(audit, slot, receipt, &sum))
            return false;
        above = receipt->seq;
        finishes |= receipt->finish;
    }
    player->own = sum.own;
    player->pending = sum.pending;
    if ((player->timed || finishes) && !check_finish(audit->engine, player))
        return false;
    if (player->corrected || finishes) {
        const struct engine_total total = engine_add_up(audit->engine, player);
        return player->score == total.score && player->score_hlc == total.hlc;
    }
    return player->score == sum.score && (player->score > 0) == (player->score_hlc > 0);
}

/* Every accepted seq in the window has a receipt, and no receipt is above the window unless it has
 * wrapped. */
static bool check_window(const struct audit *audit, const struct player *player)
{
    const struct receipts *receipts = &audit->engine->receipts;
    for (uint32_t n = 0; n < player->window.count; n++) {
        const struct window_entry *entry = window_at(&player->window, n);
        const struct receipt *receipt = receipts_find(receipts, player->receipts, entry->seq);
        if (outcome_accepted((enum outcome)entry->outcome) != (receipt != NULL))
            return false;
    }
    const struct receipt *highest = receipts_at(receipts, player->receipts);
    return highest == NULL || highest->seq <= player->window.highest || player->window.again;
}

static bool check_received(struct audit *audit, const struct player *player, uint32_t *seen)
{
    const struct received *received = &audit->engine->received;
    const struct hunt_state *hunt = engine_hunt(audit->engine, player->hunt);
    uint64_t kinds = 0;
    for (uint32_t at = player->received; at != 0; at = received->list[at - 1].next) {
        if (at > received->count || audit->chained[at - 1])
            return false;
        audit->chained[at - 1] = true;
        (*seen)++;
        const uint16_t emoji = received->list[at - 1].emoji;
        if (emoji >= hunt->emoji_count || (kinds >> emoji & 1) != 0)
            return false;
        kinds |= UINT64_C(1) << emoji;
        share_add(&audit->engine->received_by_hunt, player->hunt, 1);
    }
    return true;
}

static bool check_players(struct audit *audit)
{
    const struct engine *engine = audit->engine;
    uint32_t received = 0;
    for (uint32_t slot = 0; slot < engine->players.count; slot++) {
        const struct player *player = &engine->players.records[slot];
        if (!check_receipts(audit, slot) || !check_window(audit, player) ||
            !check_received(audit, player, &received))
            return false;
    }
    for (uint32_t i = 0; i < engine->receipts.count; i++) {
        if (audit->owners[i] == 0)
            return false;
    }
    return received == engine->received.count;
}

/* Pending claims must be in stamp and log order, with one for each pending receipt. */
static bool check_claims(const struct audit *audit, uint64_t last_hlc)
{
    struct engine *engine = audit->engine;
    const uint32_t epoch_ms = engine->config.epoch_ms;
    uint64_t before = 0, index = 0;
    for (uint32_t n = 0; n < claims_count(&engine->claims); n++) {
        const struct pending_claim *claim = claims_at(&engine->claims, n);
        if (claim->receipt > engine->receipts.count ||
            audit->owners[claim->receipt - 1] - 1 != claim->player)
            return false;
        const struct receipt *receipt = receipts_at(&engine->receipts, claim->receipt);
        if (receipt->outcome != OUTCOME_PENDING || (n > 0 && receipt->hlc <= before) ||
            receipt->log_index < index)
            return false;
        before = receipt->hlc;
        index = receipt->log_index;
        const uint16_t hunt = engine->players.records[claim->player].hunt;
        share_add(&engine->pending_claims, hunt, 1);
        if (epoch_of(receipt->hlc, epoch_ms) == epoch_of(last_hlc, epoch_ms))
            share_add(&engine->open_claims, hunt, 1);
    }
    return claims_count(&engine->claims) == audit->pending;
}

static bool award_fits(const struct audit *audit, const struct award *award, uint16_t hunt,
                       uint16_t treasure)
{
    const struct engine *engine = audit->engine;
    if (award->receipt > engine->receipts.count ||
        audit->owners[award->receipt - 1] - 1 != award->player)
        return false;
    const struct receipt *receipt = receipts_at(&engine->receipts, award->receipt);
    return receipt->outcome == OUTCOME_WON && receipt->treasure == treasure &&
           engine->players.records[award->player].hunt == hunt &&
           !audit->awarded[award->receipt - 1];
}

static bool check_chain(struct audit *audit, uint16_t hunt, uint16_t treasure, uint32_t *seen)
{
    const struct awards *awards = &audit->engine->awards;
    const struct award_chain *chain = &audit->engine->hunts[hunt]->awards[treasure].chain;
    uint32_t last = 0, rank = 0;
    for (uint32_t at = chain->first; at != 0; at = awards->list[at - 1].next) {
        if (at > awards->count || audit->chained[at - 1])
            return false;
        const struct award *award = &awards->list[at - 1];
        if (!award_fits(audit, award, hunt, treasure) || award->rank < rank)
            return false;
        audit->chained[at - 1] = true;
        audit->awarded[award->receipt - 1] = true;
        (*seen)++;
        rank = award->rank;
        last = at;
    }
    return chain->last == last;
}

static bool check_hunts(struct audit *audit, const struct engine_restore *restore)
{
    const struct engine *engine = audit->engine;
    for (uint32_t i = 0; i < engine->awards.count; i++)
        audit->chained[i] = false;
    uint32_t awards = 0;
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        const struct hunt_state *known = engine->hunts[hunt];
        if (known == NULL)
            continue;
        if ((restore->judging[hunt] != 0) != (known->definition != NULL))
            return false;
        for (uint16_t number = 0; number < known->awards_count; number++) {
            if (!check_chain(audit, hunt, number, &awards))
                return false;
        }
    }
    return awards == engine->awards.count && awards == audit->won;
}

static bool complete(const struct engine_restore *restore)
{
    const struct engine *engine = restore->engine;
    const uint32_t *expected = restore->expected;
    return engine->players.count == expected[ENGINE_PLAYERS] &&
           engine->receipts.count == expected[ENGINE_RECEIPTS] &&
           claims_count(&engine->claims) == expected[ENGINE_CLAIMS] &&
           engine->awards.count == expected[ENGINE_AWARDS] &&
           engine->received.count == expected[ENGINE_RECEIVED] &&
           engine->given.count == expected[ENGINE_GIVEN] &&
           engine->decisions.count == expected[ENGINE_DECISIONS] &&
           engine->corrections.count == expected[ENGINE_CORRECTIONS] &&
           engine->corrections.text_bytes == expected[ENGINE_TEXTS];
}

enum status engine_restore_check(struct engine_restore *restore)
{
    if (!complete(restore) || !restore_corrections(restore))
        return STATUS_CORRUPT;
    struct audit *audit = audit_new(restore->engine);
    if (audit == NULL || audit->owners == NULL || audit->awarded == NULL ||
        audit->chained == NULL) {
        audit_free(audit);
        return STATUS_NO_MEMORY;
    }
    const bool holds = check_players(audit) && check_claims(audit, restore->last_hlc) &&
                       check_hunts(audit, restore) && check_decisions(restore->engine);
    audit_free(audit);
    return holds ? STATUS_OK : STATUS_CORRUPT;
}
