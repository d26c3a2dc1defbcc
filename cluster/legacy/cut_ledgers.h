/* cluster/legacy/cut_ledgers.h -- A range's ledgers below LEVEL_SUPPLY_TABLES. They announce no
 * supplies, and are cut: each lists only as many claims on a prize as the range's own supply. Their
 * encoding and settlement are in epochs/ledger.h and epochs/settle.h. */
#ifndef CAIRN_CLUSTER_LEGACY_CUT_LEDGERS_H
#define CAIRN_CLUSTER_LEGACY_CUT_LEDGERS_H

#include <stdint.h>

#include "cluster/ranges/range_state.h"

/* Returns the ledger's entry for `count` claims on one prize, with its list in the arena. */
struct ledger_treasure cut_ledgers_treasure(const struct engine_claim *claims, uint32_t count,
                                            struct arena *arena);

/* Returns true if a late version must wait for the next epoch, because it changes a supply at which
 * the open epoch's pending claims are to be cut. */
bool cut_ledgers_defer(const struct range_state *state, uint16_t hunt,
                       const struct definition *definition);

/* Returns the level for a CLOSE of this range in a cluster at `level`.
 *
 * A range at LEVEL_VERSIONS may lag behind a version under which others have closed cut ledgers. At
 * a higher level it would announce its own outdated supplies for those epochs. No ledger would
 * announce the newer ones, and claims that were in time would lose. So it closes at its own level,
 * until another record raises that. */
uint32_t cut_ledgers_close_level(const struct range_state *state, uint32_t level);

#endif
