/* node/config/config_parts.h -- What the parts of the configuration share. Nobody else includes it.
 *
 *   config.c          the table of keys; reading a file; printing
 *   config_values.c   from texts to values, of the file and of --set; faults and their places
 *   config_check.c    what more than one key, or more than its text, decides */
#ifndef CAIRN_NODE_CONFIG_CONFIG_PARTS_H
#define CAIRN_NODE_CONFIG_CONFIG_PARTS_H

#include "node/base/tree.h"
#include "node/config/config.h"

enum config_kind {
    CONFIG_TEXT,
    CONFIG_NUMBER,
    CONFIG_FLAG,
    CONFIG_LEVEL,
    CONFIG_FORMAT,
    CONFIG_LIST,
};

/* A key with a dot lies in a mapping of its section: `http: { tls: { cert: ... } }` is "http" and
 * "tls.cert". */
struct config_field {
    const char *section, *key;
    enum config_kind kind;
    size_t offset;        /* in struct config */
    const char *standard; /* when left out; NULL: must be given; "" for lists */
    uint32_t min, max;    /* CONFIG_NUMBER */
};

#define CONFIG_FIELDS 35
extern const struct config_field config_fields[CONFIG_FIELDS];

/* Finds a key; CONFIG_FIELDS: there is none. */
size_t config_find(const char *section, const char *key);

/* How much of a key is the mapping that it lies in, with the dot; 0: it lies in none. */
size_t config_group(const char *key);

/* A configuration that is being made. Faults do not stop it: a value that is of no use leaves the
 * standard in its place, and the next one is looked at. */
struct config_making {
    struct config *config;
    const struct config_source *source;
    const struct tree *tree;           /* of the file; without a root where it says nothing */
    const char *set_by[CONFIG_FIELDS]; /* the --set that gave the value; NULL: the file or nobody */
    struct config_faults *faults;
    bool no_memory;
};

/* Adds a fault of a node of the file; `name` is what it is called. */
PRINTF_LIKE(4, 5)
void config_fail_at(struct config_making *making, const struct tree_node *node, const char *name,
                    const char *format, ...);

/* Adds a fault of a field, wherever it was given; `item`: the place in its list, or below 0. */
PRINTF_LIKE(4, 5)
void config_fail(struct config_making *making, size_t field, long item, const char *format, ...);

void config_set_standards(struct config_making *making);
void config_set_from_file(struct config_making *making);

/* "section.key=value" */
void config_set_from_command(struct config_making *making, const char *setting);

/* Everything that is more than the range of one key. */
void config_check(struct config_making *making);

void config_list_free(struct config_list *list);

#endif
