/* cluster/hunt/engine_internal.h -- What the engine consists of. Only for its own files. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_INTERNAL_H
#define CAIRN_CLUSTER_HUNT_ENGINE_INTERNAL_H

#include "cluster/values/levels.h"
#include "cluster/hunt/awards.h"
#include "cluster/hunt/claims.h"
#include "cluster/hunt/corrections.h"
#include "cluster/hunt/decisions.h"
#include "cluster/hunt/engine.h"
#include "cluster/hunt/engine_rank.h"
#include "cluster/hunt/given.h"
#include "cluster/hunt/hunts.h"
#include "cluster/hunt/names.h"
#include "cluster/hunt/players.h"
#include "cluster/hunt/receipts.h"
#include "cluster/hunt/received.h"

/* Different emoji that players receive, on average: few hunts have more. */
#define RECEIVED_PER_PLAYER 4

struct engine {
    struct engine_config config;
    struct players players;
    struct names names;
    struct names tags; /* of erased players, as text (engine_tag_player) */
    struct receipts receipts;
    struct received received;
    struct claims claims;
    struct awards awards;
    struct given given; /* in the open epoch */
    struct decisions decisions;
    struct corrections corrections;
    uint32_t rules;                      /* of the log so far */
    struct hunt_state *hunts[HUNTS_MAX]; /* NULL: not learned */
    uint64_t settled_next;               /* every epoch before it is settled */
    uint64_t settled_digest;
    struct engine_tally tally;
    struct engine_rank *ranks;
};

/* NULL: no version of it has been learned. */
struct hunt_state *engine_hunt(const struct engine *engine, uint16_t hunt);

/* One who is not known yet, from the stamp `hlc` on; there must be room. */
struct player *engine_add_player(struct engine *engine, uint16_t hunt,
                                 const struct player_id *player, uint64_t hlc);

/* The first of `count` records whose stamp is not before `from`. They lie `stride` bytes apart, by
 * rising stamp; `stamp` is the first one's. */
uint32_t engine_seek(const uint64_t *stamp, size_t stride, uint32_t count, uint64_t from);

/* Points (at least 1) that a claim stamped `hlc` brings, and that boards count from a stamp on. */
struct gain {
    uint32_t points;
    uint64_t hlc;
    uint64_t from;
};
void engine_gain(struct engine *engine, struct player *player, const struct gain *gain);

/* Where he stands now. */
struct board_entry engine_place_of(const struct engine *engine, const struct player *player);

/* The stamp from which on boards count the points of a receipt. */
uint64_t engine_counts_from(const struct engine *engine, const struct receipt *receipt);

/* Whether boards up to that stamp, an epoch's start, knew of what was done by hand. */
bool engine_voided_before(const struct engine *engine, const struct receipt *receipt,
                          uint64_t before);
bool engine_banned_before(const struct engine *engine, const struct player *player,
                          uint64_t before);

/* The same for a player with corrections: his score and its stamp follow from all that stands. */
void engine_stand(struct engine *engine, struct player *player, uint64_t from);

/* Makes a board's top list again of all players. */
void engine_fill_board(struct engine *engine, uint16_t hunt);

/* Of what stands: his score, and the stamp beside it. */
struct engine_total {
    int64_t score;
    uint64_t hlc;
};
struct engine_total engine_add_up(const struct engine *engine, const struct player *player);

/* False: the player of this slot has no tag. */
bool engine_tag(const struct engine *engine, uint32_t slot, struct player_id *ret_tag);

#endif
