/* cluster/step/hunts/pausing.h -- A pause of a hunt comes into the log of each range, and whoever
 * paused it hears which ranges have not taken it yet. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_PAUSING_H
#define CAIRN_CLUSTER_STEP_HUNTS_PAUSING_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/values/effects.h"
#include "cluster/values/message.h"

struct cluster;
struct range_replica;

/* The ranges that have taken the newest pause of a hunt, as the system group's leader has heard. */
struct pause_reports {
    uint32_t number;
    uint32_t count;
    bool taken[RANGES_MAX];
};

struct pausing {
    struct pause_reports *reports[HUNTS_MAX]; /* NULL: nothing was heard */
};

void pausing_free(struct cluster *cluster);

/* As a range's leader. */
void pausing_tick_range(struct cluster *cluster, struct range_replica *local);

/* As the system group's leader. */
void pausing_received(struct cluster *cluster, const struct paused_message *message);
/* Whether somebody who waits since a moment is to be answered now, and with which ranges missing.
 */
bool pausing_done(struct cluster *cluster, uint16_t hunt, uint64_t since_ms,
                  struct effect *ret_what);

#endif
