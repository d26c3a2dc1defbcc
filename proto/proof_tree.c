#include "proto/proof_tree.h"

#include <string.h>

#include <sodium.h>

/* Domain separation, so that a leaf cannot pass for an inner node. */
static const uint8_t leaf_mark = 0, node_mark = 1;

/* Replaces `hash` with the parent of `left` and `hash`. */
static void join(uint8_t hash[PROOF_HASH_BYTES], const uint8_t left[PROOF_HASH_BYTES])
{
    uint8_t both[1 + 2 * PROOF_HASH_BYTES] = {node_mark};
    memcpy(both + 1, left, PROOF_HASH_BYTES);
    memcpy(both + 1 + PROOF_HASH_BYTES, hash, PROOF_HASH_BYTES);
    (void)crypto_hash_sha256(hash, both, sizeof both);
}

void proof_tree_add(struct proof_tree *tree, const void *line, size_t bytes)
{
    crypto_hash_sha256_state state;
    uint8_t hash[PROOF_HASH_BYTES];
    (void)crypto_hash_sha256_init(&state);
    (void)crypto_hash_sha256_update(&state, &leaf_mark, 1);
    (void)crypto_hash_sha256_update(&state, line, bytes);
    (void)crypto_hash_sha256_final(&state, hash);
    uint32_t level = 0;
    for (; (tree->count >> level & 1) != 0; level++)
        join(hash, tree->edge[level]);
    memcpy(tree->edge[level], hash, sizeof hash);
    tree->count++;
}

void proof_tree_root(const struct proof_tree *tree, uint8_t root[PROOF_HASH_BYTES])
{
    if (tree->count == 0) {
        (void)crypto_hash_sha256(root, NULL, 0);
        return;
    }
    uint32_t level = 0;
    while ((tree->count >> level & 1) == 0)
        level++;
    memcpy(root, tree->edge[level], PROOF_HASH_BYTES);
    for (level++; level < 64; level++) {
        if ((tree->count >> level & 1) != 0)
            join(root, tree->edge[level]);
    }
}
