/* node/relay/postgres_connect.h -- Connections of the PostgreSQL sink, with the relay's defaults
 * for libpq. The URL, a service file and libpq's environment variables override each default; only
 * the client encoding is fixed. Not thread-safe. */
#ifndef CAIRN_NODE_RELAY_POSTGRES_CONNECT_H
#define CAIRN_NODE_RELAY_POSTGRES_CONNECT_H

#include <libpq-fe.h>

#include "node/relay/sink.h"

/* Validates the URL, and adds defaults to the process's environment. Call it once, before
 * postgres_connect. Returns STATUS_INVALID or STATUS_NO_MEMORY. */
MUST_USE enum status postgres_connect_setup(const char *url);

/* Returns a connection for PQfinish, or NULL with the reason in `fault`. */
PGconn *postgres_connect(const struct sink_settings *settings, struct sink_fault *fault);

#endif
