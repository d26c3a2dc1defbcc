/* cluster/ranges/range_ledger.h -- Construction of a range's ledger for the closing epoch. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_LEDGER_H
#define CAIRN_CLUSTER_RANGES_RANGE_LEDGER_H

#include <stdint.h>

#include "cluster/base/arena.h"
#include "cluster/epochs/ledger.h"
#include "cluster/hunt/engine.h"
#include "cluster/ranges/range_supplies.h"

/* Builds the ledger of `epoch`, which must still be open. Its lists are allocated in the arena.
 * With `supplies`, from LEVEL_SUPPLY_TABLES on, it is complete and announces the tables that are
 * due. Pass NULL below that level. */
void range_ledger(const struct engine *engine, struct range_supplies *supplies, uint64_t epoch,
                  struct arena *arena, struct ledger *ret_ledger);

#endif
