/* node/store/store_pace.h -- Pacing of log writes (group commit delay).
 *
 * A write costs one fsync, however many turns it carries. Turns that arrive singly are written at
 * once. A write with several turns indicates high load, so the log thread delays the next one:
 * back-to-back fsyncs take disk and CPU time from other work, and delay every response by more than
 * this wait does. The faster the disk, the shorter the wait. */
#ifndef CAIRN_NODE_STORE_STORE_PACE_H
#define CAIRN_NODE_STORE_STORE_PACE_H

#include <stdint.h>

/* Under load, writes start STORE_PACE_FACTOR x the last write's duration apart, so that writing
 * takes an eighth of the time. STORE_PACE_MAX_US caps that interval. */
#define STORE_PACE_FACTOR 8 /* a multiplier */
#define STORE_PACE_MAX_US UINT64_C(2000)

/* The last write. */
struct store_pace {
    uint64_t turns;
    uint64_t began_us;
    uint64_t took_us;
};

/* Returns how long to delay the next write; 0 for no delay. If `not_before_us` (store_delay()) is
 * after the start of the last write, it decides alone. */
uint64_t store_pace_wait_us(const struct store_pace *last, uint64_t not_before_us, uint64_t now_us);

#endif
