/* node/import/review.h -- Checks that compare an imported place with the others. */
#ifndef CAIRN_NODE_IMPORT_REVIEW_H
#define CAIRN_NODE_IMPORT_REVIEW_H

#include "cluster/hunt/definition.h"
#include "node/import/places.h"

/* Removes rows of totals and repeated codes, with an error for each, and warns about rounded and
 * repeated positions. There must be at most TREASURES_MAX places. */
void review_places(struct import_places *places);

/* Warns about unlikely positions, and about codes that may not be meant as secrets. `definition`
 * is the hunt that was written from the places. */
void review_hunt(struct import_places *places, const struct definition *definition);

#endif
