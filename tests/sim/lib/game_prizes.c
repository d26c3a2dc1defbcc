#include "tests/sim/lib/game_prizes.h"

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_scan.h"
#include "cluster/values/levels.h"

#define CLAIMS_MAX 1024 /* per settlement */

/* --- Settlement ------------------------------------------------------------------------------- */

struct rulings {
    struct engine_awarded totals[CLAIMS_MAX];
    struct engine_winner winners[CLAIMS_MAX];
    uint32_t total_count, winner_count;
};

static struct engine_awarded *total_of(struct rulings *rulings, const struct engine_claim *claim)
{
    struct engine_awarded *total = rulings->totals, *end = total + rulings->total_count;
    while (total < end && (total->hunt != claim->hunt || total->treasure != claim->treasure))
        total++;
    if (total == end) {
        CHECK(rulings->total_count++ < CLAIMS_MAX);
        *total = (struct engine_awarded){.hunt = claim->hunt, .treasure = claim->treasure};
    }
    return total;
}

static void rule(struct game *game, struct rulings *rulings, const struct engine_claim *claim)
{
    struct engine_awarded *total = total_of(rulings, claim);
    const bool won = total->awarded < claim->supply + total->returned;
    CHECK(rulings->winner_count < CLAIMS_MAX);
    if (won)
        rulings->winners[rulings->winner_count++] =
            (struct engine_winner){.hunt = claim->hunt,
                                   .treasure = claim->treasure,
                                   .rank = ++total->awarded,
                                   .player = claim->player,
                                   .seq = claim->seq};
    if (claim->hunt == GAME_HUNT)
        model_settle_claim(game->model, &(struct model_ruling){.hunt = GAME_HUNT,
                                                               .player = claim->player,
                                                               .seq = claim->seq,
                                                               .won = won,
                                                               .final_epoch = game->epoch,
                                                               .applied_epoch = game->epoch});
}

/* The units of voided awards are free for the next settlement. */
static void announce_totals(struct game *game, struct rulings *rulings)
{
    for (uint32_t i = 0; i < rulings->total_count; i++) {
        struct engine_awarded *total = &rulings->totals[i];
        if (total->hunt != GAME_HUNT)
            continue;
        total->returned = game->returned[total->treasure];
        model_settle_awarded(game->model, 0, GAME_HUNT, total->treasure, total->awarded);
        model_settle_returned(game->model, 0, GAME_HUNT, total->treasure, total->returned);
    }
}

void game_settle(struct game *game)
{
    static struct rulings rulings;
    static struct engine_claim claims[CLAIMS_MAX];
    const uint64_t through = game->epoch;
    const uint64_t next_us = (through + 1) * game->epoch_ms * 1000 - GAME_START_US;
    game->clock_us = next_us > game->clock_us ? next_us : game->clock_us;
    const uint32_t undecided = engine_undecided(game->engine, through);
    const struct moment moment = game_next_moments(game, undecided > 0 ? undecided : 1);
    uint64_t settled = epoch_of(hlc_from_us(GAME_START_US), game->epoch_ms) - 1;
    (void)engine_settled_through(game->engine, &settled);

    rulings.winner_count = 0;
    rulings.total_count = engine_awarded_list(game->engine, rulings.totals, CLAIMS_MAX);
    for (uint64_t epoch = settled + 1; epoch <= through; epoch++) {
        const uint32_t count = engine_candidates(game->engine, epoch, claims, CLAIMS_MAX);
        CHECK(count <= CLAIMS_MAX);
        for (uint32_t i = 0; i < count; i++)
            rule(game, &rulings, &claims[i]);
    }
    announce_totals(game, &rulings);
    const struct engine_settlement settlement = {.through = through,
                                                 .final_epoch = game->epoch,
                                                 .awarded_count = rulings.total_count,
                                                 .awarded = rulings.totals,
                                                 .winner_count = rulings.winner_count,
                                                 .winners = rulings.winners,
                                                 .hlc = moment.hlc,
                                                 .log_index = moment.log_index};
    engine_close_epoch(game->engine);
    CHECK(engine_settle(game->engine, &settlement) == STATUS_OK);
}

/* --- The organiser ---------------------------------------------------------------------------- */

static void void_award(struct game *game)
{
    struct engine_award awards[64];
    const uint32_t count =
        engine_awards(game->engine, GAME_HUNT, (struct engine_award_position){0}, awards, 64);
    const uint64_t first = rng_next(&game->rng) % 64;
    for (uint32_t i = 0; i < count; i++) {
        const struct engine_award *award = &awards[(first + i) % count];
        if (award->voided)
            continue;
        game_correct(game, (struct correction){.kind = CORRECTION_VOID,
                                               .hunt = GAME_HUNT,
                                               .player = award->player,
                                               .seq = award->seq});
        return;
    }
}

/* A few miss the claim by a stamp. */
static void grant_runner_up(struct game *game, const struct treasure *prize)
{
    struct engine_scan_entry entries[SOLD_OUT_KEPT_MAX];
    struct engine_scan scan = {
        .before = UINT64_MAX, .looks = 1, .capacity = SOLD_OUT_KEPT_MAX, .entries = entries};
    engine_scan_sold_out(game->engine, GAME_HUNT, prize->number, &scan);
    if (scan.count == 0)
        return;
    const struct engine_scan_entry entry = entries[rng_below(&game->rng, scan.count)];
    struct engine_finder finder;
    engine_read_sold_out(game->engine, entry.at, &finder);
    game_correct(game, (struct correction){.kind = CORRECTION_GRANT,
                                           .hunt = GAME_HUNT,
                                           .player = finder.player,
                                           .key = prize->id,
                                           .as_of = entry.hlc + rng_chance(&game->rng, 1, 10)});
}

/* The recipient is any player with a record, so also an erased one. */
static void give(struct game *game, const struct treasure *treasure)
{
    struct correction gift = {.kind = CORRECTION_GRANT, .key = treasure->id, .award = true};
    if (model_records(game->model) == 0)
        return;
    model_record_at(game->model, (uint32_t)rng_below(&game->rng, model_records(game->model)),
                    &gift.hunt, &gift.player);
    game_correct(game, gift);
    game_compare_view(game, &gift.player);
}

void game_give(struct game *game)
{
    const struct definition *hunt = game_hunt(game);
    const struct treasure *treasure;
    do
        treasure = &hunt->treasures[rng_below(&game->rng, hunt->treasure_count)];
    while (treasure->supply == 0 && rng_chance(&game->rng, 15, 16));
    const uint64_t dice = rng_below(&game->rng, 4);
    if (dice == 0)
        void_award(game);
    else if (dice == 1)
        grant_runner_up(game, treasure);
    for (uint64_t left = dice; left > 1 && game->level >= LEVEL_GIFTS; left--)
        give(game, treasure);
}
