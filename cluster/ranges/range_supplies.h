/* cluster/ranges/range_supplies.h -- A range's part in agreeing on supplies
 * (LEVEL_SUPPLY_TABLES): the tables that its ledgers have yet to announce, and those that
 * settlement has arrived at. A node's copy of the system state can be old, so settlement uses
 * only the supplies that ledgers announce.
 *
 * Only a version that was logged whole can change a supply. The range announces each version that
 * is active when an epoch closes, until it has announced that one or a later one. It does so even
 * if its own supplies stay the same, because other ranges may have announced a version that it
 * skipped.
 *
 * The settled tables come from SETTLE. They are equal in all ranges that have settled the same
 * epochs, including those that lack the hunt. Not thread-safe. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_SUPPLIES_H
#define CAIRN_CLUSTER_RANGES_RANGE_SUPPLIES_H

#include <stdint.h>

#include "cluster/base/intern.h"
#include "cluster/epochs/settle.h"

/* By hunt. A zeroed struct is empty. */
struct range_supplies {
    uint32_t whole[HUNTS_MAX];              /* the newest version that may change a supply */
    uint32_t announced[HUNTS_MAX];          /* the newest that a ledger has announced */
    struct supply_table settled[HUNTS_MAX]; /* with interned rows */
};

/* Drops everything about the hunts in the bitmap. */
void range_supplies_drop(struct range_supplies *supplies, uint64_t hunts);

/* Starts without any table, so that all versions up to `learned` are announced. For the rise to the
 * level, and for a recovery. */
void range_supplies_restart(struct range_supplies *supplies, const uint32_t learned[HUNTS_MAX]);

/* Lists the tables for the closing epoch's ledger, sorted by hunt and with their rows in the arena,
 * and counts them as announced. Returns their number. */
uint32_t range_supplies_announce(struct range_supplies *supplies, const struct engine *engine,
                                 struct arena *arena, struct supply_table ret_tables[HUNTS_MAX]);

/* Stores a copy of a settled table. Can return STATUS_NO_MEMORY. */
MUST_USE enum status range_supplies_store(struct range_supplies *supplies, struct intern_pool *pool,
                                          const struct supply_table *table);

/* Snapshot encoding: u64 bitmap of the hunts with any value, then for each u32 whole, u32 announced
 * and the settled table. Decoding can return STATUS_CORRUPT or STATUS_NO_MEMORY. */
size_t range_supplies_bytes_max(const struct range_supplies *supplies);
void range_supplies_put(const struct range_supplies *supplies, struct writer *writer);
MUST_USE enum status range_supplies_take(struct range_supplies *supplies, struct intern_pool *pool,
                                         struct reader *reader);

#endif
