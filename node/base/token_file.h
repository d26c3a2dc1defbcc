/* node/base/token_file.h -- Reading of an admin token from a file, which keeps it out of process
 * lists and shell histories. Any thread. */
#ifndef CAIRN_NODE_BASE_TOKEN_FILE_H
#define CAIRN_NODE_BASE_TOKEN_FILE_H

#include "cluster/base/status.h"

#define TOKEN_BYTES 4096

/* Reads the file's first line, trimmed. STATUS_IO: see errno. STATUS_CONFLICT: the file is
 * world-readable or world-writable. STATUS_INVALID: the line is empty or not printable ASCII.
 * STATUS_TOO_LARGE: it does not fit. */
MUST_USE enum status token_file_read(char ret_token[TOKEN_BYTES], const char *path);

/* Describes a failure, phrased to follow the file's path. Call it before errno changes. */
const char *token_file_refusal(enum status status);

#endif
