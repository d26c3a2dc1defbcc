/* cluster/values/caps.h -- Internal caps and batch sizes of the core that tests can lower.
 *
 * Zero means the default, which is defined where the cap is enforced; real nodes leave all of them
 * zero. The simulator runs some seeds with very small values, so that the path behind each cap is
 * taken. No cap changes what a log or a message means, so nodes need not agree on them. */
#ifndef CAIRN_CLUSTER_VALUES_CAPS_H
#define CAIRN_CLUSTER_VALUES_CAPS_H

#include <stdint.h>

struct caps {
    uint32_t system_copy_chunks; /* in one response of a system state transfer */
};

static inline uint32_t caps_or(uint32_t cap, uint32_t by_default) {
    return cap != 0 && cap < by_default ? cap : by_default;
}

#endif
