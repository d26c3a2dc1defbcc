/* The judging of actions: a retry gets its stored result, and a new action is put to the rules
 * (rules.h) and recorded. */
#include "cluster/hunt/engine.h"

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/hunt/rules.h"
#include "cluster/values/record.h"

/* The state of a player without any judged action. */
static const struct player newcomer;

static void fill_treasure(const struct hunt_state *hunt, uint16_t treasure, struct result *result)
{
    result->treasure = treasure;
    result->treasure_id = treasure != TREASURE_NONE ? hunt_state_treasure_id(hunt, treasure) : NULL;
}

/* Pending claims and reactions are not final until their epoch is settled. */
static bool is_final(const struct engine *engine, const struct result *result)
{
    if (result->outcome == OUTCOME_REACTED)
        return result->epoch < engine->settled_next;
    return result->outcome != OUTCOME_PENDING;
}

static void replay_receipt(const struct engine *engine, const struct hunt_state *hunt,
                           const struct receipt *receipt, struct result *result)
{
    const bool settled = receipt->outcome == OUTCOME_WON || receipt->outcome == OUTCOME_LOST;
    fill_treasure(hunt, receipt->treasure, result);
    result->outcome = (enum outcome)receipt->outcome;
    result->how = (uint8_t)receipt_how(receipt);
    result->voided = receipt->voided != 0;
    result->points = result->voided ? 0 : receipt->points;
    result->hlc = receipt->hlc;
    result->epoch = epoch_of(receipt->hlc, engine->config.epoch_ms);
    result->log_index = receipt->log_index;
    result->definition_version = receipt->version;
    result->final_epoch = settled ? result->epoch + receipt->final_after : 0;
}

static void replay_entry(const struct engine *engine, const struct hunt_state *hunt,
                         const struct window_entry *entry, struct result *result)
{
    fill_treasure(hunt, entry->treasure, result);
    result->outcome = (enum outcome)entry->outcome;
    result->hlc = window_hlc(entry);
    result->epoch = epoch_of(result->hlc, engine->config.epoch_ms);
    result->log_index = 0;
    result->definition_version = 0;
}

/* The stored result of a seq: its receipt if it was accepted, else its window entry. */
struct engine_kept {
    const struct receipt *receipt;
    const struct window_entry *entry;
};

/* Returns true if `seq` is higher than every seq that the player has used. */
static bool is_above_all(const struct player *player, uint32_t seq)
{
    return seq > player->window.highest && !player->window.again;
}

static struct engine_kept find_kept(const struct engine *engine, const struct player *player,
                                    uint32_t seq)
{
    struct engine_kept kept = {0};
    if (is_above_all(player, seq))
        return kept;
    kept.entry = window_find(&player->window, seq);
    if (kept.entry != NULL && !outcome_accepted((enum outcome)kept.entry->outcome))
        return kept;
    kept.receipt = receipts_find(&engine->receipts, player->receipts, seq);
    CHECK(kept.entry == NULL || kept.receipt != NULL);
    return kept;
}

static void fill_replay(const struct engine *engine, const struct player *player,
                        const struct engine_kept *kept, struct result *result)
{
    const struct hunt_state *hunt = engine_hunt(engine, player->hunt);
    CHECK(hunt != NULL);
    if (kept->receipt != NULL)
        replay_receipt(engine, hunt, kept->receipt, result);
    else
        replay_entry(engine, hunt, kept->entry, result);
    result->final = is_final(engine, result);
    result->replayed = true;
}

static void refuse_seq(const struct player *player, enum outcome outcome, uint32_t level,
                       struct result *result)
{
    const uint32_t last = window_last(&player->window, level);
    /* After a window has wrapped, older receipts may occupy the player's next seqs, so the remark
     * makes the client skip this one. */
    const bool in_the_way = result->seq > last && result->seq - last <= SEQ_STEP_MAX;
    result->outcome = outcome;
    result->remark = (struct remark){.known = true, .last_seq = in_the_way ? result->seq : last};
}

/* The seq was used for a different action, whose result is returned as a remark. */
static void refuse_content(const struct engine *engine, const struct player *player,
                           const struct engine_kept *kept, uint32_t level, struct result *result)
{
    struct result stored = {0};
    fill_replay(engine, player, kept, &stored);
    refuse_seq(player, OUTCOME_CONFLICT, level, result);
    result->remark.first = (struct stored){
        .outcome = stored.outcome,
        .treasure = stored.treasure,
        .final = stored.final,
        .points = stored.points,
    };
    result->treasure_id = stored.treasure_id;
}

/* Rule 1 (docs/hunts.md#how-an-action-is-judged). Returns true, with the result filled in, if the
 * action is a retry or its seq is unusable. */
static bool answer_known_seq(const struct engine *engine, const struct player *player,
                             const struct action *action, uint32_t level, struct result *result)
{
    const struct window *window = &player->window;
    if (is_above_all(player, action->seq))
        return false;
    const struct engine_kept kept = find_kept(engine, player, action->seq);
    if (kept.receipt == NULL && kept.entry == NULL) {
        if (!window_evicted(window, action->seq) || window_wraps(window, level, action->seq))
            return false;
        refuse_seq(player, OUTCOME_STALE, level, result);
        return true;
    }
    const uint32_t content = kept.receipt != NULL ? kept.receipt->content : kept.entry->content;
    if (content != window_content(action) ||
        (kept.receipt != NULL && receipt_by_grant(kept.receipt)))
        refuse_content(engine, player, &kept, level, result);
    else
        fill_replay(engine, player, &kept, result);
    return true;
}

struct judgement {
    const struct action *action;
    const struct moment *moment;
    struct verdict verdict;
    uint32_t content;
};

void engine_gain(struct engine *engine, struct player *player, const struct gain *gain)
{
    CHECK(gain->points > 0);
    if (player->corrected || (player->timed && engine_timer_state(engine, player).finish_ms != 0)) {
        engine_rescore(engine, player, gain->from);
        return;
    }
    players_touch(&engine->players, player);
    const uint64_t hlc = gain->hlc > player->score_hlc ? gain->hlc : player->score_hlc;
    const struct board_change change = {
        .slot = players_slot(&engine->players, player),
        .player = player->id,
        .before = player->score,
        .after = player->score + gain->points,
        .hlc = hlc,
    };
    player->score = change.after;
    player->score_hlc = hlc;
    if (gain->from > player->score_from)
        player->score_from = gain->from;
    struct hunt_state *hunt = engine_hunt(engine, player->hunt);
    if (gain->from > hunt->score_from)
        hunt->score_from = gain->from;
    board_score(hunt->board, &change);
    engine_rank_moved(engine, player);
}

/* Returns the new receipt's reference. */
static uint32_t add_receipt(struct engine *engine, struct player *player,
                            const struct judgement *judgement)
{
    const struct receipt receipt = {
        .hlc = judgement->moment->hlc,
        .log_index = judgement->moment->log_index,
        .seq = judgement->action->seq,
        .content = judgement->content,
        .points = judgement->verdict.points,
        .version = engine_hunt(engine, player->hunt)->version,
        .final_after = judgement->verdict.how,
        .treasure = judgement->verdict.treasure->number,
        .outcome = (uint8_t)judgement->verdict.outcome,
    };
    if (is_above_all(player, receipt.seq))
        receipts_push(&engine->receipts, &player->receipts, &receipt);
    else
        receipts_insert(&engine->receipts, &player->receipts, &receipt);
    receipts_set_owner(&engine->receipts, engine->receipts.count,
                       players_slot(&engine->players, player), player->hunt);
    player_extend_history(player);
    return engine->receipts.count;
}

/* Records the player's position, for the speed check of the next claim. */
static void move_player(struct player *player, const struct judgement *judgement)
{
    player->has_place = true;
    player->place_x = judgement->action->x;
    player->place_y = judgement->action->y;
    if (judgement->verdict.pace_us > player->place_us)
        player->place_us = judgement->verdict.pace_us;
}

static void accept_claim(struct engine *engine, struct player *player,
                         const struct judgement *judgement)
{
    const struct verdict *verdict = &judgement->verdict;
    const uint16_t treasure = verdict->treasure->number;
    const uint32_t receipt = add_receipt(engine, player, judgement);
    players_forget_taps(&engine->players, player, treasure);
    if (verdict->outcome == OUTCOME_PENDING) {
        const struct pending_claim claim = {
            .receipt = receipt,
            .player = players_slot(&engine->players, player),
            .uncertainty_us = judgement->moment->uncertainty_us,
        };
        player->pending |= player_bit(treasure);
        claims_push(&engine->claims, &claim);
        share_add(&engine->pending_claims, player->hunt, 1);
        share_add(&engine->open_claims, player->hunt, 1);
        return;
    }
    player->own |= player_bit(treasure);
    const uint64_t hlc = judgement->moment->hlc;
    const struct gain gain = {.points = verdict->points, .hlc = hlc, .from = hlc};
    if (gain.points > 0)
        engine_gain(engine, player, &gain);
}

static void add_attempt(struct engine *engine, struct player *player,
                        const struct judgement *judgement)
{
    const struct verdict *verdict = &judgement->verdict;
    if (!engine_admits_attempt(engine, player->hunt, verdict->needs_row))
        return;
    struct attempt attempt = {
        .hlc = judgement->moment->hlc,
        .player = players_slot(&engine->players, player),
        .cost = verdict->cost,
        .treasure = verdict->tried,
        .kind = verdict->attempt,
    };
    if (attempt.kind == ATTEMPT_SOLD_OUT) {
        if (attempts_lack_sold_out(
                attempts_of_prize(&engine->attempts, player->hunt, attempt.treasure),
                attempt.player))
            attempts_add(&engine->attempts, &attempt, player->hunt);
        return;
    }
    if (attempt.kind == ATTEMPT_PHOTO)
        attempt.photo_row = (struct photo_row){
            .photo = judgement->action->photo,
            .seq = judgement->action->seq,
            .days = (uint16_t)definition_photo_days(engine_hunt(engine, player->hunt)->definition),
        };
    else if (attempt.kind != ATTEMPT_TIP)
        attempt.answer = judgement->action->answer;
    attempts_add(&engine->attempts, &attempt, player->hunt);
    player->attempted = true;
}

static void record_action(struct engine *engine, struct player *player,
                          const struct judgement *judgement)
{
    const struct verdict *verdict = &judgement->verdict;
    players_touch(&engine->players, player);
    if (verdict->spent_allowance) {
        player->has_bucket = true;
        player->bucket = verdict->bucket;
    }
    if (verdict->moves)
        move_player(player, judgement);
    if (outcome_accepted(verdict->outcome)) {
        accept_claim(engine, player, judgement);
    } else if (verdict->outcome == OUTCOME_TAP) {
        players_click(&engine->players, player, verdict->treasure->number,
                      hlc_us(judgement->moment->hlc));
    } else if (verdict->outcome == OUTCOME_REACTED) {
        given_add(&engine->given, judgement->action);
    } else if (verdict->outcome == OUTCOME_NOTHING && judgement->moment->level >= LEVEL_FAIR_PLAY &&
               !action_asks_for_help(judgement->action)) {
        players_miss(&engine->players, player, code_given(&judgement->action->code));
    }
    if (verdict->attempt != ATTEMPT_NONE)
        add_attempt(engine, player, judgement);
    const struct window_judged judged = {
        .seq = judgement->action->seq,
        .content = judgement->content,
        .hlc = judgement->moment->hlc,
        .treasure = verdict->treasure != NULL ? verdict->treasure->number : TREASURE_NONE,
        .outcome = verdict->outcome,
    };
    if (window_wraps(&player->window, judgement->moment->level, judged.seq))
        window_wrap(&player->window);
    window_enter(&player->window, &judged);
}

uint32_t engine_unused_seq(const struct engine *engine, const struct player *player)
{
    const uint32_t last = window_last(&player->window, engine->level);
    for (uint32_t seq = last + 1; seq - last <= SEQ_STEP_MAX && seq > last; seq++) {
        const struct engine_kept kept = find_kept(engine, player, seq);
        if (kept.receipt == NULL && kept.entry == NULL)
            return seq;
    }
    return 0;
}

void engine_add_granted(struct engine *engine, struct player *player,
                        const struct granted_find *find, const struct moment *moment)
{
    const struct action action = {.seq = find->seq};
    const bool limited = find->treasure->supply > 0;
    const struct judgement judgement = {
        .action = &action,
        .moment = moment,
        .verdict = {.outcome = limited ? OUTCOME_PENDING : OUTCOME_FOUND,
                    .treasure = find->treasure,
                    .points = find->points,
                    .how = (uint8_t)(limited ? HOW_CLAIMED : find->how)},
    };
    record_action(engine, player, &judgement);
    if (!limited)
        receipts_modify(&engine->receipts, engine->receipts.count)->final_after |= RECEIPT_BY_GRANT;
}

void engine_reserve_seq(struct engine *engine, uint16_t hunt, const struct player_id *player,
                        const struct moment *moment)
{
    struct player *known = players_find(&engine->players, hunt, player);
    const struct action action = {.seq = known != NULL ? engine_unused_seq(engine, known) : 0};
    const struct judgement judgement = {
        .action = &action, .moment = moment, .verdict = {.outcome = OUTCOME_INVALID}};
    if (action.seq != 0)
        record_action(engine, known, &judgement);
}

/* Returns the outcome if there is no capacity to record the action, else OUTCOME_NONE. */
static enum outcome find_shortage(const struct engine *engine, const struct player *player,
                                  const struct judgement *judgement)
{
    const enum outcome outcome = judgement->verdict.outcome;
    if (player == NULL && players_full(&engine->players))
        return OUTCOME_FULL;
    if (outcome_accepted(outcome) && receipts_full(&engine->receipts))
        return OUTCOME_FULL;
    if (judgement->verdict.needs_row &&
        !engine_admits_attempt(engine, judgement->action->hunt, true))
        return OUTCOME_FULL;
    if (outcome == OUTCOME_REACTED && !given_fits(&engine->given, judgement->action))
        return OUTCOME_UNAVAILABLE;
    return OUTCOME_NONE;
}

static void refuse(const struct action *action, enum outcome outcome, struct result *ret_result)
{
    *ret_result = (struct result){
        .player = action->player,
        .seq = action->seq,
        .outcome = outcome,
        .treasure = TREASURE_NONE,
        .final = true,
    };
}

struct player *engine_add_player(struct engine *engine, uint16_t hunt,
                                 const struct player_id *player, uint64_t hlc)
{
    struct player *added = players_add(&engine->players, hunt, player);
    added->joined = hlc;
    board_join(engine_hunt(engine, hunt)->board);
    return added;
}

/* Rule 9 for an accepted claim in a hunt with a timer. `player` is NULL for a newcomer. Returns the
 * player, or NULL if the timer's rows do not fit. */
__attribute__((noinline)) static struct player *record_timed(struct engine *engine,
                                                             struct player *player,
                                                             struct judgement *judgement,
                                                             struct timer_state timer)
{
    const struct action *claim = judgement->action;
    const struct moment *moment = judgement->moment;
    struct verdict *verdict = &judgement->verdict;
    const struct definition *definition = engine_hunt(engine, claim->hunt)->definition;
    const enum timer_role role = timer_role(definition, verdict->treasure);
    const uint32_t rows = (player == NULL || !player->timed ? 1U : 0) + (role == TIMER_FINISH);
    if (rows > 0 && !engine_admits_attempts(engine, claim->hunt, rows + verdict->needs_row))
        return NULL;
    if (player == NULL)
        player = engine_add_player(engine, claim->hunt, &claim->player, moment->hlc);
    const uint32_t lag_ms = (uint32_t)((hlc_us(moment->hlc) - verdict->pace_us) / 1000);
    timer.lag_ms = lag_ms > timer.lag_ms ? lag_ms : timer.lag_ms;
    timer_accept(definition, &timer, role, (int64_t)(verdict->pace_us / 1000));
    if (role != TIMER_FINISH) {
        record_action(engine, player, judgement);
        engine_store_timer(engine, player, &timer, moment->hlc);
        return player;
    }
    struct attempt row = {.hlc = moment->hlc, .cost = verdict->treasure->points - verdict->points};
    row.log_index = moment->log_index;
    row.times = timer_result(definition, &timer, 0, &verdict->points);
    record_action(engine, player, judgement);
    engine_store_times(engine, player, timer, row);
    return player;
}

/* Records a judged action. Returns the player, or NULL with *ret_shortage if it does not fit. */
static struct player *record_judged(struct engine *engine, struct player *player,
                                    struct judgement *judgement, const struct timer_state *timer,
                                    enum outcome *ret_shortage)
{
    *ret_shortage = find_shortage(engine, player, judgement);
    if (*ret_shortage != OUTCOME_NONE)
        return NULL;
    if (timer != NULL && outcome_accepted(judgement->verdict.outcome)) {
        *ret_shortage = OUTCOME_FULL;
        return record_timed(engine, player, judgement, *timer);
    }
    if (player == NULL)
        player = engine_add_player(engine, judgement->action->hunt, &judgement->action->player,
                                   judgement->moment->hlc);
    record_action(engine, player, judgement);
    return player;
}

/* Rules 2 to 9, for a new seq. `player` is NULL for a newcomer. */
static void judge_new(struct engine *engine, struct player *player, const struct action *action,
                      const struct moment *moment, struct result *result)
{
    const struct hunt_state *hunt = engine_hunt(engine, action->hunt);
    struct timer_state timer;
    const bool timed = definition_has_timer(hunt->definition);
    if (timed)
        timer = engine_timer_state(engine, player);
    const struct trial trial = {
        .hunt = hunt,
        .waiting = moment_waiting(moment, action->hunt),
        .player = player != NULL ? player : &newcomer,
        .taps = players_taps(&engine->players, player != NULL ? player : &newcomer),
        .timer = timed ? &timer : NULL,
        .receipts = &engine->receipts,
        .attempts = &engine->attempts,
        .players = &engine->players,
        .action = action,
        .t_us = hlc_us(moment->hlc),
        .epoch_ms = engine->config.epoch_ms,
        .level = moment->level,
        .known = player != NULL,
    };
    struct judgement judgement; /* rules_judge() fills the verdict */
    judgement.action = action;
    judgement.moment = moment;
    judgement.content = window_content(action);
    const struct verdict *verdict = &judgement.verdict;
    rules_judge(&trial, &judgement.verdict);
    if (verdict->too_early || verdict->ended != WHY_NONE) {
        result->outcome = verdict->outcome;
        result->why = verdict->too_early ? WHY_PAUSED : (enum why)verdict->ended;
        return;
    }
    /* Adding a player would change a final board, so an unknown one is not recorded. */
    if (player == NULL && verdict->over && moment->level >= LEVEL_CLOSED_ROSTER) {
        result->outcome = OUTCOME_ENDED;
        result->stranger = true;
        return;
    }

    enum outcome shortage;
    player = record_judged(engine, player, &judgement, trial.timer, &shortage);
    if (player == NULL) {
        refuse(action, shortage, result);
        return;
    }
    if (verdict->treasure != NULL)
        fill_treasure(hunt, verdict->treasure->number, result);
    result->outcome = verdict->outcome;
    result->final = is_final(engine, result);
    result->why = verdict->no_number ? WHY_NOT_A_NUMBER : WHY_NONE;
    result->how = verdict->how;
    result->points = verdict->points;
    result->score = player->score;
}

/* Returns the result for a hunt without an active version. */
static struct result not_open(const struct engine *engine, const struct player *player,
                              const struct action *action, const struct moment *moment)
{
    return (struct result){
        .player = action->player,
        .seq = action->seq,
        .outcome = OUTCOME_NOT_OPEN,
        .treasure = TREASURE_NONE,
        .final = true,
        .score = player->score,
        .epoch = moment->epoch,
        .hlc = moment->hlc,
        .range = engine->config.range,
        .log_index = moment->log_index,
    };
}

/* An uncorrected player with a bit for every treasure has few receipts, so they count as none. */
static uint32_t history_of(const struct hunt_state *hunt, const struct player *player)
{
    return player != NULL && (hunt->names_count > PLAYER_BITS || player->corrected)
               ? player->history
               : 0;
}

uint32_t engine_history(const struct engine *engine, const struct action *action)
{
    const struct hunt_state *hunt = engine_hunt(engine, action->hunt);
    if (hunt == NULL || (hunt->names_count <= PLAYER_BITS &&
                         share_held(&engine->corrections.by_hunt, action->hunt) == 0))
        return 0; /* fast path without a player lookup */
    return history_of(hunt, players_find(&engine->players, action->hunt, &action->player));
}

/* `player` is NULL for a newcomer. */
static void judge(struct engine *engine, struct player *player, const struct action *action,
                  const struct moment *moment, struct result *ret_result)
{
    CHECK(action->seq >= SEQ_MIN);
    const struct hunt_state *hunt = engine_hunt(engine, action->hunt);
    *ret_result = not_open(engine, player != NULL ? player : &newcomer, action, moment);
    if (hunt == NULL || hunt->definition == NULL)
        return;
    ret_result->definition_version = hunt->version;
    engine->work += action_work(hunt->definition, action, history_of(hunt, player));
    if (player != NULL && answer_known_seq(engine, player, action, moment->level, ret_result))
        return;
    /* None of these cases is recorded in the window, so the same seq may be retried. */
    if (player != NULL && player->banned) {
        ret_result->outcome = OUTCOME_ENDED;
        ret_result->why = WHY_BANNED;
    } else if (moment_pauses(moment, action->hunt)) {
        ret_result->why = WHY_PAUSED;
    } else if (action->request == REQUEST_PHOTO &&
               !photo_claimable(&action->photo.id, moment->hlc)) {
        ret_result->outcome = OUTCOME_EXPIRED;
        ret_result->why = WHY_UPLOAD;
    } else {
        judge_new(engine, player, action, moment, ret_result);
    }
}

bool engine_guards_seq(const struct engine *engine, const struct action *action,
                       const struct moment *moment, struct result *ret_result)
{
    if (!window_guards(&newcomer.window, action->seq))
        return false; /* fast path without a player lookup */
    const struct player *player = players_find(&engine->players, action->hunt, &action->player);
    if (player == NULL)
        player = &newcomer;
    if (!window_guards(&player->window, action->seq) ||
        find_kept(engine, player, action->seq).receipt != NULL)
        return false;
    *ret_result = not_open(engine, player, action, moment);
    if (engine_definition(engine, action->hunt, &ret_result->definition_version) != NULL)
        refuse_seq(player, OUTCOME_STALE, moment->level, ret_result);
    return true;
}

bool engine_needs_settling(const struct engine *engine, const struct action *action)
{
    const struct hunt_state *hunt = engine_hunt(engine, action->hunt);
    if (hunt == NULL || hunt->definition == NULL)
        return false;
    const struct player *player = players_find(&engine->players, action->hunt, &action->player);
    const struct engine_kept kept =
        player != NULL ? find_kept(engine, player, action->seq) : (struct engine_kept){0};
    if (kept.entry != NULL || kept.receipt != NULL)
        return false;
    return action->kind == ACTION_REACTION || rules_at_limited(hunt, action);
}

/* Software prefetching. Actions are processed in blocks: while one block is judged, the player
 * lookups of the following blocks each advance by one stage. A block's loads are issued together so
 * that they overlap. Each touches a different page, and serial waits would dominate the time. */
#define BLOCK           8
#define PREFETCH_BLOCKS 3 /* prefetch stages before judging */

struct prefetch {
    const struct players *players;
    const struct action *actions;
    uint32_t count;
    bool misses;                                                   /* they are counted */
    struct players_search searches[(PREFETCH_BLOCKS + 1) * BLOCK]; /* a ring of blocks */
};

static struct players_search *search_of(struct prefetch *prefetch, uint32_t i)
{
    return &prefetch->searches[i % ((PREFETCH_BLOCKS + 1) * BLOCK)];
}

static uint32_t block_end(const struct prefetch *prefetch, uint32_t first)
{
    return prefetch->count - first > BLOCK ? first + BLOCK : prefetch->count;
}

/* Runs the prefetch stages that are due while the block at `first` is judged. `first` is negative
 * while the pipeline fills. */
static void prefetch_ahead(struct prefetch *prefetch, int64_t first)
{
    const int64_t index = first + 3 * BLOCK, record = first + 2 * BLOCK, window = first + BLOCK;
    if (index < prefetch->count) {
        for (uint32_t i = (uint32_t)index; i < block_end(prefetch, (uint32_t)index); i++)
            players_seek_index(prefetch->players, prefetch->actions[i].hunt,
                               &prefetch->actions[i].player, search_of(prefetch, i));
    }
    if (record >= 0 && record < prefetch->count) {
        for (uint32_t i = (uint32_t)record; i < block_end(prefetch, (uint32_t)record); i++) {
            players_seek_record(prefetch->players, search_of(prefetch, i));
            if (prefetch->misses)
                players_seek_misses(prefetch->players, search_of(prefetch, i));
        }
    }
    if (window >= 0 && window < prefetch->count) {
        for (uint32_t i = (uint32_t)window; i < block_end(prefetch, (uint32_t)window); i++)
            players_seek_window(prefetch->players, search_of(prefetch, i));
    }
}

/* Returns the size of the indexes that a claim can double. */
static uint64_t index_cells(const struct engine *engine)
{
    return (uint64_t)engine->players.index.mask + engine->attempts.index.mask;
}

void engine_judge_all(struct engine *engine, const struct action *actions, uint32_t count,
                      const struct moment *moment, struct result *results)
{
    CHECK(count > 0);
    CHECK(moment->epoch == epoch_of(moment->hlc, engine->config.epoch_ms));
    CHECK(moment->epoch == epoch_of(moment->hlc + (count - 1), engine->config.epoch_ms));
    struct prefetch prefetch = {
        .players = &engine->players,
        .actions = actions,
        .count = count,
        .misses = moment->level >= LEVEL_FAIR_PLAY,
    };
    const uint64_t cells = index_cells(engine);
    for (int64_t first = -PREFETCH_BLOCKS * BLOCK; first < count; first += BLOCK) {
        prefetch_ahead(&prefetch, first);
        for (int64_t i = first; i >= 0 && i < first + BLOCK && i < count; i++) {
            struct moment at = *moment;
            at.hlc += (uint64_t)i;
            struct player *player =
                players_seek_finish(&engine->players, search_of(&prefetch, (uint32_t)i),
                                    actions[i].hunt, &actions[i].player);
            judge(engine, player, &actions[i], &at, &results[i]);
        }
    }
    /* Doubling an index counts as work, or evenly filling ranges would all do it in one turn. */
    engine->work += WORK_INDEX_CELL * (index_cells(engine) - cells);
}

enum status engine_receipt(const struct engine *engine, uint16_t hunt,
                           const struct player_id *player, uint32_t seq, struct result *ret_result)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    if (known == NULL || seq < SEQ_MIN)
        return STATUS_NOT_FOUND;
    const struct engine_kept kept = find_kept(engine, known, seq);
    if (kept.receipt == NULL && kept.entry == NULL)
        return window_evicted(&known->window, seq) ? STATUS_TRUNCATED : STATUS_NOT_FOUND;
    *ret_result = (struct result){
        .player = *player,
        .seq = seq,
        .score = known->score,
        .range = engine->config.range,
    };
    fill_replay(engine, known, &kept, ret_result);
    return STATUS_OK;
}
