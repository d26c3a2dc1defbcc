/* node/routes/views/player_page.h -- The members of a player's page, written into an open object.
 * Any thread. */
#ifndef CAIRN_NODE_ROUTES_VIEWS_PLAYER_PAGE_H
#define CAIRN_NODE_ROUTES_VIEWS_PLAYER_PAGE_H

#include "cluster/query.h"
#include "cluster/system/system_state.h"
#include "node/base/json_text.h"

/* Only for callers who may see the player's hints. `hide_open` leaves `open` empty. */
void player_page_write(struct json_text *text, const struct hunt *hunt,
                       const struct player_id *player, const struct query_reply *reply,
                       bool hide_open);
/* Writes no more than the board shows. */
void player_page_write_brief(struct json_text *text, const struct player_id *player,
                             const struct query_reply *reply);

#endif
