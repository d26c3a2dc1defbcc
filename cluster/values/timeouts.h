/* cluster/values/timeouts.h -- Timeouts as a function of the longest round trip between nodes.
 *
 * Every timeout has a base value, which allows for round trips of up to TIMEOUTS_BASE_TRIP_MS. It
 * grows by the excess of a longer round trip (the setting `round_trip_ms`), once for each round
 * trip that it has to cover. The margin for disks and scheduling is thus the same at any distance.
 *
 * Timeouts affect only liveness, so nodes may use different values while the setting changes.
 * step/nodes/round_trip.c selects the one in effect. */
#ifndef CAIRN_CLUSTER_VALUES_TIMEOUTS_H
#define CAIRN_CLUSTER_VALUES_TIMEOUTS_H

#include <stdint.h>

#define TIMEOUTS_BASE_TRIP_MS 50

/* The base values of Raft's timers. */
#define GROUP_ELECTION_MS  300
#define GROUP_HEARTBEAT_MS 50

/* Round trips in a failover: up to four in the election timeout, then the pre-vote and the vote. */
#define TIMEOUTS_FAILOVER_TRIPS 6

struct timeouts {
    uint32_t round_trip_ms; /* from which the others are derived */

    /* Raft (raft/group.h). */
    uint32_t election_ms;  /* randomised, up to twice this */
    uint32_t heartbeat_ms; /* a multiple of 10, and well below any node's election timeout */

    /* The failure detector (members/members.h). */
    uint32_t ping_ms;      /* for a direct ack; so also the longest usable round trip */
    uint32_t nack_ms;      /* until a helper reports that it has no ack either */
    uint32_t probe_ms;     /* for a direct or an indirect ack */
    uint32_t suspicion_ms; /* the shortest, without a refused connection */
    /* The suspicion after a refused connection: time for the accusation and its refutation. */
    uint32_t refutation_ms;

    /* Requests to a leader (step/requests/leader_retry.h). */
    uint32_t attempt_ms;
    uint32_t request_ms; /* for all attempts; longer than a failover */
};

/* `round_trip_ms` is at most ROUND_TRIP_MS_MAX. */
struct timeouts timeouts_for(uint32_t round_trip_ms);

/* Derives a timeout that only one module uses. A zeroed struct gives the base value. */
uint32_t timeouts_extend(const struct timeouts *timeouts, uint32_t base_ms, uint32_t round_trips);

/* Returns the setting to recommend for a measured round trip, or 0 if none allows for it. */
uint32_t timeouts_recommend(uint32_t measured_ms);

#endif
