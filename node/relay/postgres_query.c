#include "node/relay/postgres_query.h"

#include <stdio.h>

/* A relay that hangs in a transaction must not keep its locks, or no other could take over. */
static const char limit_idle_time[] =
    "set local idle_in_transaction_session_timeout = " POSTGRES_SILENCE_MS;

enum status postgres_query_rows(PGconn *connection, const struct postgres_statement *statement,
                                PGresult **ret_rows, struct sink_fault *fault)
{
    PGresult *rows = PQexecParams(connection, statement->text, statement->count, NULL,
                                  statement->values, NULL, NULL, 0);
    const ExecStatusType state = PQresultStatus(rows);
    if (state != PGRES_TUPLES_OK && state != PGRES_COMMAND_OK) {
        sink_fault_set(fault, "", PQerrorMessage(connection));
        PQclear(rows);
        return STATUS_IO;
    }
    *ret_rows = rows;
    return STATUS_OK;
}

enum status postgres_query(PGconn *connection, const struct postgres_statement *statement,
                           char ret_value[CURSOR_BYTES], struct sink_fault *fault)
{
    PGresult *rows = NULL;
    const enum status status = postgres_query_rows(connection, statement, &rows, fault);
    if (status == STATUS_OK && ret_value != NULL)
        (void)snprintf(ret_value, CURSOR_BYTES, "%s",
                       PQntuples(rows) > 0 ? PQgetvalue(rows, 0, 0) : "");
    PQclear(rows);
    return status;
}

static enum status run(PGconn *connection, const char *text, struct sink_fault *fault)
{
    return postgres_query(connection, &(struct postgres_statement){.text = text}, NULL, fault);
}

enum status postgres_begin(PGconn *connection, struct sink_fault *fault)
{
    const enum status status = run(connection, "begin", fault);
    return status == STATUS_OK ? run(connection, limit_idle_time, fault) : status;
}

enum status postgres_commit(PGconn *connection, struct sink_fault *fault)
{
    return run(connection, "commit", fault);
}
