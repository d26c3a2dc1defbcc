/* node/hunts/hunt_file_route.h -- Parser of a hunt file's `route`. definition_check resolves and
 * validates its names. */
#ifndef CAIRN_NODE_HUNTS_HUNT_FILE_ROUTE_H
#define CAIRN_NODE_HUNTS_HUNT_FILE_ROUTE_H

#include "node/hunts/hunt_file_section.h"

/* Errors go to the section's faults. Fails only with STATUS_NO_MEMORY. */
MUST_USE enum status hunt_file_read_route(const struct section *top);

#endif
