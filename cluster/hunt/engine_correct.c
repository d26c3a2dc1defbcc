/* Corrections and their effect on scores.
 *
 * A score is the sum of the finds and wins not voided, and the adjustments not withdrawn. It is
 * clamped to [0, BOARD_SCORE_MAX]; the unclamped sum is not stored but recomputed. Its tie-break
 * stamp is that of the latest valid claim that scored or, failing that, of the earliest positive
 * adjustment. A backdated grant has the stamp of its `as_of`. A corrected player therefore ranks as
 * if the correction had always been in effect. The time of a finish replaces the stamp. */
#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_internal.h"

/* --- Scores ----------------------------------------------------------------------------------- */

static bool scores(const struct receipt *receipt)
{
    return receipt_counts(receipt) && receipt->points > 0;
}

/* Returns the seconds of the finish that counts, or 0. */
static uint32_t add_claims(const struct engine *engine, const struct player *player,
                           struct engine_total *sum)
{
    uint32_t seconds = 0;
    const struct receipt *receipt = receipts_at(&engine->receipts, player->receipts);
    for (; receipt != NULL; receipt = receipts_at(&engine->receipts, receipt->next)) {
        if (receipt->finish && receipt_counts(receipt))
            seconds = engine_finish_seconds(engine, receipt);
        if (!scores(receipt))
            continue;
        sum->score += receipt->points;
        if (!receipt->backdated && receipt->hlc > sum->hlc)
            sum->hlc = receipt->hlc;
    }
    return seconds;
}

struct engine_total engine_add_up(const struct engine *engine, const struct player *player)
{
    struct engine_total sum = {0};
    const uint32_t seconds = add_claims(engine, player, &sum);
    uint64_t earliest = 0;
    struct corrections_walk walk =
        corrections_of(&engine->corrections, players_slot(&engine->players, player));
    const struct corrected *corrected;
    while ((corrected = corrections_next(&walk)) != NULL) {
        if (corrected->as_of > sum.hlc && scores(receipts_at(&engine->receipts, corrected->of)))
            sum.hlc = corrected->as_of;
        if (corrected->kind != CORRECTION_ADJUST || corrected->undone != 0)
            continue;
        sum.score += corrected->points;
        if (corrected->points > 0 && (earliest == 0 || corrected->hlc < earliest))
            earliest = corrected->hlc;
    }
    if (sum.score <= 0)
        return (struct engine_total){0};
    if (seconds != 0 || sum.hlc == 0)
        sum.hlc = seconds != 0 ? seconds : earliest;
    if (sum.score > BOARD_SCORE_MAX)
        sum.score = BOARD_SCORE_MAX;
    return sum;
}

static struct board_change change_of(const struct engine *engine, const struct player *player)
{
    return (struct board_change){
        .slot = players_slot(&engine->players, player),
        .player = player->id,
        .before = player->score,
        .after = player->score,
        .hlc = player->score_hlc,
    };
}

/* Notes that the player's rank or ban, already updated, differs on boards from the stamp `from`. */
static void note_change(struct engine *engine, struct player *player, uint64_t from)
{
    struct hunt_state *hunt = engine_hunt(engine, player->hunt);
    players_touch(&engine->players, player);
    if (from > player->score_from)
        player->score_from = from;
    if (from > hunt->score_from)
        hunt->score_from = from;
    engine_rank_moved(engine, player);
}

void engine_rescore(struct engine *engine, struct player *player, uint64_t from)
{
    const struct engine_total now = engine_add_up(engine, player);
    engine->work += (uint64_t)WORK_VISIT * player->history;
    struct board_change change = change_of(engine, player);
    const bool moves = now.score != player->score || now.hlc != player->score_hlc;
    players_touch(&engine->players, player);
    player->score = now.score;
    player->score_hlc = now.hlc;
    note_change(engine, player, from);
    change.after = now.score;
    change.hlc = now.hlc;
    if (moves && !player->banned)
        board_correct(engine_hunt(engine, player->hunt)->board, &change);
}

void engine_fill_board(struct engine *engine, uint16_t hunt)
{
    struct board *board = engine_hunt(engine, hunt)->board;
    board_empty_top(board);
    engine->work += (uint64_t)WORK_VISIT * engine->players.count;
    for (uint32_t slot = 0; slot < engine->players.count; slot++) {
        const struct player *player = &engine->players.records[slot];
        if (player->hunt != hunt || player->banned || player->score == 0)
            continue;
        const struct board_change change = change_of(engine, player);
        /* Unlike stamps, finishers' times do not ascend with the slot. Each may displace an entry,
         * so it counts as more work. */
        engine->work += board_stamp_seconds(change.hlc) != 0 ? WORK_COPY : 0;
        board_offer(board, &change);
    }
}

/* --- Corrections ------------------------------------------------------------------------------ */

struct engine_correct_work {
    struct engine *engine;
    const struct correction *request;
    const struct moment *moment;
    struct player *player;
};

uint32_t engine_add_correction(struct engine *engine, struct player *player,
                               const struct corrected *corrected, const struct correction *texts,
                               const struct moment *moment)
{
    struct corrected entered = *corrected;
    entered.hlc = moment->hlc;
    entered.player = players_slot(&engine->players, player);
    const uint32_t reference = corrections_add(&engine->corrections, &entered, texts, player->hunt);
    const struct decision decision = {
        .hlc = moment->hlc,
        .log_index = moment->log_index,
        .of = reference,
        .kind = DECISION_CORRECTED,
    };
    if (!correction_may_add_find(entered.kind))
        decisions_add(&engine->decisions, &decision);
    players_touch(&engine->players, player);
    player->corrected = true;
    player_extend_history(player);
    return reference;
}

static uint32_t record_correction(const struct engine_correct_work *work,
                                  struct corrected *corrected)
{
    corrected->kind = (uint8_t)work->request->kind;
    return engine_add_correction(work->engine, work->player, corrected, work->request,
                                 work->moment);
}

static enum status ban(const struct engine_correct_work *work)
{
    struct player *player = work->player;
    const struct board_change change = change_of(work->engine, player);
    if (player->banned)
        return STATUS_OK;
    (void)record_correction(work, &(struct corrected){0});
    engine_hunt(work->engine, player->hunt)->holders -= player_holds_join_slot(player);
    player->banned = true;
    note_change(work->engine, player, work->moment->hlc);
    board_leave(engine_hunt(work->engine, player->hunt)->board, &change);
    return STATUS_OK;
}

static enum status unban(const struct engine_correct_work *work)
{
    struct player *player = work->player;
    struct hunt_state *hunt = engine_hunt(work->engine, player->hunt);
    struct board *board = hunt->board;
    struct board_change change = change_of(work->engine, player);
    if (!player->banned)
        return STATUS_OK;
    if (work->request->limited && player->generation != 0 && !player->erased &&
        engine_join_slots_used(work->engine, player->hunt) >= work->request->slots)
        return STATUS_TOO_LARGE;
    (void)record_correction(work, &(struct corrected){0});
    player->banned = false;
    hunt->unbans++;
    hunt->holders += player_holds_join_slot(player);
    note_change(work->engine, player, work->moment->hlc);
    board_join(board);
    change.before = 0;
    if (change.after > 0)
        board_score(board, &change);
    return STATUS_OK;
}

/* Returns the reference of the active adjustment with the requested key, or 0. *ret_count is the
 * player's number of active adjustments. */
static uint32_t find_adjustment(const struct engine *engine, const struct player *player,
                                const struct name *wanted, uint32_t *ret_count)
{
    const struct corrections *corrections = &engine->corrections;
    struct corrections_walk walk =
        corrections_of(corrections, players_slot(&engine->players, player));
    const struct corrected *corrected;
    uint32_t found = 0;
    *ret_count = 0;
    while ((corrected = corrections_next(&walk)) != NULL) {
        struct name key;
        struct reason reason;
        if (corrected->kind != CORRECTION_ADJUST || corrected->undone != 0)
            continue;
        corrections_texts(corrections, corrected, &key, &reason);
        (*ret_count)++;
        if (name_equal(&key, wanted))
            found = walk.reference;
    }
    return found;
}

static enum status adjust(const struct engine_correct_work *work)
{
    uint32_t count;
    const uint32_t known = find_adjustment(work->engine, work->player, &work->request->key, &count);
    const int32_t points = work->request->points;
    if (known != 0)
        return corrections_at(&work->engine->corrections, known)->points == points
                   ? STATUS_OK
                   : STATUS_CONFLICT;
    if (count == ADJUSTMENTS_MAX ||
        corrections_nearly_full(&work->engine->corrections, work->engine->level))
        return STATUS_FULL;
    (void)record_correction(work, &(struct corrected){.points = points});
    engine_rescore(work->engine, work->player, work->moment->hlc);
    return STATUS_OK;
}

static bool has_all_adjustments(const struct engine_correct_work *work)
{
    uint32_t count;
    (void)find_adjustment(work->engine, work->player, &work->request->key, &count);
    return work->request->kind == CORRECTION_ADJUST && count == ADJUSTMENTS_MAX;
}

static enum status withdraw(const struct engine_correct_work *work)
{
    uint32_t count;
    const uint32_t known = find_adjustment(work->engine, work->player, &work->request->key, &count);
    if (known == 0)
        return STATUS_OK;
    const uint32_t by = record_correction(work, &(struct corrected){.of = known});
    corrections_undo(&work->engine->corrections, known, by);
    engine_rescore(work->engine, work->player, work->moment->hlc);
    return STATUS_OK;
}

void engine_void(struct engine *engine, struct player *player, uint32_t receipt,
                 const struct correction *texts, const struct moment *moment)
{
    const struct corrected corrected = {.kind = CORRECTION_VOID, .of = receipt};
    (void)engine_add_correction(engine, player, &corrected, texts, moment);
    struct receipt *voided = receipts_modify(&engine->receipts, receipt);
    voided->voided = true;
    player->own &= ~player_bit(voided->treasure);
    if (player->attempted)
        attempts_reject_photo(&engine->attempts, players_slot(&engine->players, player),
                              voided->treasure, voided->seq, player->hunt);
    if (voided->finish) {
        struct timer_state timer = engine_timer_state(engine, player);
        timer.finish_ms = 0;
        timer.finish_hlc = 0;
        engine_store_timer(engine, player, &timer, moment->hlc);
    }
    engine_rescore(engine, player, moment->hlc);
}

static enum status void_claim(const struct engine_correct_work *work)
{
    struct engine *engine = work->engine;
    struct player *player = work->player;
    const uint32_t reference =
        receipts_seek(&engine->receipts, player->receipts, work->request->seq);
    const struct receipt *receipt = receipts_at(&engine->receipts, reference);
    if (receipt == NULL) {
        struct result judged;
        const enum status status =
            engine_receipt(engine, player->hunt, &player->id, work->request->seq, &judged);
        return status == STATUS_OK ? STATUS_CONFLICT : status;
    }
    if (receipt->voided != 0)
        return STATUS_OK;
    if (!receipt_counts(receipt))
        return STATUS_CONFLICT;
    /* Voiding the start would not reset the clock, so it is rejected; that needs a repair. */
    const struct hunt_state *hunt = engine_hunt(engine, player->hunt);
    if (hunt->definition != NULL &&
        name_equal(hunt_state_name(hunt, receipt->treasure), &hunt->definition->timer.start))
        return STATUS_INVALID;
    engine_void(engine, player, reference, work->request, work->moment);
    return STATUS_OK;
}

static enum status apply_correction(const struct engine_correct_work *work)
{
    if (!corrections_fit(&work->engine->corrections, work->request, work->engine->level))
        return STATUS_FULL;
    switch (work->request->kind) {
    case CORRECTION_BAN:
        return ban(work);
    case CORRECTION_UNBAN:
        return unban(work);
    case CORRECTION_ADJUST:
        return adjust(work);
    case CORRECTION_WITHDRAW:
        return withdraw(work);
    case CORRECTION_VOID:
        return void_claim(work);
    case CORRECTION_GRANT:
    case CORRECTION_TIME:
    case CORRECTION_KINDS:
        break;
    }
    UNREACHABLE();
}

void engine_correct(struct engine *engine, const struct correction *correction,
                    const struct moment *moment, struct engine_corrected *ret_corrected)
{
    CHECK(engine->level >= LEVEL_CORRECTIONS);
    const struct engine_correct_work work = {
        .engine = engine,
        .request = correction,
        .moment = moment,
        .player = players_find(&engine->players, correction->hunt, &correction->player),
    };
    *ret_corrected = (struct engine_corrected){.status = STATUS_NOT_FOUND};
    /* A void in a deleted hunt would put it into the settlements of ranges that have purged it, so
     * it gets NOT_FOUND like an unknown player. */
    if (work.player == NULL ||
        (engine->level >= LEVEL_VERSIONS && correction->kind == CORRECTION_VOID &&
         engine_hunt(engine, correction->hunt)->definition == NULL))
        return;
    ret_corrected->known = true;
    engine->work += (uint64_t)WORK_VISIT * work.player->history;
    if (correction->kind == CORRECTION_GRANT)
        engine_grant(engine, work.player, correction, moment, ret_corrected);
    else if (correction->kind == CORRECTION_TIME)
        engine_repair(engine, work.player, correction, moment, ret_corrected);
    else
        ret_corrected->status = apply_correction(&work);
    if (correction->kind == CORRECTION_VOID && ret_corrected->status == STATUS_INVALID)
        ret_corrected->refusal = GRANT_TIMED;
    ret_corrected->range_full = ret_corrected->status == STATUS_FULL && !has_all_adjustments(&work);
    ret_corrected->score = work.player->score;
    if (work.player->banned)
        ret_corrected->since =
            corrections_last_ban(&engine->corrections, players_slot(&engine->players, work.player))
                ->hlc;
    if (correction->kind == CORRECTION_VOID &&
        engine_receipt(engine, correction->hunt, &correction->player, correction->seq,
                       &ret_corrected->receipt) != STATUS_OK)
        ret_corrected->receipt = (struct result){0};
}

bool engine_correction_in_effect(const struct engine *engine, const struct correction *correction)
{
    const struct player *player =
        players_find(&engine->players, correction->hunt, &correction->player);
    if (player == NULL)
        return false;
    if (correction->kind == CORRECTION_BAN || correction->kind == CORRECTION_UNBAN)
        return player->banned == (correction->kind == CORRECTION_BAN);
    if (correction->kind == CORRECTION_GRANT)
        return engine_holds_granted(engine, correction);
    if (correction->kind == CORRECTION_TIME)
        return engine_is_repaired(engine, player, correction);
    if (correction->kind == CORRECTION_VOID) {
        const struct receipt *receipt =
            receipts_find(&engine->receipts, player->receipts, correction->seq);
        return receipt != NULL && receipt->voided != 0;
    }
    uint32_t count;
    const struct corrected *adjustment = corrections_at(
        &engine->corrections, find_adjustment(engine, player, &correction->key, &count));
    if (correction->kind == CORRECTION_WITHDRAW)
        return adjustment == NULL;
    return adjustment != NULL && adjustment->points == correction->points;
}

uint64_t engine_adjusted_at(const struct engine *engine, uint16_t hunt,
                            const struct player_id *player, const struct name *key)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    if (known == NULL)
        return 0;
    uint32_t count;
    const struct corrected *adjustment =
        corrections_at(&engine->corrections, find_adjustment(engine, known, key, &count));
    return adjustment != NULL ? adjustment->hlc : 0;
}

/* The records that one batch visits, which takes about a millisecond. */
#define BAN_JOINED_LOOKS 16384

struct engine_banned engine_ban_joined(struct engine *engine, uint16_t hunt,
                                       const struct ban_joined *wanted, const struct moment *moment)
{
    if (engine_hunt(engine, hunt) == NULL)
        return (struct engine_banned){.status = STATUS_NOT_FOUND};
    const struct correction request = {.kind = CORRECTION_BAN, .reason = wanted->reason};
    struct player *records = engine->players.records;
    const uint32_t count = engine->players.count;
    const uint32_t first = engine_seek(&records->joined, sizeof records[0], count, wanted->from);
    struct engine_banned banned = {.status = STATUS_OK};
    for (uint32_t at = first; at < count && records[at].joined < wanted->before; at++) {
        if (at - first == BAN_JOINED_LOOKS ||
            (banned.count == BAN_JOINED_BATCH && !wanted->dry_run)) {
            banned.next = records[at].joined;
            break;
        }
        engine->work += WORK_VISIT;
        if (records[at].hunt != hunt || records[at].banned)
            continue;
        engine->work += WORK_ACTION;
        struct moment own = *moment;
        own.hlc += banned.count;
        const struct engine_correct_work work = {
            .engine = engine, .request = &request, .moment = &own, .player = &records[at]};
        banned.status = wanted->dry_run ? STATUS_OK : apply_correction(&work);
        if (banned.status != STATUS_OK)
            break;
        banned.count++;
    }
    return banned;
}

/* --- Returned awards -------------------------------------------------------------------------- */

static uint32_t order_of(const struct engine_returned *returned)
{
    return (uint32_t)returned->hunt << 16 | returned->treasure;
}

/* Counts one returned award in the sorted list, and returns the list's new length. */
static uint32_t count_returned(struct engine_returned *list, uint32_t count,
                               const struct engine_returned *one)
{
    uint32_t at = count;
    while (at > 0 && order_of(&list[at - 1]) > order_of(one))
        at--;
    if (at > 0 && order_of(&list[at - 1]) == order_of(one)) {
        list[at - 1].count++;
        return count;
    }
    for (uint32_t i = count; i > at; i--)
        list[i] = list[i - 1];
    list[at] = *one;
    return count + 1;
}

uint32_t engine_returned(const struct engine *engine, uint64_t epoch, struct engine_returned *list,
                         uint32_t capacity)
{
    const uint64_t start = epoch_start(epoch, engine->config.epoch_ms);
    const struct corrections *corrections = &engine->corrections;
    uint32_t count = 0, voided = 0;
    for (uint32_t at = corrections->count; at > 0 && corrections->list[at - 1].hlc >= start; at--) {
        const struct corrected *corrected = &corrections->list[at - 1];
        if (corrected->kind != CORRECTION_VOID)
            continue;
        const struct receipt *receipt = receipts_at(&engine->receipts, corrected->of);
        if (receipt->outcome != OUTCOME_WON)
            continue;
        const struct engine_returned one = {
            .hunt = engine->players.records[corrected->player].hunt,
            .treasure = receipt->treasure,
            .count = 1,
        };
        if (voided++ < capacity)
            count = count_returned(list, count, &one);
    }
    return voided <= capacity ? count : voided;
}
