/* chaos/bench/bench_ranges.h -- cairn-bench's harness for all ranges' state machines, without a
 * node. Records are fed in as encoded log entries. Times are the calling thread's CPU time. */
#ifndef CAIRN_CHAOS_BENCH_BENCH_RANGES_H
#define CAIRN_CHAOS_BENCH_BENCH_RANGES_H

#include <stdint.h>

#include "chaos/bench/bench_hunt.h"
#include "cluster/base/arena.h"
#include "cluster/epochs/ledgers.h"
#include "cluster/epochs/merge.h"
#include "cluster/ranges/range_state.h"
#include "cluster/values/action.h"

#define BENCH_RANGES RANGES_DEFAULT

/* Maximum claims per turn. All of them may belong to one range. */
#define BENCH_TURN_CLAIMS ENTRY_ACTIONS_MAX

/* The record being built for one range. */
struct bench_batch {
    uint8_t *body, *data;
    struct writer writer; /* writes `body` */
    uint32_t count;
};

struct bench_ranges {
    struct settings settings;
    uint64_t us; /* simulated Unix time in microseconds */
    struct range_state *states[BENCH_RANGES];
    uint64_t indexes[BENCH_RANGES]; /* last log index */
    struct bench_batch batches[BENCH_RANGES];
    struct arena arena; /* reset every turn */
    struct merge *merge;
    struct ledgers *ledgers;
    struct summary *summaries[BENCH_RANGES]; /* of the last closed epoch */
    struct global_board *board;              /* of the last closed epoch */
};

/* Sizes the ranges for `players` and activates the hunt in the first epoch. STATUS_NO_MEMORY. */
MUST_USE enum status bench_ranges_init(struct bench_ranges *ranges, const struct bench_hunt *hunt,
                                       uint32_t players);
void bench_ranges_fini(struct bench_ranges *ranges);

/* Returns the player's range. */
uint32_t bench_ranges_of(const struct player_id *player);

/* Adds an action, at the current time, to its range's batch. At most BENCH_TURN_CLAIMS per turn. */
void bench_ranges_gather(struct bench_ranges *ranges, struct action action);

/* Totals over turns. */
struct bench_turn {
    uint64_t ns;
    uint64_t allocations;
    uint64_t outcomes[OUTCOME_COUNT];
};

/* Applies the batches, one entry per range, and adds to *turn. May return STATUS_NO_MEMORY. */
MUST_USE enum status bench_ranges_apply(struct bench_ranges *ranges, struct bench_turn *turn);

/* Cost of closing an epoch. */
struct bench_close {
    uint64_t close_ns;  /* all ranges apply CLOSE and build their summaries */
    uint64_t merge_ns;  /* the summaries are merged into the global board */
    uint64_t settle_ns; /* winners are computed and all ranges apply SETTLE */
    uint64_t summary_bytes;
};

/* Closes the open epoch in all ranges, merges it into `board`, settles it, and advances the time to
 * the start of the next epoch. May return STATUS_NO_MEMORY. */
MUST_USE enum status bench_ranges_close(struct bench_ranges *ranges, struct bench_close *ret_close);

/* Returns true if the settled epochs have exhausted every limited treasure. */
bool bench_ranges_sold_out(const struct bench_ranges *ranges, const struct bench_hunt *hunt);

/* Returns the calling thread's CPU time. */
uint64_t bench_clock_ns(void);

#endif
