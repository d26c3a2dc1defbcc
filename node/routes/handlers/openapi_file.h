/* node/routes/handlers/openapi_file.h -- OpenAPI 3.1 description, embedded from openapi.yaml. */
#ifndef CAIRN_NODE_ROUTES_HANDLERS_OPENAPI_FILE_H
#define CAIRN_NODE_ROUTES_HANDLERS_OPENAPI_FILE_H

#include <stddef.h>

extern const unsigned char description[];
extern const size_t description_bytes;

#endif
