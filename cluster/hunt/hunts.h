/* cluster/hunt/hunts.h -- A range's state for one hunt: the active version, treasure names, settled
 * awards and the board. */
#ifndef CAIRN_CLUSTER_HUNT_HUNTS_H
#define CAIRN_CLUSTER_HUNT_HUNTS_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/hunt/awards.h"
#include "cluster/hunt/board.h"
#include "cluster/hunt/definition.h"
#include "cluster/hunt/places.h"

/* The limit on distinct emoji counted individually, over all versions that were ever active.
 * Further emoji count only in players' totals. */
#define EMOJI_NUMBERS_MAX 64
#define EMOJI_NUMBER_NONE UINT16_MAX

struct hunt_state {
    struct board *board;
    uint64_t score_from; /* stamp after which boards count all of its players' points */
    uint32_t entered;    /* players who have, or had, a token */
    uint32_t holders;    /* of these, the ones who are neither banned nor erased */
    uint32_t unbans;     /* of any player */

    /* The active version; NULL and 0 when there is none yet. */
    const struct definition *definition; /* owned by the caller */
    uint32_t version;
    struct places *places;

    /* By treasure number. */
    uint16_t names_count;                            /* numbers below this may have a name */
    uint32_t supply[TREASURE_NUMBERS_MAX];           /* in the active version; 0: not limited */
    uint32_t awarded[TREASURE_NUMBERS_MAX];          /* cluster-wide, in settled epochs */
    uint32_t returned[TREASURE_NUMBERS_MAX];         /* of these, voided since */
    struct award_chain awards[TREASURE_NUMBERS_MAX]; /* those of this range */
    struct candidate_count {
        uint32_t first, count;
    } candidates[TREASURE_NUMBERS_MAX];                /* scratch space for engine_candidates */
    uint64_t first_epoch_plus_1[TREASURE_NUMBERS_MAX]; /* first active epoch; 0: never */
    struct name names[TREASURE_NUMBERS_MAX];           /* empty: none; addresses are stable */

    /* The emoji of all versions that were ever active, by emoji number. */
    uint16_t emoji_count;
    struct emoji emoji[EMOJI_NUMBERS_MAX];
};

/* Returns NULL if out of memory. */
struct hunt_state *hunt_state_new(uint32_t range);
void hunt_state_free(struct hunt_state *hunt);

/* Registers the treasure names of a numbered definition. STATUS_INVALID: a number is too high or
 * duplicated. STATUS_CONFLICT: it belongs to another name. Nothing changes on failure. */
MUST_USE enum status hunt_state_learn(struct hunt_state *hunt, const struct definition *definition);

/* Activates a learned version (at least 1) from `epoch` (below UINT64_MAX). Returns STATUS_INVALID
 * for other values, or STATUS_NO_MEMORY. Nothing changes on failure. */
MUST_USE enum status hunt_state_activate(struct hunt_state *hunt, uint32_t version,
                                         const struct definition *definition, uint64_t epoch);

void hunt_state_end(struct hunt_state *hunt);

/* Returns true if the definition's treasures all are registered with the same names and numbers. */
bool hunt_state_knows(const struct hunt_state *hunt, const struct definition *definition);

/* Reactivates the version that was active in a snapshot, after the rest has been restored. Returns
 * STATUS_INVALID if it cannot have been active, or STATUS_NO_MEMORY. Nothing changes on failure. */
MUST_USE enum status hunt_state_resume(struct hunt_state *hunt, uint32_t version,
                                       const struct definition *definition);

/* Returns EMOJI_NUMBER_NONE if no active version had the emoji, or it is beyond
 * EMOJI_NUMBERS_MAX. */
uint16_t hunt_state_emoji(const struct hunt_state *hunt, const struct emoji *emoji);

/* Returns NULL if no learned version has this number. */
const char *hunt_state_treasure_id(const struct hunt_state *hunt, uint16_t number);

/* Returns a limited treasure's remaining supply, as of the settled epochs. */
uint32_t hunt_state_left(const struct hunt_state *hunt, uint16_t number);

/* Returns the first epoch in which the treasure was active. It must have been active. */
uint64_t hunt_state_first_epoch(const struct hunt_state *hunt, uint16_t number);

#endif
