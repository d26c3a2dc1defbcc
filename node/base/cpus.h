/* node/base/cpus.h -- The number of CPUs that this process can keep busy. */
#ifndef CAIRN_NODE_BASE_CPUS_H
#define CAIRN_NODE_BASE_CPUS_H

#include <stdint.h>

#define CPUS_UNLIMITED UINT32_MAX

/* Returns the smaller of the CPUs in the affinity mask and cpus_quota(""), and at least 1. */
uint32_t cpus_available(void);

/* Returns the lowest CPU quota of the process's cgroup (v1 or v2) and its visible ancestors, in
 * whole CPUs and rounded down. It is CPUS_UNLIMITED if there is none, or none can be read. `root`
 * is put before every path, those in /proc included. */
uint32_t cpus_quota(const char *root);

#endif
