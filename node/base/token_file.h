/* node/base/token_file.h -- An administrator's token, kept in a file so that it shows neither in a
 * process list nor in a shell's history. Any thread. */
#ifndef CAIRN_NODE_BASE_TOKEN_FILE_H
#define CAIRN_NODE_BASE_TOKEN_FILE_H

#include "cluster/base/status.h"

#define TOKEN_BYTES 4096

/* The file's first line, without the space around it. STATUS_IO: it cannot be read, errno tells;
 * STATUS_CONFLICT: everybody on this machine may read or write it, so it keeps no secret;
 * STATUS_INVALID: the line is empty, or has other characters than printable ASCII;
 * STATUS_TOO_LARGE: it does not fit. */
MUST_USE enum status token_file_read(char ret_token[TOKEN_BYTES], const char *path);

/* Why a file was refused, as what is said of its path: "may be read by everybody: chmod o-rw".
 * Right after the refusal, while errno is its own. */
const char *token_file_refusal(enum status status);

#endif
