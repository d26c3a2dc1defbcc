/* node/peers/endpoint.h -- Peer addresses, and the options of all sockets between nodes. */
#ifndef CAIRN_NODE_PEERS_ENDPOINT_H
#define CAIRN_NODE_PEERS_ENDPOINT_H

#include <sys/socket.h>

/* TCP keepalive, to detect a peer that vanished, as after a power cut: idle time, probe interval
 * and probe count. */
#define KEEP_ALIVE_IDLE_S     15
#define KEEP_ALIVE_INTERVAL_S 5
#define KEEP_ALIVE_PROBES     4

/* Parses "tcp://127.0.0.1:7901". Blocks to resolve a host name. Returns the size of the address, or
 * 0 on failure. */
socklen_t endpoint_read(const char *text, struct sockaddr_storage *ret_address);

/* Returns a non-blocking socket for the address, or -1 with errno set. It has TCP_NODELAY and
 * keepalive, which accepted connections inherit. */
int endpoint_socket(const struct sockaddr_storage *address);

#endif
