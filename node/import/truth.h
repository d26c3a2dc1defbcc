/* node/import/truth.h -- Questions whose answer is "true" or "false". They become two choices with
 * one try, because a player who may type again always scores. No I/O. */
#ifndef CAIRN_NODE_IMPORT_TRUTH_H
#define CAIRN_NODE_IMPORT_TRUTH_H

#include "node/import/places.h"

/* Returns true if the place will get choices, whatever the other places are. */
bool truth_is_certain(const struct import_place *place);

/* Gives such places their choices. There must be at most TREASURES_MAX places. */
void truth_make_choices(struct import_places *places);

#endif
