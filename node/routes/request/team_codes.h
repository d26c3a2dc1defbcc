/* node/routes/request/team_codes.h -- The search for the team that has a code (proto/team_code.h),
 * or a name.
 *
 * Codes are not stored and names are not indexed, so the node lists a hunt's players to search
 * them. A request uses only a list that was begun after it arrived, so a code works as soon as it
 * is issued, and no longer once it is replaced. Requests that wait share the next list, so that
 * guesses do not each cost a scatter query. Event loop only. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_TEAM_CODES_H
#define CAIRN_NODE_ROUTES_REQUEST_TEAM_CODES_H

#include "node/routes/request/call.h"

/* Codes are issued while a hunt has at most this many players, including banned and erased ones. */
#define TEAM_CODES_PLAYERS_MAX 1000
/* The players who are searched: those who joined first, of those who are not banned. The margin is
 * for joins that were stamped, but not yet committed, when the players were counted. */
#define TEAM_CODES_SEARCHED_MAX (TEAM_CODES_PLAYERS_MAX + 64)
/* The pause between two lists of one hunt. */
#define TEAM_CODES_PAUSE_MS 200

/* Returns NULL if out of memory. Release it with free(). */
struct team_codes *team_codes_new(void);

/* Returns true if the hunt was small enough for codes some seconds ago (cache/usage.h). */
bool team_codes_offered(const struct call *call, const struct hunt *hunt);

/* Returns true if the hunt's list is recent enough for this call. Otherwise the call has been
 * answered with 503, or will be dispatched again. The cluster must have its secret. */
bool team_codes_await(const struct call *call, const struct hunt *hunt);

/* Searches that list, and sets the token's player and generation. STATUS_NOT_FOUND: no team has the
 * code. STATUS_NOT_LEADER: the same, but the list is incomplete or stale. */
MUST_USE enum status team_codes_find(const struct call *call, const struct hunt *hunt,
                                     uint64_t code, struct player_token *ret_token);

/* Searches that list for a name, as player_name_hash() compares it. Returns the same statuses. */
MUST_USE enum status team_codes_find_name(const struct call *call, const struct hunt *hunt,
                                          const struct player_name *name);

#endif
