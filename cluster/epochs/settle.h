/* cluster/epochs/settle.h -- Settlement: computes the winners from the ledgers of all ranges,
 * identically on every node.
 *
 * Epochs are settled in order, and only when complete. For each limited treasure, an epoch's
 * candidates from all ranges are sorted in the published order (hlc, range, log index). The first
 * max(0, supply in that epoch - awarded + returned) win, and get the ranks from awarded + 1 on; the
 * others lose. `returned` counts the awards voided in earlier epochs. Both counts only grow, so no
 * rank is assigned twice. The computation is pure and touches no range's state.
 *
 * The supply comes from the hunt's table (supply_table.h), which settlement keeps beside the
 * counts. Before an epoch's claims, the highest version that any of its ledgers announces replaces
 * the table, if it is newer. One range that has heard of a version thus decides for all, and no
 * range's own supply counts. A treasure that the table does not list has supply 0.
 *
 * A ledger that is not complete was cut at its range's supply. If such ledgers have claims on a
 * treasure, the lowest of their supplies counts for that epoch, or a later claim could pass an
 * omitted one. The table's counts only if it lists the treasure, and is lower still.
 *
 * settled_digest is a hash chain over all the cluster's awards, ordered by (epoch, hunt, treasure,
 * rank). It reveals ranges that settled differently, and does not depend on how the epochs were
 * split into runs. */
#ifndef CAIRN_CLUSTER_EPOCHS_SETTLE_H
#define CAIRN_CLUSTER_EPOCHS_SETTLE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bytes.h"
#include "cluster/base/status.h"
#include "cluster/epochs/ledger.h"
#include "cluster/hunt/engine.h"

/* One range's ledger for one epoch. */
struct settle_ledger {
    uint64_t epoch;
    uint32_t range;
    uint64_t digest; /* hash_bytes of the ledger's canonical bytes */
    const struct ledger *ledger;
};

/* Orders by (epoch, range), for qsort. */
int settle_ledger_compare(const void *left, const void *right);

struct settle_winner {
    uint16_t hunt, treasure;
    uint32_t range;
    uint32_t rank;  /* 1-based, cluster-wide */
    uint64_t epoch; /* of the claim */
    /* From a complete ledger it has only its hlc, until settlement_identify(). */
    struct ledger_claim claim;
};

/* Converts a winner to the form that its own range applies. */
struct engine_winner settle_own_winner(const struct settle_winner *winner);

struct settle_reaction {
    uint16_t hunt;
    struct ledger_reaction reaction;
};

/* A supply table that applies from an epoch on, although no given ledger may announce it. */
struct settle_table {
    uint64_t epoch;
    struct supply_table table;
};

struct settle_input {
    uint64_t from, through; /* epochs, inclusive */
    uint32_t ranges;
    /* Sorted by (epoch, range), and within the bounds above. Omitted ledgers are empty; empty
     * ledgers have no effect. */
    const struct settle_ledger *ledgers;
    uint32_t ledger_count;
    /* Totals before `from`, sorted by (hunt, treasure). Omitted treasures have 0. */
    const struct engine_awarded *awarded;
    uint32_t awarded_count;
    const struct settle_table *tables; /* in any order */
    uint32_t table_count;
    uint64_t settled_digest; /* before `from`; 0 if nothing was settled */
    /* The ledgers whose voided awards and supplies count, sorted like `ledgers`. NULL: use
     * `ledgers`. */
    const struct settle_ledger *returning;
    uint32_t returning_count;
};

/* A single allocation; release it with settlement_free(). */
struct settlement {
    uint64_t from, through;
    uint32_t ranges;
    uint64_t inputs_digest;  /* covers the run, the previous digest and the ledgers in order */
    uint64_t settled_digest; /* after `through` */
    uint32_t awarded_count;
    struct engine_awarded *awarded; /* treasures with new awards or returns, sorted by number */
    uint32_t table_count;
    struct supply_table *tables; /* those that the run has replaced, sorted by hunt */
    uint32_t winner_count;
    struct settle_winner *winners; /* sorted by (hunt, treasure, rank); ranks follow epochs */
    uint32_t reaction_count;
    struct settle_reaction *reactions; /* sorted by (hunt, player, emoji); saturating sums */
    uint32_t *reaction_ranges;         /* each recipient's range */
};

/* Can return STATUS_NO_MEMORY. */
MUST_USE enum status settle_compute(const struct settle_input *input,
                                    struct settlement **ret_settlement);
void settlement_free(struct settlement *settlement);

/* Completes the claims of a range's winners from its engine, in which they are still pending. Call
 * it before encoding or applying that range's share. */
void settlement_identify(struct settlement *settlement, uint32_t range,
                         const struct engine *engine);

/* Returns one settlement for each range, with only that range's winners and reactions, or NULL if
 * out of memory. A share encodes the same from either, but without a scan of all ranges' items. The
 * array is a single allocation that does not refer to the original; use settlement_free(). */
struct settlement *settlement_split(const struct settlement *whole);

/* Log format of a range's share of a settlement, split into parts of at most SETTLE_PART_BYTES_MAX.
 * Concatenating the parts' lists gives the full lists, without duplicates:
 *
 *    0  u8   version: SETTLE_TABLES if the run replaces tables (LEVEL_SUPPLY_TABLES); else
 *            SETTLE_RETURNS if `returned` is needed (from level 3 on); else SETTLE_VERSION; 7 zero
 *            bytes
 *    8  u64  from
 *   16  u64  through
 *   24  u32  part, from 1
 *   28  u32  parts; if there are several, none is empty
 *   32  u64  inputs_digest
 *   40  u64  settled_digest
 *   48  u64  all_settled_through + 1; 0: no epoch has been settled by all ranges
 *   56  u32  awarded, u32 winners, u32 reactions (those for players of this range), u32 tables
 *   72       awarded, by rising (hunt, treasure): u16 hunt, u16 treasure, u32 awarded;
 *              unless SETTLE_VERSION u32 returned
 *            winners of this range, by rising (hunt, treasure, rank): u16 hunt, u16 treasure, u32
 *              rank, 16 bytes player, u32 seq, u32 uncertainty
 *            reactions, by rising (hunt, player, emoji): u16 hunt, 16 bytes player, u8 length,
 *              emoji, u32 count
 *            SETTLE_TABLES only: tables, by rising hunt: u16 hunt, the table (supply_table.h) */
#define SETTLE_VERSION        1
#define SETTLE_RETURNS        2
#define SETTLE_TABLES         3
#define SETTLE_PART_BYTES_MAX ((size_t)256 << 10)

struct settle_part {
    bool returns;    /* SETTLE_RETURNS or SETTLE_TABLES */
    bool has_tables; /* SETTLE_TABLES */
    uint64_t from, through;
    uint32_t part, parts;
    uint64_t inputs_digest, settled_digest;
    uint64_t all_settled_next; /* first epoch not settled by all ranges */
    uint32_t awarded_count, winner_count, reaction_count, table_count;
    struct engine_awarded *awarded;
    struct engine_winner *winners;
    struct settle_reaction *reactions;
    struct supply_table *tables;
};

/* One range's share of a settlement. */
struct settle_share {
    const struct settlement *settlement;
    uint32_t range; /* below settlement->ranges */
    uint64_t all_settled_next;
};

/* Returns the number of parts, at least 1. */
uint32_t settle_parts(const struct settle_share *share);

/* Encodes part `part` (from 1) deterministically, in at most SETTLE_PART_BYTES_MAX bytes. */
void settle_encode_part(const struct settle_share *share, uint32_t part, struct writer *writer);

/* Re-encodes a decoded part, with the same format and bound as settle_encode_part(). */
void settle_put_part(const struct settle_part *part, struct writer *writer);

/* Decodes into one heap block; release it with free(). Returns STATUS_INVALID if the part breaks a
 * rule of the layout, or STATUS_NO_MEMORY. */
MUST_USE enum status settle_decode_part(struct settle_part **ret_part, const void *data,
                                        size_t size);

#endif
