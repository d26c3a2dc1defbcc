/* cluster/epochs/ledger.h -- Ledger: one range's unsettled work for one epoch, namely the candidate
 * claims for limited treasures and the undelivered reactions.
 *
 * A ledger is part of the range's summary and depends only on the range's log. For each limited
 * treasure it lists the first claims in log order; later claims of this range cannot win. The list
 * is capped at the supply remaining when the epoch closed, or from rules 3 on (values/record.h) at
 * the full supply. Reactions and voided awards are aggregated into counts.
 *
 * Canonical layout (little-endian; varints are shortest-form LEB128; lists are sorted ascending):
 *
 *    0  u8   version: LEDGER_VERSION, or LEDGER_RETURNS if awards were voided (from rules 3 on)
 *    1  u8   1 if an earlier epoch was settled, else 0
 *    2  u16  hunts
 *    4  u64  settled_through (0 if none was settled)
 *   12  u64  settled_digest (0 if none was settled)
 *   20       for each hunt, by number (below HUNTS_MAX):
 *              u16 number, u32 version
 *              varint treasures, each by number (below TREASURE_NUMBERS_MAX): u16 number,
 *                u32 supply (1 to SUPPLY_MAX), varint claims (1 to supply), each by hlc:
 *                16 bytes player, u32 seq (at least 1), u64 hlc, u64 log index (non-decreasing),
 *                u32 uncertainty in microseconds
 *              varint reactions, each by (player, emoji): 16 bytes player, u8 length, emoji
 *                (no NUL bytes), varint count (1 to UINT32_MAX)
 *              LEDGER_RETURNS only: varint treasures with voided awards, each by number:
 *                u16 number, varint count (1 to UINT32_MAX)
 *            a hunt whose lists are all empty is omitted */
#ifndef CAIRN_CLUSTER_EPOCHS_LEDGER_H
#define CAIRN_CLUSTER_EPOCHS_LEDGER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/base/ids.h"
#include "cluster/base/share.h"
#include "cluster/base/status.h"
#include "cluster/values/action.h"

#define LEDGER_VERSION      1
#define LEDGER_RETURNS      2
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
    uint32_t supply; /* in this epoch */
    uint32_t claim_count;
    const struct ledger_claim *claims;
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
};

struct ledger {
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
    bool settled_any;
    uint64_t settled_through, settled_digest;
    uint32_t hunts, treasures, claims, reactions, returns;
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
