/* node/relay/postgres_erasure.h -- Erasure of players from the table hunt_events.
 *
 * An `erased` event gives the player's earlier rows the replacement id and removes their name, in
 * the column `player` and in the stored JSON. Applying an event again changes nothing. The event is
 * also stored as a row, so an erasure that was not applied on arrival, by an older relay or by a
 * role without the privileges, is applied later from the table. Not thread-safe. */
#ifndef CAIRN_NODE_RELAY_POSTGRES_ERASURE_H
#define CAIRN_NODE_RELAY_POSTGRES_ERASURE_H

#include "node/relay/postgres_query.h"
#include "node/relay/stall_log.h"

/* Starts zeroed, apart from `hunt`, and outlives connections. */
struct postgres_erasure {
    const char *hunt;

    /* Private. */
    bool permitted;         /* the role may rewrite rows, and has caught up */
    uint64_t check_ms;      /* if not: when to check its privileges again */
    uint64_t applied_stamp; /* the stored erasures up to here have been applied */
    bool index_reported;
    struct stall_log stall_log;
};

/* Prepares a new connection: creates the index of hashed ids, and applies the stored erasures.
 * `cursor` is the stored one. A missing index or privilege is logged and is not a failure. */
MUST_USE enum status postgres_erasure_open(struct postgres_erasure *erasure, PGconn *connection,
                                           const char *cursor, struct sink_fault *fault);

/* Applies the stored erasures if the missing privileges have been granted. Call it before each
 * batch, outside a transaction. */
MUST_USE enum status postgres_erasure_retry(struct postgres_erasure *erasure, PGconn *connection,
                                            const char *cursor, struct sink_fault *fault);

/* Returns true if the batch has erasures and the role may apply them. */
bool postgres_erasure_is_due(const struct postgres_erasure *erasure,
                             const struct relay_batch *batch);

/* Applies the batch's erasures. Call it in the transaction that has inserted the batch. */
MUST_USE enum status postgres_erasure_apply(const struct postgres_erasure *erasure,
                                            PGconn *connection, const struct relay_batch *batch,
                                            struct sink_fault *fault);

#endif
