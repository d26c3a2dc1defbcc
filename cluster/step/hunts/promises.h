/* cluster/step/hunts/promises.h -- Rollout of a hunt version below LEVEL_VERSIONS: a two-phase
 * commit, coordinated by the system group's leader.
 *
 *   1. Each range's leader proposes LEARN for the undecided version, as learning.h allows, and
 *      reports a promise p: the range will start no epoch after p until RESOLVE is in its log.
 *   2. With every range's promise, the coordinator proposes ACTIVATE(max p + 1), an epoch that no
 *      range has started. If they do not arrive in time, it proposes CANCEL.
 *   3. Each range's leader proposes RESOLVE(that epoch or none), which ends its promise.
 *
 * A range's replicas act only on their own log. LEARN and RESOLVE are retried once per term, and
 * promises every REPORT_MS until the decision.
 *
 * A range whose promises keep it from the current epoch is blocked, and the claims of all its hunts
 * wait. Overlapping rollouts could keep it so forever. It therefore learns only the versions that
 * its node had seen when it became blocked. These are a prefix of the system log, so ranges do not
 * wait for each other in a cycle. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_PROMISES_H
#define CAIRN_CLUSTER_STEP_HUNTS_PROMISES_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/system/system_state.h"
#include "cluster/values/message.h"

struct cluster;
struct range_replica;

/* A version has PROMISES_PATIENCE_MS to collect its promises. It gets longer, up to
 * PROMISES_MS_MAX, while promises keep arriving within that time, and those already made hold up no
 * claims. */
#define PROMISES_PATIENCE_MS 5000
#define PROMISES_MS_MAX      60000

/* The promises that the system group's leader has collected for an undecided version. */
struct hunt_promises {
    uint32_t version; /* 0: none */
    uint64_t since_ms;
    uint64_t promise; /* the largest so far */
    uint32_t reported_count;
    bool reported[RANGES_MAX];
    bool decided; /* ACTIVATE or CANCEL was proposed in this term */
};

struct promises {
    uint64_t term; /* of the system group, to which `hunts` belongs */
    struct hunt_promises *hunts[HUNTS_MAX];
    uint64_t progress_ms; /* when the last new promise arrived, for any version */
    /* Each hunt's latest undecided version, and when this node first saw it. */
    struct promises_seen {
        uint32_t version;
        uint64_t at_ms;
    } seen[HUNTS_MAX];
};

/* A range's leader, in one term. */
struct range_promising {
    uint32_t resolve_version[HUNTS_MAX]; /* the newest RESOLVE per hunt */
    uint64_t blocked_since_ms; /* while its promises keep it from the current epoch; else 0 */
};

/* Reports the range's promises, and proposes RESOLVE for those that are decided. */
void promises_tick_range(struct cluster *cluster, struct range_replica *local);
/* Returns the last epoch that this range may open, or PROMISE_NONE if there is no limit. */
uint64_t promises_limit(const struct range_replica *local);

/* Returns the bitmap of the hunts with an undecided version, and notes when each was first seen. */
uint64_t promises_undecided(struct cluster *cluster);
/* Returns the version for which the range's leader should propose LEARN, or NULL. */
const struct hunt_version *promises_to_learn(const struct cluster *cluster,
                                             const struct range_replica *local,
                                             const struct hunt *hunt);

/* These run on a replica of the system group. */
void promises_check_term(struct cluster *cluster);
void promises_free(struct cluster *cluster);

/* These run on its leader. */
void promises_tick(struct cluster *cluster);
void promises_received(struct cluster *cluster, const struct hunt *hunt,
                       const struct learned_message *message);
/* Returns true if the range has not promised for the hunt's last undecided version. */
bool promises_lacks(const struct cluster *cluster, uint16_t hunt, uint32_t range);

#endif
