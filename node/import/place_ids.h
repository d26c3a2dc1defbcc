/* node/import/place_ids.h -- Treasure ids for imported places. */
#ifndef CAIRN_NODE_IMPORT_PLACE_IDS_H
#define CAIRN_NODE_IMPORT_PLACE_IDS_H

#include "node/import/places.h"

/* Assigns ids after the last place, and warns about names that neither they nor titles carry.
 * Duplicate names become hauptbuehne and hauptbuehne-2. Neutral ids are place-1, place-2 and so on,
 * by `number`, so correcting a place changes no id. A hash of the name or position would let
 * players test their guesses against the id. */
void place_ids_assign(struct import_places *places);

#endif
