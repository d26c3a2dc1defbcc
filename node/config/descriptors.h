/* node/config/descriptors.h -- The division of the file descriptor limit between clients and the
 * node itself. The store cannot go on without descriptors, so clients must never get them all. */
#ifndef CAIRN_NODE_CONFIG_DESCRIPTORS_H
#define CAIRN_NODE_CONFIG_DESCRIPTORS_H

#include <stdint.h>

#include "node/config/config.h"

/* Kept for the node itself, but at most half of the limit. */
#define DESCRIPTORS_SPARE 1024

/* Numbers of clients' sockets. */
struct descriptor_shares {
    uint32_t connections, readers, reserve;
};

/* Returns `wanted` if it fits under the limit. Otherwise readers get at most 1/4 of what is not
 * spare, the reserve at most 1/16, and connections at most the rest; the last two at least 1. */
struct descriptor_shares descriptors_divide(struct descriptor_shares wanted, uint64_t limit);

/* Raises this process's limit as far as allowed. If that is not enough, lowers limits.connections,
 * limits.readers and *reserve, and logs it. The HTTP worker threads' descriptors are set aside
 * first. */
void descriptors_fit(struct config *config, uint32_t http_threads, uint32_t *reserve);

#endif
