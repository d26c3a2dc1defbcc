/* cluster/step/nodes/round_trip.h -- The round trip from which this node derives its timeouts.
 *
 * It is cluster_round_trip_ms(), once the node has caught up with the system group. Until then the
 * setting may be unknown or outdated, and learning it takes an election, which fails if timeouts
 * are too short. So a starting node uses the longest value that it has any sign of: in its
 * configuration, its snapshot or the unapplied part of its log. */
#ifndef CAIRN_CLUSTER_STEP_NODES_ROUND_TRIP_H
#define CAIRN_CLUSTER_STEP_NODES_ROUND_TRIP_H

#include <stdint.h>

struct cluster;
struct record;
struct slow_pings;

struct round_trip {
    uint32_t starting_ms; /* the longest configured or logged; 0 after catching up */
};

void round_trip_begin(struct cluster *cluster);

/* Notes a record of the stored system log, before the start. */
void round_trip_restored(struct cluster *cluster, const struct record *record);

/* Updates cluster->timeouts. */
void round_trip_tick(struct cluster *cluster);

/* Finds the member with the longest round trip, if that exceeds what the timeouts allow for. */
void round_trip_find_slow(const struct cluster *cluster, struct slow_pings *ret_slow);

#endif
