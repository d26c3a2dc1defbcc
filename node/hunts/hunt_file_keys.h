/* node/hunts/hunt_file_keys.h -- Parser of the keys in the table (hunt_key.h). A section's `keys`
 * are read into its `owner`. Errors go to its faults; only STATUS_NO_MEMORY is returned. */
#ifndef CAIRN_NODE_HUNTS_HUNT_FILE_KEYS_H
#define CAIRN_NODE_HUNTS_HUNT_FILE_KEYS_H

#include "node/hunts/hunt_file_section.h"

/* A function that reads one key in place of the table, even if the file omits the key. */
struct key_reader {
    const char *path;                             /* NULL ends a list */
    enum status (*read)(struct section *section); /* NULL: the caller reads the key later */
};

/* Calls section_keys() with the section's keys. */
void section_check_keys(const struct section *section);

/* Enters a group as section_enter() does, and checks its keys. */
bool section_enter_group(const struct section *outer, const char *name, struct section *ret_inner);

/* Enters an item of a list whose row has members, as section_enter_item() does, and reports its
 * unknown and missing keys. */
bool section_enter_entry(const struct section *outer, const struct tree_node *list,
                         const struct tree_node *item, uint16_t at, struct section *ret_inner);

/* Reads every key that has a reader or a field, and the groups of such keys. */
MUST_USE enum status section_read_keys(struct section *section);

/* Reads one key that has a field and is no text, ignoring its reader. */
enum got section_read_key(struct section *section, const char *name);

/* Zeroes the fields of a group, so that definition_check reports no follow-on errors. */
void section_clear_keys(const struct section *section);

#endif
