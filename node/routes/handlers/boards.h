/* node/routes/handlers/boards.h -- Parts of a response that shows a leaderboard or a part of it. */
#ifndef CAIRN_NODE_ROUTES_HANDLERS_BOARDS_H
#define CAIRN_NODE_ROUTES_HANDLERS_BOARDS_H

#include "node/base/json_text.h"
#include "node/routes/request/call.h"

/* 503: there is no board to show yet. */
void routes_refuse_boardless(struct http_request *request);

/* Returns true if a board that is settled this far has the hunt's result. */
bool routes_board_is_final(const struct routes *routes, const struct hunt *hunt,
                           uint64_t settled_next);

/* Writes one entry. `rank` is 0 for an unranked player; `name` is NULL if unknown. */
void routes_write_entry(struct json_text *text, uint64_t rank, const struct board_entry *entry,
                        const char *name);

#endif
