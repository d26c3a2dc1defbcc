/* cluster/step/hunts/pausing.h -- Propagation of a hunt's pause to every range's log. After PAUSE
 * in the system log, each range's leader proposes PAUSED, which takes effect from that record. For
 * YOUNG_US it also reports this to the system group's leader.
 *
 * A leaderless range does not block the pause: the reply lists it, and its next leader proposes
 * PAUSED. A new version ends the pause (rollout.h). */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_PAUSING_H
#define CAIRN_CLUSTER_STEP_HUNTS_PAUSING_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/values/effects.h"
#include "cluster/values/message.h"

struct cluster;
struct range_replica;

/* On the system group's leader: the ranges that have applied a hunt's newest pause, `number`. */
struct pause_reports {
    uint32_t number;
    bool taken[RANGES_MAX];
};

struct pausing {
    struct pause_reports *reports[HUNTS_MAX]; /* NULL: no reports */
};

void pausing_free(struct cluster *cluster);

/* Runs on a range's leader. */
void pausing_tick_range(struct cluster *cluster, struct range_replica *local);

/* Runs on the system group's leader. */
void pausing_received(struct cluster *cluster, const struct paused_message *message);
/* Returns true, and the missing ranges, if a request waiting since `since_ms` is due a reply. */
bool pausing_done(struct cluster *cluster, uint16_t hunt, uint64_t since_ms,
                  struct effect *ret_what);

#endif
