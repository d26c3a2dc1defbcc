/* proto/proof_check.h -- Verification of a hunt's saved proofs of winners (proof_list.h), and of
 * their consistency with each other. Thread-safe. Requires sodium_init(). */
#ifndef CAIRN_PROTO_PROOF_CHECK_H
#define CAIRN_PROTO_PROOF_CHECK_H

#include <stdint.h>

#include "proto/proof_read.h"

enum proof_fault {
    PROOF_SOUND = 0,
    PROOF_BAD_LINE,    /* `at`: malformed, or valid only in a receipt */
    PROOF_OTHER_COUNT, /* the line count differs from the checkpoint's */
    PROOF_OTHER_ROOT,  /* the root hash differs from the checkpoint's */
    PROOF_BAD_RANK,    /* `at`: a treasure's ranks are not 1, 2, 3 in claim order */
    PROOF_BAD_VOID,    /* `at`: voids an award that is missing or already void */
    PROOF_REWRITTEN,   /* an older checkpoint covers different lines */
    PROOF_LEFT_OUT,    /* a receipt's winning claim is not in the list */
    PROOF_NOBODY,      /* a receipt's claim was first, but the list has no winner */
    PROOF_EXCHANGED,   /* `at`: has the receipt's stamp, but is another claim */
    PROOF_PASSED_OVER, /* `at`: won although the receipt's claim was earlier */
};

/* Returns true if the document is signed with this key, under the document's own name. */
bool proof_is_signed(const struct proof_document *document,
                     const uint8_t public[PROOF_PUBLIC_BYTES]);

/* Parses a list into `lines`, which must hold document->count, and verifies them against the
 * checkpoint and each other. *ret_at is the faulty line, from 1. */
enum proof_fault proof_check_list(const struct proof_document *document, struct proof_line *lines,
                                  uint64_t *ret_at);

/* Verifies that an older checkpoint covers a prefix of the lines. */
enum proof_fault proof_check_older(const struct proof_line *lines, uint64_t count,
                                   const struct proof_document *older);

/* Returns the length of the common prefix of two lists. */
uint64_t proof_agree(const struct proof_line *a, uint64_t a_count, const struct proof_line *b,
                     uint64_t b_count);

/* Verifies that a receipt agrees with the list: a win is in it, and no later claim won instead. */
enum proof_fault proof_check_receipt(const struct proof_line *lines, uint64_t count,
                                     const struct proof_line *receipt, uint64_t *ret_at);

#endif
