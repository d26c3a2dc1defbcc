/* cluster/step/hunts/epochs.h -- Closing epochs, and the global boards. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_EPOCHS_H
#define CAIRN_CLUSTER_STEP_HUNTS_EPOCHS_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/epochs/merge.h"
#include "cluster/epochs/summary.h"
#include "cluster/ranges/range_state.h"

struct cluster;
struct range_replica;

struct epoch_boards {
    struct merge *merge; /* NULL until the settings are known */
    uint64_t published_epoch;
    bool published_any;
    uint64_t partial_epoch; /* the last one published in part */
};

MUST_USE enum status epochs_begin(struct cluster *cluster);
void epochs_free(struct cluster *cluster);
void epochs_tick(struct cluster *cluster);
void epochs_tick_range(struct cluster *cluster, struct range_replica *local);
/* When the present epoch ends, by the monotonic clock; UINT64_MAX: there are none yet. */
uint64_t epochs_next_us(const struct cluster *cluster);

/* Takes over the references to the summaries. */
MUST_USE enum status epochs_applied(struct cluster *cluster, const struct range_replica *local,
                                    const struct range_applied *applied);

/* One that another node made; false: of boards it says nothing. */
MUST_USE enum status epochs_received(struct cluster *cluster, struct summary *summary, bool whole);

/* What the restored ranges have closed and not settled everywhere. STATUS_CORRUPT: it cannot be. */
MUST_USE enum status epochs_restored(struct cluster *cluster);

/* The same of one range that has another state now. */
MUST_USE enum status epochs_adopted(struct cluster *cluster, const struct range_replica *local);

#endif
