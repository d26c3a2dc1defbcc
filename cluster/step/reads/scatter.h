/* cluster/step/reads/scatter.h -- Scatter queries: reads that fan out to all range leaders. Any
 * node can coordinate one. It sends each leader one request for all of that leader's ranges (served
 * by query_read.h), and merges the responses (gather.h). A query takes one or two rounds:
 *
 *   AWARDS            SCATTER_SETTLED (take the minimum), then SCATTER_AWARDS up to that epoch
 *   AROUND            SCATTER_BOARD_ENTRY (the player's range), then SCATTER_AROUND that entry
 *   PLAYERS, FINDERS  SCATTER_PLAYERS, SCATTER_FINDERS
 *   WRONG_ANSWERS     SCATTER_WRONG_ANSWERS (for one player, only their range)
 *   PHOTOS            SCATTER_PHOTOS (likewise)
 *   EVENTS            SCATTER_EVENTS
 *   USAGE             SCATTER_USAGE
 *
 * Awards are thus as of one settled epoch, which any later leader has settled too. Ranks come from
 * the coordinator's newest complete board; leaders report their players' scores on it.
 *
 * A round ends once every range has responded. Ranges are retried as in leader_retry.h, and at the
 * deadline the query fails, listing the missing ranges. A leaderless range's replicas are asked in
 * turn, and the query fails sooner if the range is lost and none of them serves it. Only EVENTS and
 * USAGE return a partial result. */
#ifndef CAIRN_CLUSTER_STEP_READS_SCATTER_H
#define CAIRN_CLUSTER_STEP_READS_SCATTER_H

#include <stdint.h>

#include "cluster/query_message.h"

struct cluster;
struct scatter;

struct scatters {
    struct scatter *open;  /* newest first */
    struct scatter *ended; /* freed after the turn, as effects point into them */
    uint32_t count;        /* of open queries */
    uint32_t last_number;  /* the last request id */
    uint64_t work; /* since the last tick; beyond a slice, the next round waits for a tick */
};

void scatter_start(struct cluster *cluster, const struct query *query);

/* Handles a peer's response (serving.h). */
void scatter_answered(struct cluster *cluster, uint64_t node,
                      const struct query_reply_message *response);

/* Retries overdue requests. Fails the queries that are past their deadline, or all of them if the
 * node has stopped participating. */
void scatter_tick(struct cluster *cluster);
void scatter_turn_end(struct cluster *cluster);
void scatter_free(struct cluster *cluster);

#endif
