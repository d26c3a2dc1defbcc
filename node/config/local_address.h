/* node/config/local_address.h -- Resolution of a host name to an address of this machine. */
#ifndef CAIRN_NODE_CONFIG_LOCAL_ADDRESS_H
#define CAIRN_NODE_CONFIG_LOCAL_ADDRESS_H

#include <netinet/in.h>

#define LOCAL_ADDRESS_BYTES (INET6_ADDRSTRLEN + 2)

/* Finds an address of the name on which a socket can listen, preferably IPv4, and writes it as
 * "10.0.0.1" or "[fd00::1]". Returns NULL, or why there is none. Blocks for the DNS lookup. */
const char *local_address_resolve(char ret_address[LOCAL_ADDRESS_BYTES], const char *host);

#endif
