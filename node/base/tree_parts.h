/* node/base/tree_parts.h -- Internals of tree.h, which parses YAML and JSON into a tree of values.
 *
 *    tree.c        the tree and its public functions
 *    tree_text.c   conversion to UTF-8; invisible characters
 *    tree_yaml.c   YAML, from libyaml's events
 *    tree_json.c   JSON, with jansson for scalars */
#ifndef CAIRN_NODE_BASE_TREE_PARTS_H
#define CAIRN_NODE_BASE_TREE_PARTS_H

#include "node/base/tree.h"

/* The input converted to UTF-8. It contains no byte order mark and no NUL bytes. */
struct tree_text {
    const char *text;
    size_t size;
    char *owned; /* NULL: `text` points into the input */
};

/* STATUS_INVALID: unsupported encoding, or corrupt. STATUS_NO_MEMORY. */
MUST_USE enum status tree_text_open(struct tree_text *ret_text, const char *bytes, size_t size,
                                    struct tree_fault *ret_fault);
void tree_text_close(struct tree_text *text);

/* If `text` starts with an invisible character, returns its name ("a soft hyphen"), else NULL. */
const char *invisible_at(const char *text, size_t left, size_t *ret_bytes);

/* Trims ASCII and invisible spaces from both ends. */
void text_trim(const char **text, size_t *length);

/* Returns a trimmed copy of a key, or NULL if out of memory. */
char *tree_copy_key(const char *text, size_t length);

/* Returns a copy of a scalar for tree_add, or NULL if out of memory. */
char *tree_copy_text(const char *text, size_t length);

/* Appends a node to `parent`, or makes it the root for NULL. Takes ownership of `key` and `text`,
 * even on failure; each is NULL or from the functions above. Returns NULL at TREE_NODES_MAX. */
struct tree_node *tree_add(struct tree *tree, struct tree_node *parent, enum tree_kind kind,
                           char *key, char *text);

PRINTF_LIKE(3, 4)
void tree_fault_set(struct tree_fault *fault, uint32_t line, const char *detail, ...);

MUST_USE enum status tree_read_yaml(struct tree *tree, const struct tree_text *text,
                                    struct tree_fault *ret_fault);
MUST_USE enum status tree_read_json(struct tree *tree, const struct tree_text *text,
                                    struct tree_fault *ret_fault);

#endif
