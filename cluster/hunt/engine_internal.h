/* cluster/hunt/engine_internal.h -- The engine's internal state, shared by its own files only. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_INTERNAL_H
#define CAIRN_CLUSTER_HUNT_ENGINE_INTERNAL_H

#include "cluster/hunt/attempts.h"
#include "cluster/hunt/awards.h"
#include "cluster/hunt/claims.h"
#include "cluster/hunt/corrections.h"
#include "cluster/hunt/decisions.h"
#include "cluster/hunt/engine.h"
#include "cluster/hunt/engine_capacity.h"
#include "cluster/hunt/engine_rank.h"
#include "cluster/hunt/given.h"
#include "cluster/hunt/hunts.h"
#include "cluster/hunt/names.h"
#include "cluster/hunt/players.h"
#include "cluster/hunt/receipts.h"
#include "cluster/hunt/received.h"
#include "cluster/hunt/work.h"
#include "cluster/values/levels.h"

/* Average capacity for distinct emoji per player; few hunts have more. */
#define RECEIVED_PER_PLAYER 4

struct engine {
    struct engine_config config;
    struct players players;
    struct names names;
    struct names tags; /* of erased players, as text (engine_tag_player) */
    struct names divisions;
    struct receipts receipts;
    struct received received;
    struct share_tally received_by_hunt;
    struct claims claims;
    struct share_tally pending_claims, open_claims; /* all, and those of the open epoch */
    struct awards awards;
    struct given given; /* in the open epoch */
    struct decisions decisions;
    struct corrections corrections;
    struct attempts attempts;
    uint32_t level;                      /* of the log so far */
    struct hunt_state *hunts[HUNTS_MAX]; /* NULL: not learned */
    uint64_t settled_next;               /* the first unsettled epoch */
    uint64_t settled_digest;
    struct engine_tally tally;
    struct engine_rank *ranks;
    uint64_t work;            /* since engine_collect_work() */
    struct intern_pool *pool; /* NULL: none */
};

/* Returns NULL if no version of the hunt has been learned. */
struct hunt_state *engine_hunt(const struct engine *engine, uint16_t hunt);

/* Adds an unknown player at the stamp `hlc`. The range must not be full. */
struct player *engine_add_player(struct engine *engine, uint16_t hunt,
                                 const struct player_id *player, uint64_t hlc);

/* Sets or, with "", removes the name of a player, and notes the change on the board. */
void engine_set_name(struct engine *engine, struct player *player, const struct player_name *name,
                     bool own);

/* Sets the division of a player, and notes the change on the board. */
void engine_store_division(struct engine *engine, struct player *player,
                           const struct name *division);

/* Returns the index of the first of `count` records whose stamp is at least `from`. The records are
 * sorted by stamp and `stride` bytes apart; `stamp` points to the first one's. */
uint32_t engine_seek(const uint64_t *stamp, size_t stride, uint32_t count, uint64_t from);

/* Points (at least 1) of the claim stamped `hlc`, which boards count from the stamp `from`. */
struct gain {
    uint32_t points;
    uint64_t hlc;
    uint64_t from;
};
void engine_gain(struct engine *engine, struct player *player, const struct gain *gain);

/* Returns the seq that a grant can use, or 0 if there is none. */
uint32_t engine_unused_seq(const struct engine *engine, const struct player *player);

/* Records a find that the organiser grants, or a pending claim if the treasure is limited, as the
 * last receipt, for which there must be space. */
struct granted_find {
    const struct treasure *treasure;
    uint32_t seq, points;
    enum how how;
};
void engine_add_granted(struct engine *engine, struct player *player,
                        const struct granted_find *find, const struct moment *moment);

/* Applies a CORRECTION_GRANT to a known player, and sets the status, `refusal` and `receipt`. */
void engine_grant(struct engine *engine, struct player *player, const struct correction *grant,
                  const struct moment *moment, struct engine_corrected *corrected);

/* Returns true if the grant would store nothing, because the player holds the treasure. */
bool engine_holds_granted(const struct engine *engine, const struct correction *grant);

/* Applies a CORRECTION_TIME to a known player, and sets the status, `refusal`, `receipt` and
 * `timer`. */
void engine_repair(struct engine *engine, struct player *player, const struct correction *repair,
                   const struct moment *moment, struct engine_corrected *corrected);

/* Returns true if the repair would store nothing, because the times and the value would stay. */
bool engine_is_repaired(const struct engine *engine, const struct player *player,
                        const struct correction *repair);

/* Returns a player's clock. NULL is a newcomer. */
struct timer_state engine_timer_state(const struct engine *engine, const struct player *player);

/* Stores the clock. A player who is not `timed` needs space for a row, which gets the stamp. */
void engine_store_timer(struct engine *engine, struct player *player,
                        const struct timer_state *state, uint64_t hlc);

/* Stores the clock, and the row `times`, for which there must be space. If that has a finish, it is
 * the last receipt, with the row's stamp. */
void engine_store_times(struct engine *engine, struct player *player, struct timer_state state,
                        struct attempt times);

/* Returns the ATTEMPT_TIMES with this stamp, or NULL. */
const struct attempt *engine_times_at(const struct engine *engine, uint64_t hlc);

/* Returns the elapsed seconds of a finish, or 0 if it has none or the receipt is no finish. */
uint32_t engine_finish_seconds(const struct engine *engine, const struct receipt *receipt);

/* Reads a player's timer as of the moment's `hlc` and `paused_at_ms`. */
struct engine_timer engine_read_timer(const struct engine *engine, const struct player *player,
                                      const struct moment *moment);

/* Returns the stamp to which a grant has backdated the receipt, or 0. */
uint64_t engine_as_of(const struct engine *engine, const struct receipt *receipt);

/* Voids a receipt that counts, with a correction that has these texts and must fit. */
void engine_void(struct engine *engine, struct player *player, uint32_t receipt,
                 const struct correction *texts, const struct moment *moment);

/* Returns the sum of a player's attempts at a treasure. NULL is a newcomer. */
struct attempts_made engine_attempts_made(const struct engine *engine, const struct player *player,
                                          uint16_t treasure);

/* Returns the player's current board entry. */
struct board_entry engine_board_entry_of(const struct engine *engine, const struct player *player);

/* Returns the stamp from which boards count a receipt's points. */
uint64_t engine_counts_from(const struct engine *engine, const struct receipt *receipt);

/* These return true if the void or ban applied before `before`, the first stamp of an epoch. */
bool engine_voided_before(const struct engine *engine, const struct receipt *receipt,
                          uint64_t before);
bool engine_banned_before(const struct engine *engine, const struct player *player,
                          uint64_t before);

/* The counterpart of engine_gain for a corrected player: recomputes the score and its stamp. */
void engine_rescore(struct engine *engine, struct player *player, uint64_t from);

/* Rebuilds a board's top list from all players. */
void engine_fill_board(struct engine *engine, uint16_t hunt);

/* A player's score and tie-break stamp, computed from all valid claims and adjustments. */
struct engine_total {
    int64_t score;
    uint64_t hlc;
};
struct engine_total engine_add_up(const struct engine *engine, const struct player *player);

/* The same, as the boards counted it before `before`, the first stamp of an epoch. */
struct engine_total engine_total_before(const struct engine *engine, const struct player *player,
                                        uint64_t before);

/* Adds each treasure number below `end` to the page's list for its outcome: found, pending, won or
 * lost. */
void engine_page_outcomes(struct player_page *page, const uint8_t *outcomes, uint16_t end);

/* Records a correction of the player, or their erasure, and its decision; a grant or a repair has
 * none, since its find is its event. It must fit. Returns its reference. */
uint32_t engine_add_correction(struct engine *engine, struct player *player,
                               const struct corrected *corrected, const struct correction *texts,
                               const struct moment *moment);

/* Returns true if the player counts towards `join.max` in a hunt with `join.reuse`. */
static inline bool player_holds_join_slot(const struct player *player)
{
    return player->generation != 0 && !player->banned && !player->erased;
}

/* Returns false if the player in this slot has no tag. */
bool engine_tag(const struct engine *engine, uint32_t slot, struct player_id *ret_tag);

#endif
