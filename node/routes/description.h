/* node/routes/description.h -- The OpenAPI 3.1 description: node/routes/openapi.yaml, embedded at
 * build time. */
#ifndef CAIRN_NODE_ROUTES_DESCRIPTION_H
#define CAIRN_NODE_ROUTES_DESCRIPTION_H

#include <stddef.h>

extern const unsigned char description[];
extern const size_t description_bytes;

#endif
