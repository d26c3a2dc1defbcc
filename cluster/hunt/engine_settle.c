/* Collects a range's ledger, and applies settlements. */
#include <stddef.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_internal.h"

/* Counts the pending claims up to a stamp: a prefix, since they are sorted by stamp. */
static uint32_t pending_up_to(const struct engine *engine, uint64_t hlc)
{
    uint32_t low = 0;
    uint32_t high = claims_count(&engine->claims);
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        const struct pending_claim *claim = claims_at(&engine->claims, middle);
        if (receipts_at(&engine->receipts, claim->receipt)->hlc <= hlc)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static uint32_t pending_through(const struct engine *engine, uint64_t epoch)
{
    const uint64_t end = epoch_start(hlc_add(epoch, 1), engine->config.epoch_ms);
    return pending_up_to(engine, end == UINT64_MAX ? end : end - 1);
}

struct engine_settle_stretch {
    uint32_t first, end;
};

static struct engine_settle_stretch pending_in(const struct engine *engine, uint64_t epoch)
{
    return (struct engine_settle_stretch){
        .first = epoch > 0 ? pending_through(engine, epoch - 1) : 0,
        .end = pending_through(engine, epoch),
    };
}

struct pending_view {
    const struct pending_claim *claim;
    const struct receipt *receipt;
    const struct player *player;
    struct hunt_state *hunt;
};

static inline struct pending_view view_pending(const struct engine *engine, uint32_t n)
{
    struct pending_view view = {.claim = claims_at(&engine->claims, n)};
    view.receipt = receipts_at(&engine->receipts, view.claim->receipt);
    view.player = &engine->players.records[view.claim->player];
    view.hunt = engine_hunt(engine, view.player->hunt);
    CHECK(view.hunt != NULL);
    CHECK(view.receipt->outcome == OUTCOME_PENDING);
    return view;
}

/* Allocates the next candidate position of the claim's treasure, if one is left. *ret_at is its
 * index in the list of candidates. */
static bool alloc_candidate(const struct engine *engine, const struct pending_view *view,
                            uint32_t *ret_at)
{
    const uint16_t treasure = view->receipt->treasure;
    const uint32_t left = engine->level >= LEVEL_CORRECTIONS
                              ? hunt_state_supply(view->hunt, treasure)
                              : hunt_state_left(view->hunt, treasure);
    struct candidate_count *candidates =
        &hunt_state_modify_awards(view->hunt, treasure)->candidates;
    if (engine->level < LEVEL_SUPPLY_TABLES && candidates->count >= left)
        return false;
    *ret_at = candidates->first + candidates->count++;
    return true;
}

static uint32_t count_candidates(const struct engine *engine, struct engine_settle_stretch stretch)
{
    for (uint32_t i = 0; i < HUNTS_MAX; i++) {
        struct hunt_state *hunt = engine->hunts[i];
        for (uint32_t number = 0; hunt != NULL && number < hunt->awards_count; number++)
            hunt->awards[number].candidates = (struct candidate_count){0};
    }
    uint32_t count = 0;
    for (uint32_t n = stretch.first; n < stretch.end; n++) {
        const struct pending_view view = view_pending(engine, n);
        uint32_t at;
        if (alloc_candidate(engine, &view, &at))
            count++;
    }
    return count;
}

/* Turns the counts into each treasure's offset in the list. */
static void lay_out_candidates(const struct engine *engine)
{
    uint32_t first = 0;
    for (uint32_t i = 0; i < HUNTS_MAX; i++) {
        struct hunt_state *hunt = engine->hunts[i];
        for (uint32_t number = 0; hunt != NULL && number < hunt->awards_count; number++) {
            const uint32_t count = hunt->awards[number].candidates.count;
            hunt->awards[number].candidates = (struct candidate_count){.first = first};
            first += count;
        }
    }
}

static struct engine_claim describe_claim(const struct pending_view *view)
{
    return (struct engine_claim){
        .hunt = view->player->hunt,
        .treasure = view->receipt->treasure,
        .supply = hunt_state_supply(view->hunt, view->receipt->treasure),
        .player = view->player->id,
        .seq = view->receipt->seq,
        .uncertainty_us = view->claim->uncertainty_us,
        .hlc = view->receipt->hlc,
        .log_index = view->receipt->log_index,
    };
}

uint32_t engine_candidates(const struct engine *engine, uint64_t epoch, struct engine_claim *claims,
                           uint32_t capacity)
{
    const struct engine_settle_stretch stretch = pending_in(engine, epoch);
    const uint32_t count = count_candidates(engine, stretch);
    if (count > capacity)
        return count;
    lay_out_candidates(engine);
    for (uint32_t n = stretch.first; n < stretch.end; n++) {
        const struct pending_view view = view_pending(engine, n);
        uint32_t at;
        if (!alloc_candidate(engine, &view, &at))
            continue;
        CHECK(at < count);
        claims[at] = describe_claim(&view);
    }
    return count;
}

bool engine_find_pending(const struct engine *engine, uint64_t hlc, struct engine_claim *ret_claim)
{
    const uint32_t count = pending_up_to(engine, hlc);
    if (count == 0)
        return false;
    const struct pending_view view = view_pending(engine, count - 1);
    if (view.receipt->hlc != hlc)
        return false;
    *ret_claim = describe_claim(&view);
    return true;
}

uint32_t engine_given(const struct engine *engine, struct engine_reaction *reactions,
                      uint32_t capacity)
{
    const uint32_t count = engine->given.count;
    if (count > capacity)
        return count;
    const struct given_reaction *const *given = given_sorted(&engine->given);
    for (uint32_t i = 0; i < count; i++) {
        reactions[i] = (struct engine_reaction){
            .hunt = given[i]->hunt,
            .to = given[i]->to,
            .emoji = given[i]->emoji,
            .count = given[i]->count,
        };
    }
    return count;
}

void engine_close_epoch(struct engine *engine)
{
    given_clear(&engine->given);
    engine->open_claims = (struct share_tally){0};
}

/* Returns the hunt in which to store a treasure's totals, or NULL to ignore them. From
 * LEVEL_VERSIONS on, a range may settle awards of a version that it has not logged. It must count
 * them, or it would later assign other ranks than the other ranges do. */
static struct hunt_state *hunt_of_totals(struct engine *engine,
                                         const struct engine_awarded *awarded)
{
    struct hunt_state *hunt = engine_hunt(engine, awarded->hunt);
    if (engine->level < LEVEL_VERSIONS)
        return hunt != NULL && hunt_state_treasure_id(hunt, awarded->treasure) != NULL ? hunt
                                                                                       : NULL;
    if (awarded->hunt >= HUNTS_MAX || awarded->treasure >= TREASURE_NUMBERS_MAX)
        return NULL;
    if (hunt == NULL)
        hunt = engine->hunts[awarded->hunt] = hunt_state_new(engine->config.range, engine->pool);
    /* A replica that cannot apply the log must stop. It retries after a restart. */
    CHECK(hunt != NULL);
    hunt_state_reserve(hunt, awarded->treasure);
    return hunt;
}

static void apply_awarded(struct engine *engine, const struct engine_awarded *awarded)
{
    struct hunt_state *hunt = hunt_of_totals(engine, awarded);
    if (hunt == NULL || awarded->awarded < hunt_state_awards(hunt, awarded->treasure)->awarded) {
        engine->tally.ignored++;
        return;
    }
    struct settled_awards *awards = hunt_state_modify_awards(hunt, awarded->treasure);
    awards->awarded = awarded->awarded;
    if (awarded->returned > awards->returned)
        awards->returned = awarded->returned;
}

/* The stamp and log index for the next decision. */
struct settle_position {
    uint64_t hlc, log_index;
};

static void enter_decision(struct engine *engine, struct settle_position *position,
                           enum decision_kind kind, uint32_t of)
{
    if (engine->level < LEVEL_DECISIONS)
        return;
    const struct decision decision = {
        .hlc = position->hlc++, .log_index = position->log_index, .of = of, .kind = (uint8_t)kind};
    decisions_add(&engine->decisions, &decision);
}

/* Records the epoch in which the claim became final, and clears the player's pending bit. */
static void decide(struct engine *engine, struct player *player, struct receipt *receipt,
                   uint64_t final_epoch)
{
    const uint64_t epoch = epoch_of(receipt->hlc, engine->config.epoch_ms);
    CHECK(final_epoch > epoch);
    players_touch(&engine->players, player);
    const uint64_t after = final_epoch - epoch;
    receipt->final_after = after < UINT32_MAX ? (uint32_t)after : UINT32_MAX;
    player->pending &= ~player_bit(receipt->treasure);
    share_remove(&engine->pending_claims, player->hunt, 1);
}

/* Returns the reference of the winner's pending receipt, or 0 if there is none. */
static uint32_t find_winning_claim(const struct engine *engine, const struct engine_winner *winner,
                                   uint64_t through)
{
    const struct player *player = players_find(&engine->players, winner->hunt, &winner->player);
    if (player == NULL)
        return 0;
    const uint32_t reference = receipts_seek(&engine->receipts, player->receipts, winner->seq);
    const struct receipt *receipt = receipts_at(&engine->receipts, reference);
    const bool named = receipt != NULL && receipt->outcome == OUTCOME_PENDING &&
                       receipt->treasure == winner->treasure &&
                       epoch_of(receipt->hlc, engine->config.epoch_ms) <= through;
    return named ? reference : 0;
}

static void apply_winner(struct engine *engine, const struct engine_settlement *settlement,
                         const struct engine_winner *winner, struct settle_position *position)
{
    const uint32_t reference = find_winning_claim(engine, winner, settlement->through);
    if (reference == 0) {
        engine->tally.ignored++;
        return;
    }
    struct player *player = players_find(&engine->players, winner->hunt, &winner->player);
    struct receipt *receipt = receipts_modify(&engine->receipts, reference);
    receipt->outcome = OUTCOME_WON;
    decide(engine, player, receipt, settlement->final_epoch);
    player->own |= player_bit(receipt->treasure);
    const struct gain gain = {
        .points = receipt->points,
        .hlc = receipt->hlc,
        .from = epoch_start(settlement->final_epoch, engine->config.epoch_ms),
    };
    if (gain.points > 0)
        engine_gain(engine, player, &gain);

    const struct award award = {
        .receipt = reference,
        .player = players_slot(&engine->players, player),
        .rank = winner->rank,
        .uncertainty_us = winner->uncertainty_us,
    };
    struct hunt_state *hunt = engine_hunt(engine, winner->hunt);
    awards_add(&engine->awards, &hunt_state_modify_awards(hunt, winner->treasure)->chain, &award);
    enter_decision(engine, position, DECISION_WON, engine->awards.count);
    engine->tally.won++;
}

/* Every claim that is still pending after the winners have been applied has lost. */
static void drop_losers(struct engine *engine, const struct engine_settlement *settlement,
                        struct settle_position *position)
{
    const uint32_t count = pending_through(engine, settlement->through);
    for (uint32_t n = 0; n < count; n++) {
        const struct pending_claim *claim = claims_at(&engine->claims, n);
        struct receipt *receipt = receipts_modify(&engine->receipts, claim->receipt);
        if (receipt->outcome != OUTCOME_PENDING)
            continue;
        receipt->outcome = OUTCOME_LOST;
        receipt->points = 0;
        decide(engine, &engine->players.records[claim->player], receipt, settlement->final_epoch);
        enter_decision(engine, position, DECISION_LOST, claim->receipt);
        engine->tally.lost++;
    }
    claims_drop(&engine->claims, count);
}

/* Without capacity for another kind, the reaction still counts in the player's total. */
static void count_by_emoji(struct engine *engine, struct player *player, uint16_t emoji,
                           uint32_t count)
{
    struct received *received = &engine->received;
    const uint32_t before = received->count;
    const uint32_t held = engine->level >= LEVEL_HUNT_SHARES
                              ? share_held(&engine->received_by_hunt, player->hunt)
                              : 0;
    received_add(received, &player->received, emoji, count,
                 share_admits(held, before, received->capacity));
    share_add(&engine->received_by_hunt, player->hunt, received->count - before);
}

static void deliver(struct engine *engine, const struct engine_reaction *reaction)
{
    struct player *player = players_find(&engine->players, reaction->hunt, &reaction->to);
    if (player == NULL) {
        engine->tally.reactions_dropped += reaction->count;
        return;
    }
    players_touch(&engine->players, player);
    const uint32_t capacity = UINT32_MAX - player->reactions;
    player->reactions += reaction->count < capacity ? reaction->count : capacity;
    engine->tally.reactions_delivered += reaction->count;

    const uint16_t emoji = hunt_state_emoji(engine_hunt(engine, reaction->hunt), &reaction->emoji);
    if (emoji != EMOJI_NUMBER_NONE)
        count_by_emoji(engine, player, emoji, reaction->count);
}

enum status engine_settle(struct engine *engine, const struct engine_settlement *settlement)
{
    if (settlement->through < engine->settled_next ||
        settlement->final_epoch <= settlement->through)
        return STATUS_INVALID;
    for (uint32_t i = 0; i < settlement->awarded_count; i++)
        apply_awarded(engine, &settlement->awarded[i]);
    struct settle_position position = {settlement->hlc, settlement->log_index};
    for (uint32_t i = 0; i < settlement->winner_count; i++)
        apply_winner(engine, settlement, &settlement->winners[i], &position);
    drop_losers(engine, settlement, &position);
    for (uint32_t i = 0; i < settlement->reaction_count; i++)
        deliver(engine, &settlement->reactions[i]);
    engine->work +=
        (uint64_t)WORK_ACTION * (position.hlc - settlement->hlc + settlement->reaction_count);
    engine->settled_next = settlement->through + 1;
    engine->settled_digest = settlement->settled_digest;
    return STATUS_OK;
}

uint32_t engine_undecided(const struct engine *engine, uint64_t through)
{
    return pending_through(engine, through);
}

/* Adds decisions for earlier settlements: winners in award order, then losers in claim order. */
static void enter_settled(struct engine *engine, uint64_t last_hlc, uint64_t log_index)
{
    struct settle_position position = {hlc_add(last_hlc, 1), log_index};
    for (uint32_t award = 1; award <= engine->awards.count; award++)
        enter_decision(engine, &position, DECISION_WON, award);
    for (uint32_t receipt = 1; receipt <= engine->receipts.count; receipt++) {
        if (receipts_at(&engine->receipts, receipt)->outcome == OUTCOME_LOST)
            enter_decision(engine, &position, DECISION_LOST, receipt);
    }
}

uint64_t engine_raise(struct engine *engine, uint32_t level, uint64_t last_hlc, uint64_t log_index)
{
    const bool begins = engine->level < LEVEL_DECISIONS && level >= LEVEL_DECISIONS;
    engine->level = level;
    /* Skip this if the stamps would overflow, which only a faulty leader can cause. */
    if (begins && last_hlc < UINT64_MAX - engine->receipts.count)
        enter_settled(engine, last_hlc, log_index);
    const uint32_t count = engine->decisions.count;
    return begins && count > 0 ? engine->decisions.list[count - 1].hlc : last_hlc;
}

bool engine_settled_through(const struct engine *engine, uint64_t *ret_epoch)
{
    if (engine->settled_next == 0)
        return false;
    *ret_epoch = engine->settled_next - 1;
    return true;
}

uint64_t engine_settled_digest(const struct engine *engine)
{
    return engine->settled_digest;
}

uint32_t engine_awarded(const struct engine *engine, uint16_t hunt, uint16_t treasure)
{
    const struct hunt_state *found = engine_hunt(engine, hunt);
    return found != NULL ? hunt_state_awards(found, treasure)->awarded : 0;
}

uint32_t engine_voided(const struct engine *engine, uint16_t hunt, uint16_t treasure)
{
    const struct hunt_state *found = engine_hunt(engine, hunt);
    return found != NULL ? hunt_state_awards(found, treasure)->returned : 0;
}

uint32_t engine_supply(const struct engine *engine, uint16_t hunt, uint16_t treasure)
{
    const struct hunt_state *found = engine_hunt(engine, hunt);
    return found != NULL && treasure < found->names_count ? hunt_state_supply(found, treasure) : 0;
}

uint32_t engine_left(const struct engine *engine, uint16_t hunt, uint16_t treasure)
{
    const struct hunt_state *found = engine_hunt(engine, hunt);
    return found != NULL && treasure < found->names_count ? hunt_state_left(found, treasure) : 0;
}

/* Writes to the list unless it is NULL. */
static uint32_t list_awarded(const struct engine *engine, struct engine_awarded *list)
{
    uint32_t count = 0;
    for (uint16_t i = 0; i < HUNTS_MAX; i++) {
        const struct hunt_state *hunt = engine->hunts[i];
        for (uint16_t number = 0; hunt != NULL && number < hunt->awards_count; number++) {
            const uint32_t awarded = hunt->awards[number].awarded;
            if (awarded > 0 && list != NULL)
                list[count] =
                    (struct engine_awarded){i, number, awarded, hunt->awards[number].returned};
            count += awarded > 0;
        }
    }
    return count;
}

uint32_t engine_awarded_list(const struct engine *engine, struct engine_awarded *list,
                             uint32_t capacity)
{
    const uint32_t count = list_awarded(engine, NULL);
    return count <= capacity ? list_awarded(engine, list) : count;
}

void engine_limit_returned(struct engine *engine, uint16_t hunt, uint16_t treasure,
                           uint32_t returned)
{
    struct hunt_state *found = engine_hunt(engine, hunt);
    if (found != NULL && hunt_state_awards(found, treasure)->returned > returned)
        hunt_state_modify_awards(found, treasure)->returned = returned;
}

uint64_t engine_first_epoch(const struct engine *engine, uint16_t hunt)
{
    const struct hunt_state *found = engine_hunt(engine, hunt);
    uint64_t first = UINT64_MAX;
    for (uint16_t number = 0; found != NULL && number < found->names_count; number++) {
        const uint64_t plus_1 = found->facts[number].first_epoch_plus_1;
        if (plus_1 != 0 && plus_1 - 1 < first)
            first = plus_1 - 1;
    }
    return first;
}

uint64_t engine_treasure_first_epoch(const struct engine *engine, uint16_t hunt, uint16_t treasure)
{
    const struct hunt_state *found = engine_hunt(engine, hunt);
    const uint64_t plus_1 = found != NULL && treasure < found->names_count
                                ? found->facts[treasure].first_epoch_plus_1
                                : 0;
    return plus_1 > 0 ? plus_1 - 1 : 0;
}

uint32_t engine_pending(const struct engine *engine)
{
    return claims_count(&engine->claims);
}

bool engine_has_pending(const struct engine *engine, uint16_t hunt, uint64_t epoch)
{
    const struct engine_settle_stretch stretch = pending_in(engine, epoch);
    for (uint32_t n = stretch.first; n < stretch.end; n++) {
        if (view_pending(engine, n).player->hunt == hunt)
            return true;
    }
    return false;
}

const struct engine_tally *engine_tally(const struct engine *engine)
{
    return &engine->tally;
}
