#include "node/hunts/hunt_file_empty.h"

#include <string.h>

#include "cluster/hunt/hunt_key.h"

/* None is `required`, because that depends on the hunt's plane. */
static const struct hunt_key position_keys[] = {{"x", .type = KEY_NUMBER},
                                                {"y", .type = KEY_NUMBER},
                                                {"lat", .type = KEY_DECIMAL},
                                                {"lon", .type = KEY_DECIMAL},
                                                {0}};

/* Returns NULL if there is none. */
static const struct hunt_key *find_key(const struct hunt_key *keys, const char *name)
{
    while (keys != NULL && strcmp(hunt_key_name(keys), name) != 0)
        keys = hunt_key_next(keys);
    return keys;
}

/* Returns the keys of the key's mapping, or of the mappings in its list, or NULL. */
static const struct hunt_key *inner_keys(const struct hunt_key *key)
{
    if (key->schema != NULL && strcmp(key->schema, "DisplayPoint") == 0)
        return position_keys;
    if (strcmp(key->path, "treasures") == 0)
        return treasure_keys;
    const bool next_is_member = key[1].path != NULL && strchr(key[1].path, '.') != NULL;
    return next_is_member && strchr(key->path, '.') == NULL ? key + 1 : NULL;
}

/* A code, a time or answers that were not filled in must not leave a treasure unprotected, so only
 * null omits those. */
static bool accepts_empty_string(const struct hunt_key *key)
{
    return key->type == KEY_WORD || key->type == KEY_NAME || key->type == KEY_TEXT;
}

static bool accepts_empty_list(const struct hunt_key *key)
{
    return key->type == KEY_LIST && strcmp(key->path, "answers") != 0;
}

static bool is_empty(const struct tree_node *node, const struct hunt_key *key)
{
    if (node->kind == TREE_SCALAR)
        return tree_is_null(node) || (accepts_empty_string(key) && node->text[0] == '\0');
    if (node->kind == TREE_LIST || key->type == KEY_LIST)
        return node->kind == TREE_LIST && accepts_empty_list(key) && node->first == NULL;
    for (const struct tree_node *child = node->first; child != NULL; child = child->next) {
        const struct hunt_key *inner = find_key(inner_keys(key), child->key);
        if (inner == NULL || !is_empty(child, inner))
            return false;
    }
    return node->first != NULL;
}

/* A `join` whose code was not filled in must not turn into a hunt that needs no player tokens. */
static bool may_drop(const struct hunt_key *key)
{
    return !key->required && strcmp(key->path, "join") != 0;
}

/* `node` is a mapping with these keys, or a list of such. The parser has limited the depth. */
static void drop_below(struct tree_node *node, const struct hunt_key *keys)
{
    node->last = NULL;
    for (struct tree_node **link = &node->first; *link != NULL;) {
        struct tree_node *child = *link;
        const struct hunt_key *key = node->kind == TREE_MAP ? find_key(keys, child->key) : NULL;
        if (key != NULL && may_drop(key) && is_empty(child, key)) {
            *link = child->next;
            continue;
        }
        if (key != NULL || node->kind == TREE_LIST)
            drop_below(child, key != NULL ? inner_keys(key) : keys);
        node->last = child;
        link = &child->next;
    }
}

void hunt_file_drop_empty(struct tree *tree)
{
    drop_below(tree->root, hunt_keys);
}
