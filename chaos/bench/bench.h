/* chaos/bench/bench.h -- cairn-bench, the engine microbenchmark: log entries in, results out.
 *
 * The ranges judge claims as they do in a node: range_state_apply decodes, stamps and judges
 * encoded records, CLOSE records close epochs, summaries are merged into the global board, and
 * SETTLE records settle limited treasures. Sockets, Raft and the disk are excluded.
 *
 * Times are one thread's CPU time, unaffected by other processes. Claim generation is untimed. */
#ifndef CAIRN_CHAOS_BENCH_BENCH_H
#define CAIRN_CHAOS_BENCH_BENCH_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/values/action.h"

#define BENCH_PLAYERS_MAX 10000000
#define BENCH_CLAIMS_MAX  UINT64_C(10000000000)

/* Number of epochs that the claims are spread over, and that the medians are taken over. */
#define BENCH_EPOCHS 10

struct bench_options {
    uint32_t players;   /* 1 to BENCH_PLAYERS_MAX */
    uint64_t claims;    /* measured claims, BENCH_EPOCHS to BENCH_CLAIMS_MAX */
    uint16_t treasures; /* 1 to TREASURES_MAX */
    bool routes;        /* the hunt has a route; needs BENCH_ROUTE_TREASURES */
    bool shows_progress;
};

struct bench_report {
    uint32_t players, ranges;
    uint64_t claims;
    uint16_t treasures, stations;
    uint64_t outcomes[OUTCOME_COUNT]; /* of the measured claims */
    uint64_t judged_ns;               /* total for the measured claims */
    uint64_t allocations;             /* heap allocations while judging */
    uint64_t close_ns;                /* building an epoch's summaries; median */
    uint64_t merge_ns;                /* merging them into the global board; median */
    uint64_t settle_ns;               /* settling an epoch in all ranges; median */
    uint64_t rank_ps;                 /* one rank lookup on the global board */
    uint64_t around_ns;               /* one neighbours query over all ranges */
    uint64_t update_ps;               /* one score update on a range's board */
    uint64_t summary_bytes;           /* of all ranges, in the last epoch */
    uint64_t bytes_per_player;        /* player record plus index share */
    uint64_t bytes_per_receipt;
    uint64_t rss_bytes_per_player; /* RSS growth while players were created */
    uint64_t rss_bytes;            /* of the process, after the last epoch */
};

/* Returns STATUS_NO_MEMORY, without a report, if allocation fails. */
MUST_USE enum status bench_run(const struct bench_options *options, struct bench_report *report);

#endif
