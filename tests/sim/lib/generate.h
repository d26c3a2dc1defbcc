/* tests/sim/lib/generate.h -- Generators of random hunts and players, for the simulator and for
 * differential tests of the engine against the model. All randomness comes from the caller's rng,
 * with one draw per statement: C does not specify the order of calls in an argument list or
 * initialiser, and a seed must mean the same under every compiler. Single-threaded; aborts when out
 * of memory. */
#ifndef CAIRN_TESTS_SIM_LIB_GENERATE_H
#define CAIRN_TESTS_SIM_LIB_GENERATE_H

#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/rng.h"
#include "cluster/hunt/definition.h"
#include "cluster/values/action.h"
#include "cluster/values/correction.h"
#include "cluster/values/result.h"

/* Hunt features. A set bit allows the feature, which is then used at random. */
#define GENERATE_REQUIRES  (1u << 0)
#define GENERATE_WINDOW    (1u << 1)
#define GENERATE_TAPS      (1u << 2)
#define GENERATE_DECAY     (1u << 3)
#define GENERATE_RATE      (1u << 4)
#define GENERATE_SPEED     (1u << 5)
#define GENERATE_TTL       (1u << 6)
#define GENERATE_TOLERANCE (1u << 7)
#define GENERATE_OPENING   (1u << 8) /* opens_at, closes_at */
#define GENERATE_TIES      (1u << 9) /* ties may be shared */
#define GENERATE_GEO       (1u << 10)
#define GENERATE_SUPPLY    (1u << 11)
#define GENERATE_REACTIONS (1u << 12)
#define GENERATE_UNLOCK    (1u << 13)

#define GENERATE_PLAIN 0u /* flat plane, no limits on supply or time */
#define GENERATE_ALL   ((1u << 14) - 1)

/* Speed and rate limits may use the players' own timestamps. Not in ALL: needs level 2. */
#define GENERATE_TIMING (1u << 14)

/* Treasures may have codes. Not in ALL: needs level 4. */
#define GENERATE_CODES (1u << 15)

/* Misses may count for the speed limit. Not in ALL: needs level 7. */
#define GENERATE_MISSES (1u << 16)

struct generate_hunt {
    const char *name;
    uint32_t features;
    uint16_t treasures; /* 1 to TREASURES_MAX */
    int64_t start_ms;   /* start of play */
    int64_t length_ms;  /* duration; windows and opening times fall around it */
};

/* Returns a hunt that passes definition_check, with treasures numbered from 0. The caller frees it
 * with definition_free. */
struct definition *generate_definition(struct rng *rng, const struct generate_hunt *hunt);

/* Returns the next version of a hunt. Most treasures keep their ids and change at random, except in
 * what is immutable (whether they are limited, and the plane). Some are removed, and some are added
 * with ids from t`*next_id` up. */
struct definition *generate_next(struct rng *rng, const struct generate_hunt *hunt,
                                 const struct definition *before, uint32_t *next_id);

/* The players of one hunt, with the actions that they sent and the treasures that they know they
 * have. */
struct generate_players;

/* The caller owns the definition, which must outlive the players or last until generate_change. */
struct generate_players *generate_players_new(struct rng *rng, uint32_t players, uint16_t hunt,
                                              const struct definition *definition);
void generate_players_free(struct generate_players *players);

/* Switches the players to the treasures of a newly active version. */
void generate_change(struct generate_players *players, const struct definition *definition);

/* Generates a random player's next action. Most are new claims: 60 % at no particular place, 30 %
 * at a treasure that the player has, 10 % at one that they lack. Some are reactions, if the hunt
 * allows them. A few are retries, reuse a seq with different content, skip seqs, or use a skipped
 * or very old seq. In a hunt with a route, most claims are at a treasure that the player lacks. */
void generate_action(struct generate_players *players, struct rng *rng, int64_t now_ms,
                     struct action *ret_action);

/* Generates a correction for one of the players: a ban, an unban, a score adjustment or a void. A
 * void often names a claim that is not a find or is already voided. */
void generate_correction(const struct generate_players *players, struct rng *rng,
                         struct correction *ret_correction);
/* Shows the reason for every other `number`, where that is possible. It draws no random number. */
void generate_show_reason(struct correction *correction, uint32_t level, uint64_t number);

/* Makes the players advance their seqs to the end of the sequence space, in steps that are allowed
 * there (hunt/window.h). */
void generate_high_seqs(struct generate_players *players);

/* Makes the players name the treasures that they answer, and ask for tips and skips
 * (generate_questions.h). Their corrections then include grants. */
void generate_named_claims(struct generate_players *players);

/* Makes the players play as those of a timed hunt do. They arrive one after another during the
 * hunt's length, usually look for the start first, soon look for the finish, and with `timing:
 * player` often send their claims late. */
void generate_timed_play(struct generate_players *players, const struct generate_hunt *hunt);

/* Generates a repair of a player's timer, a retry of the last one, or a void of their finish. Some
 * times are reversed, in the future, or long ago. */
void generate_repair(struct generate_players *players, struct rng *rng, int64_t now_ms,
                     struct correction *ret_correction);

/* Records a result. A player with high seqs continues from the seq that the result suggests. */
void generate_learn(struct generate_players *players, const struct result *result);

uint32_t generate_players_count(const struct generate_players *players);
const struct player_id *generate_player(const struct generate_players *players, uint32_t at);

#endif
