/* cluster/step/replicas/rank_upkeep.h -- Background upkeep of the ranges' rank indexes
 * (hunt/engine_rank.h), so that queries for a player's neighbours find them up to date.
 *
 * Every replica is indexed, because it may become the leader. The work is limited per tick, and
 * pauses while the node is busy judging. */
#ifndef CAIRN_CLUSTER_STEP_REPLICAS_RANK_UPKEEP_H
#define CAIRN_CLUSTER_STEP_REPLICAS_RANK_UPKEEP_H

#include <stdint.h>

struct cluster;

/* The limits of one tick: players indexed, which takes a millisecond or two, and ranges visited. */
#define RANK_UPKEEP_PLAYERS 4096
#define RANK_UPKEEP_RANGES  64

/* A tick does nothing if more actions than this were applied since the previous one. */
#define RANK_UPKEEP_BUSY_ACTIONS 1024

struct rank_upkeep {
    uint32_t range;   /* the next to visit, round robin */
    uint32_t actions; /* applied since the last tick */
};

void rank_upkeep_applied(struct cluster *cluster, uint32_t actions);
void rank_upkeep_tick(struct cluster *cluster);

#endif
