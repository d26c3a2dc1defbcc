/* node/relay/secrets.h -- The relay's token and the sink's secret, from files or from the
 * environment. Not thread-safe. */
#ifndef CAIRN_NODE_RELAY_SECRETS_H
#define CAIRN_NODE_RELAY_SECRETS_H

#include "node/base/token_file.h"
#include "node/relay/feed.h"
#include "node/relay/sink.h"

struct relay_secrets {
    /* Set by the caller. NULL: not given. A file takes precedence over a value. */
    const char *token_file, *token_value;
    const char *secret_file, *secret_value;

    /* Private. */
    char token[TOKEN_BYTES], secret[TOKEN_BYTES];
    char credentials_path[32];
};

/* Fills in the secrets of both settings, which then point into `secrets`. On failure, prints why
 * and returns false. */
MUST_USE bool secrets_load(struct relay_secrets *secrets, struct feed_settings *feed,
                           struct sink_settings *sink);

#endif
