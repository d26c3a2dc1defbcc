/* cluster/hunt/board.h -- The live leaderboard of one hunt in one range: an exact histogram of
 * scores, and the best BOARD_TOP players.
 *
 * Scores range from 0 to BOARD_SCORE_MAX. A stamp breaks ties; a finisher's seconds replace it, and
 * sort before every real stamp. The histogram is a tree of counters (score_tree.h).
 *
 * The top list holds up to 2 x BOARD_TOP candidates. It is pruned when full, and sorted only then
 * and when it is read. A pruned player has BOARD_TOP players above them, so can return only by
 * scoring again. Corrections can lower scores and remove players: the list stays correct while
 * BOARD_TOP candidates remain, and is otherwise rebuilt from all players.
 *
 * The process aborts if an update runs out of memory. Not thread-safe. */
#ifndef CAIRN_CLUSTER_HUNT_BOARD_H
#define CAIRN_CLUSTER_HUNT_BOARD_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/ids.h"

/* The maximum points for every treasure number that a hunt can use: 4096 x 10^6. */
#define BOARD_SCORE_MAX ((int64_t)TREASURE_NUMBERS_MAX * POINTS_MAX)

/* A position on a board. Sorted by descending score, then ascending hlc, range and player id. */
struct board_entry {
    int64_t score;
    uint64_t hlc; /* of the last claim that scored, or a time (board_stamp_seconds) */
    uint32_t range;
    struct player_id player;
};

/* The tie-break stamp of a player who has finished with a time is the elapsed seconds. Real stamps
 * are far higher, so less time wins, and players without a time follow. Returns those seconds, or 0
 * for a real stamp. */
static inline uint32_t board_stamp_seconds(uint64_t hlc)
{
    return hlc <= ELAPSED_S_MAX ? (uint32_t)hlc : 0;
}

/* Returns a negative value if `a` ranks before `b`, 0 if they are equal, else a positive value. */
int board_entry_compare(const struct board_entry *a, const struct board_entry *b);

struct board;

/* Returns NULL if out of memory. */
struct board *board_new(uint32_t range);
void board_free(struct board *board);

/* Adds a player with score 0. */
void board_join(struct board *board);

/* board_score raises a player's score from `before` to `after` (which must be higher), by the claim
 * stamped `hlc`. `slot` is the player's stable index in the range. */
struct board_change {
    uint32_t slot;
    struct player_id player;
    int64_t before, after;
    uint64_t hlc;
};
void board_score(struct board *board, const struct board_change *change);

/* Changes the id of the player in `slot`. That leaves the order as it is unless their stamp is a
 * time, which others can share; board_correct must then follow. */
void board_change_id(struct board *board, uint32_t slot, const struct player_id *player);

/* Like board_score, but the score may also fall, or stay the same with a different stamp. */
void board_correct(struct board *board, const struct board_change *change);

/* Removes a player whose score is `before`. The player may join again. */
void board_leave(struct board *board, const struct board_change *change);

/* Returns true if the top list has lost too many candidates to be complete. The caller must then
 * empty it, and offer every player who has points, with their current score (`after`) and `hlc`. */
bool board_needs_refill(const struct board *board);
void board_empty_top(struct board *board);
void board_offer(struct board *board, const struct board_change *change);

/* Notes that a player's name or division has changed, which summaries list with the top entries. */
void board_renamed(struct board *board);
/* Returns the number of changes of names and ids so far. */
uint64_t board_renames(const struct board *board);

/* Returns true if the board is new, or may have changed since the last call. */
bool board_collect_changed(struct board *board);

uint64_t board_players(const struct board *board);

/* Returns the number of distinct scores. */
uint64_t board_buckets(const struct board *board);

/* Lists the best players who have points, in order. Returns their number, at most BOARD_TOP. */
uint32_t board_top(struct board *board, struct board_entry entries[BOARD_TOP]);
/* Returns the slot of the player at `position` in that list. Valid until the board changes. */
uint32_t board_top_slot(const struct board *board, uint32_t position);

/* Lists the occupied scores above `after` (at least -1), in ascending order. Returns how many were
 * written; fewer than `capacity` means that there are no more. */
struct board_bucket {
    int64_t score;
    uint64_t players;
};
uint32_t board_buckets_after(const struct board *board, int64_t after, struct board_bucket *list,
                             uint32_t capacity);

/* Returns the memory use, for tests. */
uint64_t board_bytes(const struct board *board);

#endif
