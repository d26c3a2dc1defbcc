/* node/hunts/hunt_file_question.h -- Parser of a treasure's `choices`, `answers` and `tips`. */
#ifndef CAIRN_NODE_HUNTS_HUNT_FILE_QUESTION_H
#define CAIRN_NODE_HUNTS_HUNT_FILE_QUESTION_H

#include "node/hunts/hunt_file_section.h"

/* The treasure's id, points and `match` must have been read. Errors go to the section's faults;
 * only STATUS_NO_MEMORY is returned. */
MUST_USE enum status hunt_file_read_question(const struct section *section,
                                             struct treasure *treasure);

/* Returns true for the 3 of `[3,14]`, which YAML reads as two items. */
bool hunt_file_is_split_number(const struct tree_node *item);

#endif
