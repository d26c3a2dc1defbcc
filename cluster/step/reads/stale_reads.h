/* cluster/step/reads/stale_reads.h -- Stale reads from the replicas of leaderless ranges. A range
 * may stay leaderless indefinitely. Once the outage has outlasted any election, its readable
 * replicas (cluster_range_readable) serve reads and report the time up to which they are complete.
 * They are asked in turn, because a restarted replica is as old as its snapshot, and serves
 * nothing until it has caught up with a leader once. The freshness of the system state is tracked
 * here too (hunt_numbers.h). */
#ifndef CAIRN_CLUSTER_STEP_READS_STALE_READS_H
#define CAIRN_CLUSTER_STEP_READS_STALE_READS_H

#include <stdint.h>

#include "cluster/base/bounds.h"

struct cluster;

/* When each range was last known to have a live leader; zeros if never since boot. */
struct stale_reads {
    uint64_t since_ms; /* when tracking began; monotonic */
    struct led {
        uint64_t ms;          /* monotonic */
        uint64_t us;          /* wall clock */
        uint64_t returned_ms; /* when it last stopped being cut off; monotonic */
    } led[RANGES_MAX];
    uint64_t oldest_ms;      /* the earliest time at which a range was last seen with a leader */
    uint64_t tick_ms;        /* the latest tick */
    uint64_t reconnected_ms; /* when a cut-off range last regained a leader */
    uint64_t system_ms;      /* when the system state was last current */
    /* After a process pause or a partition, the system state is not current before these times. */
    uint64_t pause_due_ms, quorum_due_ms;
    uint64_t copy_due_ms; /* without a system quorum: when peers will have sent their state */
};

void stale_reads_tick(struct cluster *cluster);

/* Returns true if the system state was current within the last `ms`. The settings must be known. */
bool stale_reads_system_within(const struct cluster *cluster, uint64_t ms);
/* Returns true if no leader has been known for longer than an election takes, or since boot. */
bool stale_reads_cut_off(const struct cluster *cluster, uint32_t range);
/* Returns true if the range is cut off, or was so recently that the system state may be on its way.
 * The settings must be known. */
bool stale_reads_just_returned(const struct cluster *cluster, uint32_t range);
/* Returns true if a range has just stopped being cut off, or the process was paused. */
bool stale_reads_reconnected(const struct cluster *cluster);

/* Returns the earlier of two behind_since_ms values, where 0 means not stale. */
uint64_t stale_reads_earlier(uint64_t a, uint64_t b);

#endif
