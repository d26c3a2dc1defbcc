/* node/routes/handlers/hunts.h -- The parts of publishing a hunt that running it again shares. */
#ifndef CAIRN_NODE_ROUTES_HANDLERS_HUNTS_H
#define CAIRN_NODE_ROUTES_HANDLERS_HUNTS_H

#include "node/routes/request/reply.h"
#include "node/routes/request/call.h"

/* Evaluates If-Match and If-None-Match, which protect against lost updates. Replies and returns
 * false if one fails, or while another version is undecided. `hunt` may be NULL. */
bool routes_admit_preconditions(const struct call *call, const struct hunt *hunt);

/* Writes when a version takes effect. Earlier claims get `not_open` or the previous version. */
void routes_write_start(struct json_text *text, const struct node *node, uint64_t epoch);

#endif
