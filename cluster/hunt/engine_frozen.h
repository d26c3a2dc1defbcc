/* cluster/hunt/engine_frozen.h -- A hunt's frozen board in one range, which the range's summaries
 * carry beside the live board.
 *
 * It has the scores and awards that the boards counted before a stamp, but today's player ids and
 * bans. It is a function of the engine's state, so a replica that has kept it up to date and one
 * that builds it after a restart have the same board. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_FROZEN_H
#define CAIRN_CLUSTER_HUNT_ENGINE_FROZEN_H

#include <stdint.h>

#include "cluster/hunt/board.h"
#include "cluster/hunt/engine.h"

struct frozen_view {
    uint64_t before;      /* the first stamp that it does not count */
    uint32_t corrections; /* the number of the engine's corrections that it has seen */
    uint64_t renames;     /* board_renames() of the live board, when it was last seen */
    struct board *board;
    uint32_t awards[TREASURE_NUMBERS_MAX]; /* won in this range and not voided, by treasure */
};

/* Builds *view if it is NULL, and otherwise updates it. `before` is the first stamp of an epoch,
 * and no record with an earlier stamp may follow. Building scans all players of the range, and is
 * repeated after a ban, an unban, or the erasure of a player with a timer. A view is valid for one
 * hunt of one engine. Returns false if out of memory. */
bool frozen_view_update(struct frozen_view **view, struct engine *engine, uint16_t hunt,
                        uint64_t before);
/* Sets *view to NULL, which it may already be. */
void frozen_view_free(struct frozen_view **view);

/* Returns true if the player is on a frozen board that counts the scores before `before` and the
 * bans before `bans_before`. */
bool engine_frozen_counts(const struct engine *engine, uint16_t hunt,
                          const struct player_id *player, uint64_t before, uint64_t bans_before);

/* Undoes in `award` a void made at or after `before`. */
void engine_award_before(const struct engine *engine, uint16_t hunt, uint64_t before,
                         struct engine_award *award);

#endif
