/* node/hunts/hunt_file_notes.h -- What is right in a hunt file and yet hardly meant. Nothing of it
 * stops anybody; a dry run tells it. */
#ifndef CAIRN_NODE_HUNTS_HUNT_FILE_NOTES_H
#define CAIRN_NODE_HUNTS_HUNT_FILE_NOTES_H

#include <stdbool.h>

#include "cluster/hunt/definition.h"
#include "node/base/tree.h"
#include "node/hunts/hunt_file_fault.h"

/* A title or hint without quotes that ends where a comment begins: of `title: Hunt #1` only "Hunt"
 * is the title. */
void hunt_note_remarks(const struct tree *tree, struct hunt_faults *notes);

/* Which treasures lie far from the others, and would lie among them if latitude and longitude
 * changed places. */
void hunt_find_exchanged(const struct definition *definition, bool ret_exchanged[TREASURES_MAX]);
#define HUNT_NOTE_EXCHANGED "is far from the other places: are latitude and longitude swapped?"

/* The same, as notes. */
void hunt_note_places(const struct tree *tree, const struct definition *definition,
                      struct hunt_faults *notes);

/* Codes that can be found by trying, and a hunt with codes that lets everybody try without end. */
void hunt_note_codes(const struct tree *tree, const struct definition *definition,
                     struct hunt_faults *notes);

#endif
