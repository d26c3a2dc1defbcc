/* node/base/address.h -- Parsing of configured addresses: "127.0.0.1:7801", "[::1]:7801",
 * "name.example:7901", and peer addresses with a "tcp://" prefix. Any thread. */
#ifndef CAIRN_NODE_BASE_ADDRESS_H
#define CAIRN_NODE_BASE_ADDRESS_H

#include <stdint.h>

#include "cluster/base/status.h"

#define ADDRESS_HOST_BYTES 254 /* the longest name of RFC 1035, and a zero */

struct address {
    char host[ADDRESS_HOST_BYTES]; /* without brackets */
    uint16_t port;
    bool numeric;  /* an IPv4 or IPv6 address, not a name */
    bool loopback; /* only this machine can reach it */
    bool any;      /* the wildcard 0.0.0.0 or ::, valid only for listening */
};

/* STATUS_INVALID: malformed. A port of up to 65535 is required. */
MUST_USE enum status address_parse(struct address *ret_address, const char *text);

/* The same, after "tcp://". */
MUST_USE enum status address_parse_peer(struct address *ret_address, const char *text);

#endif
