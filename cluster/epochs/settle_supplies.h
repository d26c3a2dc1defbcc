/* cluster/epochs/settle_supplies.h -- The supply of each treasure in each epoch of a settlement, by
 * the rules in settle.h. */
#ifndef CAIRN_CLUSTER_EPOCHS_SETTLE_SUPPLIES_H
#define CAIRN_CLUSTER_EPOCHS_SETTLE_SUPPLIES_H

#include "cluster/epochs/settle.h"

struct settle_supplies {
    struct supply_fact *facts;
    uint32_t count;
    struct supply_table replaced[HUNTS_MAX]; /* the newest tables, if announced in this run */
    uint32_t replaced_count;
};

/* The result refers to the input. Can return STATUS_NO_MEMORY; call settle_supplies_fini() in
 * either case. `ledgers` are those whose supplies count. */
MUST_USE enum status settle_supplies_init(struct settle_supplies *supplies,
                                          const struct settle_input *input,
                                          const struct settle_ledger *ledgers, uint32_t count);
void settle_supplies_fini(struct settle_supplies *supplies);

/* Returns the supply that governs the claims which a ledger of this epoch lists. */
uint32_t settle_supplies_find(const struct settle_supplies *supplies, uint64_t epoch, uint16_t hunt,
                              const struct ledger_treasure *treasure);

#endif
