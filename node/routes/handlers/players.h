/* node/routes/handlers/players.h -- The printer of a player's page. Any thread. */
#ifndef CAIRN_NODE_ROUTES_HANDLERS_PLAYERS_H
#define CAIRN_NODE_ROUTES_HANDLERS_PLAYERS_H

#include "cluster/query.h"
#include "cluster/system/system_state.h"
#include "node/base/json_text.h"

/* Writes the members of the page, as the player sees it, into the open object. */
void routes_write_page(struct json_text *text, const struct hunt *hunt,
                       const struct player_id *player, const struct query_reply *reply);

#endif
