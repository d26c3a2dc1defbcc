/* cluster/hunt/decisions.h -- A range's decisions: settlement results and corrections, in log
 * order, each with its own stamp. Together with the receipts they form a player's complete history.
 *
 * A fixed-capacity array, used from LEVEL_DECISIONS. Earlier settlements are added when the log
 * reaches that level, so that they appear in the event feed too. */
#ifndef CAIRN_CLUSTER_HUNT_DECISIONS_H
#define CAIRN_CLUSTER_HUNT_DECISIONS_H

#include <stdint.h>

#include "cluster/base/cut.h"
#include "cluster/base/status.h"

/* The values are stored in snapshots. */
enum decision_kind {
    DECISION_WON = 1,       /* `of`: the award */
    DECISION_LOST = 2,      /* `of`: the receipt */
    DECISION_CORRECTED = 3, /* `of`: the correction (corrections.h) */
};

struct decision {
    uint64_t hlc; /* strictly increasing in the list */
    uint64_t log_index;
    uint32_t of; /* index in that list plus 1, never 0 */
    uint8_t kind;
    uint8_t zero[3];
};

struct decisions {
    struct decision *list; /* memory is touched as it fills */
    uint32_t count;
    uint32_t capacity;
    struct cut cut; /* while a snapshot is being taken */
};

/* May return STATUS_NO_MEMORY. */
MUST_USE enum status decisions_init(struct decisions *decisions, uint32_t capacity);
void decisions_fini(struct decisions *decisions);

/* The array must not be full. */
void decisions_add(struct decisions *decisions, const struct decision *decision);

#endif
