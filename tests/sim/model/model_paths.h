/* tests/sim/model/model_paths.h -- Counters of the paths that the model took through the rules for
 * answers, routes, late claims, questions, grants, photos, timers and gifts. Their outcomes look
 * like any others, so tests assert on these counters that a random run was not vacuous. */
#ifndef CAIRN_TESTS_SIM_MODEL_MODEL_PATHS_H
#define CAIRN_TESTS_SIM_MODEL_MODEL_PATHS_H

#include <stdint.h>

enum model_path {
    MODEL_PATH_NONE,

    /* A claim matched a treasure that is barred to the player. */
    MODEL_PATH_OTHER_MEMBER,   /* another member of its group is assigned */
    MODEL_PATH_GROUP_HELD,     /* it is assigned, but the player holds another member */
    MODEL_PATH_OFF_ROUTE,      /* not among the next `ahead` stations */
    MODEL_PATH_LAST_TOO_EARLY, /* `last`, while a station is not held */

    /* A claim was accepted. */
    MODEL_PATH_STATION,
    MODEL_PATH_STARTS, /* on a station, from a player in `starts` */
    MODEL_PATH_LAST,
    MODEL_PATH_LATER_ANSWER, /* with an answer other than the first */
    MODEL_PATH_LATE_FIND,

    /* An action was rejected during the grace period. */
    MODEL_PATH_LATE_PRIZE, /* a limited treasure without a window was `closed` */
    MODEL_PATH_LATE_ENDED,

    /* From here on, the paths need level 12. A claim named its treasure. */
    MODEL_PATH_MATCHED, /* by a `match` other than `text` */
    MODEL_PATH_CHOSEN,
    MODEL_PATH_NO_CHOICE,
    MODEL_PATH_COUNTED,   /* a wrong answer, for `tries` or `wrong_cost` */
    MODEL_PATH_KEPT,      /* only for `keep_answers` */
    MODEL_PATH_KEPT_LATE, /* needs level 13 */
    MODEL_PATH_REPEATED,
    MODEL_PATH_SAME_FORM, /* this and the next need the second matcher */
    MODEL_PATH_NO_NUMBER,
    MODEL_PATH_FAILED,
    MODEL_PATH_FAILED_SPARE_TRY, /* the one after a void or an edit */
    MODEL_PATH_TIP,
    MODEL_PATH_TIP_AGAIN,
    MODEL_PATH_TIP_OUT_OF_ORDER,
    MODEL_PATH_SKIPPED,
    MODEL_PATH_COSTLY_FIND, /* after attempts with a cost */

    MODEL_PATH_BARE_CODE, /* the right code of a question that needs its name */
    MODEL_PATH_LOBBY,
    MODEL_PATH_NAMED_RETRY, /* of an answer that was first logged as a code */

    MODEL_PATH_GRANTED,
    MODEL_PATH_GRANTED_SKIP,
    MODEL_PATH_GRANT_HELD,
    MODEL_PATH_GRANT_GIVEN_UP, /* refused, because the treasure was skipped or failed */
    MODEL_PATH_GRANT_REFUSED,  /* for any other reason */
    MODEL_PATH_GRANT_VOIDED,
    MODEL_PATH_GRANT_SEQ_MET, /* by an action */

    /* From here on, the paths are those of photos. */
    MODEL_PATH_PHOTO, /* a find of a treasure without a place */
    MODEL_PATH_PHOTO_AT_PLACE,
    MODEL_PATH_PHOTO_STATION,
    MODEL_PATH_PHOTO_MISSING, /* a position alone, at a photo treasure */
    MODEL_PATH_UPLOAD_OLD,
    MODEL_PATH_UPLOAD_EARLY,
    MODEL_PATH_UPLOAD_AGAIN, /* a retry that names another upload */
    MODEL_PATH_PHOTO_REJECTED,
    MODEL_PATH_PHOTO_RETAKEN,
    MODEL_PATH_PHOTO_NO_TRIES,
    MODEL_PATH_PHOTO_SKIPPED, /* without `skip` */
    MODEL_PATH_PHOTO_ERASED,
    MODEL_PATH_PHOTO_EXPIRED,

    /* From here on, the paths are those of timed stations, timers and divisions. */
    MODEL_PATH_OPEN_ENDED,   /* a find in a window without an end */
    MODEL_PATH_ANY_REQUIRED, /* a find without all of `requires` */
    MODEL_PATH_TIP_EARLY,
    MODEL_PATH_TIP_DELAYED,
    MODEL_PATH_TIP_BEFORE_START,
    MODEL_PATH_START_CLOSED,
    MODEL_PATH_START_ARRIVES_LATE, /* after a find that was made later */
    MODEL_PATH_FINISH_CLOSED,
    MODEL_PATH_FORGOTTEN_START,
    MODEL_PATH_FINISH, /* with a time */
    MODEL_PATH_FINISH_OFFLINE,
    MODEL_PATH_FINISH_MOVED_UP,
    MODEL_PATH_FINISH_WORTH_0,
    MODEL_PATH_PENALTY,
    MODEL_PATH_PAUSE_SUBTRACTED,
    MODEL_PATH_AFTER_FINISH,
    MODEL_PATH_BEFORE_FINISH, /* a find that arrived after it */
    MODEL_PATH_CUT_OFF,
    MODEL_PATH_FINISH_VOIDED,
    MODEL_PATH_FINISHER_ERASED,
    MODEL_PATH_REPAIR,
    MODEL_PATH_REPAIR_FINISHES,
    MODEL_PATH_REPAIR_REPLACES,
    MODEL_PATH_REPAIR_REPEATED,
    MODEL_PATH_REPAIR_REFUSED,
    MODEL_PATH_DIVISION_JOINED,
    MODEL_PATH_DIVISION_SET,

    /* Each of these needs a special kind of run. */
    MODEL_PATH_FINISH_ALONE, /* after a minute without another find */
    MODEL_PATH_REPAIR_VOIDS_TWO,
    MODEL_PATH_PRIZE_AFTER_FINISH,
    MODEL_PATH_FIRST_GENERATION, /* a join names one above 1 */
    MODEL_PATH_TIMER_FULL,
    MODEL_PATH_REPAIR_FULL,
    MODEL_PATH_SOLD_OUT_FULL, /* the range has no space for an optional row */

    /* From here on, the paths are those of sold-out claims and gifts. */
    MODEL_PATH_SOLD_OUT_KEPT,
    MODEL_PATH_SOLD_OUT_ANSWER, /* kept after its answer was compared */
    MODEL_PATH_SOLD_OUT_WRONG,
    MODEL_PATH_SOLD_OUT_HELP,
    MODEL_PATH_SOLD_OUT_AGAIN,
    MODEL_PATH_SOLD_OUT_BEYOND, /* the range has 16 of that prize */
    MODEL_PATH_SOLD_OUT_OLD_LEVEL,
    MODEL_PATH_SOLD_OUT_GRANTED, /* by `as_of` */
    MODEL_PATH_GIFT_WON,
    MODEL_PATH_GIFT_LOST,
    MODEL_PATH_GIFT_VOIDED,
    MODEL_PATH_GIFT_HELD,
    MODEL_PATH_GIFT_SOLD_OUT,
    MODEL_PATH_GIFT_BARRED, /* the player is banned or erased */
    MODEL_PATH_GIFT_UNLIMITED,
    MODEL_PATH_GIFT_NO_JOIN,
    MODEL_PATH_GIFT_AFTER_END, /* without `join` */
    MODEL_PATH_GIFT_IN_PAUSE,

    MODEL_PATHS,
};

struct model_paths {
    uint64_t counts[MODEL_PATHS];
};

void model_paths_add(struct model_paths *sum, const struct model_paths *paths);

/* Return the name of a path that was taken fewer than `least` times, or NULL if there is none. The
 * second checks the paths that need level 12, the third those of photos but for expiry, the fourth
 * those of timers but for the special ones, the fifth those of gifts, and the first all others. */
const char *model_paths_missed(const struct model_paths *paths, uint64_t least);
const char *model_question_paths_missed(const struct model_paths *paths, uint64_t least);
const char *model_photo_paths_missed(const struct model_paths *paths, uint64_t least);
const char *model_timer_paths_missed(const struct model_paths *paths, uint64_t least);
const char *model_gift_paths_missed(const struct model_paths *paths, uint64_t least);

#endif
