/* node/hunts/hunt_file_section.h -- Typed access to one mapping of a hunt file. Each error is
 * reported with its line and path. hunt_file.h gives the rules for values. */
#ifndef CAIRN_NODE_HUNTS_HUNT_FILE_SECTION_H
#define CAIRN_NODE_HUNTS_HUNT_FILE_SECTION_H

#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "cluster/hunt/definition.h"
#include "cluster/hunt/hunt_key.h"
#include "node/base/tree.h"
#include "node/hunts/hunt_file_fault.h"

/* Fits the longest path before a key, "treasures[60000].area.at.", and a NUL. */
#define SECTION_PATH_BYTES 40

/* The longest excerpt that an error quotes, including the NUL. */
#define QUOTED_BYTES 40

struct section {
    const struct tree_node *map;
    struct hunt_faults *faults;
    struct definition *definition;    /* being filled in */
    void *owner;                      /* the definition, or one of its treasures */
    const struct hunt_key *keys;      /* the first key of this mapping */
    const struct key_reader *readers; /* hunt_file_keys.h */
    bool json;
    bool plane_known;               /* otherwise positions cannot be read */
    bool place_known, points_known; /* the treasure's are valid, so other keys can be compared */
    bool incomplete;                /* a required key is missing or invalid */
    char path[SECTION_PATH_BYTES];  /* "treasures[3].window."; "" at the top */
};

/* Outputs are written only with GOT_VALUE. */
enum got {
    GOT_NOTHING, /* the key is absent */
    GOT_FAULT,   /* the value is invalid, and was reported */
    GOT_VALUE,
};

struct limits {
    int64_t low, high; /* inclusive */
};

/* Copies an excerpt for a message, truncated at a character boundary and with control characters
 * replaced. Returns `text`. */
const char *quoted(char text[QUOTED_BYTES], const char *from);

/* Reports an error in the member `key`, whose name goes through quoted(). */
void section_fault(const struct section *section, uint32_t line, const char *key,
                   struct hunt_fault fault);

/* Reports unknown keys, each with the nearest known one, duplicates, and unquoted values that a
 * comma has cut short inside { }. `known` ends with NULL. Of duplicates, the first counts. */
void section_keys(const struct section *section, const char *const *known);

/* Reports an invalid value, quoting it after the requirement. Returns GOT_FAULT. */
enum got section_reject(const struct section *section, const struct tree_node *node,
                        const char *key, struct hunt_fault fault);

/* Returns the member, or NULL if it is missing or null. */
const struct tree_node *section_find(const struct section *section, const char *key);

/* Returns true if the member exists and is not null. */
bool section_has(const struct section *section, const char *key);

/* Reports an error if the member is missing or null. */
void section_require(const struct section *section, const char *key);

/* Returns the scalar without surrounding spaces, or NULL if it is not a string in this format. */
const char *section_word(const struct section *section, const struct tree_node *node);

enum got section_get_number(const struct section *section, const char *key, struct limits limits,
                            int64_t *ret_value);
enum got section_get_time(const struct section *section, const char *key, int64_t *ret_time_ms);

/* Reads a decimal number from 0 to `max`. Both are in millionths. */
enum got section_get_decimal(const struct section *section, const char *key, int64_t max,
                             int64_t *ret_value);

/* Reads one of the key's words, as its index. */
enum got section_get_word(const struct section *section, const struct hunt_key *key,
                          unsigned *ret_which);

enum got section_get_flag(const struct section *section, const char *key, bool *ret_flag);

/* Reads the whole mapping as `x` and `y`, or `lat` and `lon`. Returns true if it is valid. */
bool section_get_position(const struct section *section, int32_t *ret_x, int32_t *ret_y);

enum got section_get_name(const struct section *section, const char *key, struct name *ret_name);

/* Reads any node as a name, and reports an error under `key`. Returns true if it is valid. */
bool section_parse_name(const struct section *section, const struct tree_node *node,
                        const char *key, struct name *ret_name);

/* Reads a code, normalised as in proto/typed_code.h. */
enum got section_get_code(const struct section *section, const char *key, struct code *ret_code);

/* Copies the free text of `title` or `hint` into the definition. An empty string counts as absent.
 * STATUS_NO_MEMORY. */
MUST_USE enum status section_get_prose(const struct section *section, const char *key,
                                       const char **ret_prose);

/* Copies and validates a free text, without the white space around it, and with CR LF as LF.
 * `ret_text` must be empty, and stays so if the text is absent or invalid. */
void section_get_text(const struct section *section, const char *key, char *ret_text,
                      size_t capacity);

/* Likewise into the definition. *ret_text is written only if the text is valid. STATUS_NO_MEMORY.
 */
MUST_USE enum status section_copy_text(const struct section *section, const char *key,
                                       size_t bytes_max, const char **ret_text);

/* Enters the mapping under `key`. Returns false if absent or of another type (an error). */
bool section_enter(const struct section *outer, const char *key, struct section *ret_inner);

/* Enters `item`, which has index `at` in `list`. Returns false if it is no mapping (an error). */
bool section_enter_item(const struct section *outer, const struct tree_node *list,
                        const struct tree_node *item, uint16_t at, struct section *ret_inner);

/* Returns the length of a member that is a list or a mapping, or 0 for NULL. Above `max`, it
 * reports an error and returns `max`. */
uint16_t section_count(const struct section *section, const struct tree_node *node, uint16_t max);

/* Returns the list under `key`, or NULL if it is absent or of another type (an error). */
const struct tree_node *section_get_list(const struct section *section, const char *key);

#endif
