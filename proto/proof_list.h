/* proto/proof_list.h -- A hunt's proof of winners: one line for each award of a limited treasure
 * and each voided award, and a checkpoint: their count and Merkle root, signed.
 *
 * The list is append-only: ordered by epoch, then awards before voids, then by treasure and rank.
 * So all nodes write the same list, and a lagging node writes a prefix of it. Thread-safe. */
#ifndef CAIRN_PROTO_PROOF_LIST_H
#define CAIRN_PROTO_PROOF_LIST_H

#include <stddef.h>
#include <stdint.h>

#include "proto/proof_note.h"

/* The source of one line. */
struct proof_entry {
    uint16_t treasure; /* its number in the hunt */
    bool open;         /* not pseudonymised yet: line.tag holds the player's real id */
    /* For a void: the stamp of the claim. Its other details come from the award, which
     * proof_find_awards looks up. */
    uint64_t claim_hlc;
    struct proof_line line;
};

/* Replaces the player id in each `open` entry with its tag (proof_tag): the proof names nobody.
 * Here and below, `name` identifies the proof: its cluster, hunt and first epoch. */
void proof_hide_players(struct proof_entry *entries, size_t count, const struct proof_keys *keys,
                        const struct proof_name *name);

/* Completes `voids` from their awards, found in `won` (already tagged) or in `lines`. Drops voids
 * of unlimited treasures, which have no award, and returns how many remain. */
size_t proof_find_awards(struct proof_entry *voids, size_t count, const struct proof_entry *won,
                         size_t won_count, const char *lines, size_t lines_bytes);

void proof_sort_entries(struct proof_entry *entries, size_t count);

/* Writes one line per entry into `text`, which needs `count` * PROOF_LINE_BYTES bytes, and adds
 * them to the Merkle tree. Returns their length. */
size_t proof_lines_write(char *text, struct proof_tree *tree, const struct proof_entry *entries,
                         size_t count);

/* Writes the signed checkpoint that follows the lines, zero-terminated. Returns its length. */
#define PROOF_END_BYTES (2 + PROOF_CHECKPOINT_BYTES + PROOF_SIGNATURE_LINE_BYTES)
size_t proof_end_write(char text[PROOF_END_BYTES], const struct proof_keys *keys,
                       const struct proof_name *name, const struct proof_tree *tree);

/* Writes a signed receipt for a player's claim. Returns its length. */
#define PROOF_RECEIPT_BYTES (PROOF_LINE_BYTES + PROOF_CHECKPOINT_BYTES + PROOF_SIGNATURE_LINE_BYTES)
size_t proof_receipt_write(char text[PROOF_RECEIPT_BYTES], const struct proof_keys *keys,
                           const struct proof_name *name, const struct proof_line *line);

#endif
