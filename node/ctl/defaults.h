/* node/ctl/defaults.h -- The defaults of cairnctl's connection options: environment variables, and
 * below them a file with the same names. Single-threaded. */
#ifndef CAIRN_NODE_CTL_DEFAULTS_H
#define CAIRN_NODE_CTL_DEFAULTS_H

#include "node/base/secret.h"

#define DEFAULTS_FILE          "/etc/cairn/cairnctl.conf"
#define DEFAULTS_FILE_VARIABLE "CAIRNCTL_CONFIG"

#define DEFAULT_NODE       "CAIRN_NODE"
#define DEFAULT_CA         "CAIRN_CA"
#define DEFAULT_CONNECT_TO "CAIRN_CONNECT_TO"
#define DEFAULT_TOKEN_FILE "CAIRN_TOKEN_FILE"

/* Returns the variable's value, or NULL if it is unset or empty. */
const char *defaults_get(const char *name);

/* Returns the variable that holds the token itself. Its value is NULL if there is none. */
struct secret_source defaults_token(void);

/* Copies the file's values to the variables that are unset. Call it only if the user has named no
 * node, so that the file's token never goes to another. Returns false after printing an error. */
bool defaults_load_file(void);

#endif
