/* tests/sim/model/model_paths.h -- Counters of the paths that the model took through the rules for
 * answers, routes and late claims. Their outcomes look like any others, so tests assert on these
 * counters that a random run was not vacuous. */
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

    MODEL_PATHS,
};

struct model_paths {
    uint64_t counts[MODEL_PATHS];
};

void model_paths_add(struct model_paths *sum, const struct model_paths *paths);

/* Returns the name of a path that was taken fewer than `least` times, or NULL if there is none. */
const char *model_paths_missed(const struct model_paths *paths, uint64_t least);

#endif
