/* cluster/hunt/taps.h -- A player's unfinished tap patterns: the times of their recent claims on at
 * most TAPS_PATTERNS treasures that need several (`taps`). All zeros means none. */
#ifndef CAIRN_CLUSTER_HUNT_TAPS_H
#define CAIRN_CLUSTER_HUNT_TAPS_H

#include <stdint.h>

#include "cluster/base/bounds.h"

#define TAPS_PATTERNS 4

/* Taps kept besides the last one. With the last one and the tap being judged they make TAPS_MAX,
 * the longest pattern, so older taps are irrelevant. */
#define TAPS_EARLIER (TAPS_MAX - 2)

struct tap_pattern {
    uint64_t last_us;
    uint32_t before_us[TAPS_EARLIER]; /* time before the last tap, newest first */
    uint16_t treasure;                /* its number */
    uint8_t clicks;                   /* taps kept, including the last; 0: no pattern */
    uint8_t zero;
};

/* The patterns, most recently tapped first. */
struct tap_set {
    struct tap_pattern patterns[TAPS_PATTERNS];
};

/* Returns the number of taps on a treasure that are at most `within_ms` old at `t_us`. */
uint32_t taps_count(const struct tap_set *set, uint16_t treasure, uint64_t t_us,
                    uint32_t within_ms);

/* Records a tap. A fifth treasure evicts the least recently tapped pattern. `t_us` must not
 * decrease between calls. */
void taps_click(struct tap_set *set, uint16_t treasure, uint64_t t_us);

bool taps_empty(const struct tap_set *set);

void taps_forget(struct tap_set *set, uint16_t treasure);

#endif
