/* The storage of players' timers (timer.h), as rows among the attempts. */
#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_internal.h"

static const struct attempt *find_row(const struct engine *engine, const struct player *player)
{
    struct attempts_walk walk = attempts_of_player(
        &engine->attempts, players_slot(&engine->players, player), TREASURE_NONE);
    const struct attempt *row = attempts_next(&walk);
    CHECK(row != NULL);
    return row;
}

/* The times of claims from before the timer are unknown, so such a player has no start. */
static bool has_claimed(const struct engine *engine, const struct player *player)
{
    const struct receipt *receipt = receipts_at(&engine->receipts, player->receipts);
    while (receipt != NULL && receipt_by_grant(receipt))
        receipt = receipts_at(&engine->receipts, receipt->next);
    return receipt != NULL;
}

struct timer_state engine_timer_state(const struct engine *engine, const struct player *player)
{
    if (player != NULL && player->timed)
        return find_row(engine, player)->timer;
    return (struct timer_state){.fixed = player != NULL && has_claimed(engine, player)};
}

void engine_store_timer(struct engine *engine, struct player *player,
                        const struct timer_state *state, uint64_t hlc)
{
    struct attempts *attempts = &engine->attempts;
    if (player->timed) {
        const uint32_t at = (uint32_t)(find_row(engine, player) - attempts->list);
        cut_touch(&attempts->cut, at);
        attempts->list[at].timer = *state;
        return;
    }
    const struct attempt row = {.hlc = hlc,
                                .player = players_slot(&engine->players, player),
                                .treasure = TREASURE_NONE,
                                .kind = ATTEMPT_TIMER,
                                .timer = *state};
    attempts_add(attempts, &row, player->hunt);
    players_touch(&engine->players, player);
    player->timed = true;
}

void engine_store_times(struct engine *engine, struct player *player, struct timer_state state,
                        struct attempt times)
{
    if (state.finish_ms != 0) {
        state.finish_hlc = times.hlc;
        receipts_modify(&engine->receipts, engine->receipts.count)->finish = true;
    }
    engine_store_timer(engine, player, &state, times.hlc);
    times.player = players_slot(&engine->players, player);
    times.treasure = TREASURE_NONE;
    times.kind = ATTEMPT_TIMES;
    attempts_add(&engine->attempts, &times, player->hunt);
    /* Even a finish worth nothing changes the tie-break stamp. */
    engine_rescore(engine, player, times.hlc);
}

const struct attempt *engine_times_at(const struct engine *engine, uint64_t hlc)
{
    const struct attempts *attempts = &engine->attempts;
    const struct attempt *list = attempts->list;
    uint32_t at =
        attempts->count > 0 ? engine_seek(&list->hlc, sizeof list[0], attempts->count, hlc) : 0;
    for (; at < attempts->count && list[at].hlc == hlc; at++) {
        if (list[at].kind == ATTEMPT_TIMES)
            return &list[at];
    }
    return NULL;
}

uint32_t engine_finish_seconds(const struct engine *engine, const struct receipt *receipt)
{
    return receipt->finish ? engine_times_at(engine, receipt->hlc)->times.elapsed_s : 0;
}

struct engine_timer engine_read_timer(const struct engine *engine, const struct player *player,
                                      const struct moment *moment)
{
    const struct definition *definition = engine_hunt(engine, player->hunt)->definition;
    if (!player->timed || definition == NULL)
        return (struct engine_timer){0};
    const struct timer_state *state = &find_row(engine, player)->timer;
    struct engine_timer timer = {
        .known = true, .lag_ms = state->lag_ms, .times.start_ms = state->start_ms};
    if (state->finish_ms != 0) {
        timer.times = engine_times_at(engine, state->finish_hlc)->times;
        return timer;
    }
    const int64_t now_ms = (int64_t)(hlc_us(moment->hlc) / 1000);
    if (state->start_ms != 0)
        timer.times.paused_ms = timer_paused_ms(
            definition, (struct timer_span){.from_ms = state->start_ms, .to_ms = MOMENT_MS_MAX});
    timer.cut_off = timer_ended(definition, state, now_ms, moment->paused_at_ms) == WHY_CUTOFF;
    return timer;
}
