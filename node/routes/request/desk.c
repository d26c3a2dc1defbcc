#include "node/routes/request/desk.h"

#include <string.h>

#include "cluster/hunt_numbers.h"
#include "node/hunts/display_json.h"
#include "node/routes/request/admit.h"
#include "node/routes/request/auth.h"
#include "node/routes/request/caller.h"
#include "node/routes/request/forward.h"
#include "node/routes/request/reply.h"

#define KEY_PREFIX        "handed-"
#define KEY_PREFIX_LENGTH (sizeof KEY_PREFIX - 1)
/* A key of the greatest length ends with a hash, in place of the end of a long id. */
#define KEY_HASH_LENGTH 16

struct desk_scope desk_scope_of(const struct hunt *hunt)
{
    return (struct desk_scope){&hunt->name, display_definition(hunt)->instance, &hunt->organiser};
}

static bool was_issued(const struct call *call, const char *token)
{
    const struct player_keys *keys = routes_player_keys(call);
    const struct hunt *hunt =
        system_state_find_hunt(routes_system_state(call->routes), call->path->segments[2]);
    if (keys == NULL || hunt == NULL || display_definition(hunt) == NULL)
        return false;
    const struct desk_scope scope = desk_scope_of(hunt);
    return desk_token_verify(keys, &scope, token);
}

static void refuse_revoked(struct http_request *request)
{
    routes_challenge_why(request,
                         "the desk token is not valid here: it is incomplete, is for another hunt "
                         "or run, or the organiser token has changed; ask for a new one",
                         "revoked");
}

/* A node of an earlier release would take a forwarded request as authorised. */
static bool admit_level(const struct call *call)
{
    const struct cluster *cluster = node_cluster(call->routes->node);
    if (routes_settings(call) == NULL)
        return false;
    if (cluster_level(cluster) >= LEVEL_DESK)
        return true;
    if (cluster_system_current(cluster))
        refuse_revoked(call->request);
    else
        routes_refuse_stale(call->request);
    return false;
}

bool desk_verify(const struct call *call)
{
    if (!admit_level(call))
        return false;
    const char *token = http_request_bearer(call->request);
    const uint64_t expires_ms = desk_token_expiry_ms(token);
    if (!was_issued(call, token)) {
        /* It may be for a run or an organiser token that this node does not know yet. */
        if (expires_ms == 0 || routes_require_system_leader(call))
            refuse_revoked(call->request);
        return false;
    }
    if (node_now(call->routes->node).physical_us / 1000 < expires_ms)
        return true;
    routes_challenge_why(call->request, "the desk token has expired; ask for a new one", "expired");
    return false;
}

bool desk_is_handover(const struct hunt *hunt, const struct name *key)
{
    const struct definition *definition = display_definition(hunt);
    if (definition == NULL || strncmp(key->text, KEY_PREFIX, KEY_PREFIX_LENGTH) != 0)
        return false;
    const size_t compared = strlen(key->text) < NAME_LENGTH_MAX
                                ? NAME_LENGTH_MAX
                                : NAME_LENGTH_MAX - KEY_PREFIX_LENGTH - KEY_HASH_LENGTH;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        if (treasure->voucher &&
            strncmp(treasure->id.text, key->text + KEY_PREFIX_LENGTH, compared) == 0)
            return true;
    }
    return false;
}

void desk_refuse(struct http_request *request, const char *field)
{
    routes_refuse(request, 403, "admin_only", field,
                  "a desk token can only check vouchers and record their handovers");
}
