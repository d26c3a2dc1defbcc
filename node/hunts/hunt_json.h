/* node/hunts/hunt_json.h -- JSON encoding of one version of a hunt (a definition), in the shape of
 * a hunt file: the response to GET /v1/hunts/{hunt}. Parsing it gives the same definition. It
 * includes treasure codes and answers, so it is for administrators only. Keys are printed by the
 * table of hunt_key.h. */
#ifndef CAIRN_NODE_HUNTS_HUNT_JSON_H
#define CAIRN_NODE_HUNTS_HUNT_JSON_H

#include <jansson.h>

#include "cluster/hunt/definition.h"
#include "cluster/hunt/hunt_key.h"
#include "node/hunts/hunt_file_fault.h"

/* Dump with JSON_REAL_PRECISION(HUNT_JSON_DIGITS) to show degrees as they were given. With
 * jansson's default of 17 digits they still round-trip. */
#define HUNT_JSON_DIGITS 15

/* Returns a new object, or NULL if out of memory. Absent values are omitted; empty lists and
 * defaults are included. The definition must pass definition_check. */
json_t *hunt_json(const struct definition *definition);

/* Returns the value of one of `hunt_keys` in such an object or in a summary, borrowed, or NULL. */
const json_t *hunt_json_find(const json_t *hunt, const struct hunt_key *key);

/* Returns a new array of the listed faults, or NULL if out of memory. */
json_t *hunt_faults_json(const struct hunt_faults *faults);

/* Returns a new object of the fault's arguments, or NULL if out of memory. */
json_t *hunt_fault_arguments_json(const struct hunt_fault *fault);

#endif
