/* cluster/ranges/range_kept.h -- Summaries retained in a range's state: the newest BOARDS_KEPT in
 * full, and older ledgers until all ranges have settled them.
 *
 * An older summary is reduced to its ledger (a summary without hunts), and adjacent ones with empty
 * ledgers are coalesced. So if another range blocks settlement for days, memory grows with the
 * claims, not with the epochs. This state depends only on the log. Not thread-safe. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_KEPT_H
#define CAIRN_CLUSTER_RANGES_RANGE_KEPT_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/epochs/summary.h"

struct range_kept {
    struct summary **list; /* sorted by epoch; the newest BOARDS_KEPT have boards */
    uint32_t count, capacity;
    uint64_t all_settled_next;     /* first epoch not settled by all ranges */
    struct ledger_usage unsettled; /* of the ledgers from that epoch on */
};

/* A zeroed struct is empty. */
void range_kept_fini(struct range_kept *kept);

/* Adds the summary of a newly closed run, taking a reference. Can return STATUS_NO_MEMORY. */
MUST_USE enum status range_kept_add(struct range_kept *kept, struct summary *summary);

/* Records that all ranges have settled the epochs before `next`. Ignores a decrease. */
void range_kept_settled(struct range_kept *kept, uint64_t next);

/* Returns the index of the first summary that has boards. */
uint32_t range_kept_first_with_boards(const struct range_kept *kept);

/* Returns the newest summary, or NULL. */
const struct summary *range_kept_newest(const struct range_kept *kept);

/* Adds the next summary from a snapshot, and takes over the reference on success. Returns
 * STATUS_CORRUPT if it is another range's or out of order, or STATUS_NO_MEMORY. */
MUST_USE enum status range_kept_restore(struct range_kept *kept, uint32_t range,
                                        struct summary *summary);

#endif
