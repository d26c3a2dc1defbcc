/* proto/proof_read.h -- The parser of saved proofs: lists with their checkpoints, bare checkpoints
 * and receipts. One text may hold any number, in any order, separated by blank lines.
 *
 * It checks only syntax; proto/proof_check.h verifies. Thread-safe. */
#ifndef CAIRN_PROTO_PROOF_READ_H
#define CAIRN_PROTO_PROOF_READ_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "proto/proof_note.h"

/* A span of the text, including its final newline. */
struct proof_span {
    const char *text;
    size_t bytes;
};

struct proof_document {
    bool receipt; /* else a checkpoint */
    struct proof_name name;
    struct proof_span note;       /* what is signed */
    struct proof_span signatures; /* at least one line */

    /* Checkpoints only. */
    uint64_t count;
    uint8_t root[PROOF_HASH_BYTES];
    struct proof_span lines; /* the lines that it covers, if they precede it */

    struct proof_line line; /* receipts only */
};

struct proof_reader {
    const char *text; /* borrowed; LF line endings only */
    size_t bytes, at;
};

/* Reads the next document. STATUS_NOT_FOUND: the end. STATUS_INVALID: malformed text at `at`. */
MUST_USE enum status proof_read(struct proof_reader *reader, struct proof_document *document);

/* Takes the next line of a span, without its newline. Returns false at the end. */
bool proof_next_line(struct proof_span *span, struct proof_span *line);

#endif
