#include "cluster/ranges/range_ledger.h"

#include "cluster/base/check.h"
#include "cluster/legacy/cut_ledgers.h"

/* The engine's lists, each with a read position. */
struct range_ledger_lists {
    const struct engine_claim *claims;
    uint32_t claim_count, claim_at;
    const struct engine_reaction *reactions;
    uint32_t reaction_count, reaction_at;
    const struct engine_returned *returned;
    uint32_t returned_count, returned_at;
    bool complete;
    struct supply_table tables[HUNTS_MAX];
    uint32_t table_count, table_at;
};

static void read_engine(const struct engine *engine, uint64_t epoch, struct arena *arena,
                        struct range_ledger_lists *lists)
{
    /* Counting candidates visits every treasure of every hunt, so it is skipped if possible. */
    if (engine_pending(engine) > 0)
        lists->claim_count = engine_candidates(engine, epoch, NULL, 0);
    if (lists->claim_count > 0) {
        struct engine_claim *claims = arena_alloc(arena, lists->claim_count * sizeof *claims);
        (void)engine_candidates(engine, epoch, claims, lists->claim_count);
        lists->claims = claims;
    }
    lists->reaction_count = engine_given(engine, NULL, 0);
    if (lists->reaction_count > 0) {
        struct engine_reaction *given = arena_alloc(arena, lists->reaction_count * sizeof *given);
        (void)engine_given(engine, given, lists->reaction_count);
        lists->reactions = given;
    }
    const uint32_t voided = engine_returned(engine, epoch, NULL, 0);
    if (voided > 0) {
        struct engine_returned *returned = arena_alloc(arena, voided * sizeof *returned);
        lists->returned_count = engine_returned(engine, epoch, returned, voided);
        lists->returned = returned;
    }
}

static const uint64_t *list_stamps(const struct engine_claim *first, uint32_t count,
                                   struct arena *arena)
{
    uint64_t *stamps = arena_alloc(arena, count * sizeof *stamps);
    for (uint32_t i = 0; i < count; i++)
        stamps[i] = first[i].hlc;
    return stamps;
}

/* Consumes one treasure's claims, which are adjacent. */
static struct ledger_treasure consume_treasure(struct range_ledger_lists *lists,
                                               struct arena *arena)
{
    const struct engine_claim *first = &lists->claims[lists->claim_at];
    uint32_t count = 0;
    while (lists->claim_at + count < lists->claim_count && first[count].hunt == first->hunt &&
           first[count].treasure == first->treasure)
        count++;
    lists->claim_at += count;
    if (!lists->complete)
        return cut_ledgers_treasure(first, count, arena);
    return (struct ledger_treasure){.number = first->treasure,
                                    .claim_count = count,
                                    .stamps = list_stamps(first, count, arena)};
}

static void consume_treasures(struct range_ledger_lists *lists, struct arena *arena,
                              struct ledger_hunt *hunt)
{
    const uint32_t left = lists->claim_count - lists->claim_at;
    const uint32_t most = left < TREASURE_NUMBERS_MAX ? left : TREASURE_NUMBERS_MAX;
    struct ledger_treasure *treasures =
        most > 0 ? arena_alloc(arena, most * sizeof *treasures) : NULL;
    while (treasures != NULL && lists->claim_at < lists->claim_count &&
           lists->claims[lists->claim_at].hunt == hunt->hunt)
        treasures[hunt->treasure_count++] = consume_treasure(lists, arena);
    hunt->treasures = treasures;
}

static void consume_reactions(struct range_ledger_lists *lists, struct arena *arena,
                              struct ledger_hunt *hunt)
{
    const uint32_t most = lists->reaction_count - lists->reaction_at;
    struct ledger_reaction *reactions =
        most > 0 ? arena_alloc(arena, most * sizeof *reactions) : NULL;
    while (reactions != NULL && lists->reaction_at < lists->reaction_count &&
           lists->reactions[lists->reaction_at].hunt == hunt->hunt) {
        const struct engine_reaction *given = &lists->reactions[lists->reaction_at++];
        reactions[hunt->reaction_count++] =
            (struct ledger_reaction){.to = given->to, .emoji = given->emoji, .count = given->count};
    }
    hunt->reactions = reactions;
}

static void consume_returns(struct range_ledger_lists *lists, struct arena *arena,
                            struct ledger_hunt *hunt)
{
    const uint32_t most = lists->returned_count - lists->returned_at;
    struct ledger_return *returns = most > 0 ? arena_alloc(arena, most * sizeof *returns) : NULL;
    while (returns != NULL && lists->returned_at < lists->returned_count &&
           lists->returned[lists->returned_at].hunt == hunt->hunt) {
        const struct engine_returned *returned = &lists->returned[lists->returned_at++];
        returns[hunt->return_count++] =
            (struct ledger_return){.number = returned->treasure, .count = returned->count};
    }
    hunt->returns = returns;
}

/* Returns the lowest unread hunt, or HUNTS_MAX. */
static uint16_t next_hunt(const struct range_ledger_lists *lists)
{
    uint16_t hunt = HUNTS_MAX;
    if (lists->claim_at < lists->claim_count)
        hunt = lists->claims[lists->claim_at].hunt;
    if (lists->reaction_at < lists->reaction_count &&
        lists->reactions[lists->reaction_at].hunt < hunt)
        hunt = lists->reactions[lists->reaction_at].hunt;
    if (lists->returned_at < lists->returned_count &&
        lists->returned[lists->returned_at].hunt < hunt)
        hunt = lists->returned[lists->returned_at].hunt;
    if (lists->table_at < lists->table_count && lists->tables[lists->table_at].hunt < hunt)
        hunt = lists->tables[lists->table_at].hunt;
    return hunt;
}

void range_ledger(const struct engine *engine, struct range_supplies *supplies, uint64_t epoch,
                  struct arena *arena, struct ledger *ret_ledger)
{
    /* The engine's list of claims is several times the ledger's, and many ranges close in a turn,
     * so it is freed here instead of staying in the turn's arena. */
    struct arena scratch;
    arena_init(&scratch);
    struct range_ledger_lists lists = {.complete = supplies != NULL};
    read_engine(engine, epoch, &scratch, &lists);
    if (supplies != NULL)
        lists.table_count = range_supplies_announce(supplies, engine, arena, lists.tables);
    struct ledger_hunt *hunts = arena_alloc(arena, HUNTS_MAX * sizeof *hunts);
    uint32_t count = 0;
    for (uint16_t hunt = next_hunt(&lists); hunt < HUNTS_MAX; hunt = next_hunt(&lists)) {
        CHECK(count < HUNTS_MAX);
        struct ledger_hunt *entry = &hunts[count++];
        *entry = (struct ledger_hunt){.hunt = hunt};
        (void)engine_definition(engine, hunt, &entry->version);
        consume_treasures(&lists, arena, entry);
        consume_reactions(&lists, arena, entry);
        consume_returns(&lists, arena, entry);
        if (lists.table_at < lists.table_count && lists.tables[lists.table_at].hunt == hunt)
            entry->announced = lists.tables[lists.table_at++];
    }
    arena_fini(&scratch);
    *ret_ledger = (struct ledger){.complete = lists.complete, .hunt_count = count, .hunts = hunts};
    ret_ledger->settled_any = engine_settled_through(engine, &ret_ledger->settled_through);
    if (ret_ledger->settled_any)
        ret_ledger->settled_digest = engine_settled_digest(engine);
    else
        ret_ledger->settled_through = 0;
}
