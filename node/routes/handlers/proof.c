/* Signed proofs (proto/proof_note.h): a hunt's append-only list of winners (proofs.h), and players'
 * receipts. Both are built on demand from data that the ranges keep anyway, so they add no cost to
 * claims. */
#include <string.h>

#include "cluster/base/hash.h"
#include "node/routes/proof/proofs.h"
#include "node/routes/request/auth.h"
#include "node/routes/request/forward.h"
#include "node/routes/request/params.h"
#include "node/routes/request/reply.h"
#include "node/routes/request/frozen.h"
#include "node/routes/table.h"
#include "proto/proof_list.h"

/* --- Name and keys ---------------------------------------------------------------------------- */

/* Builds the name of the hunt's proofs. Returns false if the hunt has not begun. */
static bool name_proof(const struct routes *routes, const struct hunt *hunt,
                       struct proof_name *ret_name)
{
    const struct cluster *cluster = node_cluster(routes->node);
    uint64_t began;
    if (cluster_settings(cluster) == NULL || !cluster_hunt_began(cluster, hunt->number, &began))
        return false;
    proof_name_make(ret_name, cluster_settings(cluster)->cluster_id, &hunt->name, began);
    return true;
}

/* Returns the signing keys and the proof's name, or replies with an error and returns NULL. */
static const struct proof_keys *open_proof(const struct call *call, const struct hunt *hunt,
                                           struct proof_name *ret_name)
{
    if (!routes_admit_level(call))
        return NULL;
    const struct proof_keys *keys = proofs_keys(call->routes->proofs);
    if (keys != NULL && name_proof(call->routes, hunt, ret_name))
        return keys;
    routes_refuse(call->request, 503, "not_ready", NULL,
                  "there is no proof yet: the hunt has not begun");
    return NULL;
}

bool routes_player_tag(const struct call *call, const struct hunt *hunt,
                       const struct player_id *player, uint8_t *ret_tag)
{
    const struct proof_keys *keys = proofs_keys(call->routes->proofs);
    struct proof_name name;
    if (cluster_level(node_cluster(call->routes->node)) < LEVEL_PROOFS || keys == NULL ||
        !name_proof(call->routes, hunt, &name))
        return false;
    proof_tag(ret_tag, keys, &name, player);
    return true;
}

void routes_reply_note(struct http_request *request, const char *text, size_t bytes)
{
    routes_reply_body(request, &(struct routes_body){.type = "text/plain; charset=utf-8",
                                                     .cache_control = ROUTES_CACHE_CHECKED,
                                                     .data = text,
                                                     .bytes = bytes,
                                                     .tagged = true,
                                                     .digest = hash_bytes(text, bytes)});
}

void routes_get_proof_key(const struct call *call)
{
    const struct hunt *hunt = routes_path_hunt(call);
    char text[PROOF_KEY_TEXT_BYTES + 1];
    struct proof_key key;
    const struct proof_keys *keys = hunt != NULL ? open_proof(call, hunt, &key.name) : NULL;
    if (keys == NULL)
        return;
    memcpy(key.public, keys->public, sizeof key.public);
    proof_key_write(text, &key);
    const size_t length = strlen(text);
    text[length] = '\n';
    routes_reply_note(call->request, text, length + 1);
}

void routes_get_proof(const struct call *call)
{
    const struct hunt *hunt = routes_path_hunt(call);
    struct proof_list_key key = {0};
    if (hunt == NULL || open_proof(call, hunt, &key.name) == NULL || routes_forward_to_owner(call))
        return;
    if (!routes_admit_public_scatter(call))
        return;
    key.hunt = hunt->number;
    /* As with awards, a frozen hunt shows only what its last public board counts. */
    uint64_t last;
    if (routes_frozen_since(call, hunt) != 0 && routes_frozen(call, hunt, &last)) {
        key.frozen = true;
        key.epoch = last > 0 ? last - 1 : 0;
    }
    proofs_answer(call->routes->proofs, &key, call->request);
}

/* --- Receipts */

static bool is_provable(const struct result *result, enum proof_word *ret_word)
{
    switch (result->outcome) {
    case OUTCOME_FOUND:
        *ret_word = PROOF_FOUND;
        return true;
    case OUTCOME_PENDING:
        *ret_word = PROOF_PENDING;
        return true;
    case OUTCOME_WON:
        *ret_word = PROOF_WON;
        return true;
    case OUTCOME_LOST:
        *ret_word = PROOF_LOST;
        return true;
    default:
        return false;
    }
}

bool routes_reply_signed(const struct waiting *waiting, const struct result *result)
{
    const struct cluster *cluster = node_cluster(waiting->routes->node);
    const struct hunt *hunt = system_state_hunt(cluster_system(cluster), waiting->hunt);
    struct proof_entry entry = {.line = {.epoch = result->epoch,
                                         .hlc = result->hlc,
                                         .range = result->range,
                                         .log_index = result->log_index,
                                         .seq = result->seq}};
    struct proof_name name;
    if (hunt == NULL || proofs_keys(waiting->routes->proofs) == NULL ||
        result->treasure >= hunt->names.count || !is_provable(result, &entry.line.word) ||
        !name_proof(waiting->routes, hunt, &name))
        return false;
    entry.line.treasure = hunt->names.names[result->treasure];
    /* As in the list, an erased player keeps the tag of the id with which they won. */
    struct player_id tag = result->player;
    entry.open = !cluster_player_tag(cluster, hunt->number, &result->player, &tag);
    memcpy(entry.line.tag, tag.bytes, sizeof entry.line.tag);
    http_request_detach(waiting->request);
    proofs_certify(waiting->routes->proofs, &name, &entry, waiting->request);
    return true;
}
