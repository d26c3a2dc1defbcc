/* node/base/ip.h -- IP addresses and CIDR blocks in binary form. An IPv4 address is stored as its
 * v4-mapped IPv6 address (RFC 4291 2.5.5.2), so both spellings are equal. Any thread. */
#ifndef CAIRN_NODE_BASE_IP_H
#define CAIRN_NODE_BASE_IP_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"

struct sockaddr;

#define IP_BYTES      16
#define IP_TEXT_BYTES 46 /* fits any address and a zero */

struct ip_address {
    uint8_t bytes[IP_BYTES];
};

struct ip_block {
    struct ip_address first;
    uint8_t bits; /* of the prefix, out of 128 */
};

/* Parses "192.0.2.1" or "2001:db8::1". The text needs no terminating zero. STATUS_INVALID. */
MUST_USE enum status ip_parse(struct ip_address *ret_address, const char *text, size_t bytes);
/* The socket address must be AF_INET or AF_INET6. */
struct ip_address ip_from_socket(const struct sockaddr *address);
/* Writes the address into `text`, and returns `text`. */
const char *ip_text(char text[IP_TEXT_BYTES], const struct ip_address *address);

bool ip_is_v4(const struct ip_address *address);
bool ip_is_loopback(const struct ip_address *address);

/* Parses "10.0.0.0/8", "2001:db8::/32" or a single address. STATUS_INVALID: malformed, or a bit is
 * set beyond the prefix, which suggests a typing mistake. */
MUST_USE enum status ip_block_parse(struct ip_block *ret_block, const char *text);
/* Returns true if any of the blocks contains the address. */
bool ip_blocks_contain(const struct ip_block *blocks, size_t count,
                       const struct ip_address *address);

#endif
