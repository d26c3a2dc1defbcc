/* cluster/epochs/ledger.h -- Ledger: one range's unsettled work for one epoch, namely the pending
 * claims on limited treasures, the undelivered reactions, and changes of supply.
 *
 * A ledger is part of the range's summary and depends only on the range's log. Reactions and voided
 * awards are aggregated into counts. Claims are listed in one of two forms:
 * - From LEVEL_SUPPLY_TABLES on, the ledger is *complete*. It lists every pending claim, because
 *   the range's own supply may be out of date. A claim is only its stamp, which is unique in the
 *   range and usually takes one to four bytes. The ledger can announce a hunt's supply table.
 * - Below, it lists a treasure's first claims in full, up to the range's supply (below level
 *   3, what was left of it), and states that supply.
 *
 * Canonical layout (little-endian; varints are shortest-form LEB128; lists are sorted ascending):
 *
 *    0  u8   version: LEDGER_COMPLETE if it is, and has hunts; else LEDGER_RETURNS if awards were
 *            voided (from level 3 on); else LEDGER_VERSION
 *    1  u8   1 if an earlier epoch was settled, else 0
 *    2  u16  hunts
 *    4  u64  settled_through (0 if none was settled)
 *   12  u64  settled_digest (0 if none was settled)
 *   20       for each hunt, by number (below HUNTS_MAX):
 *              u16 number, u32 version
 *              varint treasures, each by number (below TREASURE_NUMBERS_MAX): u16 number, then
 *                LEDGER_COMPLETE: varint claims (at least 1), each a varint: its hlc less the
 *                  previous one's, above 0
 *                otherwise: u32 supply (1 to SUPPLY_MAX), varint claims (1 to supply), each by hlc:
 *                  16 bytes player, u32 seq (at least 1), u64 hlc, u64 log index (non-decreasing),
 *                  u32 uncertainty in microseconds
 *              varint reactions, each by (player, emoji): 16 bytes player, u8 length, emoji
 *                (no NUL bytes), varint count (1 to UINT32_MAX)
 *              unless LEDGER_VERSION: varint treasures with voided awards, each by number:
 *                u16 number, varint count (1 to UINT32_MAX)
 *              LEDGER_COMPLETE only: the announced table (supply_table.h), or none
 *            a hunt that has none of these is omitted */
#ifndef CAIRN_CLUSTER_EPOCHS_LEDGER_H
#define CAIRN_CLUSTER_EPOCHS_LEDGER_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/base/ids.h"
#include "cluster/base/share.h"
#include "cluster/base/status.h"
#include "cluster/epochs/supply_table.h"
#include "cluster/values/action.h"

#define LEDGER_VERSION      1
#define LEDGER_RETURNS      2
#define LEDGER_COMPLETE     3
#define LEDGER_HEADER_BYTES 20

/* A pending claim. */
struct ledger_claim {
    struct player_id player;
    uint32_t seq;
    uint32_t uncertainty_us; /* of the stamping clock */
    uint64_t hlc;
    uint64_t log_index;
};

struct ledger_treasure {
    uint16_t number;
    uint32_t supply; /* in this epoch; 0 in a complete ledger */
    uint32_t claim_count;
    const struct ledger_claim *claims; /* NULL in a complete ledger */
    const uint64_t *stamps;            /* NULL in any other */
};

struct ledger_reaction {
    struct player_id to;
    struct emoji emoji;
    uint32_t count;
};

/* Awards that this range voided in this epoch. They can be won again in later epochs. */
struct ledger_return {
    uint16_t number;
    uint32_t count;
};

struct ledger_hunt {
    uint16_t hunt;
    uint32_t version; /* active in this epoch */
    uint32_t treasure_count, reaction_count, return_count;
    const struct ledger_treasure *treasures;
    const struct ledger_reaction *reactions;
    const struct ledger_return *returns;
    struct supply_table announced;
};

struct ledger {
    bool complete;
    bool settled_any;
    uint64_t settled_through; /* last epoch that this range has settled */
    uint64_t settled_digest;  /* hash chain of the cluster's awards up to that epoch */
    uint32_t hunt_count;
    const struct ledger_hunt *hunts;
};

/* Orders a hunt's reactions by recipient, then lexicographically by the emoji's bytes. The result
 * is as for memcmp(). */
int ledger_reaction_compare(const struct ledger_reaction *a, const struct ledger_reaction *b);

bool ledger_empty(const struct ledger *ledger);

/* Size and encoding of the canonical form. The lists must be sorted. */
size_t ledger_bytes(const struct ledger *ledger);
void ledger_encode(const struct ledger *ledger, struct writer *writer);

/* The header and counts of a ledger, available without allocating. */
struct ledger_outline {
    bool complete, settled_any;
    uint64_t settled_through, settled_digest;
    uint32_t hunts, treasures, claims, reactions, returns, supply_rows;
};

/* Validates untrusted bytes: STATUS_INVALID if they are not canonical or break the layout. */
MUST_USE enum status ledger_check(struct ledger_outline *ret_outline, const void *data,
                                  size_t size);

/* Returns the size of the block that ledger_decode() allocates. */
size_t ledger_memory(const struct ledger_outline *outline);

/* The memory that each hunt takes in decoded ledgers. */
struct ledger_usage {
    struct share_tally reaction_bytes;
    struct share_tally claim_bytes; /* and all the rest */
};

/* Measures an encoded ledger, which must be valid. */
void ledger_measure(struct ledger_usage *ret_usage, const void *data, size_t size);

/* Decodes untrusted bytes into one heap block; release it with free(). Returns STATUS_INVALID as
 * ledger_check() does, before allocating, or STATUS_NO_MEMORY. */
MUST_USE enum status ledger_decode(struct ledger **ret_ledger, const void *data, size_t size);

#endif
