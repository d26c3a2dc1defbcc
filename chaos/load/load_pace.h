/* chaos/load/load_pace.h -- The schedule of simulated players who try to finish the hunt within the
 * run (--finish).
 *
 * Each player has a time by which they want all treasures, and seeks the next one only while they
 * are behind that schedule. Finds are thus spread over the run, however few the players are. After
 * a failed attempt, such as `too_fast`, a player backs off, so that others get the claims.
 *
 * No I/O; not thread-safe. */
#ifndef CAIRN_CHAOS_LOAD_LOAD_PACE_H
#define CAIRN_CHAOS_LOAD_LOAD_PACE_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/values/action.h"

/* The first of the fastest players. They get half of all reactions, to reach any `unlock`. */
#define LOAD_PACE_FAVOURITE 1

struct load_pace_player {
    int64_t retry_ms;   /* end of the backoff */
    uint32_t reactions; /* received */
    uint16_t treasure;  /* the one being tapped, while `taps` is above 0 */
    uint8_t taps;
    uint8_t failures; /* consecutive */
};

struct load_pace {
    struct load_pace_player *players; /* NULL: the run has no schedule */
    int64_t start_ms;                 /* set by the caller when the run starts */
    int64_t length_ms;
    uint16_t treasures;
};

/* May return STATUS_NO_MEMORY. The fini accepts a zeroed struct. */
MUST_USE enum status load_pace_init(struct load_pace *ret_pace, uint32_t players,
                                    uint16_t treasures, int64_t length_ms);
void load_pace_fini(struct load_pace *pace);

/* Returns true if a player with `held` finds should have another by now. */
bool load_pace_is_behind(const struct load_pace *pace, uint32_t player, uint16_t held,
                         int64_t time_ms);

/* Returns true if the player also guesses, takes tips, skips, and leaves their route. */
bool load_pace_is_careless(uint32_t player);

/* Starts or lengthens the player's backoff. */
void load_pace_back_off(struct load_pace_player *player, int64_t time_ms);

/* Records the outcome of a claim on a treasure that the player lacked. */
void load_pace_learn(struct load_pace_player *player, uint16_t treasure, enum outcome outcome,
                     int64_t time_ms);

#endif
