/* cluster/step/requests/lost_ranges.h -- Detection of lost ranges (cluster_range_lost), whose
 * requests fail at once, so that they cannot fill the queues that all ranges share.
 *
 * A range is unreachable while this node knows neither a leader nor a quorum of voters that seem to
 * respond. It is lost once that has lasted for longer than a failover, or than a false
 * suspicion. Waiting for the failure detector's verdict would take too long in a partition, where
 * few observers confirm a suspicion. A wrong guess costs only an early `unavailable`. */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_LOST_RANGES_H
#define CAIRN_CLUSTER_STEP_REQUESTS_LOST_RANGES_H

#include <stdint.h>

#include "cluster/base/range_set.h"

struct cluster;

struct lost_ranges {
    uint64_t unreachable_ms[RANGES_MAX]; /* since when; monotonic; 0: it is reachable */
    struct range_set led; /* at the last tick: this node knew a leader that seemed to respond */
};

void lost_ranges_tick(struct cluster *cluster);

#endif
