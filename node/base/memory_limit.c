#include "node/base/memory_limit.h"

#include <sys/sysinfo.h>

#include "node/base/cgroup.h"

static uint64_t limit_in(const char *folder, bool v2)
{
    const uint64_t bytes = cgroup_number(folder, v2 ? "memory.max" : "memory.limit_in_bytes", 0);
    return bytes > 0 ? bytes : CGROUP_UNLIMITED;
}

/* The systemd unit hides /proc/meminfo. */
uint64_t memory_limit_bytes(const char *root)
{
    struct sysinfo machine;
    const uint64_t limit = cgroup_lowest(root, "memory", limit_in);
    if (sysinfo(&machine) != 0)
        return limit;
    const uint64_t installed = (uint64_t)machine.totalram * machine.mem_unit;
    return limit < installed ? limit : installed;
}
