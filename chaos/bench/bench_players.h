/* chaos/bench/bench_players.h -- Claim generator for the engine benchmark. It tracks each player's
 * finds itself, without the engine, to produce a fixed mix of outcomes. */
#ifndef CAIRN_CHAOS_BENCH_BENCH_PLAYERS_H
#define CAIRN_CHAOS_BENCH_BENCH_PLAYERS_H

#include <stdint.h>

#include "chaos/bench/bench_hunt.h"
#include "cluster/base/ids.h"
#include "cluster/base/rng.h"
#include "cluster/values/action.h"

/* Percentages of claims that hit nothing, a closed treasure, or one already found. The rest hit a
 * new treasure. */
#define BENCH_NOTHING      50
#define BENCH_CLOSED_SHARE 10
#define BENCH_ALREADY      30

/* In a hunt with a route, this part of BENCH_NOTHING is at a treasure off the player's route. */
#define BENCH_OFF_ROUTE 10

struct bench_players {
    const struct bench_hunt *hunt;
    uint32_t count;
    uint32_t words; /* length of `has` per player */
    uint32_t *seqs; /* last seq of each player */
    uint64_t *has;  /* bitmap of each player's finds, excluding limited treasures */
    bool sold_out;  /* no limited treasure is left, so none is aimed at */
    struct rng rng;
};

/* `hunt` must outlive `players`. May return STATUS_NO_MEMORY. */
MUST_USE enum status bench_players_init(struct bench_players *players,
                                        const struct bench_hunt *hunt, uint32_t count);
void bench_players_fini(struct bench_players *players);

/* Returns the id of player `number`. */
struct player_id bench_players_id(uint32_t number);

/* Generate a claim: a miss; a new find, which is recorded (a repeat if the player has everything);
 * or a random claim from the mix. The caller sets the time. */
struct action bench_players_miss(struct bench_players *players, uint32_t number);
struct action bench_players_find(struct bench_players *players, uint32_t number);
struct action bench_players_play(struct bench_players *players);

#endif
