/* cluster/epochs/global_board.h -- Global board: the leaderboards of all hunts across all ranges at
 * the end of an epoch, merged from the available summaries.
 *
 * A board is complete if it includes every range; every node then builds the same board. Otherwise
 * it is partial: it lists the missing ranges and does not count their players.
 *
 * A player's rank is 1 plus the number of players with a higher score. The exception is the top
 * list of a hunt in which the first to reach a score wins ties: there the rank is the position in
 * the list. A listed player has that same rank in every response.
 *
 * From LEVEL_FROZEN_FIXED on, a complete board holds a second one with the frozen boards of the
 * hunts that are frozen by then.
 *
 * A board is immutable and its reference count is atomic, so any thread may read it. */
#ifndef CAIRN_CLUSTER_EPOCHS_GLOBAL_BOARD_H
#define CAIRN_CLUSTER_EPOCHS_GLOBAL_BOARD_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "cluster/epochs/summary.h"
#include "cluster/hunt/board.h"
#include "cluster/hunt/definition.h"

struct global_entry {
    uint64_t rank;
    struct board_entry entry;
    uint32_t name; /* offset into the hunt's `names`; 0: no name */
};

#define GLOBAL_PLACES 2048

struct global_hunt {
    uint16_t hunt;
    enum ties ties;
    uint64_t players;
    uint32_t bucket_count;
    uint32_t *scores; /* distinct scores, ascending */
    uint32_t *above;  /* number of players above each score */
    uint32_t entry_count;
    struct global_entry *entries; /* the best BOARD_TOP, best first */
    char *names; /* NUL-terminated, as of the epoch's end; NULL: no entry has a name */
    size_t names_bytes;
    /* Hashes number, ties, players, histogram, and entries with ranks and names; not the epoch. */
    uint64_t digest;
    /* Frozen boards only: the last public epoch, and the awards up to then by treasure number. */
    uint64_t frozen_last;
    uint32_t *awards;
    uint16_t places[GLOBAL_PLACES]; /* hash table by player: entry index + 1; 0: free */
};

struct global_summary {
    uint32_t range;
    uint64_t bytes;
    uint64_t digest;
};

struct global_board {
    atomic_uint references;
    uint64_t from, through; /* epochs covered; a partial board covers one */
    bool complete;
    uint32_t ranges, ranges_in;
    uint32_t *missing;                /* ranges - ranges_in elements, ascending */
    struct global_summary *summaries; /* ranges_in elements, sorted by range */
    uint32_t hunt_count;
    struct global_hunt *hunts;   /* sorted by number */
    uint64_t settled_next;       /* it counts the awards of all earlier epochs' claims */
    struct global_board *frozen; /* NULL: none */
    uint64_t digest;             /* covers the missing ranges and hunt digests, not the epoch */
    size_t bytes;                /* memory used, for metrics */
};

struct global_input {
    uint64_t from, through;
    uint32_t ranges;
    /* Indexed by range; NULL if missing. Each has at most UINT32_MAX / ranges players. */
    struct summary *const *summaries;
};

/* Builds a board with one reference, owned by the caller. Does not retain the input. Returns
 * STATUS_CORRUPT if two ranges disagree on a hunt's tie rule, or STATUS_NO_MEMORY. */
MUST_USE enum status global_board_new(const struct global_input *input,
                                      struct global_board **ret_board);

struct global_board *global_board_hold(struct global_board *board);
void global_board_release(struct global_board *board);

/* Returns NULL if nobody has played the hunt. */
const struct global_hunt *global_board_hunt(const struct global_board *board, uint16_t hunt);

/* Returns the player's entry in the top list, or NULL. */
const struct global_entry *global_hunt_entry(const struct global_hunt *hunt,
                                             const struct player_id *player);

/* Returns the name of the entry's player, or NULL. */
const char *global_entry_name(const struct global_hunt *hunt, const struct global_entry *entry);

/* Returns the rank for this score. If `player` (optional) is in the top list, returns the listed
 * rank regardless of the score. Returns 0 if the board does not include the hunt. */
uint64_t global_board_rank(const struct global_board *board, uint16_t hunt, int64_t score,
                           const struct player_id *player);

#endif
