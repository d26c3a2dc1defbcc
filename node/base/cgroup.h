/* node/base/cgroup.h -- Limits of the process's cgroup (v1 or v2) and its visible ancestors. */
#ifndef CAIRN_NODE_BASE_CGROUP_H
#define CAIRN_NODE_BASE_CGROUP_H

#include <stdint.h>

#define CGROUP_UNLIMITED UINT64_MAX

/* Returns the limit that is set in one cgroup's folder, or CGROUP_UNLIMITED. */
typedef uint64_t cgroup_limit_fn(const char *folder, bool v2);

/* Returns the lowest limit of a controller, such as "cpu". It is CGROUP_UNLIMITED if there is none,
 * or none can be read. `root` is put before every path, those in /proc included. */
uint64_t cgroup_lowest(const char *root, const char *controller, cgroup_limit_fn *limit_in);

/* Returns the file's number at this position, or 0. "max" and -1, which mean no limit, give 0. */
uint64_t cgroup_number(const char *folder, const char *name, unsigned position);

#endif
