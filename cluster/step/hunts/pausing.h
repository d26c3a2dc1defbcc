/* cluster/step/hunts/pausing.h -- Propagation of a hunt's pause to every range's log. After PAUSE
 * in the system log, each range's leader proposes PAUSED, which takes effect from that record. For
 * YOUNG_US after each request it also reports this to the system group's leader.
 *
 * A leaderless range does not block the pause: the reply lists it, and its next leader proposes
 * PAUSED. A new version ends the pause (rollout.h).
 *
 * A pause may commit, or reach the ranges, only after the hunt's end. If a board shows that no
 * range had it in time (ranges/range_closing.h), nodes disregard it, and the system group's leader
 * proposes LAPSE. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_PAUSING_H
#define CAIRN_CLUSTER_STEP_HUNTS_PAUSING_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/values/message.h"

struct cluster;
struct hunt;
struct range_replica;

/* On the system group's leader: the ranges that have applied a hunt's newest pause, `number`. */
struct pause_reports {
    uint32_t number;
    bool applied[RANGES_MAX];
};

struct pausing {
    struct pause_reports *reports[HUNTS_MAX]; /* NULL: no reports */
    uint64_t report_until_ms[HUNTS_MAX];
    uint64_t lapse_term, lapse_index; /* of the last LAPSE proposed */
};

void pausing_free(struct cluster *cluster);

/* Call on every node when PAUSE has been applied, also for a hunt that was paused already. */
void pausing_requested(struct cluster *cluster, uint16_t hunt);

/* These run on a range's leader. The second proposes PAUSED if the range lacks the hunt's pause. */
void pausing_tick_range(struct cluster *cluster, struct range_replica *local);
void pausing_catch_up(struct cluster *cluster, struct range_replica *local,
                      const struct hunt *hunt);

/* These run on the system group's leader. */
void pausing_tick_system(struct cluster *cluster);
void pausing_received(struct cluster *cluster, const struct paused_message *message);
/* Returns true if the range is not known to have applied the hunt's newest pause. */
bool pausing_lacks(const struct cluster *cluster, uint16_t hunt, uint32_t range);

#endif
