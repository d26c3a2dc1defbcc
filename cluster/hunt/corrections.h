/* cluster/hunt/corrections.h -- The permanent history of corrections to a range's players.
 *
 * A growing array (list.h) in log order, a buffer for their texts, and an index by player. Few
 * players have corrections, so their record holds only a flag. A reference is an index plus 1.
 *
 * From LEVEL_ERASURE_EVENTS, erasures are stored here too. One for each player is reserved, so they
 * neither depend on nor reduce the capacity for corrections. From LEVEL_HUNT_SHARES the same holds
 * for each player's ban until it is lifted, and both fit even if the capacity is exceeded. `level`
 * is the level of the log. */
#ifndef CAIRN_CLUSTER_HUNT_CORRECTIONS_H
#define CAIRN_CLUSTER_HUNT_CORRECTIONS_H

#include <stdint.h>

#include "cluster/base/cut.h"
#include "cluster/base/share.h"
#include "cluster/base/status.h"
#include "cluster/base/table.h"
#include "cluster/values/correction.h"

/* An erasure's kind, beside those of enum correction_kind. Its key is the old id's hash. */
#define CORRECTED_ERASURE  128
#define ERASURE_KEY_LENGTH 32

/* A snapshot stores the role in two bits of the kind's byte. */
#define CORRECTED_ROLE_SHIFT 4
#define CORRECTED_ROLE_BITS  (3 << CORRECTED_ROLE_SHIFT)
/* Two more bits say that `as_of` follows, and that the reason is shown. */
#define CORRECTED_AS_OF_BIT 64
#define CORRECTED_SHOWN_BIT 8
static_assert(CORRECTION_KINDS <= CORRECTED_SHOWN_BIT, "they share a byte");

/* The limits of the representation, reserves included. */
#define CORRECTIONS_STORED_MAX (UINT32_C(1) << 30)
#define CORRECTIONS_TEXTS_MAX  (UINT32_C(1) << 31)

struct corrected {
    uint64_t hlc;
    uint64_t as_of;  /* GRANT: the stamp to which it is backdated; 0: none */
    uint32_t player; /* slot in the player array */
    uint32_t of;     /* VOID, GRANT: reference to the receipt; WITHDRAW: to the ADJUST; else 0 */
    int32_t points;  /* ADJUST */
    uint32_t undone; /* ADJUST: reference to the WITHDRAW; 0: in effect */
    uint32_t text;   /* offset of its texts */
    uint8_t kind;    /* enum correction_kind, or CORRECTED_ERASURE */
    uint8_t role;    /* enum author_role */
    bool shown;      /* as in struct reason */
    uint8_t zero;
};

struct corrections {
    struct corrected *list;
    uint32_t count, capacity, allocated;
    uint8_t *texts; /* per correction: key, reason and author, each with a u8 length */
    uint32_t text_bytes, text_capacity, text_allocated;
    uint32_t reserved;          /* erasures that fit beside both capacities */
    uint32_t bans, ban_bytes;   /* those in force, and their texts */
    struct share_tally by_hunt; /* the costs of all but erasures */
    struct table index;         /* by player */
    struct table erasures;      /* by key */
    struct table by_receipt;    /* voids and grants */
    struct cut cut, text_cut;   /* while a snapshot is being taken */
};

/* `players` is the range's player capacity. May return STATUS_NO_MEMORY. */
MUST_USE enum status corrections_init(struct corrections *corrections, uint32_t players);
void corrections_fini(struct corrections *corrections);

void corrections_raise_capacity(struct corrections *corrections, uint32_t players);

/* A correction costs one unit, and one more for each 64 bytes of its texts. */
uint32_t corrections_cost(const struct correction *correction);

/* Returns true if the correction and its texts fit, with those of a void that it may add. */
bool corrections_fit(const struct corrections *corrections, const struct correction *correction,
                     uint32_t level);

/* Returns true if an erasure fits into the reserve or, failing that, as a correction. */
bool corrections_fit_erasure(const struct corrections *corrections, uint32_t level);

/* Returns true if the remaining space is reserved for bans, voids and withdrawals, since each
 * player can have many adjustments. */
bool corrections_nearly_full(const struct corrections *corrections, uint32_t level);

/* corrections_nearly_full() is true once the first of these has reached the second. Corrections
 * with long texts count as more than one, and those in a reserve as none. */
uint32_t corrections_used(const struct corrections *corrections, uint32_t level);
uint32_t corrections_adjustments_max(const struct corrections *corrections);

/* Stores a correction, which must fit, with the texts of `request`. Returns its reference. */
uint32_t corrections_add(struct corrections *corrections, const struct corrected *corrected,
                         const struct correction *request, uint16_t hunt);

/* Returns NULL for reference 0. */
const struct corrected *corrections_at(const struct corrections *corrections, uint32_t reference);

/* Marks an adjustment as withdrawn by the correction `by`. */
void corrections_undo(struct corrections *corrections, uint32_t reference, uint32_t by);

/* An iterator over one player's corrections, in no particular order:
 *
 *    struct corrections_walk walk = corrections_of(corrections, slot);
 *    while ((corrected = corrections_next(&walk)) != NULL) ... walk.reference ... */
struct corrections_walk {
    const struct corrections *corrections;
    struct table_probe probe;
    uint32_t player, reference;
};
struct corrections_walk corrections_of(const struct corrections *corrections, uint32_t player);
const struct corrected *corrections_next(struct corrections_walk *walk);

/* Returns the latest ban of the player in this slot, who must have had one. */
const struct corrected *corrections_last_ban(const struct corrections *corrections,
                                             uint32_t player);

/* Returns the void or the grant of a receipt, or NULL. */
const struct corrected *corrections_of_receipt(const struct corrections *corrections,
                                               uint32_t receipt, enum correction_kind kind);

/* An iterator over the erasures that may have this key. The caller compares their keys. */
struct table_probe corrections_probe_erasures(const struct corrections *corrections,
                                              const struct name *key);

/* Returns the key, the reason and the author, as they were given. */
void corrections_texts(const struct corrections *corrections, const struct corrected *corrected,
                       struct name *ret_key, struct reason *ret_reason);

/* These add a correction as it is, and space for at least one byte of texts. Both must fit. */
void corrections_append(struct corrections *corrections, const struct corrected *corrected);
uint8_t *corrections_extend_texts(struct corrections *corrections, uint32_t bytes);

/* Validates and indexes a correction read from a snapshot. The texts must be loaded, and all
 * earlier corrections restored. Returns STATUS_CORRUPT if its texts are malformed. */
MUST_USE enum status corrections_restore(struct corrections *corrections, uint32_t reference,
                                         uint16_t hunt);

#endif
