/* cluster/hunt/timer.h -- The rules of a player's own clock (docs/hunts.md#the-timer). They are
 * pure; engine_timer.c stores their results as two kinds of row in attempts.h, so a hunt without a
 * timer pays nothing for it. The pauses to subtract are part of the definition.
 *
 * The clock is a few times that accepted claims have set. The passing of time writes nothing: a
 * cut-off is computed whenever a claim arrives or a page is read, so a final board stays final.
 * Times are milliseconds since 1970, and 0 means none. A claim's time is the one that `timing`
 * selects, so claims from a team's phones can arrive out of order. */
#ifndef CAIRN_CLUSTER_HUNT_TIMER_H
#define CAIRN_CLUSTER_HUNT_TIMER_H

#include <stdint.h>

#include "cluster/hunt/definition.h"
#include "cluster/values/result.h"

/* A finish that is the player's first find counts only after this long, because the two cards often
 * hang together. */
#define TIMER_EMPTY_RUN_S 60

enum timer_role { TIMER_NONE, TIMER_START, TIMER_FINISH };

/* With an alignment of 8, these would lengthen every row of attempts.h. */
#define TIMER_PACKED __attribute__((packed, aligned(4)))

/* One player's clock; all zeros before their first accepted claim. */
struct TIMER_PACKED timer_state {
    int64_t start_ms;
    int64_t first_ms, last_ms; /* the earliest and the latest time of an accepted claim */
    int64_t finish_ms;         /* of the finish that counts */
    uint64_t finish_hlc;       /* that finish's stamp */
    uint32_t lag_ms;           /* the longest delay in the arrival of an accepted claim */
    /* No claim can set the start: the organiser has, or the player played before the timer. */
    bool fixed;
};

/* The times of a finish or a repair. Immutable, so events and frozen boards can use them. */
struct TIMER_PACKED timer_result {
    int64_t start_ms, finish_ms;
    int64_t paused_ms;  /* between the two */
    uint32_t elapsed_s; /* 0 unless there are both */
    uint32_t penalty;   /* the points deducted */
};

enum timer_role timer_role(const struct definition *definition, const struct treasure *treasure);

/* Returns the treasure with this id, or NULL. Linear in their number. */
const struct treasure *timer_treasure(const struct definition *definition, const struct name *id);

/* A stretch of a player's time. `paused_at_ms` is the start of the pause in force, or 0. */
struct timer_span {
    int64_t from_ms, to_ms;
    int64_t paused_at_ms;
};
int64_t timer_paused_ms(const struct definition *definition, struct timer_span span);
/* Returns the whole seconds without pauses, from 1 to ELAPSED_S_MAX. */
uint32_t timer_elapsed_s(const struct definition *definition, struct timer_span span);

/* Rule 2: returns WHY_FINISHED or WHY_CUTOFF if a claim made at `at_ms` is too late, else WHY_NONE.
 * Without a start, the cut-off counts from the first claim. */
enum why timer_ended(const struct definition *definition, const struct timer_state *state,
                     int64_t at_ms, int64_t paused_at_ms);

/* Rule 7: returns true if a claim of the start, made at `at_ms`, may start the clock. */
bool timer_may_start(const struct timer_state *state, int64_t at_ms);

/* Rule 9: records a claim of a treasure with this role. A finish moves up to the latest accepted
 * claim, so that a false clock cannot leave finds outside the time. */
void timer_accept(const struct definition *definition, struct timer_state *state,
                  enum timer_role role, int64_t at_ms);

/* Returns the result for the state's start and finish, and lowers *points, the finish's value, by
 * the penalty. Without a start they become 0. */
struct timer_result timer_result(const struct definition *definition,
                                 const struct timer_state *state, int64_t paused_at_ms,
                                 uint32_t *points);

/* The encoding in snapshots and peers' lists: i64 start, finish and paused, u32 seconds, u32
 * penalty. Decoding returns false if a value is out of range. */
#define TIMER_RESULT_BYTES (3 * 8 + 2 * 4)
void timer_result_encode(const struct timer_result *result, struct writer *writer);
bool timer_result_decode(struct timer_result *result, struct reader *reader);

/* Reads such a time. One that is out of range fails the reader. */
int64_t timer_take_ms(struct reader *reader);

#endif
