/* Recomputes the winners of limited treasures under the new definition. Each range settles the same
 * epochs at the same log position as before, from the new ledgers of all ranges. Other hunts keep
 * their logged settlements. */
#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/replay/what_if_internal.h"

/* --- For all ranges --------------------------------------------------------------------------- */

/* Reduces a ledger to this hunt; returns false if nothing is left. */
static bool only_ours(const struct what_if *what_if, struct arena *arena,
                      struct settle_ledger *ledger)
{
    for (uint32_t i = 0; i < ledger->ledger->hunt_count; i++) {
        if (ledger->ledger->hunts[i].hunt != what_if->hunt)
            continue;
        struct ledger *ours = arena_alloc(arena, sizeof *ours);
        *ours = (struct ledger){.complete = ledger->ledger->complete,
                                .hunt_count = 1,
                                .hunts = &ledger->ledger->hunts[i]};
        ledger->ledger = ours;
        return true;
    }
    return false;
}

/* Lists this hunt's award counts as the range knows them. */
static void list_awarded(struct what_if *what_if, const struct engine *engine,
                         struct settle_input *input)
{
    const uint32_t count = engine_awarded_list(engine, NULL, 0);
    struct engine_awarded *list = arena_alloc(&what_if->arena, (count + 1) * sizeof *list);
    (void)engine_awarded_list(engine, list, count);
    for (uint32_t i = 0; i < count; i++) {
        if (list[i].hunt == what_if->hunt)
            list[input->awarded_count++] = list[i];
    }
    input->awarded = list;
}

/* Fails if the new definition yields a winner in an epoch that some range had settled before its
 * log starts. That range would not know of the award, and would award the same unit again. */
static bool check_awards_visible(struct what_if *what_if)
{
    const struct settlement *settlement = what_if->settlement;
    for (uint32_t i = 0; i < what_if->settings.ranges; i++) {
        for (uint32_t j = 0; j < settlement->winner_count; j++) {
            if (settlement->winners[j].epoch >= what_if->lanes[i].begun_settled)
                continue;
            what_if->end = WHAT_IF_BEGUN;
            what_if->late = i;
            return false;
        }
    }
    return true;
}

/* Caches the result, since most ranges settle the same epochs. */
static bool compute(struct what_if *what_if, const struct what_if_lane *lane, uint64_t through)
{
    const uint64_t from = range_state_settle_next(lane->changed);
    if (what_if->settlement != NULL && what_if->settlement->from == from &&
        what_if->settlement->through == through)
        return true;
    struct settle_input input = {
        .from = from, .through = through, .ranges = what_if->settings.ranges};
    struct settle_ledger *ledgers;
    uint32_t count;
    if (ledgers_gather(what_if->ledgers, from, through, &ledgers, &count) != STATUS_OK)
        return what_if_fail(what_if, WHAT_IF_NO_MEMORY);
    for (uint32_t i = 0; i < count; i++) {
        if (only_ours(what_if, &what_if->arena, &ledgers[i]))
            ledgers[input.ledger_count++] = ledgers[i];
    }
    input.ledgers = ledgers;
    list_awarded(what_if, range_state_engine(lane->changed), &input);
    /* The new definition stands for every version, so its table outranks any announced one. */
    const struct settle_table table = {
        .table = supply_table_of(what_if->text, what_if->hunt, UINT32_MAX, &what_if->arena)};
    input.tables = &table;
    input.table_count = 1;
    settlement_free(what_if->settlement);
    what_if->settlement = NULL;
    const enum status status = settle_compute(&input, &what_if->settlement);
    free(ledgers);
    return status == STATUS_OK ? check_awards_visible(what_if)
                               : what_if_fail(what_if, WHAT_IF_NO_MEMORY);
}

/* --- For one range ---------------------------------------------------------------------------- */

/* Builds a range's share of a settlement. All lists are sorted by hunt, so each consists of the
 * logged entries of lower hunts, the computed entries, and the logged entries of higher hunts. */
struct what_if_settle_share {
    struct settlement settlement;
    const struct engine_settlement *logged;
    const struct settlement *computed;
    uint16_t hunt;
    uint32_t range;
};

static void add_awarded(struct what_if_settle_share *share, bool below)
{
    for (uint32_t i = 0; i < share->logged->awarded_count; i++) {
        const struct engine_awarded *awarded = &share->logged->awarded[i];
        if (awarded->hunt != share->hunt && (awarded->hunt < share->hunt) == below)
            share->settlement.awarded[share->settlement.awarded_count++] = *awarded;
    }
}

static void add_winners(struct what_if_settle_share *share, bool below)
{
    for (uint32_t i = 0; i < share->logged->winner_count; i++) {
        const struct engine_winner *winner = &share->logged->winners[i];
        if (winner->hunt == share->hunt || (winner->hunt < share->hunt) != below)
            continue;
        share->settlement.winners[share->settlement.winner_count++] = (struct settle_winner){
            .hunt = winner->hunt,
            .treasure = winner->treasure,
            .range = share->range,
            .rank = winner->rank,
            .claim = {.player = winner->player,
                      .seq = winner->seq,
                      .uncertainty_us = winner->uncertainty_us},
        };
    }
}

static void add_reactions(struct what_if_settle_share *share, bool below)
{
    for (uint32_t i = 0; i < share->logged->reaction_count; i++) {
        const struct engine_reaction *given = &share->logged->reactions[i];
        if (given->hunt == share->hunt || (given->hunt < share->hunt) != below)
            continue;
        share->settlement.reaction_ranges[share->settlement.reaction_count] = share->range;
        share->settlement.reactions[share->settlement.reaction_count++] = (struct settle_reaction){
            .hunt = given->hunt,
            .reaction = {.to = given->to, .emoji = given->emoji, .count = given->count}};
    }
}

static void add_computed(struct what_if_settle_share *share)
{
    const struct settlement *computed = share->computed;
    struct settlement *settlement = &share->settlement;
    for (uint32_t i = 0; i < computed->awarded_count; i++)
        settlement->awarded[settlement->awarded_count++] = computed->awarded[i];
    for (uint32_t i = 0; i < computed->winner_count; i++)
        settlement->winners[settlement->winner_count++] = computed->winners[i];
    for (uint32_t i = 0; i < computed->reaction_count; i++) {
        settlement->reaction_ranges[settlement->reaction_count] = computed->reaction_ranges[i];
        settlement->reactions[settlement->reaction_count++] = computed->reactions[i];
    }
}

/* Keeps the logged digests, which are not compared here, and needs no tables. An earlier hunt with
 * the same number keeps its logged entries; every range has purged it before any logs this one. A
 * range that has not logged this hunt yet counts its awards too. */
static void make_share(struct what_if *what_if, const struct what_if_lane *lane,
                       const struct engine_settlement *logged,
                       struct what_if_settle_share *ret_share)
{
    const struct settlement *computed = what_if->settlement;
    const size_t awarded = (size_t)logged->awarded_count + computed->awarded_count + 1;
    const size_t winners = (size_t)logged->winner_count + computed->winner_count + 1;
    const size_t reactions = (size_t)logged->reaction_count + computed->reaction_count + 1;
    struct arena *arena = &what_if->arena;
    *ret_share = (struct what_if_settle_share){
        .settlement =
            {
                .from = computed->from,
                .through = computed->through,
                .ranges = what_if->settings.ranges,
                .settled_digest = logged->settled_digest,
                .awarded = arena_alloc(arena, awarded * sizeof(struct engine_awarded)),
                .winners = arena_alloc(arena, winners * sizeof(struct settle_winner)),
                .reactions = arena_alloc(arena, reactions * sizeof(struct settle_reaction)),
                .reaction_ranges = arena_alloc(arena, reactions * sizeof(uint32_t)),
            },
        .logged = logged,
        .computed = computed,
        .hunt = what_if->found ? what_if->hunt : HUNTS_MAX,
        .range = lane->range,
    };
    add_awarded(ret_share, true);
    add_winners(ret_share, true);
    add_reactions(ret_share, true);
    if (what_if->found)
        add_computed(ret_share);
    add_awarded(ret_share, false);
    add_winners(ret_share, false);
    add_reactions(ret_share, false);
}

/* Applies all parts of the share. *ret_settled is false if it was ignored because its stamps would
 * have opened an epoch too early. */
static bool apply_share(struct what_if *what_if, struct what_if_lane *lane,
                        const struct settle_share *share, uint64_t stamp, bool *ret_settled)
{
    const uint32_t parts = settle_parts(share);
    for (uint32_t part = 1; part <= parts; part++) {
        struct writer writer;
        writer_init(&writer, what_if->body, SETTLE_PART_BYTES_MAX);
        settle_encode_part(share, part, &writer);
        CHECK(writer_ok(&writer));
        const struct record record = {
            .kind = RECORD_SETTLE,
            .level = range_state_level(lane->played),
            .stamp = stamp,
            .uncertainty_us = lane->record.uncertainty_us,
            .body = what_if->body,
            .body_bytes = writer.used,
        };
        struct range_applied applied;
        if (!lane_apply_record(what_if, lane, true, &record, &applied))
            return false;
    }
    *ret_settled = range_state_settle_next(lane->changed) > share->settlement->through;
    return true;
}

/* A real leader would have waited until that epoch may open. The replay instead retries with the
 * stamps that follow the last one. */
static bool apply_share_in_time(struct what_if *what_if, struct what_if_lane *lane,
                                const struct settle_share *share)
{
    bool settled;
    if (!apply_share(what_if, lane, share, lane->record.stamp, &settled))
        return false;
    if (settled)
        return true;
    return apply_share(what_if, lane, share, 0, &settled) && lane_skip(what_if, lane, true);
}

/* Drops the ledgers of epochs that all ranges have settled. */
static void forget_ledgers(struct what_if *what_if)
{
    uint64_t next = UINT64_MAX;
    for (uint32_t i = 0; i < what_if->settings.ranges; i++) {
        const struct what_if_lane *lane = &what_if->lanes[i];
        const uint64_t own = lane->done ? UINT64_MAX : range_state_settle_next(lane->changed);
        next = own < next ? own : next;
    }
    ledgers_drop_before(what_if->ledgers, next);
}

/* Settles the epochs that this entry settled in the real history. `logged` is NULL if the
 * settlement's first parts precede the start of the log. */
static bool settle_through(struct what_if *what_if, struct what_if_lane *lane,
                           const struct engine_settlement *logged, uint64_t all_settled_next)
{
    static const struct engine_settlement nothing;
    struct what_if_settle_share share;
    if (!compute(what_if, lane, range_state_settle_next(lane->played) - 1))
        return false;
    settlement_identify(what_if->settlement, lane->range, range_state_engine(lane->changed));
    make_share(what_if, lane, logged != NULL ? logged : &nothing, &share);
    const struct settle_share range_share = {.settlement = &share.settlement,
                                             .range = lane->range,
                                             .all_settled_next = all_settled_next};
    if (!apply_share_in_time(what_if, lane, &range_share) || !answers_settled(what_if, lane) ||
        !lane_retry_deferred(what_if, lane))
        return false;
    forget_ledgers(what_if);
    return true;
}

bool settle_again(struct what_if *what_if, struct what_if_lane *lane)
{
    const uint64_t next = range_state_settle_next(lane->played);
    struct range_applied applied;
    if (!lane_apply_record(what_if, lane, false, &lane->record, &applied))
        return false;
    if (applied.ignored)
        return true;
    struct settle_part *part;
    bool ignored;
    if (settle_decode_part(&part, lane->record.body, lane->record.body_bytes) != STATUS_OK ||
        settling_add(&lane->settling, part, lane->entry.term, next, &ignored) != STATUS_OK)
        return what_if_fail(what_if, WHAT_IF_NO_MEMORY);
    if (range_state_settle_next(lane->played) == next)
        return lane_skip(what_if, lane, true);
    if (ignored)
        return settle_through(what_if, lane, NULL, 0);
    struct engine_settlement logged;
    uint64_t all_settled_next;
    settling_finish(&lane->settling, &what_if->arena, &logged, &all_settled_next);
    return settle_through(what_if, lane, &logged, all_settled_next);
}
