/* node/relay/postgres_charset.h -- Replacement of the characters that a database's encoding lacks.
 *
 * The server rejects a statement with such a character, so one emoji in a player's name would block
 * the relay to a LATIN1 database for ever. The server is queried once per connection about each
 * character. Not thread-safe. */
#ifndef CAIRN_NODE_RELAY_POSTGRES_CHARSET_H
#define CAIRN_NODE_RELAY_POSTGRES_CHARSET_H

#include <libpq-fe.h>

#include "node/relay/sink.h"

#define POSTGRES_CODE_POINTS 0x110000

struct postgres_charset {
    bool limited;  /* the encoding lacks some characters */
    bool reported; /* a replacement has been logged */
    uint8_t verdicts[POSTGRES_CODE_POINTS];
    char text[BATCH_BYTES_MAX];
};

/* Call it for each new connection. The struct starts zeroed. */
void postgres_charset_open(struct postgres_charset *charset, const PGconn *connection);

/* Returns the batch as a JSON array, with `?` for each missing character. It is valid until the
 * next call or batch_add. No transaction may be open. Fails with STATUS_IO. */
MUST_USE enum status postgres_charset_fit(struct postgres_charset *charset, PGconn *connection,
                                          struct relay_batch *batch, const char **ret_array,
                                          struct sink_fault *fault);

#endif
