#include "node/routes/request/waiting.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "node/routes/request/reply.h"

static void on_released(void *state)
{
    struct waiting *waiting = state;
    waiting->request = NULL;
}

struct waiting *routes_wait(const struct call *call)
{
    struct waiting *waiting = malloc(sizeof *waiting);
    if (waiting == NULL) {
        routes_refuse_memory(call->request);
        return NULL;
    }
    *waiting = (struct waiting){.request = call->request, .routes = call->routes};
    http_request_hold(call->request, waiting, on_released);
    return waiting;
}

const struct hunt *routes_waiting_hunt(const struct waiting *waiting)
{
    const struct system_state *system = routes_system_state(waiting->routes);
    const struct hunt *hunt = system_state_hunt(system, waiting->hunt);
    CHECK(hunt != NULL);
    return hunt;
}
