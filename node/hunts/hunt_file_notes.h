/* node/hunts/hunt_file_notes.h -- Warnings about valid but unlikely values in a hunt file. They
 * never block an upload, and a dry run reports them. */
#ifndef CAIRN_NODE_HUNTS_HUNT_FILE_NOTES_H
#define CAIRN_NODE_HUNTS_HUNT_FILE_NOTES_H

#include <stdbool.h>

#include "cluster/hunt/definition.h"
#include "node/base/tree.h"
#include "node/hunts/hunt_file_fault.h"

/* Warns about an unquoted text that ends at a comment: `title: Hunt #1` means "Hunt". */
void hunt_note_comments(const struct tree *tree, struct hunt_faults *notes);

/* Marks the treasures that are far from the others, but would be among them with latitude and
 * longitude swapped. */
void hunt_find_swapped(const struct definition *definition, bool ret_swapped[TREASURES_MAX]);

/* Warns about treasures that nobody will reach: those that are swapped or far from the others, and
 * those with `unlock` in a hunt without `reactions`. */
void hunt_note_places(const struct tree *tree, const struct definition *definition,
                      struct hunt_faults *notes);

/* Warns about guessable codes, and about a hunt that has codes but no rate limit. */
void hunt_note_codes(const struct tree *tree, const struct definition *definition,
                     struct hunt_faults *notes);

/* A join code of this length cannot be guessed, so wrong guesses of it are not rate-limited. */
#define JOIN_CODE_SAFE_LENGTH 12

/* Warns about what strangers can do in a hunt with `join`: guess its code, fill the cluster, evade
 * `rate` by joining again, and read hidden places from their ids. Also adds the notes of
 * hunt_file_play_notes.h. */
void hunt_note_join(const struct tree *tree, const struct definition *definition,
                    struct hunt_faults *notes);

/* Counts the treasures that are not shown, but whose id has a word that their hint lacks, such as
 * old-mill. With `titles_intended`, the title must lack it too. Sets *ret_first to the index of the
 * first, if there is one. */
uint16_t hunt_count_telling_ids(const struct definition *definition, bool titles_intended,
                                uint16_t *ret_first);

/* Warns if `after` removes `join`, reopens joining, or changes players' routes. `before` is NULL
 * for a new hunt. These notes have no line. */
void hunt_note_change(const struct definition *before, const struct definition *after,
                      struct hunt_faults *notes);

#endif
