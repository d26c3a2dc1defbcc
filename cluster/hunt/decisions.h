/* cluster/hunt/decisions.h -- A range's decisions: settlement results and corrections, in log
 * order, each with its own stamp. Together with the receipts they form a player's complete history.
 *
 * A growing array (list.h) with at most one element for each receipt and correction. It is used
 * from LEVEL_DECISIONS. Earlier settlements are added when the log reaches that level, so that they
 * appear in the event feed too. */
#ifndef CAIRN_CLUSTER_HUNT_DECISIONS_H
#define CAIRN_CLUSTER_HUNT_DECISIONS_H

#include <stdint.h>

#include "cluster/base/cut.h"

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
    struct decision *list;
    uint32_t count;
    uint32_t allocated;
    struct cut cut; /* while a snapshot is being taken */
};

void decisions_init(struct decisions *decisions);
void decisions_fini(struct decisions *decisions);

void decisions_add(struct decisions *decisions, const struct decision *decision);

#endif
