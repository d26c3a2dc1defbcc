/* cluster/step/hunts/settle.h -- Who has won the limited treasures: each range logs its share. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_SETTLE_H
#define CAIRN_CLUSTER_STEP_HUNTS_SETTLE_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/epochs/ledgers.h"
#include "cluster/epochs/settle.h"
#include "cluster/ranges/range_state.h"

struct cluster;
struct range_replica;

struct settle_progress {
    struct ledgers *ledgers;                   /* NULL until the settings are known */
    uint8_t *body;                             /* where a part is written, SETTLE_PART_BYTES_MAX */
    struct settlement *last;                   /* the last one computed */
    uint64_t last_after;                       /* settled_digest before it */
    uint64_t all_settled_next;                 /* all ranges have settled what is before */
    size_t backlog_bytes_max;                  /* of one range: see settle_admits */
    uint64_t full_note_ms, backlog_note_ms[2]; /* a full budget is not logged again before */
    bool diverged; /* two nodes say different things: nothing is settled any more */
};

/* The epochs that a leader settled last, or is settling. */
struct settle_run {
    uint64_t from, through;
    uint64_t all_settled_next; /* as its first part says it */
    uint32_t logged, parts;    /* those in the log, and all */
    uint64_t index;            /* of the last one; the next run waits until it is applied */
};

MUST_USE enum status settle_begin(struct cluster *cluster);
void settle_free(struct cluster *cluster);
void settle_tick(struct cluster *cluster);
void settle_tick_range(struct cluster *cluster, struct range_replica *local);

/* Backpressure, at the range's leader. False: the action would add to the range's unsettled
 * ledgers, which are above their budget (for a claim: twice that), and is to be rejected as
 * unavailable. */
bool settle_admits(struct cluster *cluster, const struct range_replica *local,
                   const struct action *action);

MUST_USE enum status settle_summary(struct cluster *cluster, const struct summary *summary);
/* One whose boards are gone. */
MUST_USE enum status settle_fill(struct cluster *cluster, const struct summary *summary);

/* Two nodes say different things of one epoch of the range: settling stops, and it is said, once.
 */
void settle_diverged(struct cluster *cluster, uint32_t range, uint64_t epoch);

void settle_applied(struct cluster *cluster, const struct range_applied *applied);
void settle_forget_before(struct cluster *cluster, uint64_t epoch);

#endif
