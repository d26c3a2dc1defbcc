/* node/peers/lookup.h -- Host names turned into addresses, on a thread that waits for it: whoever
 * answers may take seconds. The C library asks in the order of /etc/nsswitch.conf, so /etc/hosts
 * counts too. A lookup belongs to one thread, which looks now and then whether there is an answer.
 */
#ifndef CAIRN_NODE_PEERS_LOOKUP_H
#define CAIRN_NODE_PEERS_LOOKUP_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "node/base/address.h"

/* Addresses of one name that are kept: two for each node. The library puts those in front that are
 * to be tried first. */
#define ENDPOINTS_MAX (2 * NODES_MAX)

/* A name is looked up at most this often. */
#define LOOKUP_AGAIN_MS 1000

/* "tcp://[", 45 characters of IPv6, "]:65535" and a zero. */
#define ENDPOINT_BYTES 64

struct endpoints {
    uint32_t count;
    bool truncated;                           /* the name has more */
    char list[ENDPOINTS_MAX][ENDPOINT_BYTES]; /* numeric, as address_parse_peer takes them */
};

struct lookup;

/* NULL: no memory or no thread now. */
struct lookup *lookup_begin(const struct address *address);

/* Valid until lookup_end. NULL: there is no answer yet. No endpoint: *ret_why says why, in a few
 * words. */
const struct endpoints *lookup_answer(struct lookup *lookup, const char **ret_why);

/* Also before there is an answer. Accepts NULL. */
void lookup_end(struct lookup *lookup);

#endif
