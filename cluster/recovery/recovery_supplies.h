/* cluster/recovery/recovery_supplies.h -- Allocation of the remaining supply of limited treasures
 * during recovery.
 *
 * A claim is undecided if its own range has not settled its epoch. Other ranges may have done so.
 * Ranks that they count as awarded, but that no range holds, were then won by such claims, in
 * order. If more ranks are missing than there are such claims, their winners are lost; those ranks
 * stay awarded and are not reassigned. If a whole range is lost, any missing rank may have been its
 * own, so only claims that must have won get one: those of epochs that did not use up the supply.
 *
 * A voided award can be won again in a later epoch. Ranges that have settled the void know the
 * count, and the ledgers, which are kept until all have, give its epoch. */
#ifndef CAIRN_CLUSTER_RECOVERY_RECOVERY_SUPPLIES_H
#define CAIRN_CLUSTER_RECOVERY_RECOVERY_SUPPLIES_H

#include <stdint.h>

#include "cluster/epochs/settle.h"
#include "cluster/recovery/recovery_parts.h"

struct supplies {
    const struct recovery *recovery;
    struct supply *list;                   /* indexed by hunt and treasure */
    uint64_t settled_by_all;               /* first epoch not settled by all ranges */
    uint64_t settled_next;                 /* first epoch not settled by any range */
    const struct settle_ledger *returning; /* ledgers from settled_by_all on */
    uint32_t returning_count;
    bool lacks;                   /* a whole range is lost */
    struct engine_awarded *given; /* output of supplies_list() */
    uint32_t given_count;
};

/* Reads the existing awards. `all` has every surviving ledger and table. Can return
 * STATUS_NO_MEMORY; call supplies_fini() in either case. */
MUST_USE enum status supplies_init(struct supplies *supplies, const struct recovery *recovery,
                                   const struct settle_input *all);
void supplies_fini(struct supplies *supplies);

/* Fills `given` with the totals before the undecided claims are settled or, if `final`, after. Can
 * return STATUS_NO_MEMORY. */
MUST_USE enum status supplies_list(struct supplies *supplies, bool final);

/* Assigns ranks to the winners of a settlement that was computed from the earlier totals. Can
 * return STATUS_NO_MEMORY. */
MUST_USE enum status supplies_assign_ranks(struct supplies *supplies,
                                           struct settlement *settlement);

#endif
