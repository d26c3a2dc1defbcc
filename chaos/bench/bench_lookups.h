/* chaos/bench/bench_lookups.h -- Benchmarks of leaderboard lookups and score updates. */
#ifndef CAIRN_CHAOS_BENCH_BENCH_LOOKUPS_H
#define CAIRN_CHAOS_BENCH_BENCH_LOOKUPS_H

#include <stdint.h>

#include "chaos/bench/bench_hunt.h"
#include "chaos/bench/bench_ranges.h"
#include "cluster/base/status.h"

/* Returns the nanoseconds taken to rank `count` random players on the latest global board. */
uint64_t bench_lookups_rank(const struct bench_ranges *ranges, uint32_t players, uint32_t count);

/* Queries all ranges for the ten neighbours on either side of `count` random players, after a
 * warm-up. Returns the total time in nanoseconds. */
uint64_t bench_lookups_around(const struct bench_ranges *ranges, uint32_t players, uint32_t count);

/* Applies `count` random score updates to separate boards, one per range, on which each player
 * already has a few finds. May return STATUS_NO_MEMORY. */
MUST_USE enum status bench_lookups_update(const struct bench_hunt *hunt, uint32_t players,
                                          uint32_t count, uint64_t *ret_ns);

#endif
