/* GET /v1/openapi.yaml: the machine-readable description of the API. */
#include "cluster/base/hash.h"
#include "node/routes/handlers/handlers.h"
#include "node/routes/handlers/openapi_file.h"

const unsigned char description[] = {
#embed "../openapi.yaml"
};
const size_t description_bytes = sizeof description;

void routes_get_description(const struct call *call)
{
    routes_reply_body(call->request,
                      &(struct routes_body){.type = "application/yaml",
                                            .cache_control = ROUTES_CACHE_CHECKED,
                                            .data = description,
                                            .bytes = description_bytes,
                                            .tagged = true,
                                            .digest = hash_bytes(description, description_bytes),
                                            .gzip = call->routes->description_gzip,
                                            .gzip_bytes = call->routes->description_gzip_bytes});
}
