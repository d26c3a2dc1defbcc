#include "node/base/tree.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cluster/base/check.h"
#include "cluster/hunt/definition.h"
#include "node/base/tree_parts.h"

struct tree *tree_new(void)
{
    /* Fresh pages from calloc are touched only as nodes are added. */
    return calloc(1, sizeof(struct tree));
}

void tree_free(struct tree *tree)
{
    if (tree == NULL)
        return;
    for (uint32_t i = 0; i < tree->count; i++) {
        free(tree->nodes[i].key);
        free(tree->nodes[i].text);
    }
    free(tree);
}

static char *copy(const char *text, size_t length, size_t capacity)
{
    char *block = malloc(capacity);
    if (block == NULL)
        return NULL;
    memcpy(block, text, length);
    block[length] = '\0';
    return block;
}

char *tree_copy_key(const char *text, size_t length)
{
    text_trim(&text, &length);
    return copy(text, length, length + 1);
}

/* If the trimmed word differs from the text, it is stored after it in the same block. */
char *tree_copy_text(const char *text, size_t length)
{
    const char *word = text;
    size_t word_length = length;
    text_trim(&word, &word_length);
    if (word_length == length)
        return copy(text, length, length + 1);
    char *block = copy(text, length, length + word_length + 2);
    if (block != NULL) {
        memcpy(block + length + 1, word, word_length);
        block[length + word_length + 1] = '\0';
    }
    return block;
}

static const char *word_of(const char *text)
{
    const char *word = text;
    const size_t length = text != NULL ? strlen(text) : 0;
    size_t word_length = length;
    if (text == NULL)
        return NULL;
    text_trim(&word, &word_length);
    return word_length == length ? text : text + length + 1;
}

struct tree_node *tree_add(struct tree *tree, struct tree_node *parent, enum tree_kind kind,
                           char *key, char *text)
{
    CHECK(parent == NULL || parent->kind != TREE_SCALAR);
    CHECK(parent != NULL || tree->root == NULL);
    if (tree->count == TREE_NODES_MAX) {
        free(key);
        free(text);
        return NULL;
    }
    struct tree_node *node = &tree->nodes[tree->count++];
    *node = (struct tree_node){.kind = kind, .key = key, .text = text, .word = word_of(text)};
    if (parent == NULL)
        tree->root = node;
    else if (parent->last == NULL)
        parent->first = node;
    else
        parent->last->next = node;
    if (parent != NULL)
        parent->last = node;
    return node;
}

void tree_fault_set(struct tree_fault *fault, uint32_t line, const char *detail, ...)
{
    fault->line = line;
    fault->column = 0;
    va_list arguments;
    va_start(arguments, detail);
    (void)vsnprintf(fault->detail, sizeof fault->detail, detail, arguments);
    va_end(arguments);
    /* A quotation from the file may have been truncated within a character. */
    fault->detail[utf8_prefix(fault->detail, strlen(fault->detail))] = '\0';
}

enum status tree_read(struct tree *tree, enum tree_format format, const char *text, size_t size,
                      struct tree_fault *ret_fault)
{
    CHECK(tree->root == NULL);
    struct tree_text utf8;
    enum status status = tree_text_open(&utf8, text, size, ret_fault);
    if (status != STATUS_OK)
        return status;
    status = format == TREE_JSON ? tree_read_json(tree, &utf8, ret_fault)
                                 : tree_read_yaml(tree, &utf8, ret_fault);
    tree_text_close(&utf8);
    CHECK(status != STATUS_OK || tree->root != NULL);
    return status;
}

static const struct tree_node *member(const struct tree_node *map, const char *key, size_t length)
{
    if (map->kind != TREE_MAP)
        return NULL;
    for (const struct tree_node *node = map->first; node != NULL; node = node->next) {
        if (strlen(node->key) == length && memcmp(node->key, key, length) == 0)
            return node;
    }
    return NULL;
}

const struct tree_node *tree_member(const struct tree_node *map, const char *key)
{
    return member(map, key, strlen(key));
}

uint32_t tree_length(const struct tree_node *node)
{
    uint32_t length = 0;
    for (const struct tree_node *child = node->first; child != NULL; child = child->next)
        length++;
    return length;
}

bool tree_is_null(const struct tree_node *node)
{
    static const char *const nulls[] = {"~", "null", "Null", "NULL"};
    for (size_t i = 0; node->kind == TREE_SCALAR && node->plain && i < 4; i++) {
        if (strcmp(node->word, nulls[i]) == 0)
            return true;
    }
    return false;
}

bool tree_is_empty(const struct tree_node *node)
{
    return node->kind == TREE_SCALAR && node->plain && node->text[0] == '\0';
}

bool word_parse_bool(const char *word, bool *ret_truth)
{
    static const char *const words[] = {"false", "true", "no", "yes", "off", "on"};
    for (unsigned i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (strcasecmp(word, words[i]) != 0)
            continue;
        *ret_truth = i % 2 == 1;
        return true;
    }
    return false;
}

static const struct tree_node *item(const struct tree_node *list, unsigned long at)
{
    const struct tree_node *node = list->kind == TREE_LIST ? list->first : NULL;
    while (node != NULL && at-- > 0)
        node = node->next;
    return node;
}

uint32_t tree_line(const struct tree *tree, const char *field)
{
    const struct tree_node *node = tree->root;
    if (node == NULL)
        return 0;
    uint32_t line = node->line;
    while (node != NULL && *field != '\0') {
        line = node->line;
        if (*field == '[') {
            char *end;
            node = item(node, strtoul(field + 1, &end, 10));
            field = *end == ']' ? end + 1 : "";
        } else {
            field += *field == '.';
            const size_t length = strcspn(field, ".[");
            node = member(node, field, length);
            field += length;
        }
    }
    return node != NULL ? node->line : line;
}
