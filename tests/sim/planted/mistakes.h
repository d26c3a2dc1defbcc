/* tests/sim/planted/mistakes.h -- Mistakes that an implementation of timers, divisions, timed
 * stations, gifts, detours and a rise of `replicas` could make. mistakes.c plants them in the
 * production code with linker wrappers. */
#ifndef CAIRN_TESTS_SIM_PLANTED_MISTAKES_H
#define CAIRN_TESTS_SIM_PLANTED_MISTAKES_H

enum mistake {
    MISTAKE_NONE,

    /* Times. */
    MISTAKE_ARRIVAL_TIME,   /* the timer ignores `timing: player` */
    MISTAKE_NO_CLAMP,       /* it believes any `time_ms` */
    MISTAKE_EARLY_FINISH,   /* a finish can precede an accepted claim */
    MISTAKE_FULL_MINUTES,   /* a started minute costs nothing */
    MISTAKE_LATER_PAUSE,    /* a pause that followed an offline finish is subtracted */
    MISTAKE_DROPPED_PAUSES, /* by an upload */

    /* Judging. */
    MISTAKE_START_AFTER_FIND,
    MISTAKE_SCORE_AFTER_FINISH,
    MISTAKE_SCORE_AFTER_CUTOFF,
    MISTAKE_REFUSE_EARLIER_FIND,  /* that arrives after the finish */
    MISTAKE_REFUSE_EARLIER_START, /* that arrives after a find */
    MISTAKE_REPAIR_TWICE,         /* a retry grants the finish again */
    MISTAKE_OLD_PENALTY,          /* stays when the start is repaired */

    /* Boards. */
    MISTAKE_IGNORE_FREE_FINISH, /* one worth 0 leaves the board as it is */
    MISTAKE_PRIZE_OVERWRITES_TIME,
    MISTAKE_VOID_KEEPS_TIME,
    MISTAKE_FINISH_THAWS,        /* a frozen board shows a later finish */
    MISTAKE_ERASURE_KEEPS_ORDER, /* of equal times */
    MISTAKE_SNAPSHOT_LOSES_LATEST,

    /* Divisions. */
    MISTAKE_ERASURE_CLEARS_DIVISION,
    MISTAKE_FROZEN_DIVISION, /* a change misses the frozen board */
    MISTAKE_UNSHARED_DIVISION_RANKS,

    /* Stations. */
    MISTAKE_EARLY_TIP,
    MISTAKE_PENDING_PREREQUISITE,
    MISTAKE_OPEN_WINDOW_BLOCKS_EXTEND,

    /* Gifts and sold-out claims. */
    MISTAKE_GIFT_WITHOUT_UNIT,
    MISTAKE_SNAPSHOT_LOSES_GIFT, /* its mark */
    MISTAKE_WRONG_ANSWER_KEPT,   /* as a sold-out claim */
    MISTAKE_KEPT_AT_LEVEL_13,
    MISTAKE_SEVENTEENTH_KEPT,
    MISTAKE_SOLD_OUT_UNKNOWN, /* to a grant with `as_of` */

    /* A rise of `replicas`. */
    MISTAKE_LEARNERS_SURVIVE, /* health guesses the voters from the placement */
    MISTAKE_DEAD_VOTER_STAYS, /* in a group that cannot grow yet */
    MISTAKE_ONE_PROMOTION,    /* without a second learner */
    MISTAKE_SNAPSHOT_LOSES_REPLICAS,

    /* Links. */
    MISTAKE_NO_PARTIAL_PROGRESS, /* a slow connection counts as silent until a message is whole */
};

/* The one that the product makes. */
extern enum mistake planted_mistake;

#endif
