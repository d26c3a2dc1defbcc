/* cluster/step/hunts/following.h -- A range's leader's part in a rollout (rollout.h): it logs the
 * versions that the system group has activated, and acknowledges them.
 *
 * It logs the version in force, then the scheduled ones, and skips those that have been replaced.
 * An amendment whose base the range has is logged at once; a whole definition waits for learning.h.
 * A leader that knows of a version in force judges the hunt's actions by no earlier one, so a range
 * that was down catches up first. Its other hunts go on.
 *
 * Once a deleted hunt's tombstone is confirmed, the leader proposes DROP, and reports the purge
 * that follows (ranges/range_ended.h). */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_FOLLOWING_H
#define CAIRN_CLUSTER_STEP_HUNTS_FOLLOWING_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/system/system_state.h"

struct cluster;
struct range_replica;

/* Reports are repeated until the system state shows their effect, with exponential backoff. */
#define FOLLOWING_REPORT_MS_MIN 100
#define FOLLOWING_REPORT_MS_MAX 3200

/* A range's leader, in one term. */
struct range_following {
    uint64_t may_defer;          /* bitmap by hunt: the VERSION in flight is a tombstone */
    uint32_t dropped[HUNTS_MAX]; /* the tombstone's version in the last DROP */
    uint64_t reported;           /* a digest of the last reports */
    uint32_t sent;               /* how many of them have been sent in this round */
    uint64_t report_due_ms;
    uint32_t backoff_ms;
};

void following_tick_range(struct cluster *cluster, struct range_replica *local);

/* Returns the version whose whole definition the leader should propose next, or NULL. */
const struct hunt_version *following_whole(const struct cluster *cluster,
                                           const struct range_replica *local,
                                           const struct hunt *hunt);
/* Records that the leader has proposed a version. */
void following_proposed(struct range_replica *local, uint16_t hunt,
                        const struct hunt_version *version);

/* Returns true while a range that has just returned waits until this node's system state is
 * current. It may have missed a pause or a version. */
bool following_awaits_system(const struct cluster *cluster, uint32_t range);

/* Proposes what the range has missed of the hunt, if it can. Returns false if an action that the
 * leader accepted now could be judged by an outdated version. */
bool following_catch_up(struct cluster *cluster, struct range_replica *local, uint16_t hunt);

/* Returns true if the range has yet to log the hunt's first version. */
bool following_lacks_hunt(const struct cluster *cluster, const struct range_replica *local,
                          uint16_t hunt);

#endif
