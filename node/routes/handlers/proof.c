/* A hunt's signed, append-only list of winners (proofs.h), and its public key. The list is built on
 * demand from data that the ranges keep anyway, so it adds no cost to claims. */
#include <string.h>

#include "node/routes/handlers/handlers.h"
#include "node/routes/proof/proofs.h"
#include "node/routes/request/frozen.h"

/* Returns the signing keys and the proof's name, or replies with an error and returns NULL. */
static const struct proof_keys *open_proof(const struct call *call, const struct hunt *hunt,
                                           struct proof_name *ret_name)
{

    const struct proof_keys *keys = proofs_keys(call->routes->proofs);
    if (keys != NULL && proofs_name(call->routes->proofs, hunt, ret_name))
        return keys;
    routes_refuse(call->request, 503, "not_ready", NULL,
                  "there is no proof yet: the hunt has not begun");
    return NULL;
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
    if (routes_frozen_now(call, hunt, &last)) {
        key.frozen = true;
        key.epoch = last > 0 ? last - 1 : 0;
    }
    proofs_answer(call->routes->proofs, &key, call->request);
}
