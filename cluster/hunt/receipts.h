/* cluster/hunt/receipts.h -- The receipts of accepted claims, kept as long as the hunt. A skipped,
 * failed or granted treasure is an ordinary receipt too, so routes, boards and voids need no
 * special case.
 *
 * A growing array (list.h) in log order. Each player's receipts form a linked list in it, highest
 * seq first. A reference is an index plus 1; 0 means none.
 *
 * Each block has a small filter in which a receipt sets its treasure's bit, so that a scan for one
 * treasure can skip blocks. */
#ifndef CAIRN_CLUSTER_HUNT_RECEIPTS_H
#define CAIRN_CLUSTER_HUNT_RECEIPTS_H

#include <stdint.h>

#include "cluster/base/cut.h"
#include "cluster/base/share.h"
#include "cluster/values/action.h"

struct receipt {
    uint64_t hlc;
    uint64_t log_index;
    uint32_t seq;
    uint32_t content; /* hash of the action, to recognise a retry (window_content) */
    uint32_t points;
    uint32_t version;
    uint32_t final_after; /* won, lost: epochs from the claim's to the one that settled it;
                           * found: enum how, plus RECEIPT_BY_GRANT */
    uint32_t next;        /* reference to the next lower seq; 0: none */
    uint16_t treasure;
    uint8_t outcome; /* enum outcome: found, pending, won or lost */
    /* A snapshot derives these from the corrections and the attempts. */
    bool voided : 1;    /* found, won: voided by a correction */
    bool backdated : 1; /* by a grant with `as_of`, which is its tie-break stamp */
    bool gift : 1;      /* the claim on a prize that a grant with `award` has made */
    bool finish : 1;    /* it stopped the player's timer: an ATTEMPT_TIMES has its stamp */
    uint32_t player;    /* the owner's slot */
};

/* Marks the find of a grant, to which no action of the player belongs. */
#define RECEIPT_BY_GRANT UINT32_C(4)

static inline enum how receipt_how(const struct receipt *receipt)
{
    return receipt->outcome == OUTCOME_FOUND ? (enum how)(receipt->final_after & ~RECEIPT_BY_GRANT)
                                             : HOW_CLAIMED;
}

static inline bool receipt_by_grant(const struct receipt *receipt)
{
    return receipt->backdated || receipt->gift ||
           (receipt->outcome == OUTCOME_FOUND && (receipt->final_after & RECEIPT_BY_GRANT) != 0);
}

/* Receipts per block, and bits in a block's filter. */
#define RECEIPTS_BLOCK UINT32_C(512)
#define RECEIPTS_MARKS 512
struct receipts_marks {
    uint64_t words[RECEIPTS_MARKS / 64];
};

/* Returns true if the claim is found or won and not voided, so its treasure and points count. */
bool receipt_counts(const struct receipt *receipt);

struct receipts {
    struct receipt *list;
    struct receipts_marks *marks; /* by block */
    uint32_t count;
    uint32_t capacity;
    struct share_tally by_hunt; /* of those that have an owner */
    uint32_t allocated, marks_allocated;
    struct cut cut; /* while a snapshot is being taken */
};

void receipts_init(struct receipts *receipts, uint32_t capacity);
void receipts_fini(struct receipts *receipts);

bool receipts_full(const struct receipts *receipts);

/* Returns NULL for reference 0. Follow receipt->next to walk a chain. */
const struct receipt *receipts_at(const struct receipts *receipts, uint32_t reference);

static inline uint32_t receipts_reference(const struct receipts *receipts,
                                          const struct receipt *receipt)
{
    return (uint32_t)(receipt - receipts->list) + 1;
}

/* The receipt of this seq in a chain, or NULL. */
const struct receipt *receipts_find(const struct receipts *receipts, uint32_t head, uint32_t seq);

/* Returns the reference to the receipt of this seq in a chain, or 0. */
uint32_t receipts_seek(const struct receipts *receipts, uint32_t head, uint32_t seq);

/* Returns a writable receipt. The reference must not be 0; `seq` and `next` must not change. */
struct receipt *receipts_modify(struct receipts *receipts, uint32_t reference);

/* Adds a copy as it is, without linking it, and returns it. The array must not be full. */
struct receipt *receipts_append(struct receipts *receipts, const struct receipt *receipt);

/* These add a copy to a chain; the array must not be full. receipts_push assumes that the seq is
 * the highest in the chain, and receipts_insert only that it is new. */
void receipts_push(struct receipts *receipts, uint32_t *head, const struct receipt *receipt);
void receipts_insert(struct receipts *receipts, uint32_t *head, const struct receipt *receipt);

/* Sets the receipt's owner, once, and adds its treasure in `hunt` to the block's filter. */
void receipts_set_owner(struct receipts *receipts, uint32_t reference, uint32_t player,
                        uint16_t hunt);
/* Returns false if the block that contains `index` has no receipt for the treasure. */
bool receipts_may_have(const struct receipts *receipts, uint32_t index, uint16_t hunt,
                       uint16_t treasure);

/* The same test for many treasures at once, each added to `marks` by receipts_mark. */
void receipts_mark(struct receipts_marks *marks, uint16_t hunt, uint16_t treasure);
bool receipts_may_share(const struct receipts *receipts, uint32_t index,
                        const struct receipts_marks *marks);

#endif
