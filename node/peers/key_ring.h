/* node/peers/key_ring.h -- Loading of the shared keys that encrypt peer messages (`peer.keys`). A
 * key is 32 random bytes in Base64: `head -c 32 /dev/urandom | base64`. A file has one key, on its
 * first line. A variable may have several, separated by commas. */
#ifndef CAIRN_NODE_PEERS_KEY_RING_H
#define CAIRN_NODE_PEERS_KEY_RING_H

#include "node/base/secret.h"
#include "proto/envelope.h"

struct key_ring_fault {
    uint32_t source; /* index into the sources */
    char text[512];  /* a message that names the source, if it is a file */
};

/* Loads `count` sources, possibly none; the first key encrypts. STATUS_FULL: more than
 * ENVELOPE_KEYS_MAX keys. STATUS_IO: a file is unreadable. STATUS_INVALID: a source has no key or a
 * duplicate, or unsafe permissions. */
MUST_USE enum status key_ring_load(struct envelope_keys *ret_ring,
                                   const struct secret_source *sources, uint32_t count,
                                   struct key_ring_fault *fault);

#endif
