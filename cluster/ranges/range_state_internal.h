/* cluster/ranges/range_state_internal.h -- Private definition of a range's state.
 *
 *   range_state.c     applies records
 *   range_versions.c  schedules and activates versions of hunts
 *   range_closing.c   decides which hunts have ended
 *   range_capacity.c  raises the capacity
 *   range_snapshot.c  writes snapshots
 *   range_restore.c   reads snapshots
 *   range_backup.c    queries for backups
 *   range_recover.c   changes for recovery
 *   ../legacy/        applies what only logs of earlier levels have */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_STATE_INTERNAL_H
#define CAIRN_CLUSTER_RANGES_RANGE_STATE_INTERNAL_H

#include "cluster/hunt/graveyard.h"
#include "cluster/legacy/retained_freezes.h"
#include "cluster/ranges/range_ended.h"
#include "cluster/ranges/range_frozen.h"
#include "cluster/ranges/range_kept.h"
#include "cluster/ranges/range_pauses.h"
#include "cluster/ranges/range_state.h"
#include "cluster/ranges/range_supplies.h"
#include "cluster/ranges/settling.h"

/* Limit of pending versions. */
#define COMING_MAX (HUNT_VERSIONS_SCHEDULED_MAX * HUNTS_MAX)

/* A pending hunt version: awaiting its epoch, or RESOLVE (legacy/range_promises.h). */
struct coming {
    uint16_t hunt;
    uint32_t version;
    uint64_t promise;     /* last epoch that may open while unresolved; then PROMISE_NONE */
    uint64_t active_from; /* once resolved; if that has opened, the version is deferred */
    uint32_t resumed;     /* the pause that is over from then on; 0: none */
    struct definition *definition;
};

struct range_state {
    uint32_t range, ranges;
    uint32_t epoch_ms;
    uint32_t players_max; /* of the cluster, as far as this log knows */
    uint32_t level;       /* highest of any record so far */
    uint64_t last_hlc;
    uint64_t open_epoch;
    uint64_t digest;
    uint64_t expiry_from_ms; /* no photo expires before this time */
    struct engine *engine;
    uint64_t settle_next; /* first epoch that this range has not settled */
    struct settling settling;
    struct range_supplies supplies;
    struct range_kept kept;
    struct range_pauses pauses;
    struct range_frozen frozen;
    struct retained_freezes retained;
    struct range_ended ended;
    uint32_t coming_count;
    struct coming coming[COMING_MAX];
    uint32_t learned[HUNTS_MAX];           /* newest version learned */
    struct definition *judging[HUNTS_MAX]; /* the active version; NULL: none */
    struct graveyard graveyard;            /* defers freeing definitions during a snapshot */
    struct intern_pool *pool;              /* NULL: the definitions are not shared */
    /* Not replicated: for range_state_outdated_epoch(). */
    uint64_t judged_epoch[HUNTS_MAX]; /* the last with a judged action or a correction */
    uint64_t outdated_epoch[HUNTS_MAX];
};

/* Returns the stamp of the first of n actions in a record stamped `stamp`. */
uint64_t range_state_stamp(const struct range_state *state, uint64_t stamp, uint32_t n);

/* Returns the number of stamps that the record takes: one per decision, and at least one. */
uint32_t range_state_stamps(const struct range_state *state, const struct record *record);

#endif
