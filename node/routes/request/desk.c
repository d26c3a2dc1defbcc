#include "node/routes/request/desk.h"

#include <string.h>

#include "cluster/hunt/engine_desk.h"
#include "node/hunts/display_json.h"
#include "node/routes/request/caller.h"
#include "node/routes/request/reply.h"

#define KEY_PREFIX_LENGTH (sizeof HANDOVER_PREFIX - 1)

struct desk_scope desk_scope_of(const struct hunt *hunt)
{
    return (struct desk_scope){&hunt->name, display_definition(hunt)->instance, &hunt->organiser,
                               hunt->desks_ended};
}

bool desk_was_issued(const struct call *call, const char *token)
{
    const struct player_keys *keys = routes_player_keys(call);
    const struct hunt *hunt =
        system_state_find_hunt(routes_system_state(call->routes), call->path->segments[2]);
    if (keys == NULL || hunt == NULL || display_definition(hunt) == NULL)
        return false;
    const struct desk_scope scope = desk_scope_of(hunt);
    return desk_token_verify(keys, &scope, token);
}

bool desk_is_handover(const struct hunt *hunt, const struct name *key)
{
    const struct definition *definition = display_definition(hunt);
    if (definition == NULL || strncmp(key->text, HANDOVER_PREFIX, KEY_PREFIX_LENGTH) != 0)
        return false;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        if (treasure->voucher && strcmp(treasure->id.text, key->text + KEY_PREFIX_LENGTH) == 0)
            return true;
    }
    return false;
}

void desk_refuse(struct http_request *request, const char *field)
{
    routes_refuse(request, 403, "admin_only", field,
                  "a desk token can only check vouchers and record their handovers");
}
