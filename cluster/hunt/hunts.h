/* cluster/hunt/hunts.h -- A range's state for one hunt: the active version, treasure names, settled
 * awards and the board.
 *
 * A node has one of these per range and hunt, so it is small. What follows from the hunt's versions
 * is normally equal in all ranges: it is immutable and interned (base/intern.h), and a change
 * replaces it. The awards are allocated on first use. */
#ifndef CAIRN_CLUSTER_HUNT_HUNTS_H
#define CAIRN_CLUSTER_HUNT_HUNTS_H

#include <stdint.h>

#include "cluster/base/intern.h"
#include "cluster/base/status.h"
#include "cluster/hunt/awards.h"
#include "cluster/hunt/board.h"
#include "cluster/hunt/definition.h"
#include "cluster/hunt/places.h"
#include "cluster/hunt/stations.h"

/* The limit on distinct emoji counted individually, over all versions that were ever active.
 * Further emoji count only in players' totals. */
#define EMOJI_NUMBERS_MAX 64
#define EMOJI_NUMBER_NONE UINT16_MAX

/* What the versions say about one treasure number. It has no padding, because it is interned. */
struct treasure_facts {
    const struct name *name;     /* NULL: no learned version has the number */
    uint64_t first_epoch_plus_1; /* first active epoch; 0: never */
    uint64_t supply;             /* in the last active version; 0: not limited */
};

/* The settled awards of one limited treasure. */
struct settled_awards {
    uint32_t awarded;         /* cluster-wide, in settled epochs */
    uint32_t returned;        /* of these, voided since */
    struct award_chain chain; /* those of this range */
    struct candidate_count {
        uint32_t first, count;
    } candidates; /* scratch space for engine_candidates */
};

struct hunt_state {
    struct intern_pool *pool; /* NULL: nothing is shared */
    struct board *board;
    uint64_t score_from;     /* stamp after which boards count all of its players' points */
    uint32_t entered;        /* players who have, or had, a token */
    uint32_t holders;        /* of these, the ones who are neither banned nor erased */
    uint32_t unbans;         /* of any player */
    uint32_t returned_slots; /* of `join.max` */

    /* The active version; NULL and 0 when there is none yet. */
    const struct definition *definition; /* owned by the caller */
    uint32_t version;
    const struct places *places;
    const struct stations *stations; /* NULL: it has no route and no groups */

    /* By treasure number. */
    uint16_t names_count;  /* of `facts`; numbers below this may have a name */
    uint16_t awards_count; /* of `awards`; higher numbers have none */
    const struct treasure_facts *facts;
    struct settled_awards *awards;

    /* The names, in a block for each version that added any, so their addresses are stable. */
    const struct name **name_blocks;
    uint32_t name_block_count, name_block_capacity;

    /* The emoji of all versions that were ever active, by emoji number. */
    uint16_t emoji_count;
    const struct emoji *emoji;
};

/* Returns NULL if out of memory. */
struct hunt_state *hunt_state_new(uint32_t range, struct intern_pool *pool);
void hunt_state_free(struct hunt_state *hunt);

/* Registers the treasure names of a numbered definition. STATUS_INVALID: a number is too high or
 * duplicated. STATUS_CONFLICT: it belongs to another name. May return STATUS_NO_MEMORY. Nothing
 * changes on failure. */
MUST_USE enum status hunt_state_learn(struct hunt_state *hunt, const struct definition *definition);

/* Activates a learned version (at least 1) from `epoch` (below UINT64_MAX). Returns STATUS_INVALID
 * for other values, or STATUS_NO_MEMORY. Nothing changes on failure. */
MUST_USE enum status hunt_state_activate(struct hunt_state *hunt, uint32_t version,
                                         const struct definition *definition, uint64_t epoch);

/* Records the first epoch of each of a learned definition's treasures, in its order, unless an
 * earlier one is known. Returns STATUS_NO_MEMORY, changing nothing. */
MUST_USE enum status hunt_state_date(struct hunt_state *hunt, const struct definition *definition,
                                     const uint64_t *first_epochs);

/* Adds the number, without a name, if no learned version has reached it, so that its awards can be
 * stored. Aborts if out of memory. */
void hunt_state_reserve(struct hunt_state *hunt, uint16_t number);

/* Returns true if the definition changes the supply of a limited treasure, or removes one. */
bool hunt_state_changes_supply(const struct hunt_state *hunt, const struct definition *definition);

void hunt_state_end(struct hunt_state *hunt);

/* Returns true if the definition's treasures all are registered with the same names and numbers. */
bool hunt_state_knows(const struct hunt_state *hunt, const struct definition *definition);

/* Reads a new hunt's emoji and treasures from a snapshot of this level (engine_snapshot.h). Returns
 * STATUS_CORRUPT or STATUS_NO_MEMORY, after which the hunt can only be freed. */
MUST_USE enum status hunt_state_restore(struct hunt_state *hunt, struct reader *reader,
                                        uint32_t level);

/* Reactivates the version that was active in a snapshot, after the rest has been restored. Returns
 * STATUS_INVALID if it cannot have been active, or STATUS_NO_MEMORY. Nothing changes on failure. */
MUST_USE enum status hunt_state_resume(struct hunt_state *hunt, uint32_t version,
                                       const struct definition *definition);

/* Returns EMOJI_NUMBER_NONE if no active version had the emoji, or it is beyond
 * EMOJI_NUMBERS_MAX. */
uint16_t hunt_state_emoji(const struct hunt_state *hunt, const struct emoji *emoji);

/* Returns NULL if no learned version has this number. */
const char *hunt_state_treasure_id(const struct hunt_state *hunt, uint16_t number);

/* The next four take a number below `names_count`. */

/* Returns a name that is valid as long as the hunt; it is empty if the number has none. */
const struct name *hunt_state_name(const struct hunt_state *hunt, uint16_t number);

/* Returns the supply in the active version; 0: not limited. */
uint32_t hunt_state_supply(const struct hunt_state *hunt, uint16_t number);

/* Returns a limited treasure's remaining supply, as of the settled epochs. */
uint32_t hunt_state_left(const struct hunt_state *hunt, uint16_t number);

/* Returns the first epoch in which the treasure was active. It must have been active. */
uint64_t hunt_state_first_epoch(const struct hunt_state *hunt, uint16_t number);

/* Both pointers are valid until the next hunt_state_modify_awards(). That aborts if out of memory,
 * because a replica that cannot apply its log must stop. */
const struct settled_awards *hunt_state_awards(const struct hunt_state *hunt, uint16_t number);
struct settled_awards *hunt_state_modify_awards(struct hunt_state *hunt, uint16_t number);

#endif
