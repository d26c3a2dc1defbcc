/* cluster/hunt/hunt_key.h -- The table of hunt keys: one row for each key of a hunt file.
 *
 * The core reads bounds and levels from it. node/ parses, prints and summarises a hunt by it, and
 * tests/style/reference_hunt_keys.py generates the schemas and the manual's tables from it. The
 * binary codec, the checks across keys, the rules and the editor's forms are written by hand. A
 * key's owner is the `struct definition` or `struct treasure` that holds its value. */
#ifndef CAIRN_CLUSTER_HUNT_HUNT_KEY_H
#define CAIRN_CLUSTER_HUNT_HUNT_KEY_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/hunt/fault.h"

#define HUNT_KEYS_MAX         96 /* rows of one owner, including the last */
#define HUNT_KEY_PASSES       4
#define HUNT_KEY_WORDS_MAX    4
#define HUNT_KEY_DECIMAL_UNIT 1000000
#define PICTURE_HASH_LENGTH   64 /* a file's SHA-256, in lower-case hex */
#define INSTANCE_LENGTH       16 /* a run's instance, likewise */
#define COLOUR_LENGTH         7  /* #rrggbb */
#define WEB_LINK_BYTES_MAX    500

/* With six decimals, it has the 15 digits that a JSON number holds exactly. */
#define TOLERANCE_KEY_MAX (INT64_C(1000000000) * HUNT_KEY_DECIMAL_UNIT)

enum hunt_key_type {
    KEY_FLAG,    /* a bool, which is true if the key differs from `fallback` */
    KEY_NUMBER,  /* a uint32_t or an int64_t, from `min` to `max` */
    KEY_DECIMAL, /* an int64_t in millionths, from 0 to `max`, which is a whole number of units */
    KEY_TIME,    /* an int64_t, valid if the bool `marker` is true */
    KEY_WORD,    /* one of `words`: an enum or a bool, which is `min` for the first */
    KEY_NAME,    /* a struct name */
    KEY_CODE,    /* a struct code */
    KEY_TEXT,    /* a pointer to at most `max` bytes, or NULL */
    KEY_GROUP,   /* a mapping, whose members are the following rows */
    KEY_LIST,    /* `min` to `max` items, which `marker` counts; members as for a group */
    KEY_OTHER,   /* a position, or a mapping with free keys */
    KEY_STATE,   /* a member that GET adds; a file may have it, so that it can be published again */
};

struct hunt_key_field {
    size_t offset, size; /* within the owner; a size of 0: none */
};

struct hunt_key {
    const char *path; /* "late_ms", or "join.max" for a member of a group */
    enum hunt_key_type type;
    struct hunt_key_field field;  /* the value; without one, it is parsed and printed by hand */
    struct hunt_key_field marker; /* not zero if the key is set; without one, `field` tells */
    int64_t min, max;
    int64_t fallback; /* the default of a flag, or of a number in a group; others default to zero */
    const char *words[HUNT_KEY_WORDS_MAX];
    bool required;  /* in a file, or in its group if the file has that */
    bool always;    /* printed even if it has its default */
    bool display;   /* for pages only: it has no field, but is packed (node/hunts/hunt_display.h) */
    uint32_t level; /* needed if the key is set (values/levels.h); 0: any */
    uint8_t pass;   /* keys are parsed pass by pass, which orders the faults of one line */
    const char *summary; /* if set, a dry run has the key; cairnctl's line, with {} for the value */
    const char *schema;  /* OpenAPI's for the value or its items, unless the type implies it */
    const char *help;    /* Markdown for the manual, and without its links for OpenAPI */
};

/* Both are in the order in which keys are printed, and end with a row whose path is NULL. */
extern const struct hunt_key hunt_keys[], treasure_keys[];

/* Returns the next key of the same mapping, or NULL. A group's first member is `group + 1`. */
const struct hunt_key *hunt_key_next(const struct hunt_key *key);

/* Returns the key's name within its mapping: "max" for "join.max". */
const char *hunt_key_name(const struct hunt_key *key);

/* Returns true if the key's marker, or else its field, is not zero. */
bool hunt_key_is_set(const struct hunt_key *key, const void *owner);

/* Gets or sets a field or marker that is a bool, an enum or an integer. */
int64_t hunt_key_load(struct hunt_key_field field, const void *owner);
void hunt_key_store(struct hunt_key_field field, void *owner, int64_t value);

/* Returns the field's word, name, code or text, borrowed. NULL if absent or of another type. */
const char *hunt_key_text(const struct hunt_key *key, const void *owner);

/* For a KEY_WORD: the number of its words, and the fault that lists them. */
unsigned hunt_key_word_count(const struct hunt_key *key);
struct hunt_fault hunt_key_word_fault(const struct hunt_key *key);

#endif
