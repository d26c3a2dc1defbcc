/* cluster/members/ping_times.h -- An estimate of the network's round trip to one member.
 *
 * Load on either side lengthens some pings, but distance lengthens all of them. So the estimate is
 * the minimum over the last complete window of samples and the current one. */
#ifndef CAIRN_CLUSTER_MEMBERS_PING_TIMES_H
#define CAIRN_CLUSTER_MEMBERS_PING_TIMES_H

#include <stdint.h>

/* A window is complete once it has this many samples, and they span this long. */
#define PING_TIMES_SAMPLES   8
#define PING_TIMES_WINDOW_US UINT64_C(10000000)

/* Samples are discarded after this long without a new one: two probe rounds of a large cluster. */
#define PING_TIMES_AGE_US UINT64_C(60000000)

/* Zero-initialise before use. Times are monotonic. */
struct ping_times {
    uint64_t first_us,
        last_us;          /* arrival of the current window's first sample, and of the newest */
    uint32_t count;       /* in the current window */
    uint64_t shortest_us; /* in the current window */
    uint64_t before_us;   /* the shortest in the last complete window; 0: none */
};

void ping_times_add(struct ping_times *times, uint64_t now_us, uint64_t trip_us);

/* Returns 0 if there are too few recent samples. */
uint64_t ping_times_shortest_us(const struct ping_times *times, uint64_t now_us);

#endif
