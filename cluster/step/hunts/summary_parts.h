/* cluster/step/hunts/summary_parts.h -- Transfer of epoch summaries of any size between nodes.
 *
 * A peer message holds at most 4 MiB, and a summary may be much larger: its ledger has every
 * pending claim of an epoch, and its boards the top list of every hunt. So of a summary above
 * SUMMARY_PART_BYTES only the first part is sent. The receiver requests the others one by one,
 * which is also the flow control; the sender keeps no state. A transfer that stalls is dropped, and
 * the summary is pulled again like any missing one (exchange.h). */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_SUMMARY_PARTS_H
#define CAIRN_CLUSTER_STEP_HUNTS_SUMMARY_PARTS_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/epochs/summary.h"
#include "cluster/values/message.h"

struct cluster;
struct summary_transfer;

/* For each range at most one incoming summary with boards and one without, so that new boards
 * cannot starve the old ledgers that settling waits for. */
struct summary_parts {
    struct summary_transfer *transfers[RANGES_MAX][2]; /* by range and `whole` (with boards) */
};

void summary_parts_free(struct cluster *cluster);

/* A summary to send, to one node or to many. */
struct summary_offer {
    struct summary *summary;
    const struct summary *base; /* NULL: the canonical encoding */
    bool whole;
    /* Initially zero: the start of the encoding, in the turn's arena. */
    const uint8_t *data;
    size_t bytes;
};

/* Sends the summary, or its first part. */
void summary_parts_send(struct cluster *cluster, uint64_t node, struct summary_offer *offer);
/* Returns the last epoch of the base, if `position` is in a delta of this summary. Otherwise the
 * result is arbitrary, and matches no summary. */
uint64_t summary_parts_base_epoch(const struct summary_position *position,
                                  const struct summary *summary);
/* Responds to a request for a further part. `offer` is NULL if this node has dropped the summary or
 * its base. */
void summary_parts_answer(struct cluster *cluster, uint64_t node,
                          const struct summary_position *position,
                          const struct summary_offer *offer);

/* Adds a part. After the last one, sets *ret_summary to the bytes of all, and returns them in
 * *ret_data for the caller to free; otherwise sets *ret_data to NULL. May return STATUS_NO_MEMORY.
 */
MUST_USE enum status summary_parts_received(struct cluster *cluster, uint64_t node,
                                            const struct summary_part_message *part,
                                            struct summary_message *ret_summary,
                                            uint8_t **ret_data);
/* Returns true if a summary of the range that covers the epoch is being received. */
bool summary_parts_coming(const struct cluster *cluster, uint32_t range, uint64_t epoch);
/* Retries lost requests, and drops transfers that have stalled. */
void summary_parts_tick(struct cluster *cluster);

#endif
