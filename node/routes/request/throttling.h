/* node/routes/request/throttling.h -- The rate of an organiser's writes to players, and the
 * responses at all limits on an organiser's requests.
 *
 * Joins, names, tokens, corrections and erasures go to the ranges' logs and the archive, and
 * corrections also to the text log. No one leader sees them all, so each node that handles such a
 * request charges a balance of its own. The core limits the changes to the hunt itself
 * (cluster/step/hunts/organiser_limits.h). Event loop only. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_THROTTLING_H
#define CAIRN_NODE_ROUTES_REQUEST_THROTTLING_H

#include "node/routes/request/call.h"

/* A record costs one write, and one more for each PLAYER_WRITE_BYTES of the request's body. The
 * burst lets an organiser create, name, correct and ban every player several times at once. */
#define PLAYER_WRITES_BURST(quota, ranges) (2000 + UINT64_C(16) * (quota) + UINT64_C(64) * (ranges))
#define PLAYER_WRITES_PER_S                10
#define PLAYER_WRITE_BYTES                 128

/* A zeroed struct has full balances. */
struct player_write_rates {
    struct player_write_rate {
        uint64_t organiser; /* routes_organiser_tag() */
        uint64_t full_us;   /* cluster/base/rate.h */
    } list[HUNTS_MAX];
    uint64_t
        desks_full_us[HUNTS_MAX]; /* by number; apart, so that a desk cannot stop the organiser */
};

/* Charges a request that writes this many records, if it has the token of the path's organiser or
 * desk. Replies 429 and returns false while their balance is empty. */
bool routes_admit_player_writes(const struct call *call, uint32_t records);

/* Replies, and returns true, if the core has refused an organiser's request at a limit. */
bool routes_refuse_limit(struct http_request *request, const struct effect *defined);

#endif
