/* node/hunts/hunt_summary.h -- Description of an uploaded hunt and its changes; not an epoch
 * summary. It lets the organiser spot mistakes such as places in the wrong ocean, a truncated title
 * or dropped treasures. The functions write members into an open JSON object. */
#ifndef CAIRN_NODE_HUNTS_HUNT_SUMMARY_H
#define CAIRN_NODE_HUNTS_HUNT_SUMMARY_H

#include "cluster/hunt/definition.h"
#include "node/base/json_text.h"
#include "node/hunts/hunt_file_fault.h"

/* Writes the keys that have a `summary` (hunt_key.h), `treasures` (a count), and `extent` (the
 * bounding box) if any treasure has a place. The definition must pass definition_check. */
void hunt_summary_write(struct json_text *text, const struct definition *definition);

/* Writes `added`, `changed` and `removed`: treasure ids, in the order of the definition that has
 * them. `before` is the previous version, or NULL if all are new. If keys outside `treasures`
 * differ from it, also lists them as `changed_keys`. */
void hunt_summary_write_change(struct json_text *text, const struct definition *before,
                               const struct definition *after);

/* Writes `notes`: the warnings of hunt_file_notes.h, in the same format as errors. */
void hunt_summary_write_notes(struct json_text *text, const struct hunt_faults *notes);

#endif
