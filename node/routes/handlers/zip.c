/* A hunt with its pictures as one file. */
#include "node/routes/handlers/handlers.h"

void routes_get_zip(const struct call *call)
{
    routes_refuse_memory(call->request);
}

void routes_post_zip(const struct call *call)
{
    routes_refuse_memory(call->request);
}
