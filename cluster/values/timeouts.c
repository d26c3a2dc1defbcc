#include "cluster/values/timeouts.h"

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"

/* Heartbeats are pipelined, so they need not wait for a round trip. Their interval only doubles
 * over the whole span of the setting, which saves traffic between regions and still satisfies a
 * follower that has not learned the setting yet. */
static uint32_t heartbeat_ms(const struct timeouts *timeouts)
{
    const uint32_t more_ms = GROUP_HEARTBEAT_MS * timeouts_extend(timeouts, 0, 1) /
                             (ROUND_TRIP_MS_MAX - TIMEOUTS_BASE_TRIP_MS);
    return GROUP_HEARTBEAT_MS + more_ms / 10 * 10;
}

struct timeouts timeouts_for(uint32_t round_trip_ms)
{
    CHECK(round_trip_ms <= ROUND_TRIP_MS_MAX);
    const struct timeouts given = {.round_trip_ms = round_trip_ms};
    return (struct timeouts){
        .round_trip_ms = round_trip_ms,
        /* Two round trips: a vote or a new leader's first reply, and one TCP retransmission. */
        .election_ms = timeouts_extend(&given, GROUP_ELECTION_MS, 2),
        .heartbeat_ms = heartbeat_ms(&given),
        .ping_ms = timeouts_extend(&given, 80, 1),
        .nack_ms = timeouts_extend(&given, 70, 1),
        /* The direct ping, then the request to a helper and the helper's ping. */
        .probe_ms = timeouts_extend(&given, 200, 3),
        .suspicion_ms = timeouts_extend(&given, 1000, 2),
        .refutation_ms = timeouts_extend(&given, 100, 1),
        /* To the leader, and from there to a quorum. */
        .attempt_ms = timeouts_extend(&given, 1000, 2),
        .request_ms = timeouts_extend(&given, 3000, TIMEOUTS_FAILOVER_TRIPS),
    };
}

uint32_t timeouts_extend(const struct timeouts *timeouts, uint32_t base_ms, uint32_t round_trips)
{
    if (timeouts->round_trip_ms <= TIMEOUTS_BASE_TRIP_MS)
        return base_ms;
    return base_ms + round_trips * (timeouts->round_trip_ms - TIMEOUTS_BASE_TRIP_MS);
}

/* The measurement is a minimum, so a tenth is added for jitter. */
uint32_t timeouts_recommend(uint32_t measured_ms)
{
    if (measured_ms > timeouts_for(ROUND_TRIP_MS_MAX).ping_ms)
        return 0;
    const uint32_t wanted_ms = (measured_ms + measured_ms / 10 + 9) / 10 * 10;
    return wanted_ms < ROUND_TRIP_MS_MAX ? wanted_ms : ROUND_TRIP_MS_MAX;
}
