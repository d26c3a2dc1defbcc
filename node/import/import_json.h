/* node/import/import_json.h -- The result of an import (import.h) as JSON: the response to
 * POST /v1/hunts/{hunt}/import. */
#ifndef CAIRN_NODE_IMPORT_IMPORT_JSON_H
#define CAIRN_NODE_IMPORT_IMPORT_JSON_H

#include <jansson.h>

#include "node/import/import.h"

/* Returns a new object with the errors, the warnings and what was ignored, or NULL if out of
 * memory. Unless `definition` is NULL, it also has the treasures, and the place behind each. Dump
 * it as hunt_json.h describes. */
json_t *import_json(const struct import_places *places, const struct definition *definition);

#endif
