/* node/hunts/hunt_file_treasure.h -- Parser of a hunt file's `treasures`. */
#ifndef CAIRN_NODE_HUNTS_HUNT_FILE_TREASURE_H
#define CAIRN_NODE_HUNTS_HUNT_FILE_TREASURE_H

#include "node/hunts/hunt_file_section.h"

/* Reads at most TREASURES_MAX treasures into the definition, which has room for all of them;
 * definition_check reports any excess. Errors go to the section's faults. Fails only with
 * STATUS_NO_MEMORY. */
MUST_USE enum status hunt_file_read_treasures(const struct section *top);

#endif
