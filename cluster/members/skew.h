/* cluster/members/skew.h -- Clock skew detector: decides whether this node's clock is the outlier.
 *
 * A node estimates its peers' clocks from the midpoints of its pings. If a majority of the live
 * members are more than SKEW_OUT_US off in the same direction, the node itself is skewed. It still
 * votes and replicates, but should lead no group until it has been within SKEW_BACK_US for
 * SKEW_QUIET_US. The majority defines the time, even if it is wrong. With two nodes there is no
 * verdict, since one is not a majority.
 *
 *            a majority certainly beyond 250 ms, to one side
 *      NONE -------------------------------------------------> AHEAD or BEHIND
 *        ^                                                        |
 *        '--------------------------------------------------------'
 *            for 10 s: measured, and no majority beyond 125 ms
 *
 * A sample counts only if it exceeds the bound by more than its error: after a pause on either
 * side, a round trip can take a second and proves nothing. All state is in `struct skew`. */
#ifndef CAIRN_CLUSTER_MEMBERS_SKEW_H
#define CAIRN_CLUSTER_MEMBERS_SKEW_H

#include <stdint.h>

#define SKEW_OUT_US   250000
#define SKEW_BACK_US  125000
#define SKEW_QUIET_US UINT64_C(10000000)

/* In a cluster too large to measure a majority in time, this many fresh samples represent it. */
#define SKEW_SAMPLES 32

enum skew_verdict {
    SKEW_NONE,
    SKEW_AHEAD,  /* our clock is fast */
    SKEW_BEHIND, /* our clock is slow */
};

/* A live member's clock: our time + offset_us, plus or minus error_us. */
struct skew_sample {
    int64_t offset_us;
    uint64_t error_us;
};

/* Zero-initialise before use. */
struct skew {
    enum skew_verdict verdict;
    bool quiet;
    uint64_t quiet_since_us;
};

struct skew_view {
    const struct skew_sample *samples;
    uint32_t count;
    uint32_t live; /* live members, including this node */
};

/* Updates and returns the verdict. Call it about once a second. `now_us` is monotonic. */
enum skew_verdict skew_step(struct skew *skew, uint64_t now_us, const struct skew_view *view);

/* Counts the members that are certainly more than SKEW_OUT_US off in either direction. This is
 * worth reporting even with two nodes or without a majority. */
uint32_t skew_apart(const struct skew_view *view);

/* Gets the median sample, a node's reported offset and error. Returns false if there is none. */
bool skew_median(const struct skew_view *view, struct skew_sample *ret_sample);

#endif
