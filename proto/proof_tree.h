/* proto/proof_tree.h -- The Merkle tree of an append-only list (RFC 6962). The root of the first n
 * lines reveals any later change, removal or insertion among them.
 *
 * Only the right edge is stored, so a line costs one or two hashes, and a root one per bit of the
 * count. Thread-safe. */
#ifndef CAIRN_PROTO_PROOF_TREE_H
#define CAIRN_PROTO_PROOF_TREE_H

#include <stddef.h>
#include <stdint.h>

#define PROOF_HASH_BYTES 32

struct proof_tree {
    uint64_t count;
    /* [i]: the root of 2^i lines, if bit i of the count is set. A higher i covers earlier lines. */
    uint8_t edge[64][PROOF_HASH_BYTES];
};

/* An empty tree is all zeros. `line` excludes its newline. */
void proof_tree_add(struct proof_tree *tree, const void *line, size_t bytes);

void proof_tree_root(const struct proof_tree *tree, uint8_t root[PROOF_HASH_BYTES]);

#endif
