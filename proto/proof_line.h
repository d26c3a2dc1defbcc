/* proto/proof_line.h -- One line of a proof: an award, a void or, in a receipt, an accepted claim.
 *
 *   won frog 1 898766156 7362692357835874304 3 225 1800 3650cb71c4b8a737b4fbcb41ffe61268 1
 *
 * The fields are outcome, treasure, rank (the API's `place`: 1 for its first winner), epoch, stamp,
 * range, log index, clock uncertainty in microseconds (0: not recorded), tag (the player's
 * pseudonym) and seq. The form is canonical (decimal without leading zeros, single spaces), so
 * equal content has an equal hash. */
#ifndef CAIRN_PROTO_PROOF_LINE_H
#define CAIRN_PROTO_PROOF_LINE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/status.h"

#define PROOF_TAG_BYTES 16

enum proof_word {
    PROOF_WON,
    PROOF_VOID, /* epoch, stamp and index are those of the void */
    /* In receipts only. */
    PROOF_FOUND,
    PROOF_PENDING,
    PROOF_LOST,
};

struct proof_line {
    enum proof_word word;
    struct name treasure;
    uint32_t rank; /* from 1 for limited treasures, otherwise 0 */
    uint64_t epoch;
    uint64_t hlc;
    uint32_t range;
    uint64_t log_index;
    uint32_t uncertainty_us;
    uint8_t tag[PROOF_TAG_BYTES];
    uint32_t seq;
};

/* Fits any line, its newline and a zero. */
#define PROOF_LINE_BYTES 256

/* Writes the line, zero-terminated and without a newline. Returns its length. */
size_t proof_line_write(char text[PROOF_LINE_BYTES], const struct proof_line *line);

/* `length` excludes the newline. STATUS_INVALID: not in canonical form. */
MUST_USE enum status proof_line_read(struct proof_line *line, const char *text, size_t length);

#endif
