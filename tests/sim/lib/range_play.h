/* tests/sim/lib/range_play.h -- A generator of one range's log: versions of two hunts, actions,
 * closes, settlements and, from level 3 on, corrections. Each record is applied to one or two
 * states as it is written. Single-threaded; aborts when out of memory. */
#ifndef CAIRN_TESTS_SIM_LIB_RANGE_PLAY_H
#define CAIRN_TESTS_SIM_LIB_RANGE_PLAY_H

#include "cluster/base/arena.h"
#include "cluster/base/rng.h"
#include "cluster/epochs/ledgers.h"
#include "cluster/raft/group_base.h"
#include "cluster/ranges/range_state.h"
#include "tests/sim/lib/generate.h"

#define RANGE_PLAY_HUNTS 2

struct range_play {
    struct rng rng;
    struct settings settings;
    struct range_state *state;
    struct range_state *twin; /* optional; must stay equal to `state` */
    bool differed;            /* the twin diverged */
    struct arena arena;
    struct ledgers *ledgers;
    uint64_t now_us, index, all_settled_next;
    uint32_t level; /* level of new records; 0: the first */
    struct {
        struct definition *active, *next;
        struct definition_names *names;
        uint32_t version, next_id;
        struct generate_players *players;
    } hunts[RANGE_PLAY_HUNTS];
    uint64_t actions, epochs, settled, corrected;
};

void range_play_init(struct range_play *play, uint64_t seed, uint32_t players);
/* Like range_play_init, in a range that may not have the capacity for all players. */
void range_play_init_limited(struct range_play *play, uint64_t seed, uint32_t players,
                             uint32_t players_max);
void range_play_fini(struct range_play *play);

/* Writes and applies the next record. */
void range_play_next(struct range_play *play);

/* Writes a CAPACITY record, which needs its level in `level`. */
void range_play_raise(struct range_play *play, uint32_t players_max);

/* Writes part of a settlement that is never finished. */
void range_play_half_settle(struct range_play *play);

/* Returns the state's log position, with a made-up term and replicas. */
struct group_base range_play_base(const struct range_play *play);

#endif
