#include "cluster/recovery/recovery_supplies.h"

#include <stdlib.h>

#include "cluster/epochs/settle_supplies.h"
#include "cluster/hunt/engine.h"

#define TREASURES   ((size_t)HUNTS_MAX * TREASURE_NUMBERS_MAX)
#define AWARDS_READ 256

struct supply {
    uint32_t awarded; /* according to the range that has settled furthest */
    uint32_t held;    /* surviving winners */
    uint32_t waiting; /* claims that may have won the missing ranks */
    uint32_t certain; /* those of them that must have won */
    /* Voided awards: according to that same range; in epochs that only some ranges have settled; in
     * epochs that none has. */
    uint32_t returned, returned_lately, returned_last;
};

static size_t key_of(uint16_t hunt, uint16_t treasure)
{
    return (size_t)hunt * TREASURE_NUMBERS_MAX + treasure;
}

static const struct engine *engine_of(const struct supplies *supplies, uint32_t range)
{
    return range_state_engine(supplies->recovery->ranges[range]);
}

static uint32_t ranges_of(const struct supplies *supplies)
{
    return supplies->recovery->settings.ranges;
}

static uint64_t settle_next(const struct supplies *supplies, uint32_t range)
{
    return range_state_settle_next(supplies->recovery->ranges[range]);
}

/* --- Existing awards -------------------------------------------------------------------------- */

static enum status count_awarded(struct supplies *supplies, const struct engine *engine)
{
    const uint32_t count = engine_awarded_list(engine, NULL, 0);
    struct engine_awarded *list = malloc((count + 1) * sizeof *list);
    if (list == NULL)
        return STATUS_NO_MEMORY;
    (void)engine_awarded_list(engine, list, count);
    for (uint32_t i = 0; i < count; i++) {
        struct supply *supply = &supplies->list[key_of(list[i].hunt, list[i].treasure)];
        if (list[i].awarded > supply->awarded)
            supply->awarded = list[i].awarded;
        if (list[i].returned > supply->returned)
            supply->returned = list[i].returned;
    }
    free(list);
    return STATUS_OK;
}

/* Calls `fn` for each of a range's awards in a hunt after the position, until it returns false. */
static void each_award(const struct engine *engine, uint16_t hunt,
                       struct engine_award_position after,
                       bool (*fn)(void *context, const struct engine_award *award), void *context)
{
    struct engine_award list[AWARDS_READ];
    uint32_t count = AWARDS_READ;
    while (count == AWARDS_READ) {
        count = engine_awards(engine, hunt, after, list, AWARDS_READ);
        for (uint32_t i = 0; i < count; i++) {
            if (!fn(context, &list[i]))
                return;
            after = (struct engine_award_position){list[i].treasure, list[i].rank};
        }
    }
}

static bool count_held(void *context, const struct engine_award *award)
{
    struct supply *of_hunt = context;
    of_hunt[award->treasure].held++;
    return true;
}

static enum status look_back(struct supplies *supplies)
{
    for (uint32_t range = 0; range < ranges_of(supplies); range++) {
        const struct engine *engine = engine_of(supplies, range);
        const enum status status = count_awarded(supplies, engine);
        if (status != STATUS_OK)
            return status;
        for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++)
            each_award(engine, hunt, (struct engine_award_position){0}, count_held,
                       &supplies->list[key_of(hunt, 0)]);
        supplies->lacks |= !supplies->recovery->logs[range].left;
        const uint64_t next = settle_next(supplies, range);
        if (next > supplies->settled_next)
            supplies->settled_next = next;
        if (range == 0 || next < supplies->settled_by_all)
            supplies->settled_by_all = next;
    }
    return STATUS_OK;
}

/* --- Claims settled by another range but not by their own ------------------------------------- */

/* A claim has won if the awards through its epoch were fewer than the supply. Later epochs must be
 * counted first, because their certain winners are not among those awards. */
static void count_waiting(struct supplies *supplies, const struct settle_supplies *limits,
                          const struct settle_ledger *from, const struct ledger_hunt *hunt)
{
    for (uint32_t i = 0; i < hunt->treasure_count; i++) {
        const struct ledger_treasure *treasure = &hunt->treasures[i];
        struct supply *supply = &supplies->list[key_of(hunt->hunt, treasure->number)];
        const uint64_t limit =
            (uint64_t)settle_supplies_find(limits, from->epoch, hunt->hunt, treasure) +
            engine_voided(engine_of(supplies, from->range), hunt->hunt, treasure->number);
        supply->waiting += treasure->claim_count;
        if (supply->awarded < limit + supply->certain)
            supply->certain += treasure->claim_count;
    }
}

static enum status find_waiting(struct supplies *supplies, const struct settle_input *all)
{
    struct settle_supplies limits;
    const enum status status = settle_supplies_init(&limits, all, all->ledgers, all->ledger_count);
    for (uint32_t i = all->ledger_count; i-- > 0 && status == STATUS_OK;) {
        const struct settle_ledger *from = &all->ledgers[i];
        if (from->epoch < settle_next(supplies, from->range) ||
            from->epoch >= supplies->settled_next)
            continue;
        for (uint32_t j = 0; j < from->ledger->hunt_count; j++)
            count_waiting(supplies, &limits, from, &from->ledger->hunts[j]);
    }
    settle_supplies_fini(&limits);
    return status;
}

/* --- Voided awards ---------------------------------------------------------------------------- */

static void count_returns(struct supplies *supplies, const struct settle_ledger *from)
{
    for (uint32_t i = 0; i < from->ledger->hunt_count; i++) {
        const struct ledger_hunt *hunt = &from->ledger->hunts[i];
        for (uint32_t j = 0; j < hunt->return_count; j++) {
            struct supply *supply = &supplies->list[key_of(hunt->hunt, hunt->returns[j].number)];
            if (from->epoch < supplies->settled_next)
                supply->returned_lately += hunt->returns[j].count;
            else
                supply->returned_last += hunt->returns[j].count;
        }
    }
}

/* The ledgers must be sorted by epoch. */
static void find_returns(struct supplies *supplies, const struct settle_ledger *ledgers,
                         uint32_t count)
{
    uint32_t first = 0;
    while (first < count && ledgers[first].epoch < supplies->settled_by_all)
        first++;
    supplies->returning = count > 0 ? ledgers + first : NULL;
    supplies->returning_count = count - first;
    for (uint32_t i = first; i < count; i++)
        count_returns(supplies, &ledgers[i]);
}

enum status supplies_init(struct supplies *supplies, const struct recovery *recovery,
                          const struct settle_input *all)
{
    *supplies = (struct supplies){
        .recovery = recovery,
        .list = calloc(TREASURES, sizeof *supplies->list),
    };
    if (supplies->list == NULL)
        return STATUS_NO_MEMORY;
    const enum status status = look_back(supplies);
    if (status != STATUS_OK)
        return status;
    find_returns(supplies, all->ledgers, all->ledger_count);
    return find_waiting(supplies, all);
}

void supplies_fini(struct supplies *supplies)
{
    free(supplies->list);
    free(supplies->given);
}

/* --- Totals ----------------------------------------------------------------------------------- */

static uint32_t given_before(const struct supplies *supplies, const struct supply *supply)
{
    if (supply->held >= supply->awarded)
        return supply->awarded;
    const uint32_t missing = supply->awarded - supply->held;
    const uint32_t claims = supplies->lacks ? supply->certain : supply->waiting;
    return missing > claims ? supply->awarded - claims : supply->held;
}

/* Returns the voided count before the undecided claims are settled or, if `final`, after. */
static uint32_t returned(const struct supply *supply, bool final)
{
    if (final)
        return supply->returned + supply->returned_last;
    return supply->returned > supply->returned_lately ? supply->returned - supply->returned_lately
                                                      : 0;
}

enum status supplies_list(struct supplies *supplies, bool final)
{
    free(supplies->given);
    supplies->given_count = 0;
    uint32_t count = 0;
    for (size_t key = 0; key < TREASURES; key++)
        count += supplies->list[key].awarded > 0;
    supplies->given = malloc((count + 1) * sizeof *supplies->given);
    if (supplies->given == NULL)
        return STATUS_NO_MEMORY;
    for (size_t key = 0; key < TREASURES; key++) {
        const struct supply *supply = &supplies->list[key];
        if (supply->awarded == 0)
            continue;
        supplies->given[supplies->given_count++] = (struct engine_awarded){
            .hunt = (uint16_t)(key / TREASURE_NUMBERS_MAX),
            .treasure = (uint16_t)(key % TREASURE_NUMBERS_MAX),
            .awarded = final ? supply->awarded : given_before(supplies, supply),
            .returned = returned(supply, final),
        };
    }
    return STATUS_OK;
}

/* --- Assigning ranks -------------------------------------------------------------------------- */

/* The occupied ranks of one treasure. */
struct recovery_supplies_occupied {
    uint16_t treasure;
    uint32_t count;
    bool *ranks; /* 1-based */
};

static bool mark_occupied(void *context, const struct engine_award *award)
{
    struct recovery_supplies_occupied *occupied = context;
    if (award->treasure != occupied->treasure)
        return false;
    if (award->rank <= occupied->count)
        occupied->ranks[award->rank] = true;
    return true;
}

/* Assigns the free ranks to one treasure's winners. Winners of epochs that no range has settled
 * come after all existing ranks. */
static enum status assign_free_ranks(const struct supplies *supplies, struct settle_winner *winners,
                                     uint32_t count)
{
    const uint16_t hunt = winners->hunt;
    struct recovery_supplies_occupied occupied = {
        .treasure = winners->treasure,
        .count = supplies->list[key_of(hunt, winners->treasure)].awarded,
    };
    occupied.ranks = calloc((size_t)occupied.count + 1, sizeof occupied.ranks[0]);
    if (occupied.ranks == NULL)
        return STATUS_NO_MEMORY;
    const struct engine_award_position start = {.treasure = winners->treasure};
    for (uint32_t range = 0; range < ranges_of(supplies); range++)
        each_award(engine_of(supplies, range), hunt, start, mark_occupied, &occupied);
    uint32_t rank = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (winners[i].epoch >= supplies->settled_next && rank < occupied.count)
            rank = occupied.count;
        do
            rank++;
        while (rank <= occupied.count && occupied.ranks[rank]);
        winners[i].rank = rank;
    }
    free(occupied.ranks);
    return STATUS_OK;
}

enum status supplies_assign_ranks(struct supplies *supplies, struct settlement *settlement)
{
    uint32_t first = 0;
    for (uint32_t i = 0; i < settlement->winner_count; i++) {
        struct settle_winner *winner = &settlement->winners[i];
        if (i + 1 < settlement->winner_count && winner[1].hunt == winner->hunt &&
            winner[1].treasure == winner->treasure)
            continue;
        struct supply *supply = &supplies->list[key_of(winner->hunt, winner->treasure)];
        if (given_before(supplies, supply) < supply->awarded) {
            const enum status status =
                assign_free_ranks(supplies, &settlement->winners[first], i + 1 - first);
            if (status != STATUS_OK)
                return status;
        }
        if (winner->rank > supply->awarded)
            supply->awarded = winner->rank;
        first = i + 1;
    }
    return STATUS_OK;
}
