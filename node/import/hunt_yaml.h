/* node/import/hunt_yaml.h -- Output of `cairnctl hunts import` (import.h): a hunt file with one
 * line for each imported place, whose name is its title or else a comment above it. */
#ifndef CAIRN_NODE_IMPORT_HUNT_YAML_H
#define CAIRN_NODE_IMPORT_HUNT_YAML_H

#include "cluster/base/ids.h"
#include "node/import/places.h"

/* Returns NUL-terminated text that the caller frees, or NULL if out of memory. There must be at
 * least one place, and all must have ids. `source` becomes the opening comment. */
char *hunt_yaml_write(const struct import_places *places, const struct name *hunt,
                      const char *source, size_t *ret_size);

#endif
