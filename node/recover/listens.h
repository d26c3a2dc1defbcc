/* node/recover/listens.h -- Liveness probe for a node that a recovery would declare lost. */
#ifndef CAIRN_NODE_RECOVER_LISTENS_H
#define CAIRN_NODE_RECOVER_LISTENS_H

/* Connects to a peer address ("tcp://...") and disconnects at once. Blocks for the DNS lookup and
 * up to a second per address. Returns false if the connection fails or the address is invalid. */
bool peer_is_listening(const char *peer);

#endif
