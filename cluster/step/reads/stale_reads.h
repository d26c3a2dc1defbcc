/* cluster/step/reads/stale_reads.h -- Ranges that nobody leads any more: their replicas still
 * answer questions, and say since when they may lack something. */
#ifndef CAIRN_CLUSTER_STEP_READS_STALE_READS_H
#define CAIRN_CLUSTER_STEP_READS_STALE_READS_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"

struct cluster;

/* When each range was last known to have a leader that is there; zeros: not in this start. */
struct stale_reads {
    uint64_t since_ms; /* this node looks after it; monotonic */
    struct led {
        uint64_t ms; /* monotonic */
        uint64_t us; /* physical */
    } led[RANGES_MAX];
    uint64_t tick_ms;        /* the latest tick */
    uint64_t reconnected_ms; /* a range that this node was cut off from had a leader again */
    uint64_t system_ms;      /* the system state was last current */
    /* It does not count as current before these: after a pause, and after a partition. */
    uint64_t pause_due_ms, quorum_due_ms;
};

void stale_reads_tick(struct cluster *cluster);

/* The system state is current, or was less than `ms` ago. The settings must be known. */
bool stale_reads_system_within(const struct cluster *cluster, uint64_t ms);
/* No leader of the range has been known for longer than an election takes, or since the boot. */
bool stale_reads_cut_off(const struct cluster *cluster, uint32_t range);
/* That has just ended for some range. */
bool stale_reads_reconnected(const struct cluster *cluster);

/* Of two moments since when something may be missing; 0: nothing is. */
uint64_t stale_reads_earlier(uint64_t a, uint64_t b);

#endif
