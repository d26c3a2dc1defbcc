#include "cluster/ranges/range_summary.h"

#include "cluster/base/bounds.h"
#include "cluster/ranges/range_ledger.h"

/* Returns the active version's tie rule. Before the first version nobody plays, so any will do. */
static enum ties ties_now(const struct engine *engine, uint16_t hunt)
{
    uint32_t version;
    const struct definition *definition = engine_definition(engine, hunt, &version);
    return definition != NULL ? definition->ties : TIES_FIRST;
}

static uint32_t list_sources(struct engine *engine, struct summary_source sources[HUNTS_MAX])
{
    uint32_t count = 0;
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        struct board *board = engine_board(engine, hunt);
        if (board == NULL)
            continue;
        sources[count++] = (struct summary_source){.hunt = hunt,
                                                   .ties = ties_now(engine, hunt),
                                                   .board = board,
                                                   .unchanged = !board_collect_changed(board)};
    }
    return count;
}

struct summary *range_summary(struct engine *engine, const struct range_run *run,
                              struct arena *arena)
{
    struct summary_source sources[HUNTS_MAX];
    struct ledger ledger;
    range_ledger(engine, run->supplies, run->from, arena, &ledger);
    const struct summary_input input = {
        .range = run->range,
        .from = run->from,
        .through = run->through,
        .last_hlc = run->last_hlc,
        .sources = sources,
        .count = list_sources(engine, sources),
        .freezes = run->freezes,
        .freeze_count = run->freeze_count,
        .endings = run->endings,
        .ledger = &ledger,
        .engine = engine,
        .previous = run->previous,
    };
    return summary_build(&input);
}
