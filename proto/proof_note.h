/* proto/proof_note.h -- Keys and signatures for proofs of winners and receipts, in C2SP's
 * signed-note format (type 1, Ed25519).
 *
 * A hunt's proofs are named "cairn/CLUSTER/HUNT/EPOCH": the cluster id in 16 digits, the hunt, and
 * the first epoch in which one of its treasures was active. No two lists share a name.
 *
 * All keys are derived from the cluster secret. Requires sodium_init(). Thread-safe. */
#ifndef CAIRN_PROTO_PROOF_NOTE_H
#define CAIRN_PROTO_PROOF_NOTE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "proto/proof_line.h"
#include "proto/proof_tree.h"

/* The start of a receipt. */
#define PROOF_RECEIPT_HEAD "cairn receipt"

#define PROOF_SECRET_BYTES    32 /* of the cluster */
#define PROOF_PUBLIC_BYTES    32
#define PROOF_SIGNATURE_BYTES 64
#define PROOF_KEY_ID_BYTES    4

struct proof_name {
    char text[112];
};
void proof_name_make(struct proof_name *name, uint64_t cluster, const struct name *hunt,
                     uint64_t first_epoch);
/* Returns true if the names differ at most in the cluster id. That happens after a restore, where
 * hunts continue with the same tags. */
bool proof_name_same_hunt(const struct proof_name *a, const struct proof_name *b);

struct proof_keys {
    uint8_t public[PROOF_PUBLIC_BYTES];
    uint8_t secret[64];
    uint8_t tags[32];
};
void proof_keys_derive(struct proof_keys *keys, const uint8_t secret[PROOF_SECRET_BYTES]);

/* Computes a player's tag: their pseudonym within one hunt. Player ids may be guessable, and must
 * stay private after erasure. */
void proof_tag(uint8_t tag[PROOF_TAG_BYTES], const struct proof_keys *keys,
               const struct proof_name *name, const struct player_id *player);

/* The public verification key, as name+id+key. */
#define PROOF_KEY_TEXT_BYTES 192
struct proof_key {
    struct proof_name name;
    uint8_t public[PROOF_PUBLIC_BYTES];
};
void proof_key_write(char text[PROOF_KEY_TEXT_BYTES], const struct proof_key *key);
/* STATUS_INVALID: malformed, or the id does not match the key. */
MUST_USE enum status proof_key_read(struct proof_key *key, const char *text);

/* Signs the text; writes the note's signature line, a newline and a zero. Returns its length. */
#define PROOF_SIGNATURE_LINE_BYTES 256
size_t proof_sign(char line[PROOF_SIGNATURE_LINE_BYTES], const struct proof_keys *keys,
                  const struct proof_name *name, const void *text, size_t bytes);

/* Returns true if the line (`length` excludes the newline) is a valid signature of the text, by
 * this key under `name`. */
bool proof_signed(const char *line, size_t length, const uint8_t public[PROOF_PUBLIC_BYTES],
                  const struct proof_name *name, const void *text, size_t bytes);

/* Writes the signed text of a checkpoint: name, line count and root. */
#define PROOF_CHECKPOINT_BYTES 192
size_t proof_checkpoint_write(char text[PROOF_CHECKPOINT_BYTES], const struct proof_name *name,
                              const struct proof_tree *tree);

#endif
