/* node/base/tree.h -- A YAML and JSON parser that produces a tree of maps, lists and scalars with
 * line numbers. Hunt files and the node's configuration are read through it.
 *
 * Input is UTF-8, or UTF-16 with a byte order mark, with any line endings. Only the JSON-compatible
 * subset of YAML 1.1 is accepted: no anchors, aliases, tags, directives, merge keys or multiple
 * documents. Spaces, including invisible ones, are trimmed from keys and from a value's `word`. */
#ifndef CAIRN_NODE_BASE_TREE_H
#define CAIRN_NODE_BASE_TREE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"

/* Enough for a hunt with the most treasures and 58 tree nodes for each, and for its five levels of
 * nesting. The limits guard against hostile input. */
#define TREE_NODES_MAX 60000
#define TREE_DEPTH_MAX 8

/* An imported map nests deeper: the areas in a layer of uMap take ten levels, and each group of
 * layers two more. */
#define TREE_JSON_DEPTH_MAX 20

enum tree_format {
    TREE_YAML,
    TREE_JSON,
};

enum tree_kind {
    TREE_SCALAR,
    TREE_LIST,
    TREE_MAP,
};

struct tree_node {
    enum tree_kind kind;
    bool plain;                     /* a scalar without quotes */
    bool remark;                    /* an unquoted YAML scalar followed by a # comment */
    bool flow;                      /* a YAML map or list in brackets */
    bool bare;                      /* a key without a colon, which YAML allows inside { } */
    uint32_t line;                  /* of its key, or else of its start; from 1 */
    uint32_t column;                /* likewise, in characters; 0 for JSON */
    char *key;                      /* members of a map; else NULL */
    char *text;                     /* scalars: UTF-8 without zeros inside; else NULL */
    const char *word;               /* `text` trimmed; for everything but free text */
    struct tree_node *first, *last; /* children in file order, including duplicate keys */
    struct tree_node *next;
};

struct tree {
    struct tree_node *root; /* NULL: nothing yet */
    uint32_t count;
    struct tree_node nodes[TREE_NODES_MAX];
};

/* The error that stopped the parser. */
struct tree_fault {
    uint32_t line;
    uint32_t column; /* 0: not known */
    char detail[160];
};

/* Allocates an empty tree. Returns NULL if out of memory. */
struct tree *tree_new(void);
void tree_free(struct tree *tree);

/* Parses a text into an empty tree. STATUS_INVALID, and STATUS_NOT_FOUND for an empty text, fill
 * *ret_fault. STATUS_NO_MEMORY. The caller must free the tree in any case. */
MUST_USE enum status tree_read(struct tree *tree, enum tree_format format, const char *text,
                               size_t size, struct tree_fault *ret_fault);

/* Returns the first member with this key, or NULL if there is none or the node is not a map. */
const struct tree_node *tree_member(const struct tree_node *map, const char *key);

/* Returns the number of children of a list or a map. */
uint32_t tree_length(const struct tree_node *node);

/* Returns true for the scalars null and ~. */
bool tree_is_null(const struct tree_node *node);

/* Returns true for a key without a value. */
bool tree_is_empty(const struct tree_node *node);

/* Parses true, yes, on, false, no or off, ignoring case. Returns false for anything else. */
bool word_parse_bool(const char *word, bool *ret_truth);

/* Returns the line of a path such as "treasures[3].radius", or of its deepest existing node. */
uint32_t tree_line(const struct tree *tree, const char *field);

/* Returns the name of the first invisible character other than an ordinary space, such as "a
 * no-break space", or NULL. Those used in emoji do not count. */
const char *text_invisible(const char *text);

#endif
