/* Linker wrappers (--wrap), so that the tested object files are the production ones. A wrapper sees
 * only the calls from other files. CMakeLists.txt takes the functions' names from this file. */
#include "tests/sim/planted/mistakes.h"

#include "cluster/epochs/global_hunt.h"
#include "cluster/hunt/engine_frozen.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/hunt/engine_snapshot.h"
#include "cluster/hunt/rules.h"
#include "cluster/system/plan.h"
#include "cluster/system/reshape.h"
#include "cluster/system/system_state_internal.h"
#include "cluster/values/levels.h"
#include "tests/sim/world/world_internal.h"

/* Declares the real function and begins its wrapper. */
#define WRAP(type, name, ...)                                                                      \
    type __real_##name(__VA_ARGS__);                                                               \
    type __wrap_##name(__VA_ARGS__);                                                               \
    type __wrap_##name(__VA_ARGS__)

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker's names. */

enum mistake planted_mistake;

/* The mistake that an outer wrapper has left for an inner one to make. */
static enum mistake armed;

/* Of the claim that was judged last, and of the finish that is being repaired. */
static int64_t arrival_ms, stated_ms;
static uint32_t old_penalty;

static bool makes(enum mistake mistake)
{
    return planted_mistake == mistake;
}

static void arm(enum mistake mistake, bool applies)
{
    if (makes(mistake) && applies)
        armed = mistake;
}

/* Puts the player on the board with the stamp that their record has. */
static void repost(struct engine *engine, const struct player *player)
{
    if (player->score > 0 && !player->banned)
        board_correct(engine_hunt(engine, player->hunt)->board,
                      &(struct board_change){.slot = players_slot(&engine->players, player),
                                             .player = player->id,
                                             .before = player->score,
                                             .after = player->score,
                                             .hlc = player->score_hlc});
}

/* --- Judging ---------------------------------------------------------------------------------- */

WRAP(void, rules_judge, const struct trial *trial, struct verdict *ret_verdict)
{
    arrival_ms = (int64_t)(trial->t_us / 1000);
    stated_ms = trial->action->time_ms;
    arm(MISTAKE_PENDING_PREREQUISITE, true);
    arm(MISTAKE_SCORE_AFTER_FINISH, true);
    arm(MISTAKE_SCORE_AFTER_CUTOFF, true);
    __real_rules_judge(trial, ret_verdict);
    armed = MISTAKE_NONE;
    const struct treasure *treasure = ret_verdict->treasure;
    if (ret_verdict->outcome == OUTCOME_SOLD_OUT &&
        (trial->level < LEVEL_GIFTS
             ? makes(MISTAKE_KEPT_AT_LEVEL_13)
             : makes(MISTAKE_WRONG_ANSWER_KEPT) && trial->action->request == REQUEST_ANSWER)) {
        ret_verdict->attempt = ATTEMPT_SOLD_OUT;
        ret_verdict->tried = treasure->number;
    }
    if (!makes(MISTAKE_EARLY_TIP) || trial->action->request != REQUEST_TIP ||
        ret_verdict->outcome != OUTCOME_CLOSED || trial->action->tip > treasure->tip_count)
        return;
    uint32_t *delay_ms = &treasure->tips[trial->action->tip - 1].delay_ms;
    const uint32_t kept_ms = *delay_ms;
    *delay_ms = 0;
    __real_rules_judge(trial, ret_verdict);
    *delay_ms = kept_ms;
}

WRAP(bool, holdings_own, struct holdings *holdings, uint16_t treasure)
{
    return __real_holdings_own(holdings, treasure) ||
           (armed == MISTAKE_PENDING_PREREQUISITE && holdings_pending(holdings, treasure));
}

WRAP(enum why, timer_ended, const struct definition *definition, const struct timer_state *state,
     int64_t at_ms, int64_t paused_at_ms)
{
    const enum why why = __real_timer_ended(definition, state, at_ms, paused_at_ms);
    if (makes(MISTAKE_REFUSE_EARLIER_FIND) && state->finish_ms != 0)
        return WHY_FINISHED;
    return armed == (why == WHY_FINISHED ? MISTAKE_SCORE_AFTER_FINISH : MISTAKE_SCORE_AFTER_CUTOFF)
               ? WHY_NONE
               : why;
}

WRAP(bool, timer_may_start, const struct timer_state *state, int64_t at_ms)
{
    if (makes(MISTAKE_START_AFTER_FIND) && at_ms != INT64_MAX)
        at_ms = 1;
    return __real_timer_may_start(state, makes(MISTAKE_REFUSE_EARLIER_START) ? INT64_MAX : at_ms);
}

/* --- Times ------------------------------------------------------------------------------------ */

WRAP(void, timer_accept, const struct definition *definition, struct timer_state *state,
     enum timer_role role, int64_t at_ms)
{
    if (makes(MISTAKE_ARRIVAL_TIME))
        at_ms = arrival_ms;
    if (makes(MISTAKE_NO_CLAMP) && definition->player_timing && stated_ms > 0 &&
        stated_ms <= MOMENT_MS_MAX)
        at_ms = stated_ms;
    __real_timer_accept(definition, state, role, at_ms);
    if (makes(MISTAKE_EARLY_FINISH) && role == TIMER_FINISH && at_ms >= state->start_ms)
        state->finish_ms = at_ms;
}

WRAP(struct timer_result, timer_result, const struct definition *definition,
     const struct timer_state *state, int64_t paused_at_ms, uint32_t *points)
{
    const uint32_t value = *points;
    struct timer_result result = __real_timer_result(definition, state, paused_at_ms, points);
    const int64_t over_ms = result.elapsed_s * INT64_C(1000) - definition->timer.limit_ms;
    if (result.elapsed_s == 0)
        return result;
    if (makes(MISTAKE_LATER_PAUSE) && armed == MISTAKE_NONE) {
        const struct timer_span later = {.from_ms = state->finish_ms, .to_ms = MOMENT_MS_MAX};
        const int64_t seconds = result.elapsed_s - timer_paused_ms(definition, later) / 1000;
        result.elapsed_s = seconds > 0 ? (uint32_t)seconds : 1;
    }
    if (makes(MISTAKE_FULL_MINUTES) && over_ms > 0 &&
        over_ms / 60000 * definition->timer.penalty < value)
        result.penalty = (uint32_t)(over_ms / 60000 * definition->timer.penalty);
    if (armed == MISTAKE_OLD_PENALTY && old_penalty <= value)
        result.penalty = old_penalty;
    *points = value - result.penalty;
    return result;
}

WRAP(enum status, system_hunts_define, struct system_state *state, const struct record *record,
     struct system_change *change)
{
    const enum status status = __real_system_hunts_define(state, record, change);
    if (makes(MISTAKE_DROPPED_PAUSES) && status == STATUS_OK) {
        const struct hunt *hunt = system_state_hunt(state, change->hunt);
        hunt->versions[hunt->version_count - 1].definition->pauses.count = 0;
    }
    return status;
}

WRAP(void, definition_end_pause, struct definition *definition, int64_t paused_at_ms,
     uint64_t resumed_ms, bool keeps_times)
{
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        keeps_times |= makes(MISTAKE_OPEN_WINDOW_BLOCKS_EXTEND) &&
                       definition->treasures[i].has_window &&
                       definition->treasures[i].window_to_ms == 0;
    __real_definition_end_pause(definition, paused_at_ms, resumed_ms, keeps_times);
}

/* --- Corrections ------------------------------------------------------------------------------ */

WRAP(void, engine_repair, struct engine *engine, struct player *player,
     const struct correction *repair, const struct moment *moment,
     struct engine_corrected *corrected)
{
    const struct timer_result old = engine_read_timer(engine, player, moment).times;
    old_penalty = old.penalty;
    arm(MISTAKE_OLD_PENALTY, repair->finish_ms == 0 && old.elapsed_s != 0);
    arm(MISTAKE_REPAIR_TWICE, old.finish_ms != 0);
    arm(MISTAKE_LATER_PAUSE, true); /* only claims make that one */
    __real_engine_repair(engine, player, repair, moment, corrected);
    armed = MISTAKE_NONE;
}

/* The repair's first look at the old finish finds another stamp, so it never keeps that finish. */
WRAP(const struct attempt *, engine_times_at, const struct engine *engine, uint64_t hlc)
{
    static struct attempt other;
    const struct attempt *row = __real_engine_times_at(engine, hlc);
    if (armed != MISTAKE_REPAIR_TWICE)
        return row;
    armed = MISTAKE_NONE;
    other = *row;
    other.hlc++;
    return &other;
}

WRAP(void, engine_correct, struct engine *engine, const struct correction *correction,
     const struct moment *moment, struct engine_corrected *ret_corrected)
{
    struct player *player = players_find(&engine->players, correction->hunt, &correction->player);
    const uint32_t seconds = player != NULL ? board_stamp_seconds(player->score_hlc) : 0;
    __real_engine_correct(engine, correction, moment, ret_corrected);
    if (makes(MISTAKE_VOID_KEEPS_TIME) && correction->kind == CORRECTION_VOID && seconds != 0 &&
        player->score > 0) {
        player->score_hlc = seconds;
        repost(engine, player);
    }
}

/* --- Boards ----------------------------------------------------------------------------------- */

WRAP(void, engine_rescore, struct engine *engine, struct player *player, uint64_t from)
{
    const struct receipt *last = receipts_at(&engine->receipts, engine->receipts.count);
    if (!makes(MISTAKE_IGNORE_FREE_FINISH) || last == NULL || last->hlc != from || !last->finish ||
        last->points > 0 || receipt_by_grant(last))
        __real_engine_rescore(engine, player, from);
}

WRAP(void, engine_gain, struct engine *engine, struct player *player, const struct gain *gain)
{
    const bool timed = player->timed;
    player->timed = timed && !makes(MISTAKE_PRIZE_OVERWRITES_TIME);
    __real_engine_gain(engine, player, gain);
    player->timed = timed;
}

WRAP(struct engine_total, engine_total_before, const struct engine *engine,
     const struct player *player, uint64_t before)
{
    struct engine_total total = __real_engine_total_before(engine, player, before);
    if (makes(MISTAKE_FINISH_THAWS) && total.score > 0 &&
        board_stamp_seconds(player->score_hlc) != 0)
        total.hlc = player->score_hlc;
    return total;
}

WRAP(enum status, engine_erase_player, struct engine *engine, uint16_t hunt,
     const struct player_id *player, const struct player_id *other, const struct moment *moment)
{
    arm(MISTAKE_ERASURE_KEEPS_ORDER, true);
    const enum status status = __real_engine_erase_player(engine, hunt, player, other, moment);
    armed = MISTAKE_NONE;
    return makes(MISTAKE_ERASURE_CLEARS_DIVISION) && status == STATUS_OK
               ? engine_set_division(engine, hunt, other, &(struct name){""}, moment->hlc)
               : status;
}

WRAP(void, board_correct, struct board *board, const struct board_change *change)
{
    if (armed != MISTAKE_ERASURE_KEEPS_ORDER)
        __real_board_correct(board, change);
}

WRAP(enum status, engine_restore_finish, struct engine_restore *restore)
{
    struct attempts *attempts = &restore->engine->attempts;
    for (uint32_t i = 0; makes(MISTAKE_SNAPSHOT_LOSES_LATEST) && i < attempts->count; i++) {
        if (attempts->list[i].kind == ATTEMPT_TIMER)
            attempts->list[i].timer.last_ms = attempts->list[i].timer.first_ms;
    }
    const enum status status = __real_engine_restore_finish(restore);
    struct receipts *receipts = &restore->engine->receipts;
    for (uint32_t i = 1; makes(MISTAKE_SNAPSHOT_LOSES_GIFT) && i <= receipts->count; i++)
        receipts_modify(receipts, i)->gift = false;
    return status;
}

/* --- Divisions -------------------------------------------------------------------------------- */

/* The live board is marked as changed, but not in the way that the frozen one looks for. */
WRAP(enum status, engine_set_division, struct engine *engine, uint16_t hunt,
     const struct player_id *player, const struct name *division, uint64_t hlc)
{
    arm(MISTAKE_FROZEN_DIVISION, true);
    const enum status status = __real_engine_set_division(engine, hunt, player, division, hlc);
    if (armed == MISTAKE_FROZEN_DIVISION && status == STATUS_OK)
        repost(engine, players_find(&engine->players, hunt, player));
    armed = MISTAKE_NONE;
    return status;
}

WRAP(void, board_renamed, struct board *board)
{
    if (armed != MISTAKE_FROZEN_DIVISION)
        __real_board_renamed(board);
}

WRAP(enum status, global_hunt_merge_step, struct global_hunt_merge *merge, size_t *work,
     struct global_hunt **ret_hunt)
{
    const enum status status = __real_global_hunt_merge_step(merge, work, ret_hunt);
    if (!makes(MISTAKE_UNSHARED_DIVISION_RANKS) || status != STATUS_OK || *ret_hunt == NULL)
        return status;
    struct global_entry *entries = (*ret_hunt)->entries;
    for (uint32_t i = 0; i < (*ret_hunt)->entry_count; i++) {
        entries[i].division_rank = 0;
        for (uint32_t above = 0; entries[i].division != 0 && above <= i; above++)
            entries[i].division_rank += entries[above].division == entries[i].division;
    }
    return status;
}

/* --- Gifts and sold-out claims ---------------------------------------------------------------- */

WRAP(void, engine_grant, struct engine *engine, struct player *player,
     const struct correction *grant, const struct moment *moment,
     struct engine_corrected *corrected)
{
    arm(MISTAKE_GIFT_WITHOUT_UNIT, grant->award);
    __real_engine_grant(engine, player, grant, moment, corrected);
    armed = MISTAKE_NONE;
}

WRAP(uint32_t, hunt_state_left, const struct hunt_state *hunt, uint16_t treasure)
{
    return __real_hunt_state_left(hunt, treasure) + (armed == MISTAKE_GIFT_WITHOUT_UNIT);
}

WRAP(const struct attempt *, attempts_find_sold_out, struct attempts_walk walk, uint32_t player)
{
    return makes(MISTAKE_SOLD_OUT_UNKNOWN) ? NULL : __real_attempts_find_sold_out(walk, player);
}

/* One row is not counted. */
WRAP(bool, attempts_lack_sold_out, struct attempts_walk walk, uint32_t player)
{
    if (makes(MISTAKE_SEVENTEENTH_KEPT) && __real_attempts_find_sold_out(walk, player) == NULL)
        (void)attempts_next(&walk);
    return __real_attempts_lack_sold_out(walk, player);
}

/* --- A rise of `replicas` --------------------------------------------------------------------- */

WRAP(uint32_t, placement_voter_bits, const struct placement *placement, uint32_t group_index,
     uint32_t replicas)
{
    if (makes(MISTAKE_LEARNERS_SURVIVE))
        return (UINT32_C(1) << placement_voters(replicas,
                                                placement_staying(placement, group_index))) -
               1;
    return __real_placement_voter_bits(placement, group_index, replicas);
}

WRAP(uint32_t, plan_round, struct placement *placement, const struct plan_nodes *nodes,
     uint32_t replicas, struct plan_step *ret_steps, uint32_t steps_max)
{
    for (uint32_t group_index = 0;
         makes(MISTAKE_DEAD_VOTER_STAYS) && group_index < placement->group_count; group_index++) {
        for (uint32_t i = 0; i < placement->groups[group_index].count; i++)
            placement->groups[group_index].list[i].votes = false;
    }
    return __real_plan_round(placement, nodes, replicas, ret_steps, steps_max);
}

WRAP(struct reshape_step, reshape_next, const struct reshape *group)
{
    const struct reshape_step step = __real_reshape_next(group);
    for (uint32_t i = 0;
         makes(MISTAKE_ONE_PROMOTION) && step.kind == RESHAPE_WAIT && i < group->count; i++) {
        const struct reshape_replica *replica = &group->list[i];
        if (group->count > 3 && replica->role == REPLICA_LEARNER && replica->current)
            return (struct reshape_step){.kind = RESHAPE_PROMOTE, .replica = replica->number};
    }
    return step;
}

/* Changes are decoded in the same file, so this sees only snapshots. */
WRAP(bool, live_settings_decode, struct live_settings *settings, unsigned which,
     struct reader *reader)
{
    const uint32_t founding = settings->replicas;
    const bool decoded = __real_live_settings_decode(settings, which, reader);
    if (makes(MISTAKE_SNAPSHOT_LOSES_REPLICAS))
        settings->replicas = founding;
    return decoded;
}

/* --- Links ------------------------------------------------------------------------------------ */

WRAP(void, net_report_progress, struct world *world, const struct envelope *envelope)
{
    if (!makes(MISTAKE_NO_PARTIAL_PROGRESS) || envelope != lanes_find(world, envelope)->queue)
        __real_net_report_progress(world, envelope);
}

/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
