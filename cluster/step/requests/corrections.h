/* cluster/step/requests/corrections.h -- Proposing and replying to corrections (bans, adjustments,
 * voids) on the leader of the player's range. Corrections are idempotent, so a client can safely
 * retry one whose leader was lost. */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_CORRECTIONS_H
#define CAIRN_CLUSTER_STEP_REQUESTS_CORRECTIONS_H

#include "cluster/ranges/range_state.h"
#include "cluster/values/correction.h"

struct cluster;
struct cluster_event;
struct range_replica;
struct waiter;

/* Per range. Corrections beyond their hunt's share get STATUS_FULL. */
#define CORRECTIONS_WAITING_MAX 1000

/* Rejects an organiser's correction with STATUS_TOO_LARGE if the hunt has used up its corrections
 * in this range (hunt_shares.h). */
void corrections_handle(struct cluster *cluster, const struct cluster_event *event);

/* Proposes the corrections that had to wait. */
void corrections_tick_range(struct cluster *cluster, struct range_replica *local);

/* Replies to the correction. Returns false instead if it must be proposed again: its epoch could
 * not be opened yet, or it is an unban for which the range may obtain a join slot. */
bool corrections_applied(struct cluster *cluster, struct waiter *waiter,
                         const struct range_applied *applied);

#endif
