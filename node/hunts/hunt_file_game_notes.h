/* node/hunts/hunt_file_game_notes.h -- Warnings (hunt_file_notes.h) about answers, teams, search
 * areas, the map and pictures. */
#ifndef CAIRN_NODE_HUNTS_HUNT_FILE_GAME_NOTES_H
#define CAIRN_NODE_HUNTS_HUNT_FILE_GAME_NOTES_H

#include <stdbool.h>

#include "cluster/hunt/definition.h"
#include "node/base/tree.h"
#include "node/hunts/hunt_file_fault.h"

bool hunt_has_answers(const struct definition *definition);

/* Warns about answers that are easy to guess, or that are not compared as they seem to be. */
void hunt_note_answers(const struct tree *tree, const struct definition *definition,
                       struct hunt_faults *notes);

/* Warns about teams with a speed limit, areas that give their place away, and treasures outside
 * the map. */
void hunt_note_display(const struct tree *tree, const struct definition *definition,
                       struct hunt_faults *notes);

/* Warns about the pictures for which `has_file` returns false. It gets `context` and a SHA-256 in
 * lower-case hex. One note without a line covers all of them. */
void hunt_note_pictures(const struct definition *definition,
                        bool (*has_file)(const void *context, const char *hash),
                        const void *context, struct hunt_faults *notes);

#endif
