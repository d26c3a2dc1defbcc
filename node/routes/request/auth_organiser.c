/* Organiser tokens. A token is valid only under its own hunt's path.
 *
 * Unlike the admin token, it travels with a forwarded request, and every node that handles the
 * request verifies it against its own system state. So a node that has missed a revocation cannot
 * vouch for the token, and a node that has missed its issue can leave the verdict to the system
 * group's leader. */
#include <string.h>

#include <sodium.h>

#include "cluster/base/bytes.h"
#include "cluster/system/hunt_organiser.h"
#include "cluster/values/levels.h"
#include "node/routes/request/auth.h"
#include "node/routes/request/forward.h"
#include "node/routes/request/reply.h"
#include "proto/organiser_token.h"

bool routes_has_organiser_token(const struct call *call)
{
    const char *text = http_request_bearer(call->request);
    return text != NULL &&
           strncmp(text, ORGANISER_TOKEN_PREFIX, sizeof ORGANISER_TOKEN_PREFIX - 1) == 0 &&
           !routes_has_token(call);
}

/* Returns the hunt id in the request's path, or NULL. It points into `path`, which is parsed anew
 * because the calls of callbacks have none. */
static const char *hunt_id(const struct call *call, struct http_path *path)
{
    const bool in_hunt = http_path_segments(path, http_request_path(call->request)) == STATUS_OK &&
                         path->count > 2 && strcmp(path->segments[0], "v1") == 0 &&
                         strcmp(path->segments[1], "hunts") == 0;
    return in_hunt ? path->segments[2] : NULL;
}

bool routes_may_be_organiser(const struct call *call)
{
    struct http_path path;
    return routes_has_organiser_token(call) &&
           strlen(http_request_bearer(call->request)) == ORGANISER_TOKEN_BYTES - 1 &&
           hunt_id(call, &path) != NULL;
}

bool routes_is_organiser(const struct call *call)
{
    struct http_path path;
    uint8_t hash[ORGANISER_HASH_BYTES];
    const char *id = routes_has_organiser_token(call) ? hunt_id(call, &path) : NULL;
    if (id == NULL)
        return false;
    organiser_token_hash(hash, http_request_bearer(call->request));
    const struct hunt *hunt =
        system_state_find_hunt(cluster_system(node_cluster(call->routes->node)), id);
    return hunt != NULL && sodium_memcmp(hunt->organiser.token_hash, hash, sizeof hash) == 0 &&
           hunt_organiser_matches(hunt, hash);
}

enum author_role routes_author_role(const struct call *call)
{
    return routes_has_organiser_token(call) ? AUTHOR_ORGANISER : AUTHOR_ADMIN;
}

uint64_t routes_organiser_tag(const struct hunt *hunt)
{
    struct reader reader;
    reader_init(&reader, hunt->organiser.token_hash, sizeof hunt->organiser.token_hash);
    return hunt->organiser.players_max != 0 ? take_u64(&reader) | 1 : 0;
}

void routes_challenge_organiser(struct http_request *request)
{
    routes_challenge(request, "the organiser token is not valid here: it is incomplete, was "
                              "replaced or revoked, or the path is outside its hunt");
}

void routes_refuse_organiser(const struct call *call)
{
    const struct cluster *cluster = node_cluster(call->routes->node);
    if (routes_settings(call) == NULL)
        return;
    /* A leader of an older release would ignore the token, and trust the forwarded request. */
    const uint64_t leader =
        cluster_level(cluster) >= LEVEL_ORGANISERS ? routes_system_node(call) : 0;
    if (!routes_may_be_organiser(call) || (leader == 0 && routes_confirm_system(call)))
        routes_challenge_organiser(call->request);
    else if (leader != 0 && !routes_forward_unknown_token(call, leader))
        routes_refuse_leaderless(call->request);
}

bool routes_organiser_lapsed(const struct call *call)
{
    return routes_has_organiser_token(call) && !routes_is_organiser(call);
}
