/* node/relay/postgres_query.h -- Blocking SQL statements and transactions for the PostgreSQL sink.
 *
 * A failure returns STATUS_IO with the server's message in `fault`. Closing the connection then
 * rolls back an open transaction. Not thread-safe. */
#ifndef CAIRN_NODE_RELAY_POSTGRES_QUERY_H
#define CAIRN_NODE_RELAY_POSTGRES_QUERY_H

#include <libpq-fe.h>

#include "node/relay/sink.h"

#define POSTGRES_SILENCE_MS "30000" /* how long either side waits for an unresponsive peer */
#define POSTGRES_VALUES_MAX 4

struct postgres_statement {
    const char *text;
    int count;
    const char *values[POSTGRES_VALUES_MAX]; /* of $1, $2, ... */
};

/* Runs a statement. On success the caller frees *ret_rows with PQclear. */
MUST_USE enum status postgres_query_rows(PGconn *connection,
                                         const struct postgres_statement *statement,
                                         PGresult **ret_rows, struct sink_fault *fault);

/* Runs a statement. `ret_value`, which may be NULL, receives the first value of the first row, or
 * "" if there is none. */
MUST_USE enum status postgres_query(PGconn *connection, const struct postgres_statement *statement,
                                    char ret_value[CURSOR_BYTES], struct sink_fault *fault);

MUST_USE enum status postgres_begin(PGconn *connection, struct sink_fault *fault);
MUST_USE enum status postgres_commit(PGconn *connection, struct sink_fault *fault);

#endif
