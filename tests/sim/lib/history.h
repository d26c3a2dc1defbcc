/* tests/sim/lib/history.h -- Random histories on the simulation: an organiser and players, with a
 * record of everything that the cluster has acknowledged.
 *
 * A history is a sequence of steps. Each step runs until it has taken effect on every running
 * replica, and checks that effect in every range. A disk that is copied during step n therefore has
 * all steps before n, and any part of n. A failure aborts the process. */
#ifndef CAIRN_TESTS_SIM_LIB_HISTORY_H
#define CAIRN_TESTS_SIM_LIB_HISTORY_H

#include "cluster/base/rng.h"
#include "cluster/hunt/engine.h"
#include "tests/sim/lib/sim.h"

#define HISTORY_HUNTS      3 /* hunt ids in use */
#define HISTORY_STEPS_MAX  256
#define HISTORY_CLAIMS_MAX 4096
#define HISTORY_AWARDS_MAX 128 /* per hunt */

/* Treasure numbers of every hunt. Others differ from version to version. */
enum { HISTORY_PRIZE, HISTORY_COIN };

struct history_hunt {
    uint32_t serial; /* counts the hunts that were created; 0: the id is not in use */
    uint16_t number;
    uint32_t version;
    bool paused;
    uint32_t supply;      /* of the prize */
    uint32_t join_max;    /* 0: players cannot join by themselves */
    int64_t frozen_at_ms; /* 0: not frozen */
    bool timed;           /* it has a timer */
    uint32_t resumes;     /* so far */
    uint32_t excess;      /* winners beyond the supply, as reported by a recovery */
};

struct history_state {
    struct history_hunt hunts[HISTORY_HUNTS];
};

/* An accepted claim. Every claim is made by a new player, with seq 1. */
struct history_claim {
    struct player_id player;
    uint64_t hlc;
    uint32_t step, serial, range;
    uint16_t hunt, treasure;
    bool voided;
    bool given;       /* the player was then given the prize, in the same step */
    bool sold_out;    /* it was not accepted, but is listed among the prize's sold-out claims */
    uint32_t seconds; /* of a player who finished in the same step, in a division; otherwise 0 */
};

struct history {
    struct sim sim;
    struct rng rng;
    struct rng freezes,
        timers; /* streams of their own, so that a seed's other draws are unaffected */
    bool gives; /* voided prizes are given away, and sold-out claims recorded; the caller sets it */
    uint64_t seed;
    uint64_t request_id;
    uint32_t serials, players;
    uint32_t step; /* the current or next step */
    struct history_state now;
    struct history_state before[HISTORY_STEPS_MAX + 1]; /* the state before each step */
    uint32_t bursts, burst_hunt; /* versions of one hunt that the next steps upload */
    struct history_claim claims[HISTORY_CLAIMS_MAX];
    uint32_t claim_count;
    uint32_t surviving_times, surviving_pauses;   /* checked after a recovery */
    uint32_t surviving_gifts, surviving_sold_out; /* likewise */
    uint32_t frozen_boards;                       /* checked so far */
    uint32_t prize_claims[HISTORY_STEPS_MAX + 1]; /* ever accepted, by serial */
    void (*each_ms)(void *context);               /* may be NULL */
    void *context;
    /* Of the prize, by serial, since the last recovery. */
    bool voided_ranks[HISTORY_STEPS_MAX + 1][HISTORY_AWARDS_MAX];
    uint32_t reassigned_ranks; /* voided ranks that another claim held after a recovery */
};

#define HISTORY_EXPECT(history, condition)                                                         \
    ((condition) ? (void)0 : history_fail(history, __FILE__, __LINE__, #condition))
[[noreturn]] void history_fail(const struct history *history, const char *file, int line,
                               const char *what);

/* Founds a cluster whose size and settings follow from the seed, and lets all nodes join. */
struct history *history_new(uint64_t seed);
void history_free(struct history *history);

void history_run(struct history *history, uint32_t ms);
/* Runs until all ranges have settled the current epoch. */
void history_settle(struct history *history);
/* Gives all nodes but `first`, which runs alone, an empty disk, and lets them join. */
void history_grow(struct history *history, uint32_t first);

void history_step(struct history *history);

/* Checks that every running node's public board of a frozen hunt has all coins that were found in
 * the epochs before the freeze, and nothing later. */
void history_check_frozen(struct history *history);

/* Checks that a timed hunt remembers its pauses, and that every range subtracts the same ones. */
void history_check_pauses(struct history *history, const struct history_hunt *hunt);

/* Returns true if the claim's player has their time and their division. */
bool history_has_time(const struct history *history, const struct history_claim *claim);

/* Returns true if the prize's list has the player's gift, or with `sold_out` that claim. */
bool history_is_listed(const struct history *history, const struct history_claim *claim);

/* Returns the system group's hunt for one of the ids, or NULL if it has no active version. */
const struct hunt *history_find(const struct history *history, uint32_t id);
/* Returns the engine of a range's leader. */
struct engine *history_engine(const struct history *history, uint32_t range);
/* Returns NULL if the player has no accepted claim. */
struct history_claim *history_claim_of(struct history *history, const struct player_id *player);

/* Lists the prize's awards that are not voided. Checks that no rank was awarded twice. */
uint32_t history_winners(const struct history *history, const struct history_hunt *hunt,
                         struct engine_award ret_list[HISTORY_AWARDS_MAX]);
void history_void(struct history *history, struct history_hunt *hunt,
                  const struct engine_award *award);

/* Players claim both treasures and try to join, in every range. Checks the pause state, the supply
 * and the limit on joins. */
void history_exercise(struct history *history, const struct history_hunt *hunt);
/* Checks that points decay alike in all ranges. */
void history_check_decay(struct history *history, const struct history_hunt *hunt);
/* A new player claims, and is erased. Checks that the id leaves every disk. Often the hunt is
 * paused first, so that the erasure finds no player. Restarts all nodes. */
void history_check_erasure(struct history *history, struct history_hunt *hunt);

#endif
