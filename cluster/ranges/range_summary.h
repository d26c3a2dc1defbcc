/* cluster/ranges/range_summary.h -- Construction of a range's summary when it closes epochs. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_SUMMARY_H
#define CAIRN_CLUSTER_RANGES_RANGE_SUMMARY_H

#include <stdint.h>

#include "cluster/base/arena.h"
#include "cluster/epochs/summary.h"
#include "cluster/hunt/engine.h"
#include "cluster/ranges/range_supplies.h"

struct range_run {
    uint32_t range;
    uint64_t from,
        through; /* inclusive; `from` is still open, and the active versions apply to all */
    uint64_t last_hlc;
    const struct summary_freeze_source *freezes;
    uint32_t freeze_count;
    struct range_supplies *supplies;       /* as for range_ledger() */
    const struct summary_endings *endings; /* as in summary_input */
    const struct summary *previous;        /* the last one built; NULL: none */
};

/* Builds the summary of all the range's hunts, with one reference owned by the caller. Only the
 * boards that have changed since the last call are encoded. The arena is for scratch space. Returns
 * NULL if out of memory. */
struct summary *range_summary(struct engine *engine, const struct range_run *run,
                              struct arena *arena);

#endif
