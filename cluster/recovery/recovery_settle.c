/* Closes and settles all epochs through the last stamp, from the surviving ledgers. */
#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "cluster/epochs/settle.h"
#include "cluster/ranges/range_recover.h"
#include "cluster/recovery/recovery_parts.h"
#include "cluster/recovery/recovery_supplies.h"

struct deciding {
    struct recovery *recovery;
    struct settle_ledger *ledgers; /* all surviving, sorted by (epoch, range) */
    struct ledger **blocks;        /* storage for `ledgers` */
    uint32_t count, capacity;
    struct settle_table
        *tables; /* of all ranges, since the ledgers that announced them may be lost */
    uint32_t table_count;
    struct supplies supplies;
};

static uint32_t ranges_of(const struct deciding *deciding)
{
    return deciding->recovery->settings.ranges;
}

/* --- Closing ---------------------------------------------------------------------------------- */

/* Returns the first epoch after every stamp and every open epoch. */
static uint64_t epoch_after_all(const struct recovery *recovery)
{
    uint64_t epoch = recovery->config.first_epoch;
    for (uint32_t range = 0; range < recovery->settings.ranges; range++) {
        const struct range_state *state = recovery->ranges[range];
        const uint64_t stamped =
            epoch_of(range_state_last_hlc(state), recovery->settings.epoch_ms) + 1;
        const uint64_t next = range_state_open_epoch(state) + 1;
        epoch = stamped > epoch ? stamped : epoch;
        epoch = next > epoch ? next : epoch;
    }
    return epoch;
}

static enum status close_all(struct recovery *recovery)
{
    recovery->first_epoch = epoch_after_all(recovery);
    for (uint32_t range = 0; range < recovery->settings.ranges; range++) {
        struct record record = {.kind = RECORD_CLOSE, .epoch = recovery->first_epoch - 1};
        const enum status status = recovery_apply(recovery, range, &record);
        if (status != STATUS_OK)
            return status;
        /* Closing fails only if the stamps are at the end of the clock's range. */
        if (range_state_open_epoch(recovery->ranges[range]) != recovery->first_epoch)
            return STATUS_CORRUPT;
    }
    return STATUS_OK;
}

/* --- Ledgers ---------------------------------------------------------------------------------- */

static enum status ensure_capacity(struct deciding *deciding)
{
    if (deciding->count < deciding->capacity)
        return STATUS_OK;
    const uint32_t capacity = deciding->capacity == 0 ? 64 : 2 * deciding->capacity;
    struct settle_ledger *ledgers = realloc(deciding->ledgers, capacity * sizeof *ledgers);
    if (ledgers == NULL)
        return STATUS_NO_MEMORY;
    deciding->ledgers = ledgers;
    struct ledger **blocks = realloc(deciding->blocks, capacity * sizeof(struct ledger *));
    if (blocks == NULL)
        return STATUS_NO_MEMORY;
    deciding->blocks = blocks;
    deciding->capacity = capacity;
    return STATUS_OK;
}

/* A new hunt may reuse a deleted one's number, and must not inherit its claims and voids. */
static void strip_hunts(struct ledger *ledger, uint64_t dropped)
{
    struct ledger_hunt *hunts = (struct ledger_hunt *)(uintptr_t)ledger->hunts; /* we own it */
    uint32_t kept = 0;
    for (uint32_t i = 0; i < ledger->hunt_count; i++) {
        if ((dropped >> hunts[i].hunt & 1) == 0)
            hunts[kept++] = hunts[i];
    }
    ledger->hunt_count = kept;
}

static enum status add_ledger(struct deciding *deciding, const struct summary *summary)
{
    enum status status = ensure_capacity(deciding);
    struct ledger *ledger;
    if (status == STATUS_OK)
        status = summary_ledger(summary, &ledger);
    if (status != STATUS_OK)
        return status;
    strip_hunts(ledger, deciding->recovery->dropped[summary->range]);
    deciding->blocks[deciding->count] = ledger;
    deciding->ledgers[deciding->count++] = (struct settle_ledger){
        .epoch = summary->from,
        .range = summary->range,
        .digest = hash_bytes(summary->head + SUMMARY_HEADER_BYTES, summary->ledger_bytes),
        .ledger = ledger,
    };
    return STATUS_OK;
}

static enum status gather(struct deciding *deciding)
{
    CHECK(ranges_of(deciding) > 0);
    deciding->tables = malloc((size_t)ranges_of(deciding) * HUNTS_MAX * sizeof *deciding->tables);
    if (deciding->tables == NULL)
        return STATUS_NO_MEMORY;
    enum status status = STATUS_OK;
    for (uint32_t range = 0; range < ranges_of(deciding); range++) {
        deciding->table_count += range_state_tables(deciding->recovery->ranges[range],
                                                    deciding->tables + deciding->table_count);
        uint32_t count, whole;
        struct summary *const *kept =
            range_state_kept(deciding->recovery->ranges[range], &count, &whole);
        for (uint32_t i = 0; i < count && status == STATUS_OK; i++) {
            if (kept[i]->ledger_hunts > 0)
                status = add_ledger(deciding, kept[i]);
        }
    }
    if (status == STATUS_OK && deciding->count > 0)
        qsort(deciding->ledgers, deciding->count, sizeof deciding->ledgers[0],
              settle_ledger_compare);
    return status;
}

/* --- Deciding --------------------------------------------------------------------------------- */

static uint64_t settle_next(const struct deciding *deciding, uint32_t range)
{
    return range_state_settle_next(deciding->recovery->ranges[range]);
}

/* Selects the ledgers for a settlement. */
enum which {
    UNDECIDED,   /* not settled by their own range: for the winners */
    UNDELIVERED, /* from a given epoch on: for reactions not yet delivered to a range */
};

static enum status settle_some(struct deciding *deciding, enum which which, uint64_t from,
                               struct settlement **ret_settlement)
{
    *ret_settlement = NULL;
    struct settle_ledger *some = malloc((deciding->count + 1) * sizeof *some);
    if (some == NULL)
        return STATUS_NO_MEMORY;
    struct settle_input input = {
        .from = from,
        .through = deciding->recovery->first_epoch - 1,
        .ranges = ranges_of(deciding),
        .ledgers = some,
        .awarded = deciding->supplies.given,
        .awarded_count = deciding->supplies.given_count,
        .tables = deciding->tables,
        /* Settling a range frees its tables, so only the computation before that gets them. */
        .table_count = which == UNDECIDED ? deciding->table_count : 0,
        .settled_digest = deciding->recovery->config.cluster,
        /* Returns and supplies count from all ledgers, settled or not. */
        .returning = deciding->supplies.returning,
        .returning_count = deciding->supplies.returning_count,
    };
    for (uint32_t i = 0; i < deciding->count; i++) {
        const struct settle_ledger *ledger = &deciding->ledgers[i];
        const uint64_t least = which == UNDECIDED ? settle_next(deciding, ledger->range) : from;
        if (ledger->epoch >= least)
            some[input.ledger_count++] = *ledger;
    }
    const enum status status = settle_compute(&input, ret_settlement);
    free(some);
    return status;
}

/* --- Applying the settlement ------------------------------------------------------------------ */

static struct engine_winner *list_winners(struct arena *arena, const struct settlement *settlement,
                                          uint32_t range, uint32_t *ret_count)
{
    struct engine_winner *list = arena_alloc(arena, (settlement->winner_count + 1) * sizeof *list);
    *ret_count = 0;
    for (uint32_t i = 0; i < settlement->winner_count; i++) {
        const struct settle_winner *winner = &settlement->winners[i];
        if (winner->range == range)
            list[(*ret_count)++] = settle_own_winner(winner);
    }
    return list;
}

static struct engine_reaction *list_reactions(struct arena *arena,
                                              const struct settlement *settlement, uint32_t range,
                                              uint32_t *ret_count)
{
    struct engine_reaction *list =
        arena_alloc(arena, (settlement->reaction_count + 1) * sizeof *list);
    *ret_count = 0;
    for (uint32_t i = 0; i < settlement->reaction_count; i++) {
        const struct settle_reaction *given = &settlement->reactions[i];
        if (settlement->reaction_ranges[i] != range)
            continue;
        list[(*ret_count)++] = (struct engine_reaction){
            .hunt = given->hunt,
            .to = given->reaction.to,
            .emoji = given->reaction.emoji,
            .count = given->reaction.count,
        };
    }
    return list;
}

static enum status settle_range(struct deciding *deciding, uint32_t range,
                                struct settlement *decided, const struct settlement *delivered)
{
    struct recovery *recovery = deciding->recovery;
    struct engine_settlement settlement = {
        .through = recovery->first_epoch - 1,
        .final_epoch = recovery->first_epoch,
        .awarded = deciding->supplies.given,
        .awarded_count = deciding->supplies.given_count,
        .settled_digest = decided->settled_digest,
        .log_index = recovery->logs[range].index,
    };
    settlement_identify(decided, range, range_state_engine(recovery->ranges[range]));
    settlement.winners = list_winners(&recovery->arena, decided, range, &settlement.winner_count);
    settlement.reactions =
        list_reactions(&recovery->arena, delivered, range, &settlement.reaction_count);
    uint32_t newest[HUNTS_MAX] = {0};
    for (uint32_t i = 0; i < system_state_hunts(recovery->system); i++)
        newest[i] = system_state_hunt(recovery->system, i)->newest;
    const enum status status = range_recover_begin(recovery->ranges[range], &settlement, newest);
    arena_reset(&recovery->arena, 0);
    return status;
}

/* Most ranges have settled the same epochs, and share one computation. */
static enum status settle_ranges(struct deciding *deciding, struct settlement *decided)
{
    struct settlement *delivered = NULL;
    uint64_t from = 0;
    enum status status = STATUS_OK;
    for (uint32_t range = 0; range < ranges_of(deciding) && status == STATUS_OK; range++) {
        if (range == 0 || from != settle_next(deciding, range)) {
            from = settle_next(deciding, range);
            settlement_free(delivered);
            status = settle_some(deciding, UNDELIVERED, from, &delivered);
        }
        if (status == STATUS_OK)
            status = settle_range(deciding, range, decided, delivered);
    }
    settlement_free(delivered);
    return status;
}

static enum status decide(struct deciding *deciding)
{
    struct supplies *supplies = &deciding->supplies;
    enum status status = gather(deciding);
    const struct settle_input all = {
        .ledgers = deciding->ledgers,
        .ledger_count = deciding->count,
        .tables = deciding->tables,
        .table_count = deciding->table_count,
    };
    if (status == STATUS_OK)
        status = supplies_init(supplies, deciding->recovery, &all);
    if (status == STATUS_OK)
        status = supplies_list(supplies, false);
    if (status != STATUS_OK)
        return status;
    const uint64_t from = supplies->settled_by_all;
    struct settlement *decided;
    status = settle_some(deciding, UNDECIDED, from, &decided);
    if (status == STATUS_OK)
        status = supplies_assign_ranks(supplies, decided);
    if (status == STATUS_OK)
        status = supplies_list(supplies, true);
    if (status == STATUS_OK)
        status = settle_ranges(deciding, decided);
    settlement_free(decided);
    return status;
}

enum status recovery_settle(struct recovery *recovery)
{
    enum status status = close_all(recovery);
    if (status != STATUS_OK)
        return status;
    struct deciding deciding = {.recovery = recovery};
    status = decide(&deciding);
    for (uint32_t i = 0; i < deciding.count; i++)
        free(deciding.blocks[i]);
    free(deciding.blocks);
    free(deciding.ledgers);
    free(deciding.tables);
    supplies_fini(&deciding.supplies);
    return status;
}
