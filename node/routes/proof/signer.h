/* node/routes/proof/signer.h -- Batched signing of receipts on a worker thread.
 *
 * Phones request receipts right after their claims, and the signature is the most expensive part.
 * All functions are called on the event loop. */
#ifndef CAIRN_NODE_ROUTES_PROOF_SIGNER_H
#define CAIRN_NODE_ROUTES_PROOF_SIGNER_H

#include "proto/proof_list.h"

struct event_base;
struct http_request;
struct signer;

/* Returns NULL if out of memory, descriptors or threads. `base` must outlive the signer. */
struct signer *signer_new(struct event_base *base);
/* No request may be waiting. Accepts NULL. */
void signer_free(struct signer *signer);

/* Replies later with a signed receipt for the entry. */
void signer_answer(struct signer *signer, const struct proof_keys *keys,
                   const struct proof_name *name, const struct proof_entry *entry,
                   struct http_request *request);

/* Returns true while a batch is being signed. */
bool signer_busy(const struct signer *signer);

#endif
