/* Repairs: the organiser sets a player's start time, finish time or both. A finish's receipt never
 * changes, so a repair voids it and grants a new one. Events then still add up to the score, and
 * frozen boards ignore the repair like any other correction. */
#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/hunt/rules.h"

/* What a repair would leave. */
struct repair_plan {
    struct timer_state state;
    struct attempt row;
    struct granted_find find; /* if the state has a finish */
    bool changes;
};

/* Tips keep their cost. A wrong answer from the finish time on does not, because the organiser may
 * be counting that very answer as right. */
static uint32_t costs_before(const struct engine *engine, const struct player *player,
                             const struct treasure *finish, int64_t finish_ms)
{
    struct attempts_walk walk = attempts_of_player(
        &engine->attempts, players_slot(&engine->players, player), finish->number);
    uint32_t costs = 0;
    for (const struct attempt *row; (row = attempts_next(&walk)) != NULL;) {
        if (row->kind == ATTEMPT_TIP || (int64_t)(hlc_us(row->hlc) / 1000) < finish_ms)
            costs += row->cost;
    }
    return costs < finish->points ? costs : finish->points;
}

/* Returns the reference of a receipt that counts, and that a new finish must replace, or 0. After
 * an edit of `timer.finish`, the old finish and a find of the new one can be two receipts. */
static uint32_t find_replaced(const struct engine *engine, const struct player *player,
                              const struct treasure *finish)
{
    const struct receipt *receipt = receipts_at(&engine->receipts, player->receipts);
    for (; receipt != NULL; receipt = receipts_at(&engine->receipts, receipt->next)) {
        if (receipt_counts(receipt) && (receipt->finish || receipt->treasure == finish->number))
            return receipts_reference(&engine->receipts, receipt);
    }
    return 0;
}

static bool keeps_finish(const struct engine *engine, const struct player *player,
                         const struct repair_plan *plan, const struct attempt *old)
{
    const struct receipt *held =
        receipts_at(&engine->receipts, find_replaced(engine, player, plan->find.treasure));
    return old != NULL && held != NULL && held->hlc == old->hlc &&
           held->treasure == plan->find.treasure->number && held->points == plan->find.points &&
           old->times.finish_ms == plan->row.times.finish_ms &&
           old->times.elapsed_s == plan->row.times.elapsed_s;
}

/* The hunt must have a timer. */
static struct repair_plan plan_repair(const struct engine *engine, const struct player *player,
                                      const struct correction *repair, int64_t paused_at_ms)
{
    const struct hunt_state *hunt = engine_hunt(engine, player->hunt);
    const struct definition *definition = hunt->definition;
    const struct timer_state before = engine_timer_state(engine, player);
    struct repair_plan plan = {
        .state = before,
        .find = {.treasure = timer_treasure(definition, &definition->timer.finish),
                 .how = HOW_GRANTED},
    };
    plan.state.start_ms = repair->start_ms != 0 ? repair->start_ms : before.start_ms;
    plan.state.finish_ms = repair->finish_ms != 0 ? repair->finish_ms : before.finish_ms;
    plan.state.fixed |= repair->start_ms != 0;
    const struct attempt *old =
        before.finish_ms != 0 ? engine_times_at(engine, before.finish_hlc) : NULL;
    plan.row.cost = old != NULL && plan.state.finish_ms == before.finish_ms
                        ? old->cost
                        : costs_before(engine, player, plan.find.treasure, plan.state.finish_ms);
    plan.find.points =
        rules_value(hunt, plan.find.treasure, engine->config.epoch_ms, 0, plan.row.cost);
    plan.row.times = timer_result(definition, &plan.state, paused_at_ms, &plan.find.points);
    plan.changes = plan.state.start_ms != before.start_ms ||
                   (plan.state.finish_ms != 0 && !keeps_finish(engine, player, &plan, old));
    return plan;
}

static bool has_timer(const struct engine *engine, const struct player *player)
{
    const struct definition *definition = engine_hunt(engine, player->hunt)->definition;
    return definition != NULL && definition_has_timer(definition);
}

bool engine_is_repaired(const struct engine *engine, const struct player *player,
                        const struct correction *repair)
{
    return has_timer(engine, player) && !plan_repair(engine, player, repair, 0).changes;
}

/* Returns false, and changes nothing, if there is no capacity. */
static bool apply_plan(struct engine *engine, struct player *player, struct repair_plan *plan,
                       const struct correction *repair, const struct moment *moment)
{
    const bool finishes = plan->state.finish_ms != 0;
    plan->find.seq = engine_unused_seq(engine, player);
    if ((finishes && (plan->find.seq == 0 || receipts_full(&engine->receipts))) ||
        !corrections_fit(&engine->corrections, repair, engine->level) ||
        corrections_nearly_full(&engine->corrections, engine->level) ||
        !engine_admits_attempts(engine, player->hunt, player->timed ? 1 : 2))
        return false;
    const uint64_t last_hlc = moment->hlc + correction_stamps(repair) - 1;
    struct moment at = *moment;
    for (; finishes && at.hlc < last_hlc; at.hlc++) {
        const uint32_t replaced = find_replaced(engine, player, plan->find.treasure);
        if (replaced != 0)
            engine_void(engine, player, replaced, &(struct correction){.reason = repair->reason},
                        &at);
    }
    at.hlc = last_hlc;
    /* The correction comes first, so that a banned player's points stay off the board. */
    const struct corrected corrected = {.kind = CORRECTION_TIME,
                                        .of = finishes ? engine->receipts.count + 1 : 0};
    (void)engine_add_correction(engine, player, &corrected, repair, &at);
    if (finishes)
        engine_add_granted(engine, player, &plan->find, &at);
    plan->row.hlc = at.hlc;
    plan->row.log_index = at.log_index;
    engine_store_times(engine, player, plan->state, plan->row);
    return true;
}

static enum grant_refusal find_refusal(const struct repair_plan *plan,
                                       const struct correction *repair, const struct moment *moment)
{
    const int64_t now_ms = (int64_t)(hlc_us(moment->hlc) / 1000);
    if (repair->start_ms > now_ms || repair->finish_ms > now_ms)
        return GRANT_FUTURE_TIME;
    return plan->state.finish_ms != 0 && plan->state.finish_ms < plan->state.start_ms
               ? GRANT_REVERSED_TIMES
               : GRANT_ALLOWED;
}

void engine_repair(struct engine *engine, struct player *player, const struct correction *repair,
                   const struct moment *moment, struct engine_corrected *corrected)
{
    corrected->status = STATUS_INVALID;
    corrected->refusal = GRANT_NO_TIMER;
    if (!has_timer(engine, player))
        return;
    struct repair_plan plan = plan_repair(engine, player, repair, moment->paused_at_ms);
    corrected->refusal = find_refusal(&plan, repair, moment);
    if (corrected->refusal != GRANT_ALLOWED)
        return;
    const bool done = !plan.changes || apply_plan(engine, player, &plan, repair, moment);
    corrected->status = done ? STATUS_OK : STATUS_FULL;
    corrected->timer = engine_read_timer(engine, player, moment);
    corrected->receipt.replayed = !plan.changes;
    if (!done || plan.state.finish_ms == 0)
        return;
    const struct receipt *finish =
        receipts_at(&engine->receipts, find_replaced(engine, player, plan.find.treasure));
    const enum status status =
        engine_receipt(engine, player->hunt, &player->id, finish->seq, &corrected->receipt);
    CHECK(status == STATUS_OK);
    corrected->receipt.replayed = !plan.changes;
}
