/* node/turn/pace.h -- When the actions that have gathered are put into the log.
 *
 * Each time costs a message to each of the nodes that have the range, and their answers. A few
 * claims go at once, and gather only where each of the nodes writes them (store/store_pace.h). A
 * large crowd keeps the processors busy, and has its answers sooner where they do less for each
 * claim: it goes into the logs at a pace, and whatever comes meanwhile goes along. The own disk has
 * no say in it: it is one of three, and a quorum may be faster.
 *
 * A node that is alone has only its disk to wait for: what has arrived while the last write ran
 * goes into the next one, so the size of a write follows from the load. Where several claims came
 * together, more will: two writes are a little apart, for the reasons in store/store_pace.h.
 *
 * Pure. */
#ifndef CAIRN_NODE_TURN_PACE_H
#define CAIRN_NODE_TURN_PACE_H

#include <stdbool.h>
#include <stdint.h>

/* From so many actions in the logs on, so long between two times. */
#define PACE_HIGH_LOAD    16
#define PACE_HIGH_LOAD_US UINT64_C(4000)

/* The same on a node that is alone, where the last time was for several actions. */
#define PACE_ALONE_US UINT64_C(600)

/* Wait for the disk's news. */
#define PACE_DISK UINT64_MAX

struct pace {
    bool alone;         /* no other node is in the cluster */
    bool disk_idle;     /* nothing is written now, nor waits to be */
    uint32_t in_flight; /* actions in logs that this node leads, not answered yet */
    uint32_t last;      /* how many actions went into the logs the last time */
    uint64_t since_us;  /* the last time */
};

/* How long to wait from now on; 0: not at all. */
uint64_t pace_wait_us(const struct pace *pace);

#endif
