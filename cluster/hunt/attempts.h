/* cluster/hunt/attempts.h -- The tips, wrong or late answers, photos, timers and sold-out
 * claims of a range's players.
 *
 * A growing array (list.h) in log order, with an index by player and treasure. A player's record
 * holds only a flag, so a hunt without attempts costs nothing. Rows last as long as their hunt. */
#ifndef CAIRN_CLUSTER_HUNT_ATTEMPTS_H
#define CAIRN_CLUSTER_HUNT_ATTEMPTS_H

#include <stdint.h>

#include "cluster/base/cut.h"
#include "cluster/base/share.h"
#include "cluster/base/status.h"
#include "cluster/base/table.h"
#include "cluster/hunt/timer.h"
#include "cluster/values/answer_text.h"
#include "cluster/values/photo.h"

/* The values are stored in snapshots and are never reused. */
enum attempt_kind {
    ATTEMPT_NONE = 0,
    ATTEMPT_TIP = 1,   /* at most TIPS_MAX per player and treasure */
    ATTEMPT_WRONG = 2, /* at most TRIES_MAX */
    ATTEMPT_LATE = 3,  /* at most one: an answer made in time that arrived after the end */
    ATTEMPT_PHOTO = 4, /* at most TRIES_MAX, one for each find */
    /* From LEVEL_TIMERS. Their treasure is TREASURE_NONE, so no reader of answers meets them. They
     * can share their stamp with one row of the other kinds, which comes first. */
    ATTEMPT_TIMER = 5, /* at most one per player, which claims update */
    ATTEMPT_TIMES = 6, /* one per finish and per repair; found by its stamp, not by the index */
    /* From LEVEL_GIFTS: a player's first claim on a prize that was sold out, for the first
     * SOLD_OUT_KEPT_MAX players. Indexed by the prize, so no reader of answers meets them. */
    ATTEMPT_SOLD_OUT = 7,
};

/* An emptied row names no photo, but still counts as a try. */
struct photo_row {
    struct photo photo; /* all zeros once the row is emptied */
    uint32_t seq;       /* of the find */
    uint16_t days;      /* of retention */
    bool rejected;      /* the find was voided */
};

struct attempt {
    uint64_t hlc;
    uint32_t player; /* slot in the player array */
    uint32_t cost;   /* in points, as of the version that was active */
    uint16_t treasure;
    uint8_t kind; /* enum attempt_kind */
    union {
        struct answer_text answer;  /* WRONG and LATE; empty after an erasure */
        struct photo_row photo_row; /* PHOTO */
        struct timer_state timer;   /* TIMER */
        uint16_t hunt;              /* SOLD_OUT; set by attempts_add() */
        /* TIMES; its `cost` is that of the attempts at the finish. */
        struct TIMER_PACKED {
            struct timer_result times;
            uint64_t log_index;
        };
    };
};

/* The state of a photo's row in a snapshot. */
enum photo_row_state { PHOTO_ROW_KEPT = 0, PHOTO_ROW_EMPTIED = 1, PHOTO_ROW_REJECTED = 2 };

static inline bool attempt_has_photo(const struct attempt *attempt)
{
    return attempt->kind == ATTEMPT_PHOTO && attempt->photo_row.photo.bytes > 0;
}

struct attempts {
    struct attempt *list;
    uint32_t count, capacity, allocated;
    struct share_tally by_hunt;
    struct photo_usage photos[HUNTS_MAX];
    uint32_t photo_count; /* of all hunts */
    struct table index;
    struct cut cut; /* while a snapshot is being taken */
};

/* `players` is the range's player capacity. May return STATUS_NO_MEMORY. */
MUST_USE enum status attempts_init(struct attempts *attempts, uint32_t players);
void attempts_fini(struct attempts *attempts);

void attempts_raise_capacity(struct attempts *attempts, uint32_t players);

/* Returns the rows that a hunt with this many players may hold in this many ranges, from
 * LEVEL_ATTEMPT_LIMITS on. Each range enforces its own part, and the share rule (base/share.h). */
uint64_t attempts_limit(uint32_t ranges, uint64_t players);

/* Returns the rows that the share rule gives a single hunt. */
uint32_t attempts_hunt_max(const struct attempts *attempts);

/* Adds a copy. The array must not be full. */
void attempts_add(struct attempts *attempts, const struct attempt *attempt, uint16_t hunt);

/* An iterator over a player's rows for one treasure, in no particular order. attempts_next returns
 * NULL after the last. */
struct attempts_walk {
    const struct attempts *attempts;
    struct table_probe probe;
    uint32_t owner; /* a player's slot, or a number that stands for a hunt */
    uint16_t treasure;
};
struct attempts_walk attempts_of_player(const struct attempts *attempts, uint32_t player,
                                        uint16_t treasure);
/* The same for the SOLD_OUT rows of a prize. */
struct attempts_walk attempts_of_prize(const struct attempts *attempts, uint16_t hunt,
                                       uint16_t treasure);
const struct attempt *attempts_next(struct attempts_walk *walk);

/* Returns the player's SOLD_OUT row, or NULL. `walk` is that of a prize. */
const struct attempt *attempts_find_sold_out(struct attempts_walk walk, uint32_t player);
/* Returns true if the prize may get a SOLD_OUT row for the player. */
bool attempts_lack_sold_out(struct attempts_walk walk, uint32_t player);

/* The sum of a player's rows for one treasure. */
struct attempts_made {
    uint32_t tips, wrong, photos;
    uint32_t tip_costs, wrong_costs;
    bool late;     /* it has a late answer, which the other members ignore */
    bool rejected; /* one of the photos was rejected */
    bool repeated; /* one of the wrong answers equals `answer`, which may be NULL */
};
struct attempts_made attempts_made(const struct attempts *attempts, uint32_t player,
                                   uint16_t treasure, const struct answer_text *answer);

/* Returns true if one of the player's wrong answers has the normal form of this one, which is not
 * cut. Those that are cut do not count. */
bool attempts_have_form(const struct attempts *attempts, uint32_t player, uint16_t treasure,
                        const struct answer_text *answer);

/* Removes the text or the photo from the row at this index, which belongs to `hunt`. */
void attempts_empty(struct attempts *attempts, uint32_t at, uint16_t hunt);

/* Empties a player's rows for one treasure. Their costs stay. */
void attempts_erase(struct attempts *attempts, uint32_t player, uint16_t treasure, uint16_t hunt);

/* Empties the row of the find with this seq, if it has one, and marks it as rejected. */
void attempts_reject_photo(struct attempts *attempts, uint32_t player, uint16_t treasure,
                           uint32_t seq, uint16_t hunt);

#endif
