/* node/peers/key_ring.h -- Loading of the shared keys that encrypt peer messages (`peer.keys`). A
 * file's first line holds 32 random bytes in Base64: `head -c 32 /dev/urandom | base64`. */
#ifndef CAIRN_NODE_PEERS_KEY_RING_H
#define CAIRN_NODE_PEERS_KEY_RING_H

#include "cluster/base/status.h"
#include "proto/envelope.h"

struct key_ring_fault {
    uint32_t file;  /* index into the paths */
    char text[512]; /* a message that names the file */
};

/* Loads `count` files, possibly none; the first key encrypts. STATUS_FULL: more than
 * ENVELOPE_KEYS_MAX. STATUS_IO: a file is unreadable. STATUS_INVALID: a file has no key or a
 * duplicate, or is world-readable. */
MUST_USE enum status key_ring_load(struct envelope_keys *ret_ring, char *const *paths,
                                   uint32_t count, struct key_ring_fault *fault);

#endif
