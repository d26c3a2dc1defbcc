/* node/routes/proof/proofs.h -- Cache of the hunts' proofs (signed lists of winners), built on
 * demand.
 *
 * A list is kept as last signed, and the next request extends it with the epochs settled since.
 * Concurrent requests share one update. Awards and voids are read from the ranges page by page.
 * Formatting, hashing and signing run on a worker thread, so that they delay no claim. All
 * functions are called on the event loop. */
#ifndef CAIRN_NODE_ROUTES_PROOF_PROOFS_H
#define CAIRN_NODE_ROUTES_PROOF_PROOFS_H

#include <stdint.h>

#include "proto/proof_list.h"

struct http_request;
struct hunt;
struct node;
struct proofs;

/* Returns NULL if out of memory, descriptors or threads. `node` is used until proofs_free(). */
struct proofs *proofs_new(struct node *node);
/* The node must owe no replies, and no request may be waiting. Accepts NULL. */
void proofs_free(struct proofs *proofs);

/* Returns the cluster's signing keys, or NULL until it has a secret. */
const struct proof_keys *proofs_keys(struct proofs *proofs);
/* Builds the name of the hunt's proofs. Returns false if the hunt has not begun. */
bool proofs_name(const struct proofs *proofs, const struct hunt *hunt, struct proof_name *ret_name);

/* Identifies a list. */
struct proof_list_key {
    struct proof_name name;
    uint16_t hunt;
    bool frozen; /* the list as of `epoch`, which never changes; otherwise the latest */
    uint64_t epoch;
};

/* Replies with the list, at once or later. proofs_keys() must have succeeded. */
void proofs_answer(struct proofs *proofs, const struct proof_list_key *key,
                   struct http_request *request);

/* Replies later with a signed receipt. proofs_keys() must have succeeded. */
void proofs_certify(struct proofs *proofs, const struct proof_name *name,
                    const struct proof_entry *entry, struct http_request *request);

/* Returns true while a worker thread is writing a list or a receipt. */
bool proofs_writing(const struct proofs *proofs);

#endif
