/* cluster/step/replicas/raft_clock.h -- The Raft clock: monotonic time without this node's stalls.
 *
 * A node that is starved of CPU, or busy with one long turn, has not read its peers' heartbeats and
 * replies. Counting that time would make its followers campaign and its leaders step down, and the
 * elections would add to the load. So the clock of all local groups stops while a tick is overdue.
 * No safety property depends on it: there are no leader leases.
 *
 * A long stall counts in part. The other nodes have elected new leaders by then, and this one must
 * not resume as if it were in contact with them. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_RAFT_CLOCK_H
#define CAIRN_CLUSTER_STEP_REPLICAS_RAFT_CLOCK_H

#include <stdint.h>

/* The clock stops when a tick is this late, for at most RAFT_CLOCK_STALL_MS_MAX. */
#define RAFT_CLOCK_LATE_MS      40
#define RAFT_CLOCK_STALL_MS_MAX 2000

/* A zeroed clock equals monotonic time. All arguments are monotonic ms, and never decrease. */
struct raft_clock {
    uint64_t stalled_ms; /* in total, before `stops_ms` */
    uint64_t stops_ms;   /* 0: no tick is expected */
};

uint64_t raft_clock_read(const struct raft_clock *clock, uint64_t now_ms);

/* Records that a tick has run at `now_ms`, and that the next one is due at `due_ms`. */
void raft_clock_expect_tick(struct raft_clock *clock, uint64_t now_ms, uint64_t due_ms);

#endif
