/* node/store/store_pace.h -- Pacing of log writes (group commit delay).
 *
 * A write costs one fsync, however many turns it carries. Turns that arrive singly are written at
 * once. A write with several turns indicates high load, so the next one is delayed until writing
 * takes only a small share of the time. The disk and the CPUs have other work too, and constant
 * fsyncs delay every response by more than this wait does. The faster the disk, the shorter the
 * wait.
 *
 * Pure. */
#ifndef CAIRN_NODE_STORE_STORE_PACE_H
#define CAIRN_NODE_STORE_STORE_PACE_H

#include <stdint.h>

/* Interval between the starts of two writes: this multiple of the last write's duration, capped. */
#define STORE_PACE_TIMES  8
#define STORE_PACE_MAX_US UINT64_C(2000)

/* The last write. */
struct store_pace {
    uint64_t turns;
    uint64_t began_us;
    uint64_t took_us;
};

/* Returns how long to delay the next write; 0 for no delay. */
uint64_t store_pace_wait_us(const struct store_pace *last, uint64_t now_us);

#endif
