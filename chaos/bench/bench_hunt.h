/* chaos/bench/bench_hunt.h -- Synthetic hunt for the engine benchmark, and claim positions in it.
 *
 * The hunt is a flat square of non-overlapping treasures. One in eight is permanently closed, two
 * in eight decay, and one in sixteen is limited. */
#ifndef CAIRN_CHAOS_BENCH_BENCH_HUNT_H
#define CAIRN_CHAOS_BENCH_BENCH_HUNT_H

#include <stdint.h>

#include "cluster/base/rng.h"
#include "cluster/base/status.h"
#include "cluster/hunt/stations.h"

#define BENCH_HUNT 0 /* the hunt's number */

enum bench_kind {
    BENCH_FREE,    /* every player can find it once */
    BENCH_CLOSED,  /* its window has ended */
    BENCH_LIMITED, /* supply of BENCH_SUPPLY */
};
#define BENCH_SUPPLY 1000

struct bench_place {
    int32_t x, y;
};

/* Positions without a treasure are precomputed and reused. */
#define BENCH_EMPTY_PLACES 4096

struct bench_hunt {
    struct definition *definition;
    struct stations *stations; /* NULL: no route */
    struct bench_place empty[BENCH_EMPTY_PLACES];
};

/* Deterministic for a given number of treasures. May return STATUS_NO_MEMORY. */
MUST_USE enum status bench_hunt_init(struct bench_hunt *hunt, uint16_t treasures);
void bench_hunt_fini(struct bench_hunt *hunt);

/* Gives a hunt of BENCH_ROUTE_TREASURES a shuffled route of 64 stations, of which every fourth is a
 * group of three, and a `last`. May return STATUS_NO_MEMORY. */
#define BENCH_ROUTE_TREASURES 128
MUST_USE enum status bench_hunt_add_route(struct bench_hunt *hunt);

enum bench_kind bench_hunt_kind(uint16_t treasure);

struct bench_place bench_hunt_nothing(const struct bench_hunt *hunt, struct rng *rng);

/* Returns a random position within the treasure's radius. */
struct bench_place bench_hunt_at(const struct bench_hunt *hunt, uint16_t treasure, struct rng *rng);

#endif
