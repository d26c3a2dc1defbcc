/* Grants: the organiser counts a treasure as found, or skips it for a player. A grant is an
 * ordinary receipt under the player's next seq, with an entry in the audit trail. It ignores the
 * route, `requires`, the place, all times and a pause.
 *
 * A grant with `as_of` is backdated to one of the player's lost or sold-out claims or stored
 * answers: it has the points and the tie-break stamp that this attempt would have had. A limited
 * treasure needs that, or `award`, which makes it a gift to any player. Either is a pending claim
 * with a fresh stamp, because only settlement awards a unit. */
#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/hunt/itinerary.h"
#include "cluster/hunt/phase.h"
#include "cluster/hunt/rules.h"

/* A grant's player, and its treasure in the active version. */
struct grant_target {
    const struct engine *engine;
    const struct correction *grant;
    const struct player *player;
    const struct hunt_state *hunt;
    const struct treasure *treasure;
    uint32_t slot;
};

/* Returns false if the player is unknown, or the active version does not have the treasure. */
static bool find_target(const struct engine *engine, const struct correction *grant,
                        struct grant_target *ret_target)
{
    const struct player *player = players_find(&engine->players, grant->hunt, &grant->player);
    const struct hunt_state *hunt = player != NULL ? engine_hunt(engine, player->hunt) : NULL;
    const struct definition *definition = hunt != NULL ? hunt->definition : NULL;
    for (uint16_t i = 0; definition != NULL && i < definition->treasure_count; i++) {
        if (!name_equal(&definition->treasures[i].id, &grant->key))
            continue;
        *ret_target = (struct grant_target){.engine = engine,
                                            .grant = grant,
                                            .player = player,
                                            .hunt = hunt,
                                            .treasure = &definition->treasures[i],
                                            .slot = players_slot(&engine->players, player)};
        return true;
    }
    return false;
}

/* Returns the player's find, award or pending claim, or NULL. */
static const struct receipt *find_held(const struct grant_target *target)
{
    const struct receipts *receipts = &target->engine->receipts;
    const struct receipt *receipt = receipts_at(receipts, target->player->receipts);
    for (; receipt != NULL; receipt = receipts_at(receipts, receipt->next)) {
        if (receipt->treasure == target->treasure->number &&
            (receipt_counts(receipt) || receipt->outcome == OUTCOME_PENDING))
            return receipt;
    }
    return NULL;
}

/* These return the attempt that `as_of` names, or NULL. */
static const struct receipt *find_lost_claim(const struct grant_target *target)
{
    const struct receipts *receipts = &target->engine->receipts;
    const struct receipt *receipt = receipts_at(receipts, target->player->receipts);
    while (receipt != NULL && receipt->hlc != target->grant->as_of)
        receipt = receipts_at(receipts, receipt->next);
    return receipt != NULL && receipt->treasure == target->treasure->number &&
                   receipt->outcome == OUTCOME_LOST
               ? receipt
               : NULL;
}

static const struct attempt *find_answer(const struct grant_target *target)
{
    struct attempts_walk walk =
        attempts_of_player(&target->engine->attempts, target->slot, target->treasure->number);
    const struct attempt *row = attempts_next(&walk);
    while (row != NULL && (row->kind == ATTEMPT_TIP || row->kind == ATTEMPT_PHOTO ||
                           row->hlc != target->grant->as_of))
        row = attempts_next(&walk);
    return row;
}

/* Returns the player's sold-out claim, whatever its stamp, or NULL. */
static const struct attempt *find_sold_out(const struct grant_target *target)
{
    return attempts_find_sold_out(
        attempts_of_prize(&target->engine->attempts, target->grant->hunt, target->treasure->number),
        target->slot);
}

static bool names_sold_out(const struct grant_target *target)
{
    const struct attempt *row = find_sold_out(target);
    return row != NULL && row->hlc == target->grant->as_of;
}

static uint32_t value_as_of(const struct grant_target *target)
{
    const uint64_t as_of = target->grant->as_of;
    struct attempts_walk walk =
        attempts_of_player(&target->engine->attempts, target->slot, target->treasure->number);
    uint32_t costs = 0;
    for (const struct attempt *row; (row = attempts_next(&walk)) != NULL;)
        costs += row->hlc < as_of ? row->cost : 0;
    return rules_value(target->hunt, target->treasure, target->engine->config.epoch_ms,
                       hlc_us(as_of), costs);
}

/* Without `as_of`, only tips are deducted, because the wrong answers may have been right. */
static uint32_t value_of(const struct grant_target *target, uint64_t now)
{
    const struct engine *engine = target->engine;
    if (target->grant->as_of != 0)
        return value_as_of(target);
    if (target->grant->skip)
        return 0;
    return rules_value(
        target->hunt, target->treasure, engine->config.epoch_ms, hlc_us(now),
        engine_attempts_made(engine, target->player, target->treasure->number).tip_costs);
}

uint64_t engine_as_of(const struct engine *engine, const struct receipt *receipt)
{
    if (!receipt->backdated)
        return 0;
    const struct corrected *grant = corrections_of_receipt(
        &engine->corrections, receipts_reference(&engine->receipts, receipt), CORRECTION_GRANT);
    CHECK(grant != NULL);
    return grant->as_of;
}

static bool is_given_up(const struct receipt *receipt)
{
    return receipt_how(receipt) == HOW_SKIPPED || receipt_how(receipt) == HOW_FAILED;
}

/* Returns true if the grant replaces what the player holds. */
static bool replaces(const struct grant_target *target, const struct receipt *held)
{
    if (target->grant->as_of == 0 || held->outcome != OUTCOME_FOUND)
        return false;
    if (is_given_up(held))
        return true;
    const uint32_t points = value_as_of(target);
    const uint64_t held_hlc = held->backdated ? engine_as_of(target->engine, held) : held->hlc;
    return points > held->points || (points == held->points && target->grant->as_of < held_hlc);
}

bool engine_holds_granted(const struct engine *engine, const struct correction *grant)
{
    struct grant_target target;
    const struct receipt *held = find_target(engine, grant, &target) ? find_held(&target) : NULL;
    return held != NULL && !replaces(&target, held);
}

static bool may_be_prize(const struct correction *grant)
{
    return grant->as_of != 0 || grant->award;
}

bool engine_grant_needs_settling(const struct engine *engine, const struct correction *grant)
{
    struct grant_target target;
    return may_be_prize(grant) && find_target(engine, grant, &target) &&
           target.treasure->supply > 0;
}

/* A back end numbers its players' actions, so a seq is free only once the hunt has ended. */
static bool may_use_seq(const struct grant_target *target, const struct moment *moment)
{
    const struct definition *definition = target->hunt->definition;
    return code_given(&definition->join.code) ||
           (may_be_prize(target->grant) && !moment_pauses(moment, target->grant->hunt) &&
            hunt_phase(definition, NOT_PAUSED, (int64_t)(hlc_us(moment->hlc) / 1000)) ==
                PHASE_ENDED);
}

static bool is_assigned(const struct grant_target *target)
{
    const struct definition *definition = target->hunt->definition;
    struct holdings holdings;
    holdings_init(&holdings, target->player, &target->engine->receipts);
    const struct itinerary itinerary = {
        .definition = definition,
        .stations = target->hunt->stations,
        .player = &target->player->id,
        .holdings = &holdings,
    };
    return itinerary_assigns(&itinerary, (uint16_t)(target->treasure - definition->treasures));
}

static enum grant_refusal find_refusal(const struct grant_target *target,
                                       const struct receipt *held, const struct moment *moment)
{
    const bool limited = target->treasure->supply > 0, backdated = target->grant->as_of != 0;
    if (!may_use_seq(target, moment))
        return GRANT_NO_JOIN;
    if (timer_role(target->hunt->definition, target->treasure) != TIMER_NONE)
        return GRANT_TIMED;
    if (limited && !may_be_prize(target->grant))
        return GRANT_LIMITED;
    if (!limited && target->grant->award)
        return GRANT_UNLIMITED;
    if (backdated && find_lost_claim(target) == NULL && !names_sold_out(target) &&
        (limited || find_answer(target) == NULL))
        return GRANT_UNKNOWN_ATTEMPT;
    if (held == NULL && !is_assigned(target))
        return GRANT_NOT_ASSIGNED;
    if (!limited || held != NULL)
        return GRANT_ALLOWED;
    if (target->player->banned || target->player->erased)
        return GRANT_BANNED;
    return hunt_state_left(target->hunt, target->treasure->number) == 0 ? GRANT_SOLD_OUT
                                                                        : GRANT_ALLOWED;
}

/* Voids `replaced` unless it is NULL, and returns the new receipt. Returns NULL, and changes
 * nothing, if there is no capacity. */
static const struct receipt *add_find(struct engine *engine, struct player *player,
                                      const struct grant_target *target,
                                      const struct receipt *replaced, const struct moment *moment)
{
    const struct correction *grant = target->grant;
    const struct granted_find find = {
        .treasure = target->treasure,
        .seq = engine_unused_seq(engine, player),
        .points = value_of(target, moment->hlc),
        .how = grant->skip ? HOW_SKIPPED : HOW_GRANTED,
    };
    if (find.seq == 0 || receipts_full(&engine->receipts) ||
        !corrections_fit(&engine->corrections, grant, engine->level) ||
        corrections_nearly_full(&engine->corrections, engine->level))
        return NULL;
    if (replaced != NULL)
        engine_void(engine, player,
                    receipts_seek(&engine->receipts, player->receipts, replaced->seq),
                    &(struct correction){.reason = grant->reason}, moment);
    struct moment last = *moment;
    last.hlc += correction_stamps(grant) - 1;
    /* The correction comes first, so that a banned player's points stay off the board. */
    const struct corrected corrected = {
        .kind = CORRECTION_GRANT, .of = engine->receipts.count + 1, .as_of = grant->as_of};
    (void)engine_add_correction(engine, player, &corrected, grant, &last);
    engine_add_granted(engine, player, &find, &last);
    struct receipt *added = receipts_modify(&engine->receipts, corrected.of);
    added->backdated = grant->as_of != 0;
    added->gift = grant->award;
    if (added->backdated && added->outcome == OUTCOME_FOUND)
        engine_rescore(engine, player, last.hlc); /* for the tie-break stamp */
    return added;
}

void engine_grant(struct engine *engine, struct player *player, const struct correction *grant,
                  const struct moment *moment, struct engine_corrected *corrected)
{
    struct grant_target target;
    const bool found = find_target(engine, grant, &target);
    const struct receipt *held = found ? find_held(&target) : NULL;
    corrected->refusal = found ? find_refusal(&target, held, moment) : GRANT_UNKNOWN_TREASURE;
    if (!found || corrected->refusal != GRANT_ALLOWED) {
        corrected->status = STATUS_INVALID;
        return;
    }
    const bool adds = held == NULL || replaces(&target, held);
    const struct receipt *receipt = adds ? add_find(engine, player, &target, held, moment) : held;
    if (receipt == NULL) {
        corrected->status = STATUS_FULL;
        return;
    }
    const enum status status =
        engine_receipt(engine, player->hunt, &player->id, receipt->seq, &corrected->receipt);
    CHECK(status == STATUS_OK);
    corrected->receipt.replayed = !adds;
    corrected->status = !grant->skip && is_given_up(receipt) ? STATUS_CONFLICT : STATUS_OK;
}

/* Returns the stamp of the claim that the player lost in the epoch of `as_of`, or else of their
 * sold-out claim. A claim stays pending beyond its epoch, so they lost at most one there. */
static uint64_t runner_up_stamp(const struct grant_target *target)
{
    const struct receipts *receipts = &target->engine->receipts;
    const uint32_t epoch_ms = target->engine->config.epoch_ms;
    const struct receipt *receipt = receipts_at(receipts, target->player->receipts);
    for (; receipt != NULL; receipt = receipts_at(receipts, receipt->next)) {
        if (receipt->treasure == target->treasure->number && receipt->outcome == OUTCOME_LOST &&
            epoch_of(receipt->hlc, epoch_ms) == epoch_of(target->grant->as_of, epoch_ms))
            return receipt->hlc;
    }
    const struct attempt *row = find_sold_out(target);
    return row != NULL ? row->hlc : UINT64_MAX;
}

uint64_t engine_translate_as_of(const struct engine *from, const struct engine *to,
                                const struct correction *grant)
{
    struct grant_target source, target;
    if (!find_target(from, grant, &source) || !find_target(to, grant, &target))
        return grant->as_of;
    if (find_lost_claim(&source) != NULL || names_sold_out(&source))
        return runner_up_stamp(&target);
    const struct attempt *given = find_answer(&source), *row;
    if (given == NULL || find_answer(&target) != NULL)
        return grant->as_of;
    struct attempts_walk walk =
        attempts_of_player(&to->attempts, target.slot, target.treasure->number);
    while ((row = attempts_next(&walk)) != NULL) {
        if (row->kind == given->kind && answer_text_equal(&row->answer, &given->answer))
            return row->hlc;
    }
    return grant->as_of;
}
