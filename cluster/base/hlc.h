/* cluster/base/hlc.h -- Hybrid logical clock (Kulkarni et al., 2014): monotonic stamps that stay
 * close to wall time. The caller reads the clock and passes the time in.
 *
 * A stamp is a u64: 52 bits of microseconds since 1970, then a 12-bit counter, so stamps compare as
 * integers. The counter overflows into the microseconds. All arithmetic saturates.
 * ranges/range_state.h stamps the actions of an entry so that stamps increase within a range under
 * any leader, and order claims across ranges. */
#ifndef CAIRN_CLUSTER_BASE_HLC_H
#define CAIRN_CLUSTER_BASE_HLC_H

#include <stdint.h>

#include "cluster/base/status.h"

#define HLC_COUNTER_BITS 12
#define HLC_US_MAX       ((UINT64_C(1) << 52) - 1)

/* A peer's stamp that is further ahead than this is rejected. */
#define HLC_MAX_OFFSET_US UINT64_C(250000)

struct hlc {
    uint64_t last; /* the newest stamp issued or accepted */
};

void hlc_init(struct hlc *clock);

/* The first stamp of a microsecond; saturates at HLC_US_MAX. */
uint64_t hlc_from_us(uint64_t us);
uint64_t hlc_us(uint64_t stamp);

/* stamp + n, saturating. */
uint64_t hlc_add(uint64_t stamp, uint64_t n);

/* Returns a stamp greater than every stamp issued or accepted before. */
uint64_t hlc_now(struct hlc *clock, uint64_t now_us);

/* Accepts a peer's stamp, so that the next local stamp exceeds it. Returns STATUS_SKEW, leaving
 * *clock unchanged, if the peer is more than HLC_MAX_OFFSET_US ahead of now_us. */
MUST_USE enum status hlc_observe(struct hlc *clock, uint64_t now_us, uint64_t peer);

/* Accepts a stamp from the local log, however far ahead it is. */
void hlc_restore(struct hlc *clock, uint64_t stamp);

/* Epoch e of length L ms covers the microseconds [e * L * 1000, (e + 1) * L * 1000). */
uint64_t epoch_of(uint64_t stamp, uint32_t epoch_ms);

/* The first stamp of an epoch, saturating. */
uint64_t epoch_start(uint64_t epoch, uint32_t epoch_ms);

#endif
