/* node/routes/handlers/around.h -- A player's neighbours on the leaderboard.
 *
 * `leaderboard/around` shows current scores at any rank, which takes a scatter query. The top list
 * of this node's board shows the scores of its epoch, and costs no message. It serves the player's
 * page, and `leaderboard/around` during a freeze. */
#ifndef CAIRN_NODE_ROUTES_HANDLERS_AROUND_H
#define CAIRN_NODE_ROUTES_HANDLERS_AROUND_H

#include "node/base/json_text.h"
#include "node/routes/request/call.h"

/* Writes `neighbours`: up to `limit` entries of the newest complete board that the caller may see.
 * Writes nothing if there is no such board, or if this node may have missed a freeze. */
void routes_write_neighbours(struct json_text *text, const struct call *call,
                             const struct hunt *hunt, const struct player_id *player,
                             uint32_t limit);

#endif
