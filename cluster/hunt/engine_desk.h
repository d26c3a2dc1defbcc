/* cluster/hunt/engine_desk.h -- The part of a range's corrections that prize desks have made.
 *
 * A handover is an adjustment of zero points. A desk's corrections are handovers with the
 * organiser's role and the author DESK_AUTHOR, at every level. Only a range's leader needs them
 * counted, so applying a record does not do it. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_DESK_H
#define CAIRN_CLUSTER_HUNT_ENGINE_DESK_H

#include "cluster/base/share.h"
#include "cluster/values/correction.h"

#define DESK_AUTHOR     "desk"
#define HANDOVER_PREFIX "handed-" /* of its key */

struct engine;

bool correction_is_desks(const struct correction *correction);

/* All zeros: nothing is counted yet. */
struct desk_tally {
    uint32_t counted;         /* corrections of any author */
    uint64_t last_hlc;        /* of the last of those */
    struct share_tally costs; /* by corrections_cost() */
};

/* Counts the corrections since the last call, or all of them after a hunt's deletion. */
void engine_tally_desks(const struct engine *engine, struct desk_tally *tally);

/* Returns how often a desk has withdrawn the correction's key from its player. */
uint32_t engine_desk_undos(const struct engine *engine, const struct correction *correction);

#endif
