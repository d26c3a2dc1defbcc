/* node/import/hunt_yaml.h -- A hunt file of places, for people to look at first: a line for each,
 * its name above it. */
#ifndef CAIRN_NODE_IMPORT_HUNT_YAML_H
#define CAIRN_NODE_IMPORT_HUNT_YAML_H

#include "cluster/base/ids.h"
#include "node/import/places.h"

/* The text is the caller's to free, and zero terminated. The places have ids, and there is at least
 * one; `source` says where they are from. NULL: no memory. */
char *hunt_yaml_write(const struct import_places *places, const struct name *hunt,
                      const char *source, size_t *ret_size);

#endif
