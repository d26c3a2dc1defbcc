/* node/hunts/hunt_file_display.h -- Parser of the hunt keys that only pages use (hunt_display.h).
 * The core does not interpret them, so this is their only validation. Errors go to the section's
 * faults; it fails only with STATUS_NO_MEMORY. */
#ifndef CAIRN_NODE_HUNTS_HUNT_FILE_DISPLAY_H
#define CAIRN_NODE_HUNTS_HUNT_FILE_DISPLAY_H

#include "node/hunts/hunt_file_section.h"

/* Reads the section's display keys, and packs them into the definition; NULL if none is set. */
MUST_USE enum status hunt_file_read_display(const struct section *section, const char **ret_packed);

/* Reports each `scan` that equals another code of the hunt. Players can read it, so it would give
 * that code away, or open two questions. */
MUST_USE enum status hunt_file_check_scans(const struct definition *definition,
                                           struct definition_faults *faults);

#endif
