/* node/routes/views/player_page.h -- The treasures on a player's page: those that the player has
 * claimed, with their titles and places, and those that are open to them. */
#ifndef CAIRN_NODE_ROUTES_VIEWS_PLAYER_PAGE_H
#define CAIRN_NODE_ROUTES_VIEWS_PLAYER_PAGE_H

#include "cluster/query.h"
#include "cluster/system/system_state.h"
#include "node/base/json_text.h"

/* Writes `found`, `pending`, `won`, `lost`, `titles`, `places`, `open` and `remaining` into the
 * open object. Only for callers who may see the player's hints. `hide_open` leaves `open` empty. */
void page_treasures_write(struct json_text *text, const struct hunt *hunt,
                          const struct player_answer *answer, bool hide_open);

#endif
