/* cluster/step/replicas/capacity.h -- The capacity of the local ranges: raising it when
 * `players_max` has risen, and detecting shortages (ranges/range_capacity.h).
 *
 * A node gossips the shortages of its replicas, so every node can warn of every range. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_CAPACITY_H
#define CAIRN_CLUSTER_STEP_REPLICAS_CAPACITY_H

#include "cluster/values/gossip.h"

struct cluster;
struct range_replica;

/* Proposes CAPACITY, once in a term, if the range lags behind the settings or the level. */
void capacity_tick_range(struct cluster *cluster, struct range_replica *local);

/* Returns the shortages of the local replicas. */
struct shortages capacity_local_shortages(const struct cluster *cluster);

/* Returns the shortages of all replicas on live nodes. */
struct shortages capacity_shortages(const struct cluster *cluster);

#endif
