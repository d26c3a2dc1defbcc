/* node/peers/lookup.h -- Asynchronous host name resolution. getaddrinfo may take seconds, so it
 * runs on its own thread. It follows /etc/nsswitch.conf, which includes /etc/hosts. A lookup
 * belongs to one thread, which polls for the result. */
#ifndef CAIRN_NODE_PEERS_LOOKUP_H
#define CAIRN_NODE_PEERS_LOOKUP_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "node/base/address.h"

/* Addresses kept per name, which may stand for all nodes: two for each, in getaddrinfo's order. */
#define ENDPOINTS_MAX (2 * NODES_MAX)

/* Minimum interval between lookups of a name. */
#define LOOKUP_AGAIN_MS 1000

/* "tcp://[", 45 characters of IPv6, "]:65535" and a zero. */
#define ENDPOINT_BYTES 64

struct endpoints {
    uint32_t count;
    bool truncated;                           /* the name has more */
    char list[ENDPOINTS_MAX][ENDPOINT_BYTES]; /* numeric, as address_parse_peer takes them */
};

struct lookup;

/* Returns NULL if out of memory or threads. */
struct lookup *lookup_begin(const struct address *address);

/* Returns the result, valid until lookup_end, or NULL while pending. If it is empty, *ret_why gives
 * a short reason. */
const struct endpoints *lookup_answer(struct lookup *lookup, const char **ret_why);

/* May be called while the lookup is pending. Accepts NULL. */
void lookup_end(struct lookup *lookup);

#endif
