/* cluster/epochs/global_hunt.h -- One hunt's leaderboard across all ranges, merged from the
 * sections of their summaries. A division travels with the player's name, and the merge ranks
 * within it. The result is immutable and its reference count is atomic. The global boards of
 * successive epochs share it for as long as no section changes. */
#ifndef CAIRN_CLUSTER_EPOCHS_GLOBAL_HUNT_H
#define CAIRN_CLUSTER_EPOCHS_GLOBAL_HUNT_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "cluster/epochs/summary_section.h"

struct global_entry {
    uint64_t rank;
    struct board_entry entry;
    uint32_t name, division; /* offsets into the hunt's `names`; 0: none */
    /* Within the division. Everyone above a listed player is listed, so it is exact. */
    uint32_t division_rank;
};

#define GLOBAL_SLOTS 2048

struct global_hunt {
    atomic_uint references;
    uint16_t hunt;
    enum ties ties;
    uint64_t players;
    uint32_t bucket_count;
    uint32_t *scores; /* distinct scores, ascending */
    uint32_t *above;  /* number of players above each score */
    uint32_t entry_count;
    struct global_entry *entries; /* the best BOARD_TOP, best first */
    char *names; /* and divisions, NUL-terminated, as of the epoch's end; NULL: none */
    size_t names_bytes;
    /* Hashes number, ties, players, histogram, and all that the entries have; not the epoch. */
    uint64_t digest;
    /* Frozen boards only: the last public epoch, and the awards up to then by treasure number. */
    uint64_t frozen_last;
    uint32_t *awards;
    size_t bytes;                 /* memory used, for metrics */
    uint16_t slots[GLOBAL_SLOTS]; /* hash table by player: entry index + 1; 0: free */
};

/* A merge in progress. It runs in stages, each of which passes over the sections' buckets once, so
 * that a hunt with a million scores need not be merged in one go. */
struct global_hunt_merge {
    struct global_hunt *hunt; /* NULL: none in progress */
    const struct summary_section *const *sections;
    uint32_t ranges;
    enum { HUNT_MERGE_GATHER, HUNT_MERGE_SORT, HUNT_MERGE_COUNT, HUNT_MERGE_LIST } stage;
    size_t buckets, entries;         /* of all sections */
    uint64_t *block, *pairs, *spare; /* the two halves of `block`: score << 32 | players */
    uint64_t pair_bits;              /* the union of the pairs' bits */
    unsigned shift;                  /* of the digit that is sorted next */
};

struct global_hunt_input {
    /* Indexed by range; NULL where a range has none, but not all. They must outlast the merge. */
    const struct summary_section *const *sections;
    uint32_t ranges;
    bool frozen;
    uint64_t frozen_last;
};

/* Ties are shared if any section says so: a range may be late for the version that changed the
 * rule. Can return STATUS_NO_MEMORY. Call global_hunt_merge_fini() in any case. */
MUST_USE enum status global_hunt_merge_init(struct global_hunt_merge *merge,
                                            const struct global_hunt_input *input);
/* Leaves the struct zeroed, which it may already be. */
void global_hunt_merge_fini(struct global_hunt_merge *merge);

/* Runs one stage and adds its cost to *work (global_board.h). After the last, sets *ret_hunt to the
 * result, with one reference for the caller; before, to NULL. Can return STATUS_NO_MEMORY. */
MUST_USE enum status global_hunt_merge_step(struct global_hunt_merge *merge, size_t *work,
                                            struct global_hunt **ret_hunt);

struct global_hunt *global_hunt_hold(struct global_hunt *hunt);
void global_hunt_release(struct global_hunt *hunt);

/* Returns the player's entry in the top list, or NULL. */
const struct global_entry *global_hunt_entry(const struct global_hunt *hunt,
                                             const struct player_id *player);

/* These return the name or the division of the entry's player, or NULL. */
const char *global_entry_name(const struct global_hunt *hunt, const struct global_entry *entry);
const char *global_entry_division(const struct global_hunt *hunt, const struct global_entry *entry);

/* Returns the player's rank in this division, or 0 unless the top list has them in it. `hunt` may
 * be NULL. */
uint32_t global_hunt_division_rank(const struct global_hunt *hunt, const struct player_id *player,
                                   const struct name *division);

/* Counts the players with a higher score. Accepts any score. */
uint64_t global_hunt_above(const struct global_hunt *hunt, int64_t score);

#endif
