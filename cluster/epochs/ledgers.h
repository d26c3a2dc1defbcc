/* cluster/epochs/ledgers.h -- Ledger collection: a node's copy of the ledgers that not every range
 * has settled yet.
 *
 * Ledgers arrive with summaries, which may be reordered, duplicated or delayed. For each range the
 * collection stores runs of epochs. An epoch that a run covers without a ledger is known to be
 * empty, so a run's cost is independent of its length. The caller finds gaps with ledgers_unknown()
 * and pulls them.
 *
 * Memory is bounded. If a summary does not fit, the newest runs after it are evicted: epochs settle
 * in order, so the oldest missing one must always fit, and evicted runs can be pulled again.
 * Settling an epoch needs all its ledgers at once, so those of the oldest epoch are accepted even
 * if they alone exceed the budget.
 *
 * As with merge_add(), the caller must not add a summary of an epoch that cannot have ended yet.
 * Not thread-safe. */
#ifndef CAIRN_CLUSTER_EPOCHS_LEDGERS_H
#define CAIRN_CLUSTER_EPOCHS_LEDGERS_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/epochs/ledger.h"
#include "cluster/epochs/settle.h"
#include "cluster/epochs/summary.h"

struct ledgers;

/* Epochs before `first_epoch` are not expected. `budget_bytes` limits the memory for runs and their
 * ledgers. Returns NULL if out of memory. */
struct ledgers *ledgers_new(uint32_t ranges, uint64_t first_epoch, size_t budget_bytes);
void ledgers_free(struct ledgers *ledgers);

/* Copies the summary's ledger into the collection. Duplicates and dropped epochs are ignored, with
 * STATUS_OK. Errors:
 * - STATUS_INVALID: the range does not exist.
 * - STATUS_CONFLICT: a different ledger or run is stored for one of the epochs, and is kept.
 *   Replicas have diverged: stop settling and raise an alarm that names the range.
 * - STATUS_FULL: it would not fit even after evicting all newer runs. Only its settlement progress
 *   is recorded.
 * - STATUS_NO_MEMORY. */
MUST_USE enum status ledgers_add(struct ledgers *ledgers, const struct summary *summary);

/* Like ledgers_add(), for a summary whose boards were discarded (ranges/range_kept.h). Its empty
 * runs were coalesced, so its bounds may differ from the stored ones. The overlap must agree, and
 * only the rest is added. */
MUST_USE enum status ledgers_fill(struct ledgers *ledgers, const struct summary *summary);

/* Returns the range's first unknown epoch at or after `from`. Dropped epochs are unknown. */
uint64_t ledgers_unknown(const struct ledgers *ledgers, uint32_t range, uint64_t from);

/* Finds the newest epoch such that all epochs from `from` through it are known for every range.
 * Returns false if there is none. The result is cached until the next change. */
bool ledgers_have_all(struct ledgers *ledgers, uint64_t from, uint64_t *ret_through);

/* Lists the non-empty ledgers of epochs from..through, in the order that settle_compute() expects.
 * Release the list with free(); the ledgers stay valid until the next ledgers_add() or
 * ledgers_drop_before(). Can return STATUS_NO_MEMORY. */
MUST_USE enum status ledgers_gather(const struct ledgers *ledgers, uint64_t from, uint64_t through,
                                    struct settle_ledger **ret_list, uint32_t *ret_count);

/* Permanently drops all epochs before `epoch`. Does nothing if they are already dropped. */
void ledgers_drop_before(struct ledgers *ledgers, uint64_t epoch);

/* Returns the first epoch that has not been dropped. */
uint64_t ledgers_oldest(const struct ledgers *ledgers);

/* Settlement progress of the ranges, according to their newest summaries. */
struct ledgers_settled {
    uint64_t next; /* first epoch not settled by all; 0: some range has settled or reported none */
    /* Two ranges reported different digests for the same settled epoch. The fields below describe
     * the first such pair. Digests alone do not show which range is wrong. */
    bool differs;
    uint32_t range, other; /* the later and the earlier to report */
    uint64_t epoch;        /* that both have settled through */
};
void ledgers_settled(const struct ledgers *ledgers, struct ledgers_settled *ret_settled);

size_t ledgers_bytes(const struct ledgers *ledgers);

#endif
