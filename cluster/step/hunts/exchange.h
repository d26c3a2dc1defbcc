/* cluster/step/hunts/exchange.h -- The exchange of epoch summaries between nodes. A range's leader
 * pushes each summary when its epochs close. Pushes can be lost, so nodes also pull what they lack.
 * Large summaries travel in parts (summary_parts.h).
 *
 * A node with a replica computes the summary itself and compares it with the pushed one. A
 * difference raises the alarm that the range has diverged. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_EXCHANGE_H
#define CAIRN_CLUSTER_STEP_HUNTS_EXCHANGE_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/ranges/range_state.h"
#include "cluster/values/message.h"

struct cluster;
struct range_replica;

struct exchange {
    uint64_t pull_ms; /* when to pull missing summaries next */
};

/* On the range's leader, sends the summaries in `applied` to all other members. */
void exchange_push(struct cluster *cluster, const struct range_replica *local,
                   const struct range_applied *applied);
/* Handlers for a peer's pull request, and for an incoming summary, whether pushed or pulled. */
void exchange_pulled(struct cluster *cluster, uint64_t node, const struct pull_message *pull);
MUST_USE enum status exchange_received(struct cluster *cluster,
                                       const struct summary_message *message);
/* The same for one part of a large summary. `place` names the summary and a byte offset in it. */
void exchange_part_pulled(struct cluster *cluster, uint64_t node,
                          const struct summary_place *place);
MUST_USE enum status exchange_part_received(struct cluster *cluster, uint64_t node,
                                            const struct summary_part_message *part);
/* Sends a pull request for the range's summary of the epoch. Returns false if none was sent. */
bool exchange_ask(struct cluster *cluster, uint32_t range, uint64_t epoch);
/* Periodically pulls the summaries that boards and settlement still lack. */
void exchange_tick(struct cluster *cluster);

#endif
