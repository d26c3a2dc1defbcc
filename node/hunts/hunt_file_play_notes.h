/* node/hunts/hunt_file_play_notes.h -- Warnings about a hunt with `join` that the player page
 * (/play) cannot serve well. hunt_file_notes.h adds them to its own. */
#ifndef CAIRN_NODE_HUNTS_HUNT_FILE_PLAY_NOTES_H
#define CAIRN_NODE_HUNTS_HUNT_FILE_PLAY_NOTES_H

#include "cluster/hunt/definition.h"
#include "node/base/tree.h"
#include "node/hunts/hunt_file_fault.h"

/* Warns about the treasures of a flat hunt that can be neither tapped on the map nor found with a
 * code alone. One note covers all of them. */
void hunt_note_unplayable(const struct tree *tree, const struct definition *definition,
                          struct hunt_faults *notes);

/* Warns about settings under which finds made offline arrive slowly, or expire. */
void hunt_note_offline(const struct tree *tree, const struct definition *definition,
                       struct hunt_faults *notes);

#endif
