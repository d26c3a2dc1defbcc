/* node/http/http_option.h -- The --ca FILE option, shared by all client programs. */
#ifndef CAIRN_NODE_HTTP_HTTP_OPTION_H
#define CAIRN_NODE_HTTP_HTTP_OPTION_H

#include <stdint.h>

#include "node/http/http_client.h"

#define HTTP_OPTION_CA_DOC                                                                         \
    "CA or server certificates (PEM) to trust for https:// (default: the system's trust store)"

/* Creates a trust store for the https:// URLs; *ret_trust is NULL if there are none. `path` is the
 * value of --ca, or NULL. Returns 0, or an exit code after printing an error to stderr. */
int http_option_trust(struct http_trust **ret_trust, const char *program, const char *path,
                      struct http_url *urls, uint32_t count);

#endif
