/* node/turn/pace.h -- Pacing of proposals: decides when a batch of actions goes into the log.
 *
 * Each batch costs a round trip to every replica. Under light load claims are proposed at once, and
 * only each node's log writer batches them (store/store_pace.h). Under high load the CPUs are the
 * bottleneck and less work per claim lowers latency, so batches are proposed at a fixed interval.
 * The local disk is ignored: a quorum of other replicas may be faster.
 *
 * A single node waits only for its disk: whatever arrives during one write goes into the next, so
 * the batch size follows the load. After a batch of several claims more are likely, so the next
 * write is delayed slightly, for the reasons in store/store_pace.h. */
#ifndef CAIRN_NODE_TURN_PACE_H
#define CAIRN_NODE_TURN_PACE_H

#include <stdbool.h>
#include <stdint.h>

/* The number of in-flight actions that counts as high load, and the batch interval then. */
#define PACE_HIGH_LOAD    16
#define PACE_HIGH_LOAD_US UINT64_C(4000)

/* The interval on a single node, after a batch of several actions. */
#define PACE_ALONE_US UINT64_C(600)

/* A result of pace_wait_us(): wait until the current log write completes. */
#define PACE_DISK UINT64_MAX

struct pace {
    bool alone;         /* no other node is in the cluster */
    bool disk_idle;     /* no write is in progress or queued */
    uint32_t in_flight; /* actions proposed by this node and not yet answered */
    uint32_t last;      /* actions in the last batch */
    uint64_t since_us;  /* time since the last batch */
};

/* Returns how long to delay the next batch: 0, a duration or PACE_DISK. */
uint64_t pace_wait_us(const struct pace *pace);

#endif
