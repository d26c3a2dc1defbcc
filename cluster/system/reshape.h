/* cluster/system/reshape.h -- Configuration reconciler: picks a group leader's next membership
 * change towards the placement.
 *
 * It runs on each tick and is stateless, so a new leader continues from what it finds. It handles
 * the first matching case:
 *
 *   1. A leaving voter is dead and a staying learner could vote: remove the voter. Promoting first
 *      would count the dead voter in a larger quorum, which would be lost if the new one died.
 *   2. Too few voters stay and a learner could vote: promote it. An even number of voters is less
 *      available than one fewer, so a group grows from one to three, or from three to five, only
 *      when both learners have caught up.
 *   3. Enough voters stay and another is leaving: remove it. A leader first transfers leadership,
 *      to avoid waiting for an election.
 *   4. A placed replica is missing: add it as a learner. A leaving replica that was never added is
 *      also added and then removed, as the only proof that it never will be again.
 *   5. A learner is leaving: remove it.
 *
 * Voters change only if a majority of the new voters is reachable and has all committed entries, so
 * the change commits at once and the group stays available.
 *
 *   a planned move, C to D   ABC -> ABCD -> ABD
 *   C is dead                AB(C) -> AB -> ABD
 *   A alone, D and E new     A -> AD -> ADE
 *
 * Replicas are added in ascending number order, and a configuration records the highest number ever
 * used (raft/replica_set.h). A number up to that which is missing from a committed configuration
 * can never return, even if a later leader follows an older plan. That replica's data may be
 * deleted (reshape_is_out). */
#ifndef CAIRN_CLUSTER_SYSTEM_RESHAPE_H
#define CAIRN_CLUSTER_SYSTEM_RESHAPE_H

#include <stdint.h>

#include "cluster/raft/group.h"
#include "cluster/system/placement.h"

/* A replica of the current configuration, as its leader sees it. */
struct reshape_replica {
    uint64_t number;
    enum replica_role role;
    bool stays;    /* not leaving or gone in the placement */
    bool current;  /* replied recently, and has all committed entries */
    bool dead;     /* its node is down */
    bool leads;    /* it is the leader */
    bool can_lead; /* eligible for a leadership transfer */
};

struct reshape {
    uint32_t voters; /* desired count */
    uint32_t count;
    struct reshape_replica list[REPLICA_SET_MAX];
    uint64_t last; /* highest replica number ever used */
    const struct placed *placed;
};

enum reshape_kind {
    RESHAPE_DONE,
    RESHAPE_WAIT,      /* too few voters, and no learner can be promoted yet */
    RESHAPE_ADD,       /* as a learner */
    RESHAPE_PROMOTE,   /* a learner becomes a voter */
    RESHAPE_REMOVE,    /* from the configuration */
    RESHAPE_HAND_OVER, /* transfer leadership to the replica */
};

struct reshape_step {
    enum reshape_kind kind;
    uint64_t replica; /* its number */
};

struct reshape_step reshape_next(const struct reshape *group);

/* Returns true if the replica is in neither this configuration, which must be committed, nor any
 * later one. */
bool reshape_is_out(const struct group_view *view, uint64_t number);

#endif
