/* node/base/secret.h -- The source of a token, a key or a certificate: a file, or the value of an
 * environment variable. Any thread. */
#ifndef CAIRN_NODE_BASE_SECRET_H
#define CAIRN_NODE_BASE_SECRET_H

#include <stdio.h>

#include "cluster/base/status.h"

/* The variable of the key secrets.world_readable. The tools read it too. */
#define SECRET_WORLD_READABLE_VARIABLE "CAIRN_SECRETS_WORLD_READABLE"

/* The strings are borrowed. */
struct secret_source {
    const char *name;    /* the path or the variable, for messages; "" if not configured */
    const char *value;   /* not empty; NULL for a file */
    bool world_readable; /* accept a file that every user may read */
};

bool secret_is_configured(const struct secret_source *source);

/* Opens the file or the value for reading. Returns NULL and sets errno on failure. */
FILE *secret_open(const struct secret_source *source);

/* Returns true if the stream is a pipe or a terminal. */
bool secret_is_pipe(const struct secret_source *source, FILE *stream);

/* Checks the permissions of a regular file. STATUS_CONFLICT: it is world-readable, and the source
 * does not allow that. STATUS_UNSUPPORTED: it is world-writable. STATUS_IO: see errno. */
MUST_USE enum status secret_check_mode(const struct secret_source *source, FILE *stream);

/* Describes such a failure, phrased to follow the source's name. Call it before errno changes. */
const char *secret_refusal(enum status status);

#endif
