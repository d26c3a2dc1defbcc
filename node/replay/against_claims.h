/* node/replay/against_claims.h -- Claim iterator of `cairn-replay --against`, which compares
 * Cairn's results with those of an external rules program. It merges all ranges in stamp order.
 *
 * Each claim appears once, where it consumed its player's seq (docs/hunts.md). Omitted are:
 * - reactions, retries, and claims that were `stale`, `conflict`, `full` or `unavailable`;
 * - claims made while the player was banned, or the hunt was paused or did not exist;
 * - hunts played before the logs begin, whose history the program lacks;
 * - deleted hunts whose id was reused.
 *
 * A `pending` claim's final outcome is reported once its range has settled it. Not thread-safe. */
#ifndef CAIRN_NODE_REPLAY_AGAINST_CLAIMS_H
#define CAIRN_NODE_REPLAY_AGAINST_CLAIMS_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/hunt/definition.h"
#include "cluster/ranges/range_state.h"
#include "cluster/replay/log_reader.h"
#include "cluster/values/action.h"
#include "cluster/values/result.h"
#include "node/replay/against_deleted.h"

struct against_range {
    struct range_state *state; /* the state before the log's first entry */
    struct log_reader log;
};

struct against_claims;

/* `ranges` and `deleted` must outlive the iterator, which applies the logs to the ranges' states.
 * Returns NULL if out of memory. */
struct against_claims *against_claims_new(const struct against_range *ranges, uint32_t count,
                                          struct against_deleted *deleted);
void against_claims_free(struct against_claims *claims);

/* Valid until the next call of against_claims_next. */
struct against_claim {
    const struct definition *hunt; /* the version that judged it */
    const struct action *action;
    const struct result *result;
};

/* Returns STATUS_NOT_FOUND after the last claim. Any other failure means that the log of range
 * *ret_range is unreadable, or a lack of memory. */
MUST_USE enum status against_claims_next(struct against_claims *claims,
                                         struct against_claim *ret_claim, uint32_t *ret_range);

struct against_decided {
    uint64_t number;      /* the claim's position in the iteration, from 1 */
    enum outcome outcome; /* won or lost; NONE: no longer known */
    uint32_t points;
};

/* Returns the next settled `pending` claim, or false if there is none yet. */
bool against_claims_decided(struct against_claims *claims, struct against_decided *ret_decided);

/* Returns the id of the `at`-th omitted hunt, counting from 0, or NULL past the end. */
const char *against_claims_left_out(const struct against_claims *claims, uint32_t at);

/* Returns the deleted hunts, with the number of claims omitted so far for each. */
const struct against_deleted *against_claims_deleted(const struct against_claims *claims);

#endif
