/* node/base/memory_limit.h -- The memory that this process may use. */
#ifndef CAIRN_NODE_BASE_MEMORY_LIMIT_H
#define CAIRN_NODE_BASE_MEMORY_LIMIT_H

#include <stdint.h>

/* Returns the smaller of the cgroup's hard limit and the machine's memory, without swap. `root` is
 * as in cgroup_lowest(). */
uint64_t memory_limit_bytes(const char *root);

#endif
