/* cluster/epochs/global_board.h -- Global board: the leaderboards of all hunts across all ranges at
 * the end of an epoch, merged from the available summaries.
 *
 * A board is complete if it includes every range; every node then builds the same board. Otherwise
 * it is partial: it lists the missing ranges and does not count their players.
 *
 * A player's rank is 1 plus the number of players with a higher score. The exception is a hunt in
 * which the first to reach a score wins ties. In its top list the rank is the position, and only
 * equal scores with equal times share one. Its unlisted players rank after all listed ones, also
 * after those with the same score; among themselves, equal scores share a rank. A listed player has
 * the same rank in every response.
 *
 * A board also holds the frozen boards of the hunts that are frozen by then. A hunt's freeze is
 * that of its highest version in any summary. Its frozen board is partial while a range is missing
 * or does not have that freeze. Hunts that lack the same ranges share a frozen board, so there is
 * usually one.
 *
 * Only the hunts whose sections differ from those of a base board are merged; the others are shared
 * with it. The result does not depend on the base.
 *
 * A board is immutable and its reference count is atomic, so any thread may read it. */
#ifndef CAIRN_CLUSTER_EPOCHS_GLOBAL_BOARD_H
#define CAIRN_CLUSTER_EPOCHS_GLOBAL_BOARD_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "cluster/epochs/global_hunt.h"
#include "cluster/epochs/summary.h"
#include "cluster/hunt/board.h"
#include "cluster/hunt/definition.h"

struct global_board {
    atomic_uint references;
    uint64_t from, through; /* epochs covered; a partial board covers one */
    bool complete;
    uint32_t ranges, ranges_in;
    uint32_t *missing;          /* ranges - ranges_in elements, ascending */
    struct summary **summaries; /* indexed by range, and held; NULL: missing */
    uint32_t hunt_count;
    struct global_hunt **hunts;  /* sorted by number */
    uint64_t settled_next;       /* it counts all earlier epochs' awards; 0 if it is partial */
    bool has_endings;            /* it is complete, and all its summaries list the ended hunts */
    uint32_t ended[HUNTS_MAX];   /* by hunt: the version with which they all list it; else 0 */
    struct global_board *frozen; /* the first of its frozen boards, or the next; NULL: none */
    uint64_t digest;             /* covers the missing ranges and hunt digests, not the epoch */
};

struct global_input {
    uint64_t from, through;
    uint32_t ranges;
    /* Indexed by range; NULL if missing. Each has at most UINT32_MAX / ranges players. */
    struct summary *const *summaries;
    struct global_board *base; /* of the same cluster, not a frozen one; NULL: none */
};

/* Builds a board with one reference, owned by the caller. Can return STATUS_NO_MEMORY. */
MUST_USE enum status global_board_new(const struct global_input *input,
                                      struct global_board **ret_board);

/* The same in steps. The build holds the input's summaries and base. global_build_new() returns
 * NULL if out of memory.
 *
 * A step adds its cost to *work, in units of one pass over one bucket (about 5 ns). It ends once
 * *work has reached `work_max`, and sets *ret_board to NULL, or else with the finished board. After
 * a board or an error, only free the build. */
struct global_build;
struct global_build *global_build_new(const struct global_input *input);
void global_build_free(struct global_build *build);
MUST_USE enum status global_build_step(struct global_build *build, size_t *work, size_t work_max,
                                       struct global_board **ret_board);

struct global_board *global_board_hold(struct global_board *board);
void global_board_release(struct global_board *board);

/* Returns NULL if nobody has played the hunt. */
const struct global_hunt *global_board_hunt(const struct global_board *board, uint16_t hunt);

/* Returns the frozen board that has the hunt as of epoch `last`, or NULL. `board` may be NULL. No
 * reference is taken. */
struct global_board *global_board_frozen(const struct global_board *board, uint16_t hunt,
                                         uint64_t last);

/* Returns the memory that the board does not share with `other` (optional), without summaries. */
size_t global_board_memory(const struct global_board *board, const struct global_board *other);

/* Returns the rank of a player with this score. If they are in the top list, returns the listed
 * rank regardless of the score. Returns 0 if the board does not include the hunt. */
uint64_t global_board_rank(const struct global_board *board, uint16_t hunt, int64_t score,
                           const struct player_id *player);

#endif
