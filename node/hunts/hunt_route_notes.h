/* node/hunts/hunt_route_notes.h -- Warnings about a new version that changes the routes or the
 * `one_of` treasures of players who are on their way. They have no line. */
#ifndef CAIRN_NODE_HUNTS_HUNT_ROUTE_NOTES_H
#define CAIRN_NODE_HUNTS_HUNT_ROUTE_NOTES_H

#include "cluster/hunt/definition.h"
#include "node/hunts/hunt_file_fault.h"

/* Adds at most one note about the route, one about added members and one about removed ones. */
void hunt_note_route_change(const struct definition *before, const struct definition *after,
                            struct hunt_faults *notes);

#endif
