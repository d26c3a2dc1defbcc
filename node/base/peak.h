/* node/base/peak.h -- The maximum of a series over the last PEAK_SECONDS, for a gauge that must not
 * miss a spike between two scrapes. Initialise with zeros. Times are monotonic. Not thread-safe. */
#ifndef CAIRN_NODE_BASE_PEAK_H
#define CAIRN_NODE_BASE_PEAK_H

#include <stdint.h>

#define PEAK_SECONDS 15

struct peak {
    struct peak_slot {
        uint64_t second;
        uint64_t value;
    } slots[PEAK_SECONDS + 1]; /* the current second is incomplete */
};

void peak_add(struct peak *peak, uint64_t value, uint64_t now_us);

/* Returns 0 if nothing was added in that time. A value can count for up to a second longer. */
uint64_t peak_read(const struct peak *peak, uint64_t now_us);

#endif
